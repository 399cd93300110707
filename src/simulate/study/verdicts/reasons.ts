/** What single metrics add to the wording of a verdict, and to the trials that it suggests. No verdict changes here. */
import {
  type ExpectationResult,
  INFINITE_LATENCY,
  isAbout,
  isAboutData,
  isAboutFirstOutage,
  type MetricBounds,
} from '../../../results/index.js'
import { backupAskedFor, type Expectation, hasPrimary } from '../../../scenario/index.js'
import { whyLagIsNeeded } from '../../../solve/model/index.js'
import { subjectOf } from '../estimates/subject.js'
import { hasNoUpperEnd, whyNone } from '../metrics/data.js'
import { withLossRemedy } from '../metrics/durability.js'
import { withFirstOutage } from '../metrics/first-outage.js'
import type { StudyTrials } from '../run/study-trials.js'
import { boundUnseenFaults, chooseLargestCause, type MissedCause } from '../unseen/index.js'
import { trialsForPercentile } from './few-values.js'
import { whyOpenBySample } from './open-by-sample.js'

export interface JudgedExpectation {
  readonly result: ExpectationResult
  /** The largest of the faults that leave the verdict open because the trials lack them; null if none does. */
  readonly open: MissedCause | null
  /** The formula that decided, or else the interval with all its doubts; absent if the trials show too little. */
  readonly bounds?: MetricBounds | undefined
}

export function withReasonOfMetric(
  study: StudyTrials,
  target: Expectation,
  judged: JudgedExpectation,
): JudgedExpectation {
  const worded = withWording(study, target, judged)
  const isOpen = judged.result.verdict === 'unknown' && !backupAskedFor(study.plan.scenario, target)
  const moreTrials = isOpen ? trialsForPercentile(study, target) : null
  return moreTrials === null ? worded : { ...worded, result: { ...worded.result, moreTrials } }
}

function withWording(study: StudyTrials, target: Expectation, judged: JudgedExpectation): JudgedExpectation {
  const { result } = judged
  const because = (why: string): JudgedExpectation => ({ ...judged, result: { ...result, why, moreTrials: null } })
  if (backupAskedFor(study.plan.scenario, target)) return judged
  if (isAboutData(target)) return onData(study, target, judged)
  if (isAbout(target.metric, 'durability'))
    return { ...judged, result: withLossRemedy(study, subjectOf(study.plan.scenario, target).place, result) }
  if (isAboutFirstOutage(target) && study.trials.length > 0)
    return { ...judged, result: withFirstOutage(study, target, result) }
  if (result.verdict !== 'unknown') return judged
  const bySample = whyOpenBySample(study, target)
  if (bySample !== null) return because(bySample)
  if (target.metric === 'detection' && result.observed?.high === INFINITE_LATENCY)
    return because('the trials cannot rule out that too many incidents have no page')
  return judged
}

/** A pass that rests on a guarantee names it. No number of trials shows that something which can happen never does. */
function onData({ plan, trials }: StudyTrials, expectation: Expectation, judged: JudgedExpectation): JudgedExpectation {
  const { result } = judged
  if (result.observed === null && expectation.metric === 'data-loss' && trials.length > 0)
    return { ...judged, result: { ...result, why: 'no trial had a failover' } }
  // The upper end is then the horizon, from which no number of trials follows.
  if (result.verdict === 'unknown' && hasNoUpperEnd(result.observed)) {
    return {
      ...judged,
      result: { ...result, why: 'too few failovers for this quantile', moreTrials: null },
    }
  }
  if (result.observed?.value !== 0) return judged
  const why = whyNone(plan, expectation.metric, subjectOf(plan.scenario, expectation).place)
  if (result.verdict === 'pass' && why !== null) return { ...judged, result: { ...result, why } }
  if (
    result.verdict !== 'unknown' ||
    expectation.threshold > 0 ||
    (expectation.quantile > 0 && expectation.quantile < 1)
  )
    return judged
  const unseen = boundUnseenFaults(plan, expectation)
  const harmful = unseen.missed.filter(cause => cause.share > 0)
  if (judged.open?.leftOut !== undefined && harmful.every(({ cutOff }) => cutOff)) return judged
  const isOfFailovers =
    !isAbout(expectation.metric, 'stale-reads') && hasPrimary(plan.scenario.services[unseen.target.place])
  const cause =
    harmful.length > 0
      ? `: ${chooseLargestCause({ ...unseen, form: { kind: 'sum', adds: one => one.share } }, harmful).label}`
      : isOfFailovers
        ? ': faults that meet by chance, or a false suspicion'
        : ''
  // Without a lag, trials lack the usual way to lose a write.
  const doubt = whyLagIsNeeded(plan.scenario, expectation) ?? `no trial showed this, but it can happen${cause}`
  return { open: null, result: { ...result, why: doubt, moreTrials: null } }
}
