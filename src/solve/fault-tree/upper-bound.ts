import { expm1, log1p } from '../../base/numerics/index.js'
import { AnalysisLimitError, LikelySets, type LinearFamily } from '../bdd/index.js'
import type { CutSets } from './cut-sets.js'

/** Maximum number of powers to sum, more than enough for sets with a probability of one half. */
const MOST_POWERS = 200
/** More probable sets are handled one by one, because the series of their powers converges slowly. */
const LIKELY = 0.25
const MOST_LIKELY_SETS = 100_000

/**
 * The minimal cut upper bound 1 - (1 - p1)(1 - p2)... over all sets (Esary and Proschan 1963), without listing them.
 * The logarithm of the product is minus the sum of p^j / j over all sets and all j. The sum of the j-th powers takes
 * one pass through the diagram.
 *
 * @throws {AnalysisLimitError} if more than 100,000 sets are more probable than one quarter
 */
export function minCutUpperBound({ family }: CutSets, probabilities: ArrayLike<number>): number {
  const likely: number[] = []
  const sets = new LikelySets(family, probabilities)
  for (let set = sets.next(); set !== undefined && set.probability > LIKELY; set = sets.next()) {
    if (likely.length === MOST_LIKELY_SETS) {
      throw new AnalysisLimitError(
        'sets',
        MOST_LIKELY_SETS,
        `more than ${MOST_LIKELY_SETS} sets have a high probability`,
      )
    }
    if (set.probability >= 1) return 1
    likely.push(set.probability)
  }
  let logOfNone = likely.reduce((sum, p) => sum + log1p(-p), 0)
  const chances = chancesOf(family, probabilities)
  const powers = chances.slice()
  const likelyPowers = [...likely]
  for (let j = 1; j <= MOST_POWERS; j++) {
    const rest = Math.max(
      0,
      likelyPowers.reduce((sum, p) => sum - p, sumOf(family, powers)),
    )
    logOfNone -= rest / j
    if (rest / j <= -logOfNone * 1e-17) break
    for (let i = 0; i < powers.length; i++) powers[i] *= chances[i]
    likelyPowers.forEach((p, i) => {
      likelyPowers[i] = p * likely[i]
    })
  }
  return -expm1(logOfNone)
}

function chancesOf({ literals }: LinearFamily, probabilities: ArrayLike<number>): Float64Array {
  return Float64Array.from(literals, literal =>
    literal > 0 ? probabilities[literal - 1] : 1 - probabilities[-literal - 1],
  )
}

function sumOf({ element, high, low, root }: LinearFamily, chances: Float64Array): number {
  const sums = new Float64Array(element.length)
  sums[1] = 1
  for (let node = 2; node < sums.length; node++)
    sums[node] = chances[element[node]] * sums[high[node]] + sums[low[node]]
  return sums[root]
}
