import { SeedTree } from '../../../base/random/index.js'
import { faultKinds } from '../subject.js'
import { RandomChoices } from './random-choices.js'
import type { Outcome, Recipe } from './run.js'

export interface SearchOptions {
  readonly strategy: 'random' | 'pct' | 'guided'
  readonly seed: string
  readonly runs: number
  /** Of probabilistic concurrency testing. */
  readonly depth?: number
}

/** Coverage is merged after so many runs, whatever the number of threads. */
const BATCH = 128
/** Runs that a thread takes at once. */
const CHUNK = 8
/** Limits of what guided search continues: longer beginnings take more time than they save. */
const MOST_FORKS = 6
const MOST_STEPS_BEFORE = 2000
const MOST_LEADS = 4096
const MOST_PASSED = 128
/** Abstract states beyond these are not told apart, which bounds the memory. */
const MOST_STATES = 4_000_000

/** A run that reached an abstract state first, up to that step. */
interface CorpusEntry {
  readonly streams: Recipe['streams']
  readonly step: number
  readonly state: number
}

/** Plans batches of runs and adds up their outcomes. Run n is the same for any number of runs and threads. */
export class Search {
  runs = 0
  steps = 0
  overlaps = 0
  events = 0
  readonly faults: number[] = faultKinds.map(() => 0)
  /** The number of runs that reached each abstract state. */
  readonly visits = new Map<number, number>()
  /** The number of the last run that reached a new state. */
  lastNew = 0
  /** Of the last batch. */
  newStates = 0
  failure: Recipe | null = null
  failingOutcome: Outcome | null = null
  /** The last runs that passed. */
  readonly passed: Recipe[] = []
  /** The conditions of `sometimes` that came true. */
  readonly reached = new Set<string>()
  readonly omissions = new Set<string>()
  /** Whether the end of the search has broken off a run. */
  isCutShort = false
  readonly #options: SearchOptions
  readonly #random: RandomChoices
  readonly #leads: CorpusEntry[] = []
  #leadCount = 0
  /** Runs that continued a lead. */
  #continued = 0

  constructor(options: SearchOptions) {
    this.#options = options
    this.#random = new RandomChoices(new SeedTree(options.seed).stream('check', 'guide'))
  }

  get progress(): number {
    return this.runs / this.#options.runs
  }

  get isOver(): boolean {
    return this.failure !== null || this.runs >= this.#options.runs
  }

  /**
   * The next runs, in chunks. A module may have very few abstract states. So no more of its runs continue a lead than
   * there are leads: they would repeat the faults of a few early runs.
   */
  batch(isModule = false): Recipe[][] {
    const recipes = Array.from({ length: Math.min(BATCH, this.#options.runs - this.runs) }, (_, i) =>
      this.#recipe(this.runs + 1 + i, isModule ? this.#continued : 0),
    )
    return Array.from({ length: Math.ceil(recipes.length / CHUNK) }, (_, i) =>
      recipes.slice(i * CHUNK, (i + 1) * CHUNK),
    )
  }

  /** Adds the outcomes of a batch. Runs after the first failure do not count. */
  add(chunks: readonly (readonly Recipe[])[], outcomes: readonly (readonly Outcome[])[]): void {
    const recipes = chunks.flat()
    this.newStates = 0
    this.isCutShort = outcomes.some((ofChunk, i) => ofChunk.length < chunks[i].length)
    for (const [i, outcome] of outcomes.flat().entries()) {
      const { steps, faults, states, overlapped, events, reached, violation, omissions = [] } = outcome
      if (this.failure !== null) return
      this.runs += 1
      this.steps += steps
      this.events |= events
      for (const name of reached) this.reached.add(name)
      for (const omission of omissions) this.omissions.add(omission)
      if (overlapped) this.overlaps += 1
      for (const [kind, count] of faults.entries()) this.faults[kind] += count
      for (let s = 0; s < states.length; s += 2) this.#visit(recipes[i], states[s], states[s + 1])
      if (violation === null) {
        if (this.passed.push(recipes[i]) > MOST_PASSED) this.passed.shift()
        continue
      }
      this.failure = recipes[i]
      this.failingOutcome = outcome
    }
  }

  #visit({ streams }: Recipe, state: number, step: number): void {
    const visits = this.visits.get(state) ?? 0
    if (visits > 0 || this.visits.size < MOST_STATES) this.visits.set(state, visits + 1)
    if (visits > 0) return
    this.lastNew = this.runs
    this.newStates += 1
    if (streams.length <= MOST_FORKS && step <= MOST_STEPS_BEFORE)
      this.#leads[this.#leadCount++ % MOST_LEADS] = { streams, step, state }
  }

  #recipe(number: number, spentLeads: number): Recipe {
    const { strategy, seed, depth = 1 + (number % 5) } = this.#options
    if (strategy !== 'guided' || number % 2 === 1 || spentLeads >= this.#leadCount) {
      return { seed, streams: [[0, number]], depth: strategy === 'pct' ? depth : 0 }
    }
    this.#continued += 1
    // The rarest of a few states. Continuing from it counts as a visit, so the search moves on.
    const visits = ({ state }: CorpusEntry): number => this.visits.get(state) ?? 0
    const lead = [0, 1, 2, 3]
      .map(() => this.#random.pick(this.#leads))
      .reduce((a, b) => (visits(b) < visits(a) ? b : a))
    return { seed, streams: [...lead.streams, [lead.step, number]], depth: 0 }
  }
}
