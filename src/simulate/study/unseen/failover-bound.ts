/**
 * The downtime F that the other bounds assume for one change of leader whose length no formula gives. It is a heuristic
 * that adds up the timeouts and waits of the protocol with a margin.
 */
import { traitsFor } from '../../../algorithms/protocols/index.js'
import { type Distribution, mean, quantile } from '../../../base/distributions/index.js'
import { isProtocol, ownersOf, silenceUntilSuspicion } from '../../../scenario/index.js'
import { neededBy } from '../../../solve/model/outage-kinds/index.js'
import type { Plan } from '../../cluster/index.js'
import { remembered } from './missed.js'

/**
 * A change of leader is taken to pass through each of its waits this many times, as after a failed attempt or with a
 * failback. It is a heuristic: a change that needs a third attempt takes longer. `unseen-faults.long.test.ts` checks
 * that a rare fault counts with such waits, but does not measure the number of attempts.
 */
const ATTEMPTS = 2

/** This quantile stands for a wait without a finite mean. It is a heuristic, because no length bounds such a mean. */
const LONG_WAIT_QUANTILE = 0.999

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
  for (const [s, { standby }] of scenario.services.entries()) {
    if (standby === undefined) continue
    const length =
      silenceUntilSuspicion(standby.monitor) +
      ATTEMPTS * (lengthOf(standby.promotion) + lengthOf(standby.clientsLearn ?? 0))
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
  const totalWait = waits.reduce<number>(
    (sum, wait) => sum + lengthOf(wait),
    Number.isFinite(promotion) ? promotion : 0,
  )
  return Math.max(settle[s], ATTEMPTS * totalWait)
}

/** The mean, or a high quantile where there is none. */
function lengthOf(wait: number | Distribution): number {
  if (typeof wait === 'number') return wait
  return Number.isFinite(mean(wait)) ? mean(wait) : quantile(wait, LONG_WAIT_QUANTILE)
}
