import { SeedTree } from '../../../base/random/index.js'
import { faultKinds, type Subject } from '../subject.js'
import { RandomChoices } from './random-choices.js'
import { inChunks, type Outcome, type Recipe } from './recipe.js'
import { allowsWalks } from './walks/walk.js'
import { WalkPlan } from './walks/walk-plan.js'

export interface SearchOptions {
  readonly strategy: 'random' | 'pct' | 'guided'
  readonly seed: string
  readonly runs: number
  /** Whether a search with walks ends after its early runs, which suits a test. */
  readonly savesTime?: boolean
  /** Of probabilistic concurrency testing. */
  readonly depth?: number
}

/** Coverage is merged after so many runs, whatever the number of threads. */
const BATCH = 128
/** Runs that a thread takes at once. */
const CHUNK = 8
/** The timed runs before the first walk. They audit the module, and give the plainest counterexamples of simple bugs. */
const FIRST_RUNS = 16
/** The walks of twice so many runs come with the first ones. With `savesTime` the search ends after them. */
const EARLY_RUNS = 100
const HEAD_START = 2
/** Walks get the time of the requests that a module ignores. To serve one would take about so many steps. */
const STEPS_OF_REQUEST = 12
/**
 * That time is at most this multiple of the run's own steps, so that a module with short runs keeps a short search. The
 * number is a heuristic: a larger one finds a few more bugs of Paxos, and lengthens the search of every small lease.
 */
const MOST_SPARED = 3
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
  readonly #isModule: boolean
  /** Whether runs continue earlier ones. Beside walks, independent runs find as many bugs, unless the author guides them. */
  readonly #continues: boolean
  readonly #lastRun: number
  /** Null for a search without walks. */
  readonly #plan: WalkPlan | null
  /** The steps of the timed runs, with those that spared requests would have taken. */
  #stepsOfRuns = 0
  #stepsOfEarlyRuns = 0

  constructor(options: SearchOptions, subject: Subject) {
    const { strategy, seed, runs, savesTime } = options
    this.#options = options
    this.#isModule = subject.module !== null
    this.#plan = strategy === 'guided' && allowsWalks(subject) ? new WalkPlan(seed, subject) : null
    this.#continues = strategy === 'guided' && (this.#plan === null || subject.traits.abstractState !== undefined)
    this.#lastRun = this.#plan !== null && savesTime ? Math.min(runs, EARLY_RUNS) : runs
    this.#random = new RandomChoices(new SeedTree(options.seed).stream('check', 'guide'))
  }

  get progress(): number {
    return this.runs / this.#lastRun
  }

  get walks(): number {
    return this.#plan?.walks ?? 0
  }

  get isOver(): boolean {
    return this.failure !== null || (this.runs >= this.#lastRun && !this.#areWalksDue)
  }

  /** The steps of the timed runs for which walks are due. Walks find most bugs sooner, so they have a head start. */
  get #stepsToMatch(): number {
    return Math.max(this.#stepsOfRuns, HEAD_START * this.#stepsOfEarlyRuns)
  }

  get #areWalksDue(): boolean {
    return this.#plan?.hasCaughtUp(this.#stepsToMatch) === false
  }

  /**
   * The next runs, in chunks. A module may have very few abstract states. So no more of its runs continue a lead than
   * there are leads: they would repeat the faults of a few early runs.
   */
  batch(): Recipe[][] {
    if (this.#areWalksDue) return this.#plan!.batch(this.#stepsToMatch)
    const size = this.#plan === null ? BATCH : Math.min(BATCH, Math.max(FIRST_RUNS, this.runs))
    const recipes = Array.from({ length: Math.min(size, this.#lastRun - this.runs) }, (_, i) =>
      this.#recipe(this.runs + 1 + i, this.#isModule ? this.#continued : 0),
    )
    return inChunks(recipes, CHUNK)
  }

  /** Adds the outcomes of a batch. Runs after the first failure do not count. */
  add(chunks: readonly (readonly Recipe[])[], outcomes: readonly (readonly Outcome[])[]): void {
    const recipes = chunks.flat()
    const areWalks = recipes[0]?.walk !== undefined
    if (!areWalks) this.newStates = 0
    this.isCutShort = !areWalks && outcomes.some((ofChunk, i) => ofChunk.length < chunks[i].length)
    for (const [i, outcome] of outcomes.flat().entries()) {
      const { steps, faults, events, reached, violation, omissions = [] } = outcome
      if (this.failure !== null) return
      this.steps += steps
      this.events |= events
      for (const name of reached) this.reached.add(name)
      for (const omission of omissions) this.omissions.add(omission)
      for (const [kind, count] of faults.entries()) this.faults[kind] += count
      if (areWalks) this.#plan!.add(recipes[i], outcome)
      else this.#addRun(recipes[i], outcome)
      if (violation === null) {
        if (this.passed.push(recipes[i]) > MOST_PASSED) this.passed.shift()
        continue
      }
      this.failure = recipes[i]
      this.failingOutcome = outcome
    }
  }

  #addRun(recipe: Recipe, { states, overlapped, steps, sparedRequests = 0 }: Outcome): void {
    this.runs += 1
    this.#stepsOfRuns += steps + Math.min(sparedRequests * STEPS_OF_REQUEST, MOST_SPARED * steps)
    if (this.runs <= EARLY_RUNS) this.#stepsOfEarlyRuns = this.#stepsOfRuns
    if (overlapped) this.overlaps += 1
    for (let s = 0; s < states.length; s += 2) this.#visit(recipe, states[s], states[s + 1])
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
    if (!this.#continues || number % 2 === 1 || spentLeads >= this.#leadCount) {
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
