import type { LinearDiagram } from '../bdd/index.js'

/** The probability of an event and that of its complement. Neither is computed from the other. */
export interface ProbabilityPair {
  readonly yes: number
  readonly no: number
}

/** The least and the most probable that an event can be. */
export interface ChanceRange {
  readonly lower: ProbabilityPair
  readonly upper: ProbabilityPair
}

export const ANY_CHANCE: ChanceRange = { lower: { yes: 0, no: 1 }, upper: { yes: 1, no: 0 } }

/** Cross products tell probabilities apart near 1 as well as near 0. */
const isBelow = (a: ProbabilityPair, b: ProbabilityPair): boolean => a.yes * b.no < b.yes * a.no

export function intersection(a: ChanceRange, b: ChanceRange): ChanceRange {
  return { lower: isBelow(a.lower, b.lower) ? b.lower : a.lower, upper: isBelow(a.upper, b.upper) ? a.upper : b.upper }
}

/** The lower odds as a share of the upper odds: 1 for a single value, and 0 if the range reaches 0 or 1. */
export function closeness({ lower, upper }: ChanceRange): number {
  return isBelow(lower, upper) ? (lower.yes * upper.no) / (upper.yes * lower.no) : 1
}

/** The range from the first root of a diagram to its last, for variables whose probabilities are ranges. */
export function diagramRange(linear: LinearDiagram, variables: readonly ChanceRange[]): ChanceRange {
  const { variable, high, low, roots } = linear
  // The least probability of each edge, and the greatest. The least of an edge goes with the greatest of its negation.
  const least = new Float64Array(2 * variable.length)
  const most = new Float64Array(2 * variable.length)
  least[0] = most[0] = 1
  for (let edge = 2; edge < least.length; edge++) {
    const { lower, upper } = variables[variable[edge >> 1]]
    const h = high[edge >> 1] ^ (edge & 1)
    const l = low[edge >> 1] ^ (edge & 1)
    // Shannon's expansion is linear in the probability of the variable, so its extremes are at the ends of the range.
    least[edge] = Math.min(lower.yes * least[h] + lower.no * least[l], upper.yes * least[h] + upper.no * least[l])
    most[edge] = Math.max(lower.yes * most[h] + lower.no * most[l], upper.yes * most[h] + upper.no * most[l])
  }
  const first = roots[0]
  const last = roots[roots.length - 1]
  return { lower: { yes: least[first], no: most[first ^ 1] }, upper: { yes: most[last], no: least[last ^ 1] } }
}
