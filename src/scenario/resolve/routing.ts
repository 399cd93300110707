/** How requests find their member in a service with `replication`, and which of them reach it. */
import { say, words } from '../../base/diagnostics/index.js'
import { mean } from '../../base/distributions/index.js'
import { MILLISECOND, SECOND } from '../../base/units/index.js'
import type { ServiceEntry } from '../language/services.js'
import type { Service, Workload } from '../scenario.js'
import { followsReplication } from '../services/replication.js'
import { hasPrimary } from '../services/service-shape.js'
import { type Reading, report } from '../shape/reading.js'

/** Clients know the members, as the drivers of databases do. Only a service without a primary may have a balancer. */
export function withRouting(service: Service, { value, namePlace }: ServiceEntry, reading: Reading): Service {
  const { id, balancer } = service
  if (!followsReplication(service) || balancer === null) return service
  if (value.balancer !== null && !hasPrimary(service)) return service
  if (value.balancer !== null) {
    const why = say`${'balancer'} is not supported for ${id}, because its clients send writes to its primary`
    report(reading, 'S110', namePlace, why, { help: [words('remove it; `read-from` says where reads go')] })
  }
  return { ...service, balancer: null }
}

/**
 * A workload with the keys and the rate that reach its service. A call without keys of its own passes on those of the
 * largest workload of its caller. Clients in a closed loop count as if they never waited.
 */
export function asReceived(workload: Workload, services: readonly Service[], all: readonly Workload[]): Workload {
  let { keys } = workload
  let hasOwnKeys = false
  let origin = workload
  // Calls in a circle have their own diagnostic.
  for (let depth = 0; origin.caller !== undefined && depth < services.length; depth++) {
    const { caller } = origin
    const w = all.indexOf(origin)
    hasOwnKeys ||= (services[caller].calls?.stages.flat() ?? []).some(call => call.workload === w && call.ownKeys)
    const sources = all.filter(one => (origin.forwarded ? one.forwards?.includes(w) : one.service === caller))
    if (sources.length === 0) break
    origin = sources.reduce((largest, one) => (one.rate > largest.rate ? one : largest))
    if (!hasOwnKeys) keys ??= origin.keys
  }
  const { arrivals, serviceTime } = origin
  const cycle = arrivals?.kind === 'clients' ? Math.max(MILLISECOND, mean(arrivals.think) + mean(serviceTime)) : SECOND
  return { ...workload, keys, rate: workload.rate * (SECOND / cycle) }
}
