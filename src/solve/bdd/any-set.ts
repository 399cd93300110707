import type { BddManager } from './bdd-manager.js'
import { FALSE, TRUE } from './edge.js'
import type { LinearFamily } from './linear-family.js'

/**
 * The function "some set of the family is complete". For the minimal solutions of a monotone f, or for the prime
 * implicants of any f, this function is f. For a truncated family it is a part of f, and the difference is what was cut
 * off.
 */
export function anySet(bdd: BddManager, family: LinearFamily): number {
  const { element, high, low, root, literals } = family
  const of = new Int32Array(element.length)
  of[0] = FALSE
  of[1] = TRUE
  for (let node = 2; node < of.length; node++) {
    const literal = literals[element[node]]
    const holds = literal > 0 ? bdd.var(literal - 1) : bdd.not(bdd.var(-literal - 1))
    of[node] = bdd.or(bdd.and(holds, of[high[node]]), of[low[node]])
  }
  return of[root]
}

/**
 * The probability that f is true and no set of the family is complete. This is exactly the part of the probability that
 * a truncated list of the minimal solutions of f leaves out.
 */
export function probabilityLeftOut(
  bdd: BddManager,
  f: number,
  family: LinearFamily,
  probabilities: ArrayLike<number>,
): number {
  return bdd.probability(bdd.and(f, bdd.not(anySet(bdd, family))), probabilities)
}
