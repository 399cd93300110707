/** The Markov chain of a group. Equal parts are lumped: a state has the open jobs, and not whose they are. */
import { mean } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import { meanWait, openShare } from '../../../base/units/index.js'
import { chainFrom, type LabelledChain, type Move } from '../../markov/index.js'
import type { Group } from './group-data.js'
import { type Detail, ownTimeOf, type Step, stepsOf } from './steps.js'

export interface GroupState {
  /** The step of each failure that is being repaired. Where the order matters, the oldest is first. */
  readonly jobs: readonly number[]
  /** The spares in each stock. */
  readonly shelves: readonly number[]
  /** For each crew, 1 outside its hours. */
  readonly closed: readonly number[]
  /** For each standby, the class of its primary, or `NONE`. */
  readonly primaries: readonly number[]
}

const NONE = -1

interface KindStep extends Step {
  readonly kind: number
  /** Jobs are sorted by it. Those with the same rank stay in the order of their failures. */
  readonly rank: number
}

export interface ChainLimits {
  /** Failures are ignored beyond so many open jobs, or so many more orders than twice the usual number. */
  readonly depth?: number
  readonly most?: number
  /** True for the numbers of failed parts, by kind, at which the chain stops. */
  readonly isFinal?: (down: readonly number[]) => boolean
}

export class GroupChain {
  readonly steps: readonly KindStep[]
  readonly #group: Group
  readonly #first: readonly number[]
  readonly #usualOrders: number
  readonly #isInstant: readonly boolean[]

  constructor(group: Group, detail: Detail) {
    this.#group = group
    const { kinds, sizes, stocks } = group
    const orders = kinds.map(({ of, rate, stock }) =>
      stock === null ? 0 : sizes[of] * rate * mean(stocks[stock].restock),
    )
    this.#isInstant = kinds.map(kind => ownTimeOf(kind) === 0)
    this.#usualOrders = sum(orders)
    const steps = kinds.flatMap((kind, k) => stepsOf(kind, detail).map(step => ({ ...step, kind: k })))
    this.#first = kinds.map((_, k) => steps.findIndex(({ kind }) => kind === k))
    const rivalsOf = (k: number): number =>
      kinds.filter(({ crew, stock }) => crew === (kinds[k].crew ?? NONE) || stock === (kinds[k].stock ?? NONE)).length
    this.steps = steps.map((step, i) => {
      const queues = steps.slice(i).some(({ kind, is }) => kind === step.kind && (is === 'crew' || is === 'spare'))
      const line = stocks.length === 0 ? (kinds[step.kind].crew ?? 0) : 0
      return { ...step, rank: detail.order && queues && rivalsOf(step.kind) > 1 ? steps.length + line : i }
    })
  }

  /** @throws {AnalysisLimitError} if it has more than `most` states */
  explored({ depth = Infinity, most, isFinal }: ChainLimits = {}): LabelledChain<GroupState> {
    const { stocks, crews, standbys } = this.#group
    const start: GroupState = {
      jobs: [],
      shelves: stocks.map(({ count }) => count),
      closed: crews.map(() => 0),
      primaries: standbys.map(({ classes }) => classes[0]),
    }
    const keyOf = ({ jobs, shelves, closed, primaries }: GroupState): string =>
      `${shelves} ${closed} ${primaries} ${String.fromCharCode(...jobs)}`
    const movesOf = (state: GroupState): Move<GroupState>[] =>
      isFinal?.(this.downIn(state)) ? [] : this.#movesOf(state, depth)
    return chainFrom(start, movesOf, { keyOf, most })
  }

  /** Whether further failures are ignored. */
  isFull({ jobs, shelves }: GroupState, depth: number): boolean {
    const missing = this.#group.stocks.reduce((all, { count }, i) => all + count - shelves[i], 0)
    return jobs.length >= depth || missing >= depth + 2 * this.#usualOrders
  }

  /** The number of failed parts of each kind. */
  downIn({ jobs }: GroupState): number[] {
    const down = this.#group.kinds.map(() => 0)
    for (const job of jobs) down[this.steps[job].kind]++
    return down
  }

  /** The number of parts of each class that are up. */
  upIn({ jobs }: GroupState): number[] {
    const up = [...this.#group.sizes]
    for (const job of jobs) up[this.#classOf(job)]--
    return up
  }

  /** The failures of each kind per microsecond. */
  failureRates(state: GroupState): number[] {
    const up = this.upIn(state)
    return this.#group.kinds.map(({ of, rate }) => {
      const [leading, others] = this.#ageing(state, of, up[of])
      return rate * (leading + others)
    })
  }

  /** Whether a failure in this state keeps its part down for some time. */
  lasts(state: GroupState, kind: number): boolean {
    if (this.#first[kind] < 0 || !this.#isInstant[kind]) return this.#first[kind] >= 0
    const jobs = [...state.jobs, this.#first[kind]]
    return this.#settled({ ...state, jobs }, 1)[0][0].jobs.length === jobs.length
  }

  #classOf(job: number): number {
    return this.#group.kinds[this.steps[job].kind].of
  }

  /** The speeds of a class's primary, and of its other parts together. */
  #ageing({ primaries }: GroupState, of: number, up: number): [leading: number, others: number] {
    const s = this.#group.standbys.findIndex(({ classes }) => classes.includes(of))
    if (s < 0) return [0, up]
    const leading = Number(primaries[s] === of)
    return [leading, (up - leading) * this.#group.standbys[s].dormancy]
  }

  #movesOf(state: GroupState, depth: number): Move<GroupState>[] {
    const failures = this.isFull(state, depth) ? [] : this.#failures(state)
    return [...failures, ...this.#progress(state), ...this.#deliveries(state), ...this.#shifts(state)].flatMap(
      ([next, rate]) => (rate > 0 ? this.#settled(next, rate) : []),
    )
  }

  #failures(state: GroupState): Move<GroupState>[] {
    const up = this.upIn(state)
    return this.#group.kinds.flatMap(({ of, rate }, k): Move<GroupState>[] => {
      if (this.#first[k] < 0) return []
      const [leading, others] = this.#ageing(state, of, up[of])
      const next = { ...state, jobs: [...state.jobs, this.#first[k]] }
      const primaries = state.primaries.map(primary => (primary === of ? NONE : primary))
      return [
        [{ ...next, primaries }, rate * leading],
        [next, rate * others],
      ]
    })
  }

  #progress(state: GroupState): Move<GroupState>[] {
    return runsOf(state.jobs).flatMap(([at, count]): Move<GroupState>[] => {
      const { rate, skips } = this.steps[state.jobs[at]]
      if (rate === 0) return []
      const usual: Move<GroupState> = [this.#advanced(state, at, 1), count * rate * (1 - skips)]
      return skips === 0 ? [usual] : [usual, [this.#advanced(state, at, 2), count * rate * skips]]
    })
  }

  #advanced(state: GroupState, at: number, by: number): GroupState {
    const job = state.jobs[at]
    const goesOn = this.steps[job + by]?.kind === this.steps[job].kind
    return { ...state, jobs: goesOn ? state.jobs.with(at, job + by) : state.jobs.toSpliced(at, 1) }
  }

  /** Each spare that is missing on the shelf or in a repair is on order. */
  #deliveries(state: GroupState): Move<GroupState>[] {
    const { stocks, kinds } = this.#group
    return stocks.map(({ count, restock }, i) => {
      const lacking = state.jobs.filter(job => {
        const { kind } = this.steps[job]
        return (
          kinds[kind].stock === i && this.steps.some((step, j) => j >= job && step.kind === kind && step.is === 'spare')
        )
      })
      const orders = count - state.shelves[i] + lacking.length
      return [{ ...state, shelves: state.shelves.with(i, state.shelves[i] + 1) }, orders / Math.max(1, mean(restock))]
    })
  }

  /** Hours are exponential times that give the same open share and the same mean wait. All jobs wait for one opening. */
  #shifts(state: GroupState): Move<GroupState>[] {
    return this.#group.crews.flatMap(({ hours }, c): Move<GroupState>[] => {
      if (hours === undefined) return []
      const open = openShare(hours)
      const opens = (1 - open) / meanWait(hours)
      const next = { ...state, closed: state.closed.with(c, 1 - state.closed[c]) }
      return [[next, state.closed[c] === 1 ? opens : (opens * (1 - open)) / open]]
    })
  }

  /** The states after all that takes no time: jobs get their spares and their people, and standbys their primaries. */
  #settled(unsorted: GroupState, rate: number): Move<GroupState>[] {
    const { kinds, crews, stocks } = this.#group
    const { steps } = this
    const state = { ...unsorted, jobs: unsorted.jobs.toSorted((a, b) => steps[a].rank - steps[b].rank) }
    const runs = runsOf(state.jobs)
    const at = (is: Step['is'], of: 'crew' | 'stock', index: number): Run[] =>
      runs.filter(([i]) => steps[state.jobs[i]].is === is && kinds[steps[state.jobs[i]].kind][of] === index)

    // A queue in order serves its first job. Otherwise each job is next in proportion to its number.
    const served = (queue: readonly Run[], before: GroupState): Move<GroupState>[] => {
      const next = steps[state.jobs[queue[0][0]]].rank >= steps.length ? queue.slice(0, 1) : queue
      return next.flatMap(([i, count]) => this.#settled(this.#advanced(before, i, 1), (rate * count) / jobsIn(next)))
    }

    for (const i of stocks.keys()) {
      const queue = state.shelves[i] === 0 ? [] : at('spare', 'stock', i)
      if (queue.length > 0) return served(queue, { ...state, shelves: state.shelves.with(i, state.shelves[i] - 1) })
    }
    for (const [c, { count }] of crews.entries()) {
      const queue = state.closed[c] === 1 || jobsIn(at('work', 'crew', c)) >= count ? [] : at('crew', 'crew', c)
      if (queue.length > 0) return served(queue, state)
    }
    return this.#elected(state, rate)
  }

  #elected(state: GroupState, rate: number): Move<GroupState>[] {
    let moves: Move<GroupState>[] = [[state, rate]]
    for (const [s, { classes, failback, elect }] of this.#group.standbys.entries()) {
      if (state.primaries[s] !== NONE && !failback) continue
      const up = this.upIn(state)
      const ready = classes.filter(of => up[of] > 0)
      const chosen = elect === 'random' && !failback ? ready : ready.slice(0, 1)
      if (chosen.length === 0) continue
      moves = moves.flatMap(([next, often]) =>
        chosen.map(
          (of): Move<GroupState> => [{ ...next, primaries: next.primaries.with(s, of) }, often / chosen.length],
        ),
      )
    }
    return moves
  }
}

/** Equal jobs that follow each other: the place of the first, and their number. */
type Run = [at: number, count: number]

function runsOf(jobs: readonly number[]): Run[] {
  const runs: Run[] = []
  for (let i = 0; i < jobs.length; i++) {
    if (i > 0 && jobs[i] === jobs[i - 1]) runs[runs.length - 1][1]++
    else runs.push([i, 1])
  }
  return runs
}

const jobsIn = (runs: readonly Run[]): number => runs.reduce((jobs, [, count]) => jobs + count, 0)
