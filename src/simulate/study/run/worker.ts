import { workerData } from 'node:worker_threads'
import { adoptPolicy, PolicyError, type PolicySource } from '../../../algorithms/balancers/index.js'
import { adoptProtocol, readOwnProtocol } from '../../../algorithms/protocols/index.js'
import { importModule } from '../../../base/modules/index.js'
import type { Scenario } from '../../../scenario/index.js'
import { type KernelLimit, KernelLimitError } from '../../kernel/index.js'
import type { TrialSummary } from '../../tallies/index.js'
import { stepsOf } from './event-budget.js'
import { Plans, type TrialRange } from './plans.js'
import { type PassResult, type PassTask, taskInSteps } from './tasks.js'
import { openSum, type RangeToSum, type SummedRange } from './trials.js'

/** The data that a worker thread starts with. */
export interface StudyWorkerData {
  readonly scenarios: readonly Scenario[]
  readonly modules: readonly { readonly url: string; readonly file: string; readonly digest: string }[]
  readonly policies: readonly PolicySource[]
  /** Its only element becomes 1 when running trials are to be dropped. */
  readonly dropping: Int32Array
}

const { scenarios, modules, policies, dropping } = (workerData as [unknown, StudyWorkerData])[1]

async function loadModules(): Promise<void> {
  for (const source of modules) {
    const own = readOwnProtocol(await importModule(source.url), source)
    if (typeof own === 'string') throw new Error(`${source.file}: ${own}`)
    adoptProtocol(own)
  }
  for (const source of policies) await adoptPolicy(source, importModule)
}

// It is not known to be safe to end a thread just as a module with a top-level `await` begins: Node has aborted there. A
// run that finishes early does end its threads while they load. So each task waits for the modules instead.
const loaded = loadModules()
loaded.catch(() => {})

const plans = new Plans(scenarios)

/** The answer of a worker. An error would lose its class between threads, so its data is sent. */
export type WorkerReply<T> =
  | { readonly made: T }
  | Pick<PolicyError, 'message' | 'help'>
  | { readonly limit: KernelLimit; readonly message: string; readonly fields: Record<string, number | string> }

function replyOf<T>(make: () => T): WorkerReply<T> {
  try {
    return { made: make() }
  } catch (error) {
    if (error instanceof PolicyError) return { message: error.message, help: error.help }
    if (!(error instanceof KernelLimitError)) throw error
    return { limit: error.limit, message: error.message, fields: { ...error.fields } }
  }
}

/** Null if the work was dropped. */
function finished<T>(steps: { next(): IteratorResult<unknown, T> }): T | null {
  while (Atomics.load(dropping, 0) === 0) {
    const step = steps.next()
    if (step.done) return step.value
  }
  return null
}

/** The scenarios are part of the thread's data, after the pool's own. */
function runEach<T>(range: TrialRange, made: T, take: (trial: TrialSummary) => void): WorkerReply<T> {
  const plan = plans.of(range.variant).plan
  return replyOf(() => {
    for (let i = 0; i < range.count; i++) {
      const trial = finished(stepsOf(plan, range.seed, range.first + i))
      if (trial === null) break
      take(trial)
    }
    return made
  })
}

/** Runs a range of trials on a worker thread. */
export default async function runRange(range: TrialRange): Promise<WorkerReply<TrialSummary[]>> {
  await loaded
  const trials: TrialSummary[] = []
  return runEach(range, trials, trial => trials.push(trial))
}

/** Runs a range of trials, and adds them up. */
export async function sum(range: RangeToSum): Promise<WorkerReply<SummedRange>> {
  await loaded
  return runEach(range, ...openSum(plans.of(range.variant).plan, range))
}

/** Answers once the simulator is loaded. */
export async function ready(): Promise<void> {
  await loaded
  plans.of(0)
}

/** Runs a task of sampled traffic or of side runs. */
export async function sample<T extends PassTask>([variant, seed, task]: readonly [number, string, T]): Promise<
  WorkerReply<PassResult<T> | null>
> {
  await loaded
  return replyOf(() => finished(taskInSteps(plans.of(variant), seed, task)))
}
