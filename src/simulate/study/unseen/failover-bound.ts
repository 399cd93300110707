/**
 * The downtime F that the other bounds assume for one change of leader whose length no formula gives. It is a heuristic
 * that adds up the timeouts and waits of the protocol with a margin.
 */
import { isProtocol } from '../../../scenario/index.js'
import { neededBy, timeToSuspicion, waitsOfFailover } from '../../../solve/model/outage-kinds/index.js'
import type { Plan } from '../../cluster/index.js'
import { remembered } from './missed.js'

/**
 * The downtime that is assumed for a change of leader without a formula:
 *
 *     F = max(settling time, 2 × the sum of the protocol's mean waits) + the failovers of dependent standbys
 *
 * The settling time is ten times the longest silence that a member tolerates. It is not enough by itself, because waits
 * such as `promotion` and `clients-learn` can be far longer than the timeouts. For example, a settling time of 30 s and
 * a promotion of 1 h give F = 2 h.
 */
export function failoverBound(plan: Plan, s: number): number {
  return ownBound(plan, s) + (ofStandbys(plan, '', () => standbyBounds(plan))[s] ?? 0)
}

const ofStandbys = remembered<readonly number[]>()

/** An outage of a service may also cause a failover and a failback of each standby between services that needs it. */
function standbyBounds({ scenario }: Plan): number[] {
  const bounds: number[] = []
  for (const [s, service] of scenario.services.entries()) {
    if (service.standby === undefined) continue
    const length = timeToSuspicion(service) + waitsOfFailover(service)
    for (const needed of neededBy(scenario, s)) bounds[needed] = (bounds[needed] ?? 0) + length
  }
  return bounds
}

function ownBound({ scenario, settle }: Plan, s: number): number {
  const service = scenario.services[s]
  return isProtocol(service.redundancy) ? Math.max(settle[s], waitsOfFailover(service)) : 0
}
