/**
 * Bounds the downtime and the lost writes of restores from a backup, which outlast the faults that cause them. Losses
 * of the data are taken as a Poisson process of rate λ, and restores of length r then take at most λ r of the time.
 */
import { quantile } from '../../../base/distributions/index.js'
import { log1p, pow, sum } from '../../../base/numerics/index.js'
import { yearLength } from '../../../base/units/index.js'
import type { SolvedDurability } from '../../../results/index.js'
import { breaches } from '../../../scenario/assumptions/index.js'
import { copiesTried, fatalLosses, longestRpoOf, meanRestoreOf, mostMeanRpoOf } from '../../../scenario/index.js'
import { Model, solvedDurability } from '../../../solve/model/index.js'
import type { Plan } from '../../cluster/index.js'
import type { FaultProcess } from './fault-process.js'
import { boundUnseenCause, type MissedCause, remembered } from './missed.js'

const solutions = remembered<SolvedDurability | null>()

/** What `nines solve` finds; null without a formula. */
export const durabilityByFormula = (plan: Plan, s: number): SolvedDurability | null =>
  solutions(plan, `${s}`, () =>
    breaches(plan.scenario, 'fault-tree').length > 0 ? null : (solvedDurability(new Model(plan.scenario), s) ?? null),
  )

/** The quantile that stands for the longest restore. */
const LONG_RESTORE_QUANTILE = 0.999

/**
 * The restores of service `s`. Their rate follows from the formula for durability, and is at most that of all erasures.
 * A chance p of a loss in a year is the rate λ = −ln(1 − p) a year, and restores of length r take λ r of the time. The
 * higher p gives that share, and the lower p the number that trials see. For example, p = 0.01 and restores of
 * 8.76 h give λ = 0.01005 a year, and 0.001% of the time.
 *
 * @param of whether a restore counts with its downtime, or with the time whose writes it loses
 */
export function boundUnseenRestores(
  plan: Plan,
  faults: readonly FaultProcess[],
  s: number,
  of: 'downtime' | 'writes',
): MissedCause[] {
  const { services, horizon, calendar } = plan.scenario
  const { id, backup } = services[s]
  const store = backup && plan.dataStores.find(({ service }) => service === s)
  if (backup === undefined || store === undefined) return []
  const sources = new Set(store.erasers.map(source => plan.sources[source]))
  const erasers = faults.filter(({ source }) => sources.has(source))
  const erasureRate = sum(erasers.map(({ trials }) => trials.rate))
  const { low, high } = durabilityByFormula(plan, s)?.loss ?? { low: 0, high: 1 }
  const rateOf = (chance: number): number =>
    chance < 1 ? Math.min(erasureRate, -log1p(-chance) / yearLength(calendar)) : erasureRate
  // A loss takes several erasures, each of which may be more frequent in the long run.
  const growth = erasers.reduce(
    (most, { trials, longRun }) => Math.max(most, trials.rate && longRun.rate / trials.rate),
    1,
  )
  const rateBeyondTrials = sum(erasers.map(({ trials, longRun }) => (trials.rate > 0 ? 0 : longRun.rate)))
  const length = of === 'downtime' ? meanRestoreOf(backup) : mostMeanRpoOf(plan.scenario, s)
  const figuresAt = (rate: number) => ({ rate, share: Math.min(1, rate * length) })
  const begun = rateOf(low) * horizon
  return boundUnseenCause({
    label: `a restore of ${id}`,
    events: 1,
    exact: false,
    parts: [],
    assumed: 0,
    begun,
    ended: begun,
    trials: figuresAt(rateOf(high)),
    longRun: figuresAt(rateOf(high) * pow(growth, fatalLosses(store.sharding)) + rateBeyondTrials),
    longest:
      of === 'downtime'
        ? quantile(backup.restore, LONG_RESTORE_QUANTILE) * copiesTried(backup, LONG_RESTORE_QUANTILE)
        : longestRpoOf(plan.scenario, s, LONG_RESTORE_QUANTILE),
  })
}
