/**
 * The share of calendar months or years that miss an objective, with a Clopper–Pearson interval. With many trials of
 * several periods each, the interval uses an effective number of periods, because those of one trial may be correlated
 * (Korn & Graubard 1998; see `clusteredProportion`).
 */
import { lowerBound } from '../../../base/numerics/index.js'
import { clopperPearson, clusteredProportion, type Share } from '../../../base/statistics/index.js'
import type { Estimate } from '../../../results/index.js'
import { countedUntil } from '../../../scenario/index.js'
import type { Plan } from '../../cluster/index.js'
import { countsBy, type LedgerOrBatch, type Summed, type TrialCounter, trialCount } from './batch.js'
import { manyTrials } from './trials.js'

/** The number of calendar months or years, and the number of those with more downtime than an objective allows. */
export interface Periods {
  readonly total: number
  readonly broken: number
  readonly share: Estimate
}

/** Counts the periods of a trial whose downtime exceeds what the objective allows in their length, and all its periods. */
export function brokenPeriods(
  plan: Plan,
  s: number,
  period: 'months' | 'years',
  objective: number,
): TrialCounter<LedgerOrBatch> {
  const edges = plan[period].map(boundary => lowerBound(plan.windows, boundary))
  const periods = plan[period].map(boundary => countedUntil(plan.scenario.services[s], boundary))
  const add = (counts: number[], { windows: downtimes, excluded }: LedgerOrBatch): void => {
    for (let p = 0; p + 1 < edges.length; p++) {
      let downtime = 0
      let length = periods[p + 1] - periods[p]
      for (let w = edges[p]; w < edges[p + 1]; w++) downtime += downtimes[w]
      if (excluded !== undefined) for (let w = edges[p]; w < edges[p + 1]; w++) length -= excluded.windows[w]
      if (downtime > objective * length) counts[0]++
      counts[1]++
    }
  }
  return { key: `broken of ${periods.length}`, size: 2, add }
}

/** Sums the broken periods of each trial; null without a period. */
export function periodsOf<T extends Summed>(
  trials: readonly T[],
  counter: TrialCounter<T>,
  level: number,
): Periods | null {
  const perTrial = trials.map((one): Share => {
    const [numerator, denominator] = countsBy(counter, one)
    return { numerator, denominator }
  })
  const total = perTrial.reduce((sum, t) => sum + t.denominator, 0)
  const broken = perTrial.reduce((sum, t) => sum + t.numerator, 0)
  if (total === 0) return null
  // With few trials, their variance says little about the correlation of periods within a trial.
  const clustered = perTrial.length >= manyTrials && total > trialCount(trials)
  const share = clustered ? clusteredProportion(perTrial, level) : clopperPearson(broken, total, level)
  return { total, broken, share }
}
