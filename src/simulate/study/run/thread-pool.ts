import type { Tinypool } from 'tinypool'
import { PolicyError } from '../../../algorithms/balancers/index.js'
import { ownProtocol } from '../../../algorithms/protocols/index.js'
import { policiesNeeded, type Scenario } from '../../../scenario/index.js'
import { KernelLimitError } from '../../kernel/index.js'
import { mustDrop, type Stop } from './stop.js'
import type { TrialRunner } from './trials.js'
import type { StudyWorkerData, WorkerReply } from './worker.js'

/** The modules that a worker must load before it can simulate a scenario with the user's own protocols. */
function modulesOf(scenarios: readonly Scenario[]): StudyWorkerData['modules'] {
  const services = scenarios.flatMap(scenario => scenario.services)
  const names = new Set(services.flatMap(({ redundancy }) => (redundancy.kind === 'own' ? [redundancy.name] : [])))
  return [...names].map(name => {
    const own = ownProtocol(name)
    if (own === undefined) throw new Error(`no protocol ${name} was loaded`)
    const { url, file, digest } = own
    return { url, file, digest }
  })
}

/** Worker threads, each of which runs one task at a time and can hold the next. */
export interface ThreadPool extends TrialRunner {
  readonly threads: number
  /** Resolves when the first worker has loaded the simulator. */
  readonly ready: Promise<void>
  close(): Promise<void>
}

/** Milliseconds. */
const WATCH_EVERY = 100

/**
 * Starts worker threads. It does not matter which thread runs a trial, because a trial is a pure function of scenario,
 * seed and number.
 */
export function startPool(scenarios: readonly Scenario[], workers: number, stop: Stop): ThreadPool {
  const dropping = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT))
  const started = start(scenarios, workers, dropping)
  // This thread may be idle while the others work, so only a timer can tell them.
  const watch = setInterval(() => Atomics.store(dropping, 0, Number(mustDrop(stop))), WATCH_EVERY).unref()
  async function ask<T>(task: object, name: string): Promise<T> {
    const answer = (await (await started).run(task, { name })) as WorkerReply<T>
    if ('limit' in answer) throw new KernelLimitError(answer.limit, answer.message, answer.fields)
    if ('help' in answer) throw new PolicyError(answer.message, answer.help)
    return answer.made
  }
  return {
    threads: workers,
    ready: started.then(async pool => {
      await pool.run(null, { name: 'ready' })
    }),
    run: range => ask(range, 'default'),
    sum: range => ask(range, 'sum'),
    sample: (variant, seed, task) => ask([variant, seed, task], 'sample'),
    async close() {
      clearInterval(watch)
      await (await started).destroy()
    },
  }
}

async function start(scenarios: readonly Scenario[], workers: number, dropping: Int32Array): Promise<Tinypool> {
  // Loaded here because a study on one thread does not need it.
  const { Tinypool } = await import('tinypool')
  return new Tinypool({
    filename: new URL('./worker.js', import.meta.url).href,
    minThreads: workers,
    maxThreads: workers,
    concurrentTasksPerWorker: 2,
    // A thread inherits the options of Node, and cannot load a file under this one.
    ...(process.execArgv.some(option => option.startsWith('--input-type')) && { execArgv: [] }),
    workerData: {
      scenarios,
      dropping,
      modules: modulesOf(scenarios),
      policies: policiesNeeded(scenarios).map(({ source }) => source),
    } satisfies StudyWorkerData,
  })
}
