import { moreTrialsNeeded } from '../base/statistics/index.js'
import { asWritten, keeps, type Operator } from './comparison.js'
import type { Estimate, ExpectationResult, Verdict } from './run/result.js'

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
}

/**
 * Compares an estimate with a promise. The promise passes if the whole interval keeps it, and fails if no point of the
 * interval does. Otherwise, and without data, it is unknown. With the unit `unavailability` the operator refers to the
 * availability, so `>=` requires an unavailability of at most the threshold.
 */
export function judge(promise: Threshold, estimate: Estimate | null, context: JudgeContext): ExpectationResult {
  const { text, name, metric, subject, errorShare, op, threshold } = promise
  const { unit } = context
  const base = { text, name, metric, subject, ...(errorShare !== undefined && { errorShare }), op, threshold, unit }
  if (estimate === null) {
    const why = context.why ?? 'nothing was measured'
    return verdictOf('unknown', null, why)
  }
  const holds = keeps(unit, op)
  const low = holds(estimate.low, threshold)
  const high = holds(estimate.high, threshold)
  if (low && high) return verdictOf('pass', null, 'the whole interval keeps it')
  if (!low && !high) return verdictOf('fail', null, 'no point of the interval keeps it')
  const { moreTrials = moreTrialsNeeded(estimate, threshold, context.trials) || null } = context
  return verdictOf('unknown', moreTrials, 'the interval straddles the threshold')

  function verdictOf(verdict: Verdict, moreTrials: number | null, why: string): ExpectationResult {
    const found = estimate ?? { value: null, low: null, high: null }
    return { ...base, verdict, observed: estimate, moreTrials, why, asWritten: asWritten(unit, op, threshold, found) }
  }
}
