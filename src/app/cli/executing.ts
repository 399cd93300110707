import { escapeControls } from '../../base/diagnostics/index.js'
import type { Execution } from '../../simulate/compare/index.js'
import type { Environment } from './environment.js'
import { listenForInterrupt } from './interrupt.js'
import { memoryGuard } from './memory-guard.js'
import { progressOn } from './progress.js'

/** More threads than this only use memory. */
const MOST_WORKERS_PER_CPU = 8

export const workersOf = (environment: Environment, asked = environment.cpus): number =>
  Math.min(asked, MOST_WORKERS_PER_CPU * environment.cpus)

/** Does work with the threads of this machine, a line of progress, and a handler for Ctrl-C. */
export async function execute<T>(
  environment: Environment,
  { workers, quiet }: { readonly workers?: number; readonly quiet?: boolean },
  work: (execution: Required<Omit<Execution, 'store' | 'versions'>>, say: (text: string) => void) => Promise<T>,
): Promise<T> {
  const line = progressOn(environment, '')
  const { stop, release } = listenForInterrupt(environment, line.clear)
  const onTurn = memoryGuard(environment)
  const onProgress = (describe: () => string): void => {
    onTurn()
    if (!quiet) line.say(describe)
  }
  const say = (text: string): void => {
    line.clear()
    if (!quiet) environment.stderr.write(`${escapeControls(text)}\n`)
  }
  try {
    return await work({ workers: workersOf(environment, workers), stop, onTurn, onProgress }, say)
  } finally {
    line.clear()
    release()
  }
}
