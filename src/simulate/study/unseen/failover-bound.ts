import { traitsFor } from '../../../algorithms/protocols/index.js'
import { type Law, mean, quantile } from '../../../base/laws/index.js'
import { horizonOf, isProtocol, ownersOf } from '../../../scenario/index.js'
import { neededBy } from '../../../solve/model/outage-kinds/index.js'
import type { Plan } from '../../cluster/index.js'
import { remembered } from './missed.js'

/**
 * The downtime that is assumed for a change of leader without a formula. It is the time in which the protocol settles,
 * or all of its waits twice, as after a failed attempt or with a failback. Waits such as `promotion` and
 * `clients-learn` can be far longer than the time-outs. A change that needs a third attempt takes longer.
 */
export function failoverBound(plan: Plan, s: number): number {
  return ownBound(plan, s) + (ofStandbys(plan, '', () => standbyBounds(plan))[s] ?? 0)
}

const ofStandbys = remembered<readonly number[]>()

/** An outage of a service may also cause a failover and a failback of each standby between services that needs it. */
function standbyBounds({ scenario }: Plan): number[] {
  const bounds: number[] = []
  for (const [s, { standby }] of scenario.services.entries()) {
    if (standby === undefined) continue
    const length = horizonOf(standby.monitor) + 2 * lengthOf(standby.promotion)
    for (const needed of neededBy(scenario, s)) bounds[needed] = (bounds[needed] ?? 0) + length
  }
  return bounds
}

function ownBound({ scenario, settle }: Plan, s: number): number {
  const service = scenario.services[s]
  const { redundancy } = service
  if (!isProtocol(redundancy)) return 0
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
