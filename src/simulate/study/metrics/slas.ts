/** Estimates for targets that count the months of a workload, or bad minutes. */

import { clopperPearson } from '../../../base/statistics/index.js'
import { MINUTE } from '../../../base/units/index.js'
import type { Estimate } from '../../../results/index.js'
import {
  type Measure,
  objectivesOf,
  periodOf,
  type Scenario,
  type SlaObjective,
  type SlaSubject,
} from '../../../scenario/index.js'
import { aroundTheClock, type TrialSummary, type WindowCounts } from '../../tallies/index.js'
import { sizeOf, totalsBy, trialCount, type WindowsOrBatch } from '../estimates/batch.js'
import * as estimates from '../estimates/index.js'
import { type StudyTrials, summariesOf, total } from '../run/study-trials.js'
import type { SampledCounts } from '../sampled/index.js'
import { exactForService } from './unavailability.js'

const placeOf = ({ services, workloads }: Scenario, { subject, ofWorkload }: SlaSubject): number =>
  (ofWorkload ? workloads : services).findIndex(({ id }) => id === subject)

/** Returns a function that finds the counts of a subject in a trial. */
export function countsIn(scenario: Scenario, of: SlaSubject): (trial: TrialSummary) => WindowCounts {
  const place = placeOf(scenario, of)
  return trial => (of.ofWorkload ? trial.workloads : trial.services)[place].byWindow!
}

/** Whether a metric is about months or years, and judges them by requests or minutes. Others judge them by downtime. */
export const judgesPeriods = (scenario: Scenario, measure: Measure): boolean =>
  periodOf(measure.metric) !== null &&
  objectivesOf(scenario, measure).some(({ errorShare }) => measure.ofWorkload || errorShare !== undefined)

/** The counts of all trials; null where requests were to be sampled, and the run ended before that. */
export function allCounts({ plan, trials, drawn }: StudyTrials, of: SlaSubject): WindowsOrBatch[] | null {
  const isMissing = of.ofWorkload && plan.scenario.traffic !== undefined && drawn === undefined
  return isMissing ? null : trials.map(countsIn(plan.scenario, of))
}

/** Adds what the counts do not show: that nothing is random, or that they come from a sample. */
function completed(
  study: StudyTrials,
  of: SlaSubject,
  ...[seen, ...rest]: Parameters<SampledCounts['widened']>
): Estimate {
  const place = placeOf(study.plan.scenario, of)
  const lacksTrials = study.errorOf === 'sample' || study.errorOf === 'draws'
  const ofTrials = lacksTrials ? { ...seen, low: seen.value, high: seen.value } : seen
  return (
    (of.ofWorkload ? study.drawn?.get(place)?.widened(ofTrials, ...rest) : exactForService(study, place, seen)) ?? seen
  )
}

/** The share of minutes in which at least `errorShare` fails. */
export function badMinutes(study: StudyTrials, of: SlaSubject, errorShare: number, level: number): Estimate | null {
  const { plan, trials } = study
  const sharesOf = (all: readonly WindowCounts[]) => all.map(one => estimates.badMinutesOf(plan, one, errorShare))
  const seen = estimates.badMinuteShare(sharesOf(allCounts(study, of) ?? []), level)
  if (seen === null) return null
  const place = placeOf(plan.scenario, of)
  const summaries = summariesOf(trials, of.ofWorkload ? plan.scenario.workloads[place].service : place)
  const outages = total(summaries, t => aroundTheClock(t).outages)
  const down = total(summaries, t => (sizeOf(t) * aroundTheClock(t).downtime) / aroundTheClock(t).measured)
  // If no outage made a minute bad, a further one still might.
  const inOutages =
    seen.value === 0 && outages > 0 ? (clopperPearson(0, outages, level).high * down) / trialCount(trials) : 0
  const minutes = trialCount(trials) * Math.floor(plan.scenario.horizon / MINUTE)
  const shareOf = (all: readonly WindowCounts[]): number => total(sharesOf(all), one => one.numerator) / minutes
  return completed(study, of, { ...seen, high: Math.max(seen.high, inOutages) }, shareOf, 1 / minutes)
}

/** The months or years that miss one of the objectives; null if a trial has no whole one. */
export function periodsMissing(
  study: StudyTrials,
  of: SlaSubject,
  period: 'months' | 'years',
  objectives: readonly SlaObjective[],
  level: number,
): estimates.Periods | null {
  const missed = estimates.missedPeriods(study.plan, period, objectives)
  const found = estimates.periodsMissed(allCounts(study, of) ?? [], missed, level)
  if (found === null) return null
  const shareOf = (all: readonly WindowCounts[]): number => totalsBy<WindowsOrBatch>(missed, all)[0] / found.total
  return { ...found, share: completed(study, of, found.share, shareOf, 0) }
}
