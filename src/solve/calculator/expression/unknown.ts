import { evaluate } from './evaluate.js'
import type { Expression, Unknown } from './expression.js'

/** The value that every `?` needs for a target, or why there is none. */
export type Requirement =
  /** An unavailability or microseconds. For `mtbf` it is a minimum, otherwise a maximum. */
  | { readonly kind: 'value'; readonly value: number }
  /** Even the best value leaves this unavailability. */
  | { readonly kind: 'impossible'; readonly best: number }
  /** Even the worst value reaches the target, with this unavailability. */
  | { readonly kind: 'anything'; readonly worst: number }

/** Limits of the search in microseconds: a billionth of a microsecond, and a hundred billion years. */
const TIMES = [1e-9, 3e24] as const
const SHARES = [1e-300, 1] as const

/**
 * The value of `?` for an unavailability of at most `target`. More downtime of a part never reduces the downtime of the
 * whole, so bisection finds the value nearly to the last bit.
 *
 * @throws as `evaluate`
 */
export function requirement(expression: Expression, unknown: Unknown, target: number): Requirement {
  const [low, high] = unknown === 'availability' ? SHARES : TIMES
  const [best, worst] = unknown === 'mtbf' ? [high, low] : [low, high]
  const unavailability = (value: number) => evaluate(expression, { unknown: value }).unavailability
  const atBest = unavailability(best)
  if (atBest > target) return { kind: 'impossible', best: atBest }
  const atWorst = unavailability(worst)
  if (atWorst <= target) return { kind: 'anything', worst: atWorst }
  let good: number = best
  let bad: number = worst
  for (;;) {
    const middle = Math.sqrt(good) * Math.sqrt(bad)
    if (middle <= Math.min(good, bad) || middle >= Math.max(good, bad)) return { kind: 'value', value: good }
    if (unavailability(middle) <= target) good = middle
    else bad = middle
  }
}
