import type { Execution } from '../../simulate/compare/index.js'
import type { World } from './environment.js'
import { listenForInterrupt } from './interrupt.js'
import { memoryGuard } from './memory-guard.js'
import { progressOn } from './progress.js'

/** More threads than this only use memory. */
const MOST_WORKERS_PER_CPU = 8

export const workersOf = (world: World, asked = world.cpus): number =>
  Math.min(asked, MOST_WORKERS_PER_CPU * world.cpus)

/** Does work with the threads of this machine, a line of progress, and a handler for Ctrl-C. */
export async function executing<T>(
  world: World,
  { workers, quiet }: { readonly workers?: number; readonly quiet?: boolean },
  work: (execution: Required<Omit<Execution, 'store' | 'versions'>>) => Promise<T>,
): Promise<T> {
  const line = progressOn(world, '')
  const { stop, release } = listenForInterrupt(world, line.clear)
  const onTurn = memoryGuard(world)
  const onProgress = (describe: () => string): void => {
    onTurn()
    if (!quiet) line.say(describe)
  }
  try {
    return await work({ workers: workersOf(world, workers), stop, onTurn, onProgress })
  } finally {
    line.clear()
    release()
  }
}
