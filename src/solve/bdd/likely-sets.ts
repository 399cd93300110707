import type { LinearFamily } from './linear-family.js'
import { PriorityQueue } from './priority-queue.js'

/** A set of a family, as literals in the order of the diagram, with the product of their probabilities. */
export interface LikelySet {
  readonly literals: readonly number[]
  readonly probability: number
}

/** The probability of each literal that an element stands for. */
function elementChances({ literals }: LinearFamily, probabilities: ArrayLike<number>): Float64Array {
  return Float64Array.from(literals, literal =>
    literal > 0 ? probabilities[literal - 1] : 1 - probabilities[-literal - 1],
  )
}

/**
 * The sum of the probabilities of all sets. By Boole's inequality it is an upper bound for the probability that some
 * set is complete, and the rare-event approximation uses it as an estimate.
 */
export function sumOfSets(family: LinearFamily, probabilities: ArrayLike<number>): number {
  return sums(family, elementChances(family, probabilities))[family.root]
}

function sums({ element, high, low }: LinearFamily, chances: Float64Array): Float64Array {
  const sum = new Float64Array(element.length)
  sum[1] = 1
  for (let node = 2; node < sum.length; node++) sum[node] = chances[element[node]] * sum[high[node]] + sum[low[node]]
  return sum
}

function greatest({ element, high, low }: LinearFamily, chances: Float64Array): Float64Array {
  const most = new Float64Array(element.length)
  most[0] = -1
  most[1] = 1
  for (let node = 2; node < most.length; node++) {
    most[node] = Math.max(chances[element[node]] * most[high[node]], most[low[node]])
  }
  return most
}

/**
 * Lists the sets of a family in descending order of probability, one at a time, without visiting the others. It is a
 * best-first search. One pass up computes the exact maximum probability below each node, so that every step leads to a
 * set. A set takes as many steps as its path in the diagram has nodes. The order of equally probable sets depends on
 * the family.
 */
export class LikelySets {
  readonly #family: LinearFamily
  readonly #chances: Float64Array
  readonly #greatest: Float64Array
  readonly #sums: Float64Array
  readonly #waiting = new PriorityQueue<Branch>()

  constructor(family: LinearFamily, probabilities: ArrayLike<number>) {
    this.#family = family
    this.#chances = elementChances(family, probabilities)
    this.#greatest = greatest(family, this.#chances)
    this.#sums = sums(family, this.#chances)
    this.#offer(family.root, 1, undefined, 1)
  }

  /** The next set; undefined after the last. */
  next(): LikelySet | undefined {
    const best = this.#waiting.pop()
    if (best === undefined) return undefined
    const { element, high, low, literals } = this.#family
    let { node, chance, chosen } = best
    while (node !== 1) {
      const with_ = this.#chances[element[node]] * this.#greatest[high[node]]
      const takes = with_ >= this.#greatest[low[node]]
      const taken: Choice = { literal: literals[element[node]], before: chosen }
      const chanceTaken = chance * this.#chances[element[node]]
      if (takes) {
        this.#offer(low[node], chance, chosen, best.greatest)
        node = high[node]
        chance = chanceTaken
        chosen = taken
      } else {
        this.#offer(high[node], chanceTaken, taken, best.greatest)
        node = low[node]
      }
    }
    return { literals: literalsOf(chosen), probability: best.greatest }
  }

  /**
   * The sum of the probabilities of all remaining sets, except for rounding. This is what a list leaves out if it ends
   * here.
   */
  rest(): number {
    let sum = 0
    for (const branch of this.#waiting.items()) sum += branch.chance * this.#sums[branch.node]
    return sum
  }

  /** Rounding must not make a branch look better than its parent. */
  #offer(node: number, chance: number, chosen: Choice | undefined, most: number): void {
    if (node === 0) return
    const greatest = Math.min(most, chance * this.#greatest[node])
    this.#waiting.push(greatest, { node, chance, chosen, greatest })
  }
}

/** Literals chosen on the way from the root, last first. */
interface Choice {
  readonly literal: number
  readonly before: Choice | undefined
}

/** All sets below a node, with the literals chosen on one path to it. */
interface Branch {
  readonly node: number
  /** The product of the probabilities of the chosen literals. */
  readonly chance: number
  readonly chosen: Choice | undefined
  /** The greatest probability of its sets. */
  readonly greatest: number
}

function literalsOf(chosen: Choice | undefined): number[] {
  const literals: number[] = []
  for (let choice = chosen; choice !== undefined; choice = choice.before) literals.push(choice.literal)
  return literals.reverse()
}
