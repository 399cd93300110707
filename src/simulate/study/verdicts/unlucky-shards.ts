/** Each trial has its own placement of the shards, and the few placements that overload a member may not be among those of a run. */
import { exp, log, sum } from '../../../base/numerics/index.js'
import { connectedTo, offeredLoad, routesByShard, usableSlots } from '../../../scenario/index.js'
import { type Plan, sharesOfShards } from '../../cluster/index.js'
import { trialCount } from '../estimates/batch.js'
import type { StudyTrials } from '../run/study-trials.js'
import { missedShare, remembered } from '../unseen/index.js'

/** The share of the requests to service `s` that placements which no trial had may fail. */
export function unluckyShareOfShards({ plan, trials, sample }: StudyTrials, s: number, level: number): number {
  const service = plan.scenario.services[s]
  if (!routesByShard(service)) return 0
  // A connection stays with its member whatever the key, so trials show no placement at all.
  if (connectedTo(plan.scenario, s).length > 0) return overflowOf(plan, s)
  if (service.sharding!.copysets !== undefined) return 0
  return Math.min(overflowOf(plan, s), missedShare(sample === undefined ? trialCount(trials) : 1, level))
}

const overflows = remembered<number>()

/** The values of θ × the largest share that are tried. Each gives a bound, and the least counts. */
const TILTS = [0.01, 0.03, 0.1, 0.3, 0.5, 0.7, 1, 1.5, 2, 3, 5, 10, 30]

/**
 * A bound on the mean share of requests that exceed the slots of their members. One of n members holds a shard with the
 * chance p = r / n, and then gets the part 1 / r of its share w. So the member's share L has E e^(θL) = ∏ (1 − p + p e^(θw/r)).
 * It has slots for the share c, and x ≤ e^(θx − 1) / θ for all x and θ > 0. So all members together fail at most
 *
 *     n E (L − c)⁺ ≤ n e^(−θc − 1) E e^(θL) / θ
 *
 * For example, 64 equal shards with one replica that keep eight members half busy give 0.1%.
 */
function overflowOf(plan: Plan, s: number): number {
  return overflows(plan, `${s}`, () => {
    const service = plan.scenario.services[s]
    const { replicas } = service.sharding!
    const n = service.members.length
    const room = usableSlots(service) / offeredLoad(plan.scenario, s)
    // Either no placement overloads a member, or all do and the trials show it.
    if (room >= 1 / replicas || room <= 1 / n) return 0
    const parts = sharesOfShards(plan.scenario, s).map(share => share / replicas)
    const largest = parts.reduce((most, part) => Math.max(most, part), 0)
    const p = replicas / n
    const boundAt = (theta: number): number =>
      (n / theta) * exp(sum(parts.map(part => log(1 - p + p * exp(theta * part)))) - theta * room - 1)
    return Math.min(1, ...TILTS.map(tilt => boundAt(tilt / largest)))
  })
}
