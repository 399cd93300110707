/** The mean time to the first outage and the chance of a period without one, from samples that the horizon censors. */

import { pow } from '../../../base/numerics/index.js'
import { clopperPearson, poissonRateInterval, positiveMeanInterval } from '../../../base/statistics/index.js'
import { formatDuration, yearLength } from '../../../base/units/index.js'
import { type Estimate, type ExpectationResult, NO_UPPER_BOUND } from '../../../results/index.js'
import type { Expectation, Measure } from '../../../scenario/index.js'
import { isSameQuestion, type Plan, questionOf } from '../../cluster/index.js'
import type { FirstOutageCounts, FirstOutageQuestion, ServiceSummary } from '../../tallies/index.js'
import { areEqual, evened, type Summed, sizeOf, trialCount } from '../estimates/batch.js'
import { exactly } from '../estimates/index.js'
import { subjectOf } from '../estimates/subject.js'
import { type StudyTrials, summariesOf, total } from '../run/study-trials.js'
import { failingOfService } from './determined.js'

export const countsOf = ({ firstOutages }: ServiceSummary, question: FirstOutageQuestion): FirstOutageCounts =>
  firstOutages!.find(counts => isSameQuestion(counts, question))!

/** Why a return to all up is not a new start for service `s`; null if it is one. */
export const memoryIn = ({ firstOutages }: Plan, s: number): string | null =>
  firstOutages.find(({ service }) => service === s)!.memory

export function firstOutagesSeen({ plan, trials }: StudyTrials, s: number, measure: Measure): number {
  const question = questionOf(plan.scenario, measure)
  return total(summariesOf(trials, s), summary => countsOf(summary, question).outages)
}

/** The estimate for `first-outage` or `reliability`; null without a sample. */
export const firstOutage = (
  study: StudyTrials,
  measure: Measure & { readonly level: number },
  s: number,
): Estimate | null => answerTo(study, s, questionOf(study.plan.scenario, measure), measure.level)

function answerTo(study: StudyTrials, s: number, question: FirstOutageQuestion, level: number): Estimate | null {
  const { plan, trials } = study
  const failing = failingOfService(plan, s)
  const all = summariesOf(trials, s).map(summary => countsOf(summary, question))
  if (failing === 'never' && all.every(({ outages }) => outages === 0))
    return exactly(question.period === 0 ? NO_UPPER_BOUND : 1, level, 'nothing can take it down')
  if (total(all, one => one.time + one.outages) === 0) return null
  const found =
    question.period > 0
      ? shareSurvived(all, level)
      : memoryIn(plan, s) === null
        ? meanOfRenewals(all, level)
        : meanOfTrials(trials, all, level)
  const isKnown =
    failing === 'scheduled' &&
    all.every(({ censored }) => censored === 0) &&
    areEqual(
      trials,
      all.map(({ time }) => time),
    )
  if (!isKnown) return found
  return exactly((question.period > 0 ? all[0].survived : all[0].time) / sizeOf(trials[0]), level, 'nothing is random')
}

/** A censored sample may end either way. */
function shareSurvived(all: readonly FirstOutageCounts[], level: number): Estimate {
  const survived = total(all, one => one.survived)
  const censored = total(all, one => one.censored)
  const count = survived + censored + total(all, one => one.outages)
  const most = clopperPearson(survived + censored, count, level)
  if (censored === 0) return most
  return { ...most, low: clopperPearson(survived, count, level).low, method: `${most.method}, ${censored} censored` }
}

/** The number of outages if censored samples end with one as often as other failures did. */
export const outagesWith = (censored: number, outages: number, excursions: number): number =>
  outages + (censored * outages) / Math.max(outages, excursions - censored)

/**
 * All time divided by all outages, as in regenerative simulation. A sample that is censored has a failed part. At worst
 * its outage follows at once, and at best it goes on like a new one.
 */
function meanOfRenewals(all: readonly FirstOutageCounts[], level: number): Estimate {
  const time = total(all, t => t.time)
  const outages = total(all, t => t.outages)
  const censored = total(all, t => t.censored)
  if (time === 0) return exactly(0, level, 'it is down from the start')
  const low = 1 / poissonRateInterval(outages + censored, time, level).high
  const method = `Garwood, ${outages} first outages from all up${censored === 0 ? '' : `, ${censored} censored`}`
  if (outages === 0) return { value: low, low, high: NO_UPPER_BOUND, level, method }
  const value =
    time /
    outagesWith(
      censored,
      outages,
      total(all, t => t.excursions),
    )
  return { value, low, high: 1 / poissonRateInterval(outages, time, level).low, level, method }
}

/**
 * One sample a trial. With a censored one, their mean is only a lower bound. The interval also allows for a share of
 * other times that is too small to have been seen.
 */
function meanOfTrials(trials: readonly Summed[], all: readonly FirstOutageCounts[], level: number): Estimate {
  const count = trialCount(trials)
  const censored = total(all, one => one.censored)
  const value = total(all, one => one.time) / count
  const seen = positiveMeanInterval(
    evened(
      trials,
      all.map(one => one.time),
    ).map(time => time * (all.length / count)),
    level,
  )
  const usual = pow((1 - level) / 2, 1 / count)
  const isOpen = censored > 0 || seen === null
  return {
    value,
    low: Math.min(seen?.low ?? value, value * usual),
    high: isOpen ? NO_UPPER_BOUND : Math.max(seen.high, value / usual),
    level,
    method: `mean of ${count} trials${censored === 0 ? '' : `, ${censored} censored at the horizon`}`,
  }
}

/** Censored samples keep an interval open if they are this share of the outages. */
const NOTABLE = 0.05

/** Adds the figures that stand beside the metric, and the remedy where more trials would not decide it. */
export function withFirstOutage(study: StudyTrials, target: Expectation, result: ExpectationResult): ExpectationResult {
  const { scenario, firstOutages } = study.plan
  const s = subjectOf(scenario, target).place
  const question = questionOf(scenario, target)
  const { questions } = firstOutages.find(({ service }) => service === s)!
  const beside = (other: FirstOutageQuestion): Estimate | null =>
    questions.some(one => isSameQuestion(one, other)) ? answerTo(study, s, other, target.level) : null
  const year = yearLength(scenario.calendar)
  const ofYear = question.period === 0 ? beside({ ...question, period: year }) : null
  const withoutFailovers = beside({ ...question, withFailovers: false })
  const why = result.verdict === 'unknown' ? whyOpen(study, s, question, result) : null
  return {
    ...result,
    ...(why !== null && { why, moreTrials: null }),
    ...(ofYear !== null && { yearWithoutOutage: ofYear }),
    ...(withoutFailovers !== null && { withoutFailovers }),
  }
}

function whyOpen(
  study: StudyTrials,
  s: number,
  question: FirstOutageQuestion,
  result: ExpectationResult,
): string | null {
  const { horizon } = study.plan.scenario
  const memory = memoryIn(study.plan, s)
  const { observed, threshold } = result
  if (observed === null)
    return `no trial ${memory === null ? 'was all up in time' : `starts new, and ${memory}`}; use \`start: new\``
  if (question.period > horizon)
    return `a trial is shorter than ${formatDuration(question.period)}; use a longer horizon`
  if (question.period > 0) return null
  const all = summariesOf(study.trials, s).map(summary => countsOf(summary, question))
  const time = total(all, t => t.time)
  const outages = total(all, t => t.outages)
  const censored = total(all, t => t.censored)
  if (memory !== null) {
    if (censored === 0 || threshold < observed.value) return null
    return `${censored} of ${trialCount(study.trials)} trials had no outage, and ${memory}; use a longer horizon`
  }
  if (censored > NOTABLE * outages && threshold > time / (outages + censored))
    return 'trials end before all is up again; use a longer horizon'
  return outages === 0 ? 'no outage was seen; use a longer horizon or more trials' : null
}
