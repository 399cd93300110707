/** The one place where evidence becomes a verdict: for `run`, `solve`, `compare`, and the ticks of advice. */
import { keeps, type Operator, type Unit } from './comparison.js'
import type { Verdict } from './run/result.js'

/** What a target allows. With the unit `unavailability` the operator refers to the availability, the threshold not. */
export interface TargetLimit {
  readonly unit: Unit
  readonly op: Operator
  readonly threshold: number
}

/** Where a metric lies, in the unit of its target. An end without a bound is infinite. */
export interface MetricBounds {
  readonly low: number
  readonly high: number
}

/** Something that an interval does not allow for, with the bounds that allow for it and for all doubts before it. */
export interface VerdictDoubt extends MetricBounds {
  readonly kind:
    | 'rare-fault'
    | 'heavy-tail'
    | 'horizon'
    | 'unfinished-requests'
    | 'preset-limit'
    | 'retry-storm'
    | 'collapse'
    | 'policy-memory'
    | 'unknown-key'
    | 'gap'
  /** One sentence for the reader. No decision depends on its words. */
  readonly why: string
}

export interface VerdictEvidence<D extends VerdictDoubt = VerdictDoubt> {
  /** A confidence interval from trials or side runs; null if they show too little. */
  readonly interval?: MetricBounds | null
  /** What the interval leaves out. */
  readonly doubts?: readonly D[]
  /** An exact figure or bounds by formula. They have their own margins, and need no trials. */
  readonly formula?: MetricBounds
  /** Whether the trials rule the formula out. */
  readonly isContradicted?: boolean
}

/** A verdict and what it rests on. For `unknown`, that is what keeps the target open. */
export type Decision<D extends VerdictDoubt = VerdictDoubt> =
  | { readonly verdict: Verdict; readonly by: 'formula' | 'interval' }
  | { readonly verdict: 'unknown'; readonly by: 'no-data' | 'contradiction' }
  | { readonly verdict: 'unknown'; readonly by: 'doubt'; readonly doubt: D }

/**
 * A target is decided in one of two ways. Either a formula, which the trials do not contradict, puts the metric on one
 * side of the threshold. Or the interval does, and it stays on that side with every doubt at its worst.
 */
export function decide<D extends VerdictDoubt>(limit: TargetLimit, evidence: VerdictEvidence<D>): Decision<D> {
  const { interval = null, doubts = [], formula, isContradicted = false } = evidence
  if (isContradicted) return { verdict: 'unknown', by: 'contradiction' }
  if (formula !== undefined) {
    const verdict = judgeBounds(limit, formula)
    if (verdict !== 'unknown' || interval === null) return { verdict, by: 'formula' }
  }
  if (interval === null) return { verdict: 'unknown', by: 'no-data' }
  const verdict = judgeBounds(limit, interval)
  const doubt = verdict === 'unknown' ? undefined : doubts.find(one => judgeBounds(limit, one) !== verdict)
  return doubt === undefined ? { verdict, by: 'interval' } : { verdict: 'unknown', by: 'doubt', doubt }
}

/** What a verdict must also hold against: the ranges of the file, and the record of the real system. */
export interface ModelEvidence {
  /** The share of the ranges that must agree with the verdict; absent if half of them are enough for a pass. */
  readonly certainty?: number
  /** The share of the ranges that meets the target; absent if it is not known. */
  readonly share?: MetricBounds & { readonly meeting: number }
  /** Whether the real system was worse than the model allows. */
  readonly isRefuted?: boolean
}

/** A verdict of `decide` stands, or becomes unknown. A refuted model is too good, so what it misses stays missed. */
export function confirm(verdict: Verdict, { certainty, share, isRefuted = false }: ModelEvidence): Verdict {
  if (verdict === 'pass' && isRefuted) return 'unknown'
  if (verdict === 'unknown') return verdict
  // The middle of all ranges can be better than most of their values, because downtime grows as 1 / mtbf.
  if (certainty === undefined)
    return verdict === 'pass' && share !== undefined && share.meeting < 0.5 ? 'unknown' : verdict
  const { low, high } = share ?? { low: 0, high: 1 }
  return (verdict === 'pass' ? low : 1 - high) >= certainty ? verdict : 'unknown'
}

/** Whether formulas prove a target. A figure without an upper bound proves none. */
export const isProven = (limit: TargetLimit, high: number | null): boolean =>
  high !== null && decide(limit, { formula: { low: high, high } }).verdict === 'pass'

function judgeBounds({ unit, op, threshold }: TargetLimit, { low, high }: MetricBounds): Verdict {
  if (Number.isNaN(low) || Number.isNaN(high)) return 'unknown'
  const holds = keeps(unit, op)
  const atLow = holds(low, threshold)
  const atHigh = holds(high, threshold)
  return atLow !== atHigh ? 'unknown' : atLow ? 'pass' : 'fail'
}
