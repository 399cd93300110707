import { ComputedCache } from './computed-cache.js'
import { DEFAULT_MAX_NODES, HIGH, LOW, NODE_WORDS, NodeTable, VARIABLE } from './node-table.js'

export interface BddOptions {
  /** Number of variables, which are numbered from 0. */
  readonly variables: number
  /** The variables from the root down; by default in order of number. */
  readonly order?: readonly number[]
  /** Maximum number of nodes at any time, including uncollected ones. */
  readonly maxNodes?: number
  /** Maximum number of cached results, a power of two. */
  readonly cacheEntries?: number
}

/** The data that all algorithms on one family of binary decision diagrams share. */
export class BddStore {
  readonly variables: number
  readonly table: NodeTable
  readonly cache: ComputedCache
  /** The level of each variable, with 0 for the root. Constants have the level after all variables. */
  readonly levelOf: Int32Array
  readonly variableAt: Int32Array
  /** For each protected node, how often it is protected. */
  readonly roots = new Map<number, number>()
  /** Frames of the running operation. */
  frames: Int32Array = new Int32Array(1024)

  constructor({ variables, order, maxNodes = DEFAULT_MAX_NODES, cacheEntries }: BddOptions) {
    this.variables = variables
    this.table = new NodeTable(1, variables, maxNodes)
    this.cache = new ComputedCache(cacheEntries)
    this.levelOf = new Int32Array(variables + 1).fill(-1)
    this.levelOf[variables] = variables
    this.variableAt = new Int32Array(variables)
    for (let level = 0; level < variables; level++) this.#place(order === undefined ? level : order[level], level)
    if (order !== undefined && order.length !== variables) throw badOrder(variables)
  }

  #place(variable: number, level: number): void {
    if (this.levelOf[variable] !== -1) throw badOrder(this.variables)
    this.levelOf[variable] = level
    this.variableAt[level] = variable
  }

  /** The edge of "high if the variable is true, otherwise low". Both must be below the variable. */
  edge(variable: number, high: number, low: number): number {
    if (high === low) return high
    const sign = high & 1
    return (this.table.find(variable, high ^ sign, low ^ sign) << 1) | sign
  }

  /** The variable of an edge's node; `variables` for constants. */
  variableOf(edge: number): number {
    return this.table.words[NODE_WORDS * (edge >> 1) + VARIABLE]
  }

  /** The high branch of an edge that is not constant: its value where its first variable is true. */
  highOf(edge: number): number {
    return this.table.words[NODE_WORDS * (edge >> 1) + HIGH] ^ (edge & 1)
  }

  lowOf(edge: number): number {
    return this.table.words[NODE_WORDS * (edge >> 1) + LOW] ^ (edge & 1)
  }

  /** Returns `frames` with room for at least `words` words. Its content is kept. */
  growFrames(words: number): Int32Array {
    if (words > this.frames.length) {
      const larger = new Int32Array(Math.max(words, 2 * this.frames.length))
      larger.set(this.frames)
      this.frames = larger
    }
    return this.frames
  }
}

function badOrder(variables: number): RangeError {
  return new RangeError(`an order must contain each of the ${variables} variables once`)
}
