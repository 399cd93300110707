import type { Estimate } from '../../../results/index.js'
import { type ServiceOrBatch, trialCount } from '../estimates/batch.js'
import { type Durations, failoversOf, numberOf, pooled } from '../estimates/durations.js'
import { quantileOf } from '../estimates/index.js'
import { type StudyTrials, summariesOf, total } from '../run/study-trials.js'

const cutShortOf = (one: ServiceOrBatch): Durations | undefined =>
  one.counted === undefined ? one.failoversCutShort : one.counted.cutShort

/**
 * A quantile of the length of failovers. The slow ones are most often overtaken by the repair, so those that ended look
 * too quick: if one in five takes an hour and every repair half an hour, no slow one ever ends. A failover that was cut
 * short would have taken at least as long as its wait. So the quantile of all waits counts where it is the larger one.
 */
export function failoverQuantile(trials: readonly ServiceOrBatch[], p: number, level: number): Estimate | null {
  const ended = quantileOf(trials.map(failoversOf), p, level)
  if (ended === null || trials.every(one => cutShortOf(one) === undefined)) return ended
  const waits = trials.map(one => pooled([failoversOf(one), ...[cutShortOf(one)].filter(some => some !== undefined)]))
  const all = quantileOf(waits, p, level)
  if (all === null) return null
  if (all.high <= ended.high) return ended
  const method = `${all.method}, with the waits that a repair ended`
  return { ...all, value: Math.max(all.value, ended.value), low: Math.max(all.low, ended.low), method }
}

export const failoversPerTrial = ({ trials }: StudyTrials, s: number): number =>
  total(summariesOf(trials, s), summary => numberOf(failoversOf(summary))) / trialCount(trials)

/** A Poisson count of this size has a standard error of a fifth. */
const ENOUGH_OUTAGES = 25

/**
 * The outages of a service in a microsecond; null if the trials had too few. They bound the promotions of a standby, and
 * its failovers do not: an outage of all members ends with a promotion too.
 */
export function countedOutageRate(study: StudyTrials, s: number): number | null {
  const count = total(summariesOf(study.trials, s), ({ outages }) => outages)
  return count < ENOUGH_OUTAGES ? null : count / total(study.trials, trial => trial.measured)
}
