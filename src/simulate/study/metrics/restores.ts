/** What restores from a backup lose, and how long they take. */
import { mean } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import { emptyHistogram, histogramQuantile, histogramTable } from '../../../base/statistics/index.js'
import { SECOND, yearLength } from '../../../base/units/index.js'
import type { DurabilityResult, Estimate } from '../../../results/index.js'
import { delaysOfNotice, longestRpoOf, mostMeanRpoOf, writeRateOf } from '../../../scenario/index.js'
import type { RestoreTally } from '../../tallies/index.js'
import { sumOfAmounts } from '../estimates/amounts.js'
import { evened, trialCount } from '../estimates/batch.js'
import { exactly, histogramEstimate, mergedHistogram } from '../estimates/index.js'
import { type StudyTrials, summariesOf } from '../run/study-trials.js'
import { failoverLossesBesideBackup, longestDrawn, meanExcess } from '../unseen/index.js'
import { lostWrites } from './data.js'
import { hasUnreadableBlocks, isScheduled } from './determined.js'
import { whyDurable } from './durability.js'

const NONE: RestoreTally = { windows: emptyHistogram(), lengths: emptyHistogram(), writes: 0 }

const talliesOf = ({ trials }: StudyTrials, s: number): RestoreTally[] =>
  summariesOf(trials, s).map(({ durability }) => durability?.restores ?? NONE)

/** Whether every trial has the same restores. */
function isRepeated({ plan }: StudyTrials, s: number): boolean {
  const { erasers, isPlaced } = plan.dataStores.find(({ service }) => service === s)!
  const isCertain = plan.scenario.services[s].backup!.fails === 0 && !hasUnreadableBlocks(plan, s)
  return isCertain && isPlaced && erasers.every(source => isScheduled(plan, plan.sources[source]))
}

/** A quantile of the time from the restored copy to the loss. No copy is older than the intervals of those tried. */
function restoredWindow(study: StudyTrials, s: number, p: number, level: number): Estimate {
  const backup = study.plan.scenario.services[s].backup!
  const windows = talliesOf(study, s).map(tally => tally.windows)
  const all = mergedHistogram(windows)
  const most = Math.min(Number.MAX_SAFE_INTEGER, longestRpoOf(study.plan.scenario, s, p))
  if (all.count === 0) {
    // The last interval is lost in part, evenly between none and all of it.
    const value = longestRpoOf(study.plan.scenario, s, Math.min(p, 0.999)) - (1 - p) * backup.every
    return { value, low: 0, high: most, level, method: 'no restore was seen; from the interval of the backup' }
  }
  const value = histogramQuantile(all, p)
  if (all.min === all.max && isRepeated(study, s)) return exactly(all.max, level, 'nothing is random')
  const found = p < 1 ? histogramEstimate(windows, p, level) : null
  if (found !== null) return { ...found, high: Math.max(value, Math.min(found.high, most)) }
  const method = `${all.count} restores; at most the interval of the backup`
  return { value, low: p < 1 ? 0 : value, high: Math.max(value, most), level, method }
}

/**
 * A quantile of `data-loss` with a backup: the worse of that over restores and that over failovers. One quantile over
 * both would let the frequent kind hide the other.
 *
 * @param ofFailovers null if the trials had none
 */
export function worseLoss(
  study: StudyTrials,
  s: number,
  p: number,
  level: number,
  ofFailovers: Estimate | null,
): Estimate {
  const restored = restoredWindow(study, s, p, level)
  if (ofFailovers === null) {
    const unseen = study.seenOnly ? [] : failoverLossesBesideBackup(study.plan, s)
    return { ...restored, high: Math.max(restored.high, ...unseen.map(({ longest }) => longest)) }
  }
  const worse = ofFailovers.value > restored.value ? ofFailovers : restored
  return { ...worse, low: Math.max(restored.low, ofFailovers.low), high: Math.max(restored.high, ofFailovers.high) }
}

/** The writes that restores lose in a year. */
function lostToRestores(study: StudyTrials, s: number, level: number): Estimate {
  const { plan, trials } = study
  const { services, horizon, calendar } = plan.scenario
  const backup = services[s].backup!
  const writes = talliesOf(study, s).map(tally => tally.writes)
  const years = (trialCount(trials) * horizon) / yearLength(calendar)
  const why = sum(writes) === 0 ? whyDurable(plan, s) : null
  if (why !== null || isRepeated(study, s)) return exactly(sum(writes) / years, level, why ?? 'nothing is random')
  const next = ((writeRateOf(backup) || 1) * mostMeanRpoOf(plan.scenario, s)) / SECOND
  const { value, low, high, method } = sumOfAmounts({ trials: evened(trials, writes), events: null, next }, level)
  // The restores may lack the rare damage that goes unnoticed for much longer than the rest.
  const restores = Math.max(1, sum(talliesOf(study, s).map(({ windows }) => windows.count)))
  const unnoticed = delaysOfNotice(plan.scenario, s).map(distribution =>
    meanExcess(distribution, longestDrawn(distribution, restores, level)),
  )
  const unseen = ((writeRateOf(backup) || 1) * restores * Math.max(0, ...unnoticed)) / SECOND
  return {
    value: value / years,
    low: low / years,
    high: Math.min(Number.MAX_VALUE, (high + unseen) / years),
    level,
    method,
  }
}

/** With those that failovers lose. The ends of both intervals are added, which errs on the wide side. */
export function lostWithBackup(study: StudyTrials, s: number, level: number): Estimate {
  const restored = lostToRestores(study, s, level)
  const { replication } = study.plan.scenario.services[s]
  const others = replication === undefined ? null : lostWrites(study, s, level)
  if (others === null) return restored
  // A replication without a rate counts one write a second.
  const scale = writeRateOf(replication!) > 0 ? 1 : writeRateOf(study.plan.scenario.services[s].backup!) || 1
  const added = (end: 'value' | 'low' | 'high'): number => restored[end] + scale * others[end]
  return { ...restored, value: added('value'), low: added('low'), high: added('high') }
}

export function restoresField(study: StudyTrials, s: number, level: number): Pick<DurabilityResult, 'restores'> {
  const { backup } = study.plan.scenario.services[s]
  if (backup === undefined || study.trials.length === 0) return {}
  const tableOf = (key: 'windows' | 'lengths') =>
    histogramTable(mergedHistogram(talliesOf(study, s).map(tally => tally[key])))
  const lost = writeRateOf(backup) > 0 ? lostToRestores(study, s, level) : null
  const noticed = Math.max(0, ...delaysOfNotice(study.plan.scenario, s).map(mean))
  return {
    restores: {
      every: backup.every,
      ...(noticed > 0 && { noticed }),
      rpo: tableOf('windows'),
      rto: tableOf('lengths'),
      lostWrites: lost,
    },
  }
}
