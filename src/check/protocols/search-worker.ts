import { workerData } from 'node:worker_threads'
import { adoptProtocol, type OwnProtocol, readOwnProtocol } from '../../algorithms/protocols/index.js'
import { importModule } from '../../base/modules/index.js'
import { CheckError } from './check-error.js'
import { stoppable, stopWhen, watched, watchThisThread } from './host/guard.js'
import { prepare, type Target } from './prepare.js'
import type { Outcome, Recipe } from './search/recipe.js'
import { outcomesOf } from './search/run.js'
import type { Subject } from './subject.js'

export interface WorkerData {
  readonly modules: readonly Pick<OwnProtocol, 'url' | 'file' | 'digest'>[]
  /** One for each thread, if a watchdog runs. */
  readonly boards: readonly SharedArrayBuffer[]
  /** One number, which is 1 while runs must stop. */
  readonly stopFlag: Int32Array
}

export interface Task {
  readonly target: Target
  readonly recipes: readonly Recipe[]
}

const [{ workerId }, { modules, boards, stopFlag }] = workerData as [{ readonly workerId: number }, WorkerData]
if (boards.length > 0) watchThisThread({ given: boards[workerId - 1] })
stopWhen(() => Atomics.load(stopFlag, 0) === 1)

/** The main thread has accepted these modules. */
async function loadModules(): Promise<void> {
  for (const source of modules) {
    const exported = await watched(`${source.file}: loading the module in a worker thread`, () =>
      importModule(source.url),
    )
    adoptProtocol(readOwnProtocol(exported, source) as OwnProtocol)
  }
}

// Each task waits, for the reason that `simulate/study/run/worker.ts` gives.
const loaded = loadModules()
loaded.catch(() => {})

/** Null after an error, which can take seconds to meet again. */
const subjects = new Map<string, Subject | null>()

/** Does some runs; null if the protocol cannot be checked. */
export default async function run({ target, recipes }: Task): Promise<Outcome[] | null> {
  await loaded
  const key = JSON.stringify(target)
  try {
    if (!subjects.has(key) && stoppable(() => subjects.set(key, prepare(target))) === null) return []
    const subject = subjects.get(key)!
    return subject && outcomesOf(subject, recipes)
  } catch (error) {
    if (!(error instanceof CheckError)) throw error
    subjects.set(key, null)
    return null
  }
}

/** Answers once the modules are loaded. */
export const ready = (): Promise<void> => loaded
