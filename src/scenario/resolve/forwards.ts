import type { ServiceEntry } from '../language/services.js'
import type { Service, Workload } from '../scenario.js'
import { keepsData } from '../services/keeps-log.js'
import { receiversOf } from '../services/nesting.js'

/** The names of the services that get requests, with the members to which services of services pass them. */
export function withReceivers(called: readonly string[], entries: readonly ServiceEntry[]): Set<string> {
  const byName = new Map(entries.map(({ name, value }) => [name, value]))
  const found = new Set(called)
  for (const name of found) {
    const of = byName.get(name)?.of ?? []
    const needs = byName.get(name)?.needs?.value
    const isSeries = needs?.kind === 'all' || (needs?.kind === 'number' && needs.least === of.length)
    for (const { value } of isSeries ? of.slice(0, 1) : of) found.add(value)
  }
  return found
}

/** The service whose kind decides on `reads` and `pause`: of a service of services, a member that keeps data. */
export function answeringService(services: readonly Service[], s: number): Service {
  const found = new Set([s])
  for (const next of found) for (const member of receiversOf(services[next])) found.add(member)
  return services[[...found].find(next => keepsData(services[next])) ?? s]
}

/** The share of a service's requests that its receiver `m` gets while all are up. */
export const shareOfReceiver = (service: Service, m: number): number =>
  service.standby === undefined ? 1 / receiversOf(service).length : Number(m === 0)

/**
 * Adds a workload for each member to which a service of services passes requests. It stops when there are more than
 * `most` workloads.
 */
export function withForwards(services: readonly Service[], written: readonly Workload[], most: number): Workload[] {
  const workloads = [...written]
  const ids = new Set(written.map(({ id }) => id))
  for (let w = 0; w < workloads.length && workloads.length <= most; w++) {
    const { orders, ...from } = workloads[w]
    const service = services[from.service]
    if (service?.of === undefined) continue
    const forwards = receiversOf(service).map((member, m) => {
      const to = services[member]
      const { serviceTime, timeout, classes, cancel, domain, hasFallback } = from
      const onward: Workload = {
        id: numbered(`${from.id}/${to.id}`, ids),
        caller: from.service,
        service: member,
        forwarded: true,
        rate: from.rate * shareOfReceiver(service, m),
        serviceTime,
        timeout,
        retries: 0,
        ...(classes !== undefined && { classes }),
        ...(domain !== undefined && { domain }),
        ...(hasFallback && { hasFallback }),
        ...(cancel !== undefined && { cancel }),
        ...(orders !== undefined && (keepsData(to) || to.of !== undefined) && { orders }),
      }
      return workloads.push(onward) - 1
    })
    workloads[w] = { ...from, forwards, ...(service.replication !== undefined && { orders }) }
  }
  return workloads
}

/** `front/search`, and `front/search/2` for a second call to the same service. */
export function numbered(id: string, ids: Set<string>): string {
  let name = id
  for (let again = 2; ids.has(name); again++) name = `${id}/${again}`
  ids.add(name)
  return name
}
