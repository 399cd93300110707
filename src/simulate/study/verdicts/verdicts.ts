/** The result of a target in a run. The judge decides it; this file only collects the evidence and words the answer. */
import {
  asWritten,
  type Decision,
  decide,
  type Estimate,
  type ExpectationResult,
  judgedTarget,
  type MetricBounds,
  type TargetLimit,
  unplannedMark,
} from '../../../results/index.js'
import { type Expectation, hasUncertainFaults, missingPeriod, type Scenario } from '../../../scenario/index.js'
import { metricNamed } from '../../../scenario/variants/index.js'
import { findGaps, openByGaps, whyOpenByFormula } from '../../../solve/model/index.js'
import { trialCount } from '../estimates/batch.js'
import { exactly } from '../estimates/index.js'
import { measured } from '../metrics/metric-values.js'
import type { StudyTrials } from '../run/study-trials.js'
import { withoutMaintenanceFor } from '../run/unplanned.js'
import { estimateUncountedFailures, evidenceAmongFailed } from './among-failed.js'
import { estimateOf, evidenceOn, type RunEvidence, sideRunsFor } from './evidence.js'
import { CERTAIN, type FormulaEvidence, formulaOn } from './exact-formula.js'
import { decidedFromBelow } from './few-values.js'
import { type JudgedExpectation, withReasonOfMetric } from './reasons.js'
import type { RunDoubt } from './run-doubt.js'
import { trialsForRareFaults } from './trials-to-settle.js'

/** The formulas of larger systems take seconds, so they are left out where the trials leave no question. */
const FEW_NODES = 200

/** The verdict of the model, which says whether more work could decide a target. `verdictWithGaps` has the last word. */
export function verdictOn(study: StudyTrials, target: Expectation): JudgedExpectation {
  const isClear =
    !study.trialsOnly &&
    study.plan.scenario.nodes.length > FEW_NODES &&
    verdictOn({ ...study, trialsOnly: true }, { ...target, level: CERTAIN }).result.verdict !== 'unknown'
  const byFormula = isClear ? {} : formulaOn(study, target)
  const own = withoutMaintenanceFor(study, target)
  const judged = judgeTarget(own.study, own.measure, byFormula)
  return { ...judged, result: { ...judged.result, ...unplannedMark(target) } }
}

/** The verdict on a scenario without trials. */
export function verdictByFormula(
  scenario: Scenario,
  target: Expectation,
  formula: MetricBounds & { readonly value: number },
): ExpectationResult {
  const { unit } = metricNamed(target.metric)
  const decision = decide({ ...target, unit }, { formula })
  const context = { unit, trials: 0, why: 'the formula is too near the threshold', moreTrials: null }
  const result = judgedTarget(target, exactly(formula.value, target.level, 'exact'), decision, context)
  const open = decision.verdict === 'pass' ? openByGaps(scenario, target, formula, findGaps(scenario, target)) : null
  const withdrawal =
    open !== null && ({ verdict: 'unknown', withdrawn: 'pass', why: whyOpenByFormula(scenario, target, open) } as const)
  return { ...result, formula: formula.value, ...unplannedMark(target), ...withdrawal }
}

const TOO_NEAR = 'too near the threshold for the runs with forced failures; try --precision 1%'

/** These doubts say themselves why a target is open. For the others, the metric may know a better reason. */
const SELF_EXPLAINING = ['preset-limit', 'retry-storm', 'collapse', 'policy-memory', 'unknown-key']

function judgeTarget(study: StudyTrials, target: Expectation, byFormula: FormulaEvidence): JudgedExpectation {
  const limit = { ...target, unit: metricNamed(target.metric).unit }
  const ofAnswers = (quantile: number): RunEvidence => evidenceWithFewValues(study, { ...target, quantile }, limit)
  const alone = ofAnswers(target.quantile)
  // Where the answers alone are too slow, their latency says more than an endless one.
  const isTooSlow = target.op.startsWith('<') && decide(limit, alone).verdict === 'fail'
  const failed = isTooSlow ? null : estimateUncountedFailures(study, target)
  const evidence = failed === null ? alone : evidenceAmongFailed(target, failed, ofAnswers)
  const decision = decide(limit, { ...evidence, ...byFormula })
  const isOpen = decision.verdict === 'unknown'
  const doubt = isOpen && !byFormula.isContradicted ? mainDoubt(study, target, evidence, decision) : undefined
  const observed = intervalToShow(evidence, limit, isOpen)
  const isForced = sideRunsFor(study, target) !== null
  const areTrialsUseless = isForced || byFormula.isContradicted || (doubt !== undefined && !isClosedByTrials(doubt))
  const countMoreTrials = (): number | null | undefined => {
    if (areTrialsUseless) return null
    // Without a number, the width of the interval gives it.
    return isOpen && observed !== null ? trialsForRareFaults(study, target, doubt) : undefined
  }
  const context = {
    unit: limit.unit,
    trials: trialCount(study.trials),
    why: whyNoData(study, target),
    moreTrials: countMoreTrials(),
  }
  const blamed: Decision = doubt === undefined ? decision : { verdict: 'unknown', by: 'doubt', doubt }
  const plain = judgedTarget(target, observed, blamed, context)
  const stored = observed && failed === null ? withStoredInterval(study, target, observed) : null
  const result: ExpectationResult = {
    ...(stored === null ? plain : { ...judgedTarget(target, stored, blamed, context), exact: true }),
    moreTrials: plain.moreTrials,
    asWritten:
      decision.by === 'formula'
        ? asWritten(limit.unit, target.op, target.threshold, byFormula.formula!)
        : plain.asWritten,
    ...(isForced && blamed.by === 'interval' && isOpen && { why: TOO_NEAR }),
    ...((decision.by === 'formula' || byFormula.isContradicted) && { formula: byFormula.formula!.value }),
  }
  const found = { result, open: doubt?.cause ?? null }
  const hasReason = isForced || decision.by === 'formula' || SELF_EXPLAINING.includes(doubt?.kind ?? '')
  const bounds = decision.by === 'formula' ? byFormula.formula : evidence.doubts.at(-1)
  return { ...(hasReason ? found : withReasonOfMetric(study, target, found)), bounds }
}

/** A verdict shows what more trials would narrow. An open one also shows what the horizon cuts off, if that matters. */
function intervalToShow({ doubts }: RunEvidence, limit: TargetLimit, isOpen: boolean): Estimate | null {
  const keepsOpen = (doubt: RunDoubt): boolean =>
    isOpen && doubt.kind === 'horizon' && decide(limit, { interval: doubt }).verdict === 'unknown'
  const shown = doubts.find(keepsOpen) ?? doubts.findLast(isClosedByTrials)
  return shown === undefined ? null : estimateOf(shown)
}

function evidenceWithFewValues(study: StudyTrials, target: Expectation, limit: TargetLimit): RunEvidence {
  const evidence = evidenceOn(study, target)
  const interval = evidence.interval === null ? decidedFromBelow(study, target, limit) : null
  if (interval === null) return evidence
  return { interval, doubts: [{ ...interval, kind: 'rare-fault', why: 'too few values for an upper end' }] }
}

const isClosedByTrials = ({ kind }: RunDoubt): boolean => kind === 'rare-fault' || kind === 'heavy-tail'

/** The doubt to name for an open target. Also where the interval straddles the threshold, a doubt may matter more. */
function mainDoubt(
  { plan }: StudyTrials,
  { threshold }: Expectation,
  { interval, doubts }: RunEvidence,
  decision: Decision<RunDoubt>,
): RunDoubt | undefined {
  if (decision.by === 'doubt') return decision.doubt
  if (interval === null) return undefined
  // Where nothing else happened, readers would not suspect that a fault which is due so often is missing.
  if (interval.value === 0 && hasUncertainFaults(plan.scenario) && doubts[0].cause !== undefined) return doubts[0]
  // A narrower interval would not decide, so these faults are why so many more trials are needed.
  if (interval.value === 0 && doubts[0].cause !== undefined && doubts[0].high - interval.high > threshold)
    return doubts[0]
  const { value, low, high } = doubts.findLast(isClosedByTrials)!
  return doubts.find(one => value + one.low - low < threshold && threshold < value + one.high - high)
}

function whyNoData({ plan, trials }: StudyTrials, { metric }: Expectation): string {
  const period = missingPeriod(plan.scenario, metric)
  if (trials.length === 0) return 'no trial was finished'
  return period === null ? 'too little was seen to bound it' : `a trial has no whole ${period}`
}

/** Where nothing is random, the figure decides, and is stored with the confidence interval of its trials like any other. */
function withStoredInterval(study: StudyTrials, target: Expectation, { low, high }: Estimate): Estimate | null {
  const asRandom = low < high ? null : measured({ ...study, asRandom: true }, target)
  return asRandom !== null && asRandom.low < asRandom.high ? asRandom : null
}
