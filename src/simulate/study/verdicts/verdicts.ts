import { inPercent } from '../../../base/units/index.js'
import {
  countsFailed,
  type Estimate,
  type ExpectationResult,
  INFINITE_LATENCY,
  isAbout,
  isAboutData,
  isAboutFirstOutage,
  judge,
} from '../../../results/index.js'
import {
  type Expectation,
  hasPrimary,
  hasUncertainFaults,
  metrics,
  missingPeriod,
  needsCounting,
} from '../../../scenario/index.js'
import { trialCount } from '../estimates/batch.js'
import { subjectOf } from '../estimates/subject.js'
import { FORCED_METRICS, forcedFirstOf, forcedOf } from '../forced/index.js'
import { whyNone } from '../metrics/data.js'
import { withLossRemedy } from '../metrics/durability.js'
import { withFirstOutage } from '../metrics/first-outage.js'
import { measured } from '../metrics/metric-values.js'
import type { StudyTrials } from '../run/study-trials.js'
import { unplannedStudyOf, withoutMark } from '../run/unplanned.js'
import { exposureOf, isRare, type MetricExposure, type MissedCause, trialsToSee, weightOf } from '../unseen/index.js'
import { trialsToSettle } from './trials-to-settle.js'
import { unfinishedShare } from './unfinished.js'

export interface JudgedExpectation {
  readonly result: ExpectationResult
  /** The largest of the faults that leave the verdict open because the trials lack them; null if none does. */
  readonly open: MissedCause | null
}

/** More trials than this are not practical. */
const mostTrials = 1e9

const TOO_NEAR = 'too near the threshold for the side runs; try --precision 1%'
const notReached = ({ label }: MissedCause): string => `the side runs did not reach ${label}`

/** The verdict on an expectation. It is open unless it holds for the trials and for the long run. */
export function verdictOn(study: StudyTrials, expectation: Expectation): JudgedExpectation {
  if (expectation.unplanned) {
    const { place } = subjectOf(study.plan.scenario, expectation)
    const { result, open } = verdictOn(unplannedStudyOf(study, place), withoutMark(expectation))
    return { result: { ...result, unplanned: true }, open }
  }
  const judged = withStoredInterval(study, expectation, withUnseenFaults(study, expectation))
  const first = forcedFirstOf(study, expectation)
  if (first !== null) {
    if (judged.result.verdict !== 'unknown') return judged
    const isNear = withUnseenFaults({ ...study, seenOnly: true }, expectation).result.verdict === 'unknown'
    const why = isNear ? TOO_NEAR : notReached(first.unreached.reduce((a, b) => (b.rate > a.rate ? b : a)))
    return { ...judged, result: { ...judged.result, why, moreTrials: null } }
  }
  if (isAboutData(expectation)) return onData(study, expectation, judged)
  if (isAbout(expectation.metric, 'durability'))
    return {
      ...judged,
      result: withLossRemedy(study, subjectOf(study.plan.scenario, expectation).place, judged.result),
    }
  if (isAboutFirstOutage(expectation) && study.trials.length > 0)
    return { ...judged, result: withFirstOutage(study, expectation, judged.result) }
  if (judged.result.verdict === 'unknown' && isLeftOpenBySample(study, expectation)) {
    const why = 'the sample of requests is too small; lower the `precision` and `floor` of `traffic`'
    return { ...judged, result: { ...judged.result, why, moreTrials: null } }
  }
  const { verdict, metric, observed } = judged.result
  if (verdict === 'unknown' && metric === 'detection' && observed?.high === INFINITE_LATENCY) {
    const why = 'the trials cannot rule out that too many incidents have no page'
    return { ...judged, result: { ...judged.result, why, moreTrials: null } }
  }
  if (judged.result.verdict !== 'pass' || study.sample !== undefined) return judged
  const { scenario } = study.plan
  const { place } = subjectOf(scenario, expectation)
  const share = unfinishedShare(
    scenario,
    expectation,
    () => study.trials.map(t => t.workloads[place].requests),
    () => study.trials.flatMap(t => t.workloads[place].retrying ?? []),
    trialCount(study.trials),
  )
  // The quantile of a latency stands if the waiting requests fit well above it.
  const tolerated = countsFailed(expectation.metric) ? (1 - expectation.quantile) / 2 : expectation.threshold / 2
  // Requests in a back-off have failed an attempt, so the target must stand if they all fail.
  const decides = share > 0 && scenario.workloads[place].backOff !== undefined && mayMiss(judged.result, share)
  if (share <= tolerated && !decides) return judged
  const why = `${share < 0.01 ? inPercent(share, 1) : Math.round(100 * share)}% of the requests still waited at the end; use a longer horizon`
  return { ...judged, result: { ...judged.result, verdict: 'unknown', why, moreTrials: null } }
}

/** A pass that rests on a guarantee names it. No number of trials shows that something which can happen never does. */
function onData({ plan }: StudyTrials, expectation: Expectation, judged: JudgedExpectation): JudgedExpectation {
  const { result } = judged
  if (result.observed === null && expectation.metric === 'data-loss' && result.why.startsWith('too little'))
    return { ...judged, result: { ...result, why: 'no trial had a failover' } }
  // The upper end is then the horizon, from which no number of trials follows.
  if (result.verdict === 'unknown' && result.observed?.method.includes('too few for an upper end'))
    return {
      ...judged,
      result: { ...result, why: 'too few failovers for this quantile; add trials', moreTrials: null },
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
  const exposure = exposureOf(plan, expectation)
  const harmful = exposure.missed.filter(cause => cause.share > 0)
  if (judged.open?.leftOut !== undefined && harmful.every(({ cutOff }) => cutOff)) return judged
  const isOfFailovers =
    !isAbout(expectation.metric, 'stale-reads') && hasPrimary(plan.scenario.services[exposure.target.place])
  const cause =
    harmful.length > 0
      ? `: ${largestOf({ ...exposure, form: { kind: 'sum', adds: one => one.share } }, harmful).label}`
      : isOfFailovers
        ? ': faults that meet by chance, or a false suspicion'
        : ''
  return { open: null, result: { ...result, why: `no trial had any, but it can happen${cause}`, moreTrials: null } }
}

const mayMiss = ({ metric, op, observed, threshold }: JudgedExpectation['result'], share: number): boolean =>
  metric === 'request-availability' && op.startsWith('>') && (observed?.high ?? 0) + share > threshold

/** Whether the trials would decide a target on months or minutes, if their sample of requests had no error. */
function isLeftOpenBySample(study: StudyTrials, expectation: Expectation): boolean {
  if (study.drawn === undefined || !needsCounting(expectation)) return false
  return withUnseenFaults({ ...study, drawn: new Map() }, expectation).result.verdict !== 'unknown'
}

/** An exact figure decides its verdict, and is stored with the confidence interval of its trials like any other. */
function withStoredInterval(
  study: StudyTrials,
  expectation: Expectation,
  judged: JudgedExpectation,
): JudgedExpectation {
  const { observed, verdict, why, moreTrials } = judged.result
  if (observed === null || observed.low < observed.high) return judged
  const { result } = withUnseenFaults({ ...study, asRandom: true }, expectation)
  const isWider = result.observed !== null && result.observed.low < result.observed.high
  return isWider ? { ...judged, result: { ...result, verdict, why, moreTrials, exact: true } } : judged
}

function withUnseenFaults(study: StudyTrials, expectation: Expectation): JudgedExpectation {
  const { plan, trials } = study
  const { unit } = metrics.find(({ name }) => name === expectation.metric)!
  const period = missingPeriod(plan.scenario, expectation.metric)
  const tooLittle = period === null ? 'too little was seen to bound it' : `a trial has no whole ${period}`
  const context = { unit, trials: trialCount(trials), why: trials.length > 0 ? tooLittle : 'no trial was finished' }
  const by = (view: Partial<StudyTrials>): ExpectationResult =>
    judge(expectation, measured({ ...study, ...view }, expectation), context)
  const result = trials.length > 0 ? by({}) : judge(expectation, null, context)
  if (result.observed === null) return { result, open: null }
  const exposure = exposureOf(plan, expectation)
  const isForcible = FORCED_METRICS.has(expectation.metric) && exposure.target.kind === 'service'
  const forced = isForcible ? forcedOf(study, exposure.target.place) : null
  const rare = exposure.missed.filter(cause => forced === null && !cause.cutOff && isRare(cause, trialCount(trials)))
  const isWaiting = result.verdict === 'unknown' && rare.length > 0
  const settling = isWaiting ? trialsToSettle(study, expectation) : undefined
  // Where nothing else happened, readers would not suspect that a fault which is due so often is missing.
  const isAllThereIs = result.observed.value === 0 && hasUncertainFaults(plan.scenario)
  const open =
    isWaiting && (isAllThereIs || by({ seenOnly: true }).verdict !== 'unknown') ? largestOf(exposure, rare) : null
  const cutOff = exposure.missed.filter(cause => cause.cutOff)
  const long = cutOff.length > 0 ? by({ longRun: true }) : null
  if (long?.verdict === 'unknown' && open === null && staysOpen(result, long.observed!)) {
    const cause = largestOf(exposure, cutOff)
    return {
      result: { ...long, moreTrials: null, why: cause.leftOut ?? `the horizon cuts off ${cause.label}` },
      open: cause,
    }
  }
  if (forced !== null && result.verdict === 'unknown') {
    const why =
      by({ seenOnly: true }).verdict === 'unknown' ? TOO_NEAR : notReached(largestOf(exposure, forced.unreached))
    return { result: { ...(long ?? result), why, moreTrials: null }, open: null }
  }
  const isDecided = (asIf: number): boolean => by({ asIf }).verdict !== 'unknown'
  const more = settling === undefined && open !== null ? untilSeen(rare, trialCount(trials), isDecided) : settling
  // An open verdict shows all that is uncertain.
  const widest = long?.verdict === 'unknown' ? long : result
  return { result: { ...widest, moreTrials: more === undefined ? result.moreTrials : more }, open }
}

/** Whether what the horizon cuts off would leave a verdict open also after many trials. */
function staysOpen({ verdict, observed, threshold }: ExpectationResult, long: Estimate): boolean {
  if (verdict !== 'unknown') return true
  const { value, low, high } = observed!
  return value + long.low - low < threshold && threshold < value + long.high - high
}

export function largestOf(exposure: MetricExposure, causes: readonly MissedCause[]): MissedCause {
  return causes.reduce((most, cause) => (weightOf(exposure, cause) > weightOf(exposure, most) ? cause : most))
}

/** The further trials after which the faults that are still rare leave the verdict alone; null if too many. */
function untilSeen(rare: readonly MissedCause[], done: number, isDecided: (trials: number) => boolean): number | null {
  const counts = rare.map(trialsToSee).filter(count => count <= mostTrials)
  counts.sort((a, b) => a - b)
  let [few, enough] = [-1, counts.length]
  while (enough - few > 1) {
    const middle = Math.floor((few + enough) / 2)
    if (isDecided(counts[middle] + 1)) enough = middle
    else few = middle
  }
  return enough === counts.length ? null : Math.max(1, counts[enough] - done)
}
