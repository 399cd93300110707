/**
 * A percentile of which the trials have too few values for an upper end. A lower percentile has one, and tells two
 * things: how many values are missing, and what the higher one is at least.
 */
import { log, sum } from '../../../base/numerics/index.js'
import { decide, type Estimate, INFINITE_LATENCY, type TargetLimit } from '../../../results/index.js'
import { trialCount } from '../estimates/batch.js'
import { subjectOf } from '../estimates/subject.js'
import { hasNoUpperEnd } from '../metrics/data.js'
import { measured } from '../metrics/metric-values.js'
import { type StudyTrials, summariesOf } from '../run/study-trials.js'
import { boundUnseenFaults } from '../unseen/index.js'
import { estimateOf, evidenceOn } from './evidence.js'
import type { AskedMetric } from './run-doubt.js'

/** Each lower percentile that is tried has this many times the values above it. */
const STEP = 1.5
const MEDIAN = 0.5
/** More trials than this are not practical. */
const MOST_TRIALS = 1e9

const seenAt = (study: StudyTrials, target: AskedMetric, quantile: number): Estimate | null =>
  measured({ ...study, seenOnly: true }, { ...target, quantile })

const isBounded = (estimate: Estimate | null): boolean =>
  estimate !== null && estimate.high < INFINITE_LATENCY && !hasNoUpperEnd(estimate)

/** A percentile that is itself infinite, as that of pages which never come, lacks no values. */
function lacksValues(study: StudyTrials, target: AskedMetric): boolean {
  if (target.quantile <= 0 || target.quantile >= 1 || study.trials.length === 0) return false
  const seen = seenAt(study, target, target.quantile)
  return !isBounded(seen) && (seen === null || seen.value < INFINITE_LATENCY)
}

/** At this level an interval is little more than its value. */
const LOWEST_LEVEL = 0.01
/** With so many values above a percentile, a sample has a value for it. */
const VALUES_ABOVE = 3

/** Whether so many outages outlast their trials that the percentile is among them. More trials do not change that. */
function isCutOff(study: StudyTrials, target: AskedMetric): boolean {
  if (target.metric !== 'outage-length') return false
  const summaries = summariesOf(study.trials, subjectOf(study.plan.scenario, target).place)
  const areEnough = sum(summaries.map(({ outages }) => outages)) * (1 - target.quantile) >= VALUES_ABOVE
  return areEnough && seenAt(study, { ...target, level: LOWEST_LEVEL }, target.quantile) === null
}

/** A quantile below that of the target, down to the median, that has an upper end; null if none has. */
function boundedQuantile(study: StudyTrials, target: AskedMetric): number | null {
  for (let quantile = target.quantile; quantile > MEDIAN;) {
    quantile = Math.max(MEDIAN, 1 - STEP * (1 - quantile))
    if (isBounded(seenAt(study, target, quantile))) return quantile
  }
  return null
}

/**
 * The further trials after which a percentile has an upper end; null if it has one, or if no number is known.
 *
 * The largest of n values is below the p-quantile with the chance pⁿ. That must be at most (1 − level) / 2, so
 * n = ln((1 − level) / 2) / ln p, which is 368 for a p99 at 95%. If the trials bound the q-quantile, then ln q / ln p
 * times as many bound the p-quantile. This also holds where the values of a trial depend on each other.
 */
export function trialsForPercentile(study: StudyTrials, target: AskedMetric): number | null {
  // Sampled requests have a size of their own, which more trials do not raise.
  if (study.sample !== undefined || !lacksValues(study, target) || isCutOff(study, target)) return null
  const done = trialCount(study.trials)
  const lower = boundedQuantile(study, target)
  const needed =
    lower === null
      ? log((1 - target.level) / 2) / log(target.quantile) / valuesPerTrial(study, target)
      : (done * log(lower)) / log(target.quantile)
  return needed <= MOST_TRIALS ? Math.max(done, Math.ceil(needed) - done) : null
}

/** For trials with hardly any values: the events that formulas expect, or else one value in all trials if they have any. */
function valuesPerTrial(study: StudyTrials, target: AskedMetric): number {
  // A single trial bounds no percentile, however many requests it has.
  if (target.metric === 'latency') {
    const { place } = subjectOf(study.plan.scenario, target)
    return sum(study.trials.map(({ workloads }) => workloads[place].requests)) / trialCount(study.trials)
  }
  const { missed, form } = boundUnseenFaults(study.plan, target)
  const isOnePerEvent = form.kind === 'values' && form.share === undefined
  const expected = isOnePerEvent
    ? sum(missed.map(({ exact, cutOff, perTrial }) => (exact && !cutOff ? perTrial : 0)))
    : 0
  const trials = trialCount(study.trials)
  // Trials that should have had many values, and have not, refute the formulas.
  if (expected > 0 && expected * trials < MANY_VALUES) return expected
  return seenAt(study, target, 1) === null ? 0 : 1 / trials
}

/** Trials that expect so many values bound the median, which needs six. */
const MANY_VALUES = 20

/**
 * The interval of a percentile without an upper end, if its lower end decides the target; otherwise null. A percentile
 * is at least any lower one, so a p99.99 misses a limit that the median misses.
 */
export function decidedFromBelow(study: StudyTrials, target: AskedMetric, limit: TargetLimit): Estimate | null {
  const quantile = lacksValues(study, target) ? boundedQuantile(study, target) : null
  if (quantile === null) return null
  const { interval, doubts } = evidenceOn(study, { ...target, quantile })
  if (interval === null) return null
  const { low, level, method } = estimateOf(doubts.at(-1)!)
  if (decide(limit, { interval: { low, high: Infinity } }).verdict === 'unknown') return null
  // In a sample that is too small even for the lowest level, the percentile is the largest value.
  const { value } = seenAt(study, { ...target, level: LOWEST_LEVEL }, target.quantile) ?? seenAt(study, target, 1)!
  return { value, low, high: INFINITE_LATENCY, level, method: `${method}, of a lower percentile; no upper end` }
}
