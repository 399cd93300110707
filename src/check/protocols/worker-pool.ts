import type { Tinypool } from 'tinypool'
import { ownProtocol, ownProtocolNames } from '../../algorithms/protocols/index.js'
import { CheckError } from './check-error.js'
import { seconds, stopWhen, watchWorkers } from './host/guard.js'
import type { Outcome } from './search/recipe.js'
import { outcomesOf } from './search/run.js'
import type { Task, WorkerData } from './search-worker.js'
import { type Batch, type Found, hasFailure, type Resumption, type Work } from './work.js'

export interface SearchPoolOptions {
  readonly workers: number
  /** Seconds of a monotonic clock, and the seconds that each search may take. */
  readonly now: () => number
  readonly time?: number
  readonly stop: { readonly requested: boolean }
  readonly onProgress: (describe: () => string) => void
  /** Called once for each search that has run for a while, with the seconds until it would reach its limit. */
  readonly onEstimate?: (seconds: number) => void
}

const turn = (): Promise<void> => new Promise(resolve => setImmediate(resolve))

/** Seconds after the end of a search in which its last runs may still finish. */
const OVERTIME = 3
/** The pace of a search is measured for half a second, after a first second in which the compiler is still at work. */
const WARM_UP = 1
const LEAST_MEASURED = 0.5
/** Most bugs are found before a thread has loaded. */
const BATCHES_ALONE = 2
/** Milliseconds between two looks at the clock while the main thread waits for the others. */
const WATCH_PERIOD = 100

/** Does the work of checks on the main thread and on worker threads. No result depends on which thread does a run. */
export class SearchPool {
  readonly #options: SearchPoolOptions
  #pool: Tinypool | null = null
  #isReady = false
  #batches = 0
  #began = 0
  /** Seconds since then, at the last look at the clock. */
  #elapsed = 0
  #isEstimated = false
  #warm: { readonly elapsed: number; readonly progress: number } | null = null
  /** The time, by the clock of the guard, at which runs that are under way are stopped. */
  #stopsAt = Infinity
  readonly #stopFlag = new Int32Array(new SharedArrayBuffer(4))

  constructor(options: SearchPoolOptions) {
    this.#options = options
  }

  async finish<T>(work: Work<T>, onFound?: (found: Found) => Promise<void>): Promise<T> {
    const { now, onProgress } = this.#options
    // A replay has no time limit before its search begins.
    this.#began = this.#stopsAt = Infinity
    stopWhen(() => this.#mustStop())
    let pause = work.next()
    while (!pause.done) {
      const { batch, begins, found, describe, progress } = pause.value
      if (begins) this.#begin()
      if (progress !== undefined) this.#estimate(progress)
      if (found) await onFound?.(found)
      onProgress(() => describe(Math.max(0, now() - this.#began)))
      await turn()
      const outcomes = batch === undefined ? [] : await this.#run(batch)
      pause = work.next({ outcomes, end: this.#end() })
    }
    return pause.value
  }

  #begin(): void {
    const { now, time = Infinity } = this.#options
    this.#began = now()
    this.#stopsAt = seconds() + time + OVERTIME
    this.#elapsed = 0
    this.#isEstimated = false
    this.#warm = null
  }

  #estimate(progress: number): void {
    const { time = Infinity, onEstimate } = this.#options
    if (this.#isEstimated || onEstimate === undefined) return
    const elapsed = this.#elapsed
    if (elapsed < WARM_UP) return
    const warm = (this.#warm ??= { elapsed, progress })
    const measured = elapsed - warm.elapsed
    const left = Math.min(time - elapsed, (measured * (1 - progress)) / (progress - warm.progress))
    this.#isEstimated = measured >= LEAST_MEASURED && Number.isFinite(left)
    if (this.#isEstimated) onEstimate(left)
  }

  async close(): Promise<void> {
    await this.#pool?.destroy()
    watchWorkers(0)
    stopWhen(null)
  }

  #end(): Resumption['end'] {
    const { stop, now, time = Infinity } = this.#options
    if (stop.requested) return 'interrupt'
    this.#elapsed = now() - this.#began
    return this.#elapsed >= time ? 'time' : null
  }

  /** Whether runs that are under way must stop. The worker threads are told. */
  #mustStop(): boolean {
    const mustStop = this.#options.stop.requested || seconds() > this.#stopsAt
    Atomics.store(this.#stopFlag, 0, Number(mustStop))
    return mustStop
  }

  async #run({ target, subject, chunks }: Batch): Promise<Outcome[][]> {
    const threads = this.#options.workers - 1
    if (threads > 0 && this.#batches++ === BATCHES_ALONE) await this.#start(threads)
    Atomics.store(this.#stopFlag, 0, 0)
    const done: (Outcome[] | CheckError)[] = []
    let next = 0
    const isLast = (one: Outcome[] | CheckError): boolean => one instanceof CheckError || hasFailure(one)
    const lane = async (run: (task: Task) => Promise<Outcome[] | null>): Promise<void> => {
      while (next < chunks.length && (next === 0 || this.#end() === null) && !done.some(isLast)) {
        const chunk = next++
        try {
          // An error would lose its class between threads. The main thread meets it again.
          const outcomes = await run({ target, recipes: chunks[chunk] })
          if (!done.slice(0, chunk).some(isLast)) done[chunk] = outcomes ?? outcomesOf(subject, chunks[chunk])
        } catch (error) {
          if (!(error instanceof CheckError)) throw error
          done[chunk] = error
        }
      }
    }
    // Each worker has a second chunk waiting, because the main thread cannot give it one during its own.
    const others = Array.from({ length: this.#isReady ? 2 * threads : 0 }, () => lane(task => this.#pool!.run(task)))
    const watch = setInterval(() => this.#mustStop(), WATCH_PERIOD)
    await Promise.all([...others, lane(() => turn().then(() => null))]).finally(() => clearInterval(watch))
    const last = done.findIndex(isLast)
    if (done[last] instanceof CheckError) throw done[last]
    const outcomes = done as Outcome[][]
    const isStopped = (ofChunk: readonly Outcome[], i: number): boolean => ofChunk.length < chunks[i].length
    if (last < 0) return outcomes.slice(0, outcomes.findIndex(isStopped) + 1 || outcomes.length)
    // A failure is never dropped, and it counts only with all runs before it.
    for (let i = 0; i < last; i++) if (isStopped(outcomes[i], i)) outcomes[i] = outcomesOf(subject, chunks[i], false)
    return outcomes.slice(0, outcomes.findIndex(hasFailure) + 1)
  }

  async #start(threads: number): Promise<void> {
    const { Tinypool } = await import('tinypool')
    const modules = ownProtocolNames()
      .map(name => ownProtocol(name)!)
      .map(({ url, file, digest }) => ({ url, file, digest }))
    this.#pool = new Tinypool({
      filename: new URL('./search-worker.js', import.meta.url).href,
      minThreads: threads,
      maxThreads: threads,
      concurrentTasksPerWorker: 2,
      workerData: { modules, boards: watchWorkers(threads), stopFlag: this.#stopFlag } satisfies WorkerData,
    })
    // If the pool is closed first, or cannot load a module, the main thread does all runs.
    this.#pool.run(null, { name: 'ready' }).then(
      () => {
        this.#isReady = true
      },
      () => {},
    )
  }
}
