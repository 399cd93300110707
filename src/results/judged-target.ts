/** A decision as the result of a target. */
import { moreTrialsNeeded } from '../base/statistics/index.js'
import { asWritten, type Operator } from './comparison.js'
import { type Decision, decide, type VerdictDoubt } from './judge.js'
import type { Estimate, ExpectationResult } from './run/result.js'

/** A promise. Expectations of a scenario have these fields. */
export interface Threshold {
  readonly text: string
  readonly name: string
  readonly metric: string
  readonly subject: string
  readonly errorShare?: number
  readonly op: Operator
  /**
   * Threshold in the unit of the metric. For the unit `unavailability` it is the unavailability that the promised
   * availability allows.
   */
  readonly threshold: number
}

export interface JudgeContext {
  readonly unit: ExpectationResult['unit']
  /** Number of trials behind the estimate. */
  readonly trials: number
  /** Why there is no estimate. */
  readonly why?: string
  /**
   * Further trials needed for a verdict, if more is known than the interval shows; null if no useful number is known.
   */
  readonly moreTrials?: number | null
  /** What the interval does not allow for. */
  readonly doubts?: readonly VerdictDoubt[]
}

/** Decides a target by an estimate and its doubts. */
export function judge(promise: Threshold, estimate: Estimate | null, context: JudgeContext): ExpectationResult {
  const decision = decide({ ...promise, unit: context.unit }, { interval: estimate, doubts: context.doubts })
  return judgedTarget(promise, estimate, decision, context)
}

export const isDecidedByFormula = ({ formula, verdict, withdrawn = verdict }: ExpectationResult): boolean =>
  formula !== undefined && withdrawn !== 'unknown'

const BY_INTERVAL = {
  pass: 'the whole interval meets it',
  fail: 'the whole interval misses it',
  unknown: 'the confidence interval lies on both sides of the target',
} as const

/** @param observed the estimate that is shown */
export function judgedTarget(
  promise: Threshold,
  observed: Estimate | null,
  decision: Decision,
  context: JudgeContext,
): ExpectationResult {
  const { text, name, metric, subject, errorShare, op, threshold } = promise
  const { unit, trials } = context
  const { verdict } = decision
  const needed = (): number | null => (observed && moreTrialsNeeded(observed, threshold, trials)) || null
  const { moreTrials = needed() } = verdict === 'unknown' ? context : { moreTrials: null }
  return {
    text,
    name,
    metric,
    subject,
    ...(errorShare !== undefined && { errorShare }),
    op,
    threshold,
    unit,
    verdict,
    observed,
    moreTrials,
    why: reasonFor(decision, context),
    asWritten: asWritten(unit, op, threshold, observed ?? { value: null, low: null, high: null }),
  }
}

function reasonFor(decision: Decision, { why = 'nothing was measured' }: JudgeContext): string {
  switch (decision.by) {
    case 'interval':
      return BY_INTERVAL[decision.verdict]
    case 'formula':
      return decision.verdict === 'unknown' ? why : 'an exact formula decides it'
    case 'doubt':
      return decision.doubt.why
    case 'contradiction':
      return 'the trials contradict the exact formula'
    case 'no-data':
      return why
  }
}
