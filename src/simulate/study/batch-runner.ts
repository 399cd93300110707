import { sum } from '../../base/numerics/index.js'
import type { Measure, Scenario } from '../../scenario/index.js'
import type { TrialSummary } from '../tallies/index.js'
import { forceMeasure } from './passes/forced-measures.js'
import type { Effort } from './passes/forcing-pass.js'
import { type SideRunResults, sideRunsAfter } from './passes/side-runs.js'
import { beginStudy } from './run/event-budget.js'
import { gainsBySampling, type PlannedWork } from './run/planned-work.js'
import { Plans, type TrialRange } from './run/plans.js'
import { type PassContext, Stopped, secondPass } from './run/second-pass.js'
import { mustDrop, type Stop } from './run/stop.js'
import type { StudyTrials } from './run/study-trials.js'
import { hasTooManyEvents, withOffers } from './run/too-large.js'
import type { TrialStore } from './run/trial-store.js'
import { EVENTS_OF_START, localRunner } from './run/trials.js'
import type { VersionCount } from './run/version-count.js'
import { eventsOfPiece, rangeSize, shortRanges, WorkerPool } from './run/worker-pool.js'

export interface RoughOptions {
  /** An estimate, if the caller has one. It saves the beginning of a trial. */
  readonly eventsPerTrial?: number
  /** Asks for a rough sample of sampled traffic, with this many requests. */
  readonly roughSample?: number
}

export interface BatchOptions extends RoughOptions {
  readonly seed: string
  readonly workers: number
  readonly store?: TrialStore
  /** Counts every trial that reaches a sink. */
  readonly versions?: VersionCount
  readonly onTurn?: (events: number) => void
  /** Called before trials run. */
  readonly onPlan?: (work: PlannedWork) => void
  readonly stop?: Stop
  /** True if the caller does not support sampled traffic, so that no refusal offers it. */
  readonly needsEveryRequest?: boolean
}

/** With more variants the ranges become shorter, so that a batch takes at most a few seconds. */
const RANGES_IN_BATCH = 30

type Range = Omit<TrialRange, 'seed'>
type SideRunLimits = Pick<PassContext, 'stop' | 'workShare'>
type Sink = (variant: number, trials: readonly TrialSummary[]) => void

/** The same trials of all variants, up to number `last`. They reach the sink together, once no range is missing. */
interface OpenBatch {
  readonly last: number
  missing: number
  readonly made: Parameters<Sink>[]
}

/** Runs trials of several scenarios with one seed on one pool of threads. */
export class BatchRunner {
  readonly plans: Plans
  readonly #options: BatchOptions
  readonly #pool: WorkerPool
  readonly #sideRuns: PassContext['known'][] = []
  readonly #stop: Stop
  #eventsPerTrial: number | undefined
  #meanOfVariants: number | null = null
  #announced = 0

  constructor(scenarios: readonly Scenario[], options: BatchOptions) {
    this.plans = new Plans(scenarios)
    this.#options = options
    this.#eventsPerTrial = options.eventsPerTrial
    const { stop = { requested: false }, onTurn, workers, store } = options
    // A batch is finished or dropped as a whole, so that variants keep equal numbers of trials.
    this.#stop = {
      get requested() {
        return mustDrop(stop)
      },
      dropsTrials: true,
      during: stop.during,
    }
    const here = localRunner({ plans: this.plans, stop: this.#stop, onTurn })
    this.#pool = new WorkerPool(here, scenarios, workers, this.#stop, store)
  }

  /**
   * Brings variants to the same number of trials, batch by batch. A batch has the same trials of all of them.
   *
   * @param have the number of trials that each variant has
   * @param isStopped asked before every batch
   * @returns the number of trials that all have now
   */
  async extend(
    have: ReadonlyMap<number, number>,
    until: number,
    sink: Sink,
    isStopped: () => boolean,
  ): Promise<number> {
    const [variant] = have.keys()
    const rangesInTask = Math.ceil(have.size / RANGES_IN_BATCH)
    const size = rangeSize((this.eventsPerTrial(variant) + eventsOfPiece) * rangesInTask, 1)
    const ahead = Math.max(...have.values())
    let reached = Math.min(...have.values())
    const open: OpenBatch[] = []
    let whole = reached
    function* tasks(): Generator<Range> {
      // A variance needs two trials.
      while (reached < until && (reached < 2 || reached <= ahead || !isStopped())) {
        const from = reached
        reached = Math.min(until, from + size)
        const ranges = [...have].flatMap(([variant, done]): Range[] => {
          const first = Math.max(from, done) + 1
          return first <= reached ? [{ variant, first, count: reached - first + 1 }] : []
        })
        open.push({ last: reached, missing: ranges.length, made: [] })
        yield* ranges
      }
    }
    await this.run(tasks(), sum([...have.values()].map(done => Math.max(0, until - done))), (variant, trials) => {
      const batch = open.find(({ last }) => trials[0].trial <= last)!
      batch.made.push([variant, trials])
      batch.missing--
      while (open[0]?.missing === 0) {
        const { last, made } = open.shift()!
        whole = last
        this.#correctPlan(made, have.size * (until - last))
        for (const part of made) sink(...part)
      }
    })
    return whole
  }

  /** Runs ranges with about this many trials in all. They reach the sink in any order, unless they are dropped. */
  async run(tasks: Iterator<Range>, trials: number, sink: Sink): Promise<void> {
    this.#plan(trials)
    this.#announced += trials
    this.#pool.announce(this.#announced, this.#announced * this.eventsPerTrial(0))
    let taken = 0
    const left = (): number => shortRanges(trials - taken, this.eventsPerTrial(0))
    await this.#pool.share(async runner => {
      const task = tasks.next()
      if (task.done || this.#stop.requested) return false
      const { variant, count } = task.value
      taken += count
      const range = { ...task.value, seed: this.#options.seed }
      const made = await runner.run(range).catch(error => this.#refuse(error, variant))
      if (made.length < count) return true
      this.#options.versions?.add(made)
      sink(variant, made)
      return true
    }, left)
  }

  /** An estimate from the variant that is asked for first. */
  eventsPerTrial(variant: number): number {
    try {
      this.#eventsPerTrial ??= beginStudy(this.plans.of(variant).plan, this.#options.seed, this.#options.onTurn).events
      return this.#eventsPerTrial
    } catch (error) {
      return this.#refuse(error, variant)
    }
  }

  #refuse(error: unknown, variant: number): never {
    const { seed, needsEveryRequest } = this.#options
    if (!hasTooManyEvents(error)) throw error
    throw withOffers(error, this.plans.scenarios[variant], seed, needsEveryRequest ? 'every request' : 'requests')
  }

  /** The first estimate is that of one variant. A batch shows the mean of all, which may be many times as much. */
  #correctPlan(batch: OpenBatch['made'], trialsLeft: number): void {
    if (batch.length < 2 || this.#meanOfVariants !== null) return
    const trials = batch.flatMap(([, own]) => own)
    this.#meanOfVariants = sum(trials.map(({ events }) => events)) / trials.length
    if (trialsLeft > 0) this.#plan(trialsLeft, this.#announced > trialsLeft + trials.length)
  }

  #plan(trials: number, isFurther = this.#announced > 0): void {
    this.#options.onPlan?.({
      trials,
      events: trials * ((this.#meanOfVariants ?? this.eventsPerTrial(0)) + EVENTS_OF_START),
      bound: 'about',
      isFurther,
      maySample: gainsBySampling(this.plans.scenarios[0]),
    })
  }

  /** Adds the requests of sampled traffic to all trials of a variant; null if it was stopped. */
  withRequests(
    variant: number,
    trials: readonly TrialSummary[],
    stop: PassContext['stop'],
  ): Promise<StudyTrials | null> {
    return secondPass(this.#passOf(variant, stop), trials)
  }

  /** The side runs that a run would add to these trials of a variant; null if it was stopped. */
  sideRunsAfter(variant: number, study: StudyTrials, limits: SideRunLimits): Promise<SideRunResults | null> {
    return sideRunsAfter({ ...this.#passOf(variant, limits.stop), ...limits }, study, 0)
  }

  /** Estimates a metric of a variant by importance sampling, as `forceMeasure` does; null if it was stopped. */
  async force(
    variant: number,
    study: StudyTrials,
    measure: Measure,
    effort: Effort,
    limits: SideRunLimits,
  ): Promise<SideRunResults | string | null> {
    try {
      return await forceMeasure({ ...this.#passOf(variant, limits.stop), ...limits }, study, measure, effort)
    } catch (error) {
      if (error instanceof Stopped) return null
      throw error
    }
  }

  #passOf(variant: number, stop: PassContext['stop']): PassContext {
    const known = (this.#sideRuns[variant] ??= new Map())
    const { seed, onPlan, roughSample } = this.#options
    return { pool: this.#pool, plans: this.plans, variant, seed, stop, known, onPlan, roughSample }
  }

  close(): Promise<void> {
    return this.#pool.close()
  }
}
