import { traitsFor } from '../../../algorithms/protocols/index.js'
import { type Law, mean, quantile } from '../../../base/laws/index.js'
import { ownersOf } from '../../../scenario/index.js'
import type { Plan } from '../../cluster/index.js'

/**
 * The downtime that is assumed for a change of leader without a formula. It is the time in which the protocol settles,
 * or all of its waits twice, as after a failed attempt or with a failback. Waits such as `promotion` and
 * `clients-learn` can be far longer than the time-outs.
 */
export function failoverBound({ scenario, settle }: Plan, s: number): number {
  const service = scenario.services[s]
  const { redundancy } = service
  if (redundancy.kind === 'k-of-n') return 0
  const waits = traitsFor(redundancy)?.waits(redundancy.config) ?? []
  // A standby does not list its promotion among its waits.
  const promotion = ('monitor' in redundancy && ownersOf(service).promote?.value) || 0
  const all = waits.reduce<number>((sum, wait) => sum + lengthOf(wait), Number.isFinite(promotion) ? promotion : 0)
  return Math.max(settle[s], 2 * all)
}

/** The mean, or a high quantile where there is none. */
function lengthOf(wait: number | Law): number {
  if (typeof wait === 'number') return wait
  return Number.isFinite(mean(wait)) ? mean(wait) : quantile(wait, 0.999)
}
