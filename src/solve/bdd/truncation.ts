import type { BddStore } from './bdd-store.js'
import { FALSE, TRUE } from './edge.js'
import { AnalysisLimitError } from './limit-error.js'
import { HIGH, LOW, NODE_WORDS, NodeTable } from './node-table.js'

/** A lower bound implies the exact function, and an upper bound is implied by it. */
export type BoundSide = 'lower' | 'upper'

/** Fields of a pair of operands. A branch is an edge, or ~i for the result of pair i. */
const PAIR_WORDS = 4
const NEXT_IN_LEVEL = 0
const HIGH_BRANCH = 1
const LOW_BRANCH = 2
const RESULT = 3
const OPEN = -1

/**
 * Conjunctions that leave out improbable branches. Pairs of operands are expanded level by level, so the probability
 * of reaching a pair is known before its expansion. A pair that matters less than the cutoff is replaced by false for a
 * lower bound, and by one operand for an upper bound. Probabilities decide only how close a bound is, never whether it
 * holds.
 *
 * All operands must come from this object, and variables must be in the order of their numbers.
 */
export class Truncation {
  /** Number of pairs visited by all operations. */
  steps = 0
  /** Branches that change the probability of a result by less are left out. */
  cutoff = 0
  readonly #store: BddStore
  readonly #probabilities: Float64Array
  readonly #maxSteps: number
  /** The probability of each edge. */
  #chance: Float64Array = Float64Array.of(1, 0)
  /** For each pair, the probability of reaching it. */
  #reach: Float64Array = new Float64Array(1)
  #fields: Int32Array = new Int32Array(PAIR_WORDS)
  readonly #firstInLevel: Int32Array

  constructor(store: BddStore, probabilities: Float64Array, maxSteps: number) {
    this.#store = store
    this.#probabilities = probabilities
    this.#maxSteps = maxSteps
    this.#firstInLevel = new Int32Array(store.variables)
  }

  var(variable: number): number {
    return this.#edge(variable, TRUE, FALSE)
  }

  /** @throws {AnalysisLimitError} if there are too many steps or nodes */
  and(f: number, g: number, side: BoundSide): number {
    const { variables, table } = this.#store
    const pairs = new NodeTable(1, variables, table.maxNodes)
    const root = this.#branch(pairs, f, g, 1)
    if (root >= 0) return root
    const first = Math.min(this.#store.variableOf(f), this.#store.variableOf(g))
    let level = first
    for (let done = 1; done < pairs.end; level++) done += this.#expand(pairs, level, side)
    while (level > first) this.#reduce(--level)
    return this.#resolved(root)
  }

  /** Finds the branches of the pairs of a level, or truncates them. Returns the number of pairs. */
  #expand(pairs: NodeTable, level: number, side: BoundSide): number {
    const store = this.#store
    const chance = this.#chance
    const p = this.#probabilities[level]
    let count = 0
    for (let pair = this.#firstInLevel[level]; pair !== 0; pair = this.#fields[PAIR_WORDS * pair + NEXT_IN_LEVEL]) {
      count++
      const a = pairs.words[NODE_WORDS * pair + HIGH]
      const b = pairs.words[NODE_WORDS * pair + LOW]
      // f is the less probable operand. Cross products tell them apart near 1 as well as near 0.
      const f = chance[a] * chance[b ^ 1] <= chance[b] * chance[a ^ 1] ? a : b
      const g = f === a ? b : a
      const reach = this.#reach[pair]
      const error = side === 'lower' ? chance[f] : Math.min(chance[f], chance[g ^ 1])
      if (reach * error < this.cutoff) {
        this.#fields[PAIR_WORDS * pair + RESULT] = side === 'lower' ? FALSE : f
        continue
      }
      const fHere = store.variableOf(f) === level
      const gHere = store.variableOf(g) === level
      const high = this.#branch(pairs, fHere ? store.highOf(f) : f, gHere ? store.highOf(g) : g, reach * p)
      const low = this.#branch(pairs, fHere ? store.lowOf(f) : f, gHere ? store.lowOf(g) : g, reach * (1 - p))
      this.#fields[PAIR_WORDS * pair + HIGH_BRANCH] = high
      this.#fields[PAIR_WORDS * pair + LOW_BRANCH] = low
    }
    this.steps += count
    if (this.steps > this.#maxSteps) throw new AnalysisLimitError('steps', this.#maxSteps, 'bounds need too many steps')
    return count
  }

  #branch(pairs: NodeTable, f: number, g: number, reach: number): number {
    if (f === TRUE || f === g) return g
    if (g === TRUE) return f
    if (f === FALSE || g === FALSE || f === (g ^ 1)) return FALSE
    const level = Math.min(this.#store.variableOf(f), this.#store.variableOf(g))
    const unused = pairs.end
    const pair = pairs.find(level, Math.min(f, g), Math.max(f, g))
    if (pair === unused) {
      if (pair === this.#reach.length) {
        this.#reach = copied(this.#reach, new Float64Array(2 * pair))
        this.#fields = copied(this.#fields, new Int32Array(2 * PAIR_WORDS * pair))
      }
      this.#reach[pair] = 0
      this.#fields[PAIR_WORDS * pair + RESULT] = OPEN
      this.#fields[PAIR_WORDS * pair + NEXT_IN_LEVEL] = this.#firstInLevel[level]
      this.#firstInLevel[level] = pair
    }
    this.#reach[pair] += reach
    return ~pair
  }

  /** Makes the nodes of a level from the results below it. */
  #reduce(level: number): void {
    const fields = this.#fields
    for (let at = PAIR_WORDS * this.#firstInLevel[level]; at !== 0; at = PAIR_WORDS * fields[at + NEXT_IN_LEVEL]) {
      if (fields[at + RESULT] !== OPEN) continue
      const high = this.#resolved(fields[at + HIGH_BRANCH])
      fields[at + RESULT] = this.#edge(level, high, this.#resolved(fields[at + LOW_BRANCH]))
    }
    this.#firstInLevel[level] = 0
  }

  #resolved(branch: number): number {
    return branch >= 0 ? branch : this.#fields[PAIR_WORDS * ~branch + RESULT]
  }

  #edge(variable: number, high: number, low: number): number {
    if (high === low) return high
    const edge = this.#store.edge(variable, high, low)
    if (edge >= this.#chance.length)
      this.#chance = copied(this.#chance, new Float64Array(2 * this.#store.table.capacity))
    const chance = this.#chance
    const p = this.#probabilities[variable]
    chance[edge] = p * chance[high] + (1 - p) * chance[low]
    chance[edge ^ 1] = p * chance[high ^ 1] + (1 - p) * chance[low ^ 1]
    return edge
  }
}

function copied<Numbers extends Float64Array | Int32Array>(from: Numbers, into: Numbers): Numbers {
  into.set(from)
  return into
}
