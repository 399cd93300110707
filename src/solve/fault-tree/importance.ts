import type { Diagram } from './compile.js'
import { conditionals } from './conditionals.js'

/** Importance measures of an event. p is its probability and P that of the top event. */
export interface Importance {
  /** Birnbaum 1969: dP/dp, the probability that the top event depends on this event alone. */
  readonly birnbaum: number
  /** Criticality: birnbaum * p / P, the probability that the event caused the top event, given the top event. */
  readonly criticality: number
  /** Diagnostic importance: the probability that the event has happened, given the top event. */
  readonly diagnostic: number
  /** Risk achievement worth: the factor by which P would grow if the event were certain. */
  readonly riskAchievement: number
  /**
   * Risk reduction worth: the factor by which P would shrink if the event never happened; Infinity if P would be zero.
   */
  readonly riskReduction: number
}

/**
 * The importance of every event, in the order of the tree, in one pass up and one pass down the diagram. If the top
 * event is impossible, no event is critical and the worths are 1, or Infinity if the event would make it possible.
 */
export function importance(diagram: Diagram, probabilities?: ArrayLike<number>): Importance[] {
  const found = conditionals(diagram, probabilities)
  const { top, topIfTrue, topIfFalse, difference } = found
  return diagram.tree.events.map((event, i) => {
    const p = probabilities === undefined ? event.probability : probabilities[i]
    return {
      birnbaum: difference[i],
      criticality: top === 0 ? 0 : (difference[i] * p) / top,
      diagnostic: top === 0 ? 0 : (p * topIfTrue[i]) / top,
      riskAchievement: ratio(topIfTrue[i], top),
      riskReduction: ratio(top, topIfFalse[i]),
    }
  })
}

function ratio(x: number, y: number): number {
  return y === 0 ? (x === 0 ? 1 : Number.POSITIVE_INFINITY) : x / y
}
