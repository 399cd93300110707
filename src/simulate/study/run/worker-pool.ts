import type { Scenario } from '../../../scenario/index.js'
import { type Stop, whileStoppable } from './stop.js'
import { startPool, type ThreadPool } from './thread-pool.js'
import { storing, type TrialStore } from './trial-store.js'
import type { TrialRunner } from './trials.js'

/** Starting a thread and warming it up takes about as long as this many events. */
const eventsForThreads = 1_000_000
/** Starting and ending a trial takes as long as this many events. */
export const eventsOfPiece = 2_000
/** Approximate number of events in a range of trials. It is small enough for interrupts and progress. */
const eventsInRange = 200_000
const mostInRange = 50

/** The number of trials in a range: one, until the cost of a trial is known. The ranges do not affect the result. */
export function rangeSize(events: number, trials: number): number {
  if (trials === 0) return 1
  return Math.max(1, Math.min(mostInRange, Math.floor((eventsInRange * trials) / Math.max(1, events))))
}

/** The number of ranges for this many trials, or 0 if one trial is longer than a range should be. */
export const shortRanges = (trials: number, eventsPerTrial: number): number =>
  eventsPerTrial > eventsInRange ? 0 : trials / rangeSize(eventsPerTrial, 1)

/**
 * The threads of a study. The main thread works from the beginning. Others start once there is enough work to repay
 * their start. This decision is based on events and never on a clock, although no result depends on it.
 */
export class WorkerPool {
  readonly #here: TrialRunner
  readonly #scenarios: readonly Scenario[]
  readonly #storing: (runner: TrialRunner) => TrialRunner
  readonly #others: number
  readonly #stop: Stop
  #pool: ThreadPool | null = null
  #failure: { readonly error: unknown } | null = null
  readonly #fail = (error: unknown): void => {
    this.#failure ??= { error }
  }

  /** @param threads number of threads, including this one */
  constructor(here: TrialRunner, scenarios: readonly Scenario[], threads: number, stop: Stop, store?: TrialStore) {
    this.#stop = stop
    this.#here = here
    this.#scenarios = scenarios
    this.#storing = storing(store, scenarios)
    this.#others = threads - 1
  }

  /** Announces further trials, or other tasks, with the total number of their events. */
  announce(pieces: number, events: number): void {
    const others = Math.min(this.#others, pieces - 1)
    if (this.#pool !== null || others < 1 || pieces * eventsOfPiece + events < eventsForThreads) return
    this.#pool = startPool(this.#scenarios, others, this.#stop)
    this.#pool.ready.catch(this.#fail)
  }

  /**
   * Runs tasks on all threads until there are none left.
   *
   * @param take runs one task and returns false if none was left. It must choose the task before it waits for anything.
   * @param shortTasks the number of tasks that are left, or 0 if they are long. While there are many, each worker holds
   *   a second task, so that it does not wait for this thread.
   */
  share(take: (runner: TrialRunner) => Promise<boolean>, shortTasks: () => number): Promise<void> {
    return whileStoppable(this.#stop, () => this.#share(take, shortTasks))
  }

  async #share(take: (runner: TrialRunner) => Promise<boolean>, shortTasks: () => number): Promise<void> {
    const work = async (runner: TrialRunner, isWanted = () => true): Promise<void> => {
      while (this.#failure === null && isWanted() && (await take(this.#storing(runner))));
    }
    const joined: Promise<void>[] = []
    let over = false
    const pool = this.#pool
    pool?.ready.then(
      () => {
        for (let i = 0; i < pool.threads && !over; i++) joined.push(work(pool).catch(this.#fail))
        const areMany = (): boolean => shortTasks() > 2 * pool.threads
        for (let i = 0; i < pool.threads && !over; i++) joined.push(work(pool, areMany).catch(this.#fail))
      },
      () => {},
    )
    await work(this.#here).catch(this.#fail)
    // A thread that becomes ready now has nothing to do, so it is not awaited.
    over = true
    await Promise.all(joined)
    if (this.#failure !== null) throw this.#failure.error
  }

  /** Further work starts threads again. */
  async close(): Promise<void> {
    const pool = this.#pool
    this.#pool = null
    await pool?.close()
  }
}
