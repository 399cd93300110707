import { availableParallelism, totalmem } from 'node:os'
import { importModule, packageRoot } from '../../base/modules/index.js'
import { version } from '../../results/index.js'
import type { Environment } from './environment.js'
import { realFiles } from './files.js'

/** The real machine. */
export function machine(): Environment {
  // This program obeys NO_COLOR before FORCE_COLOR. With both set, Node would print a warning.
  if (process.env.NO_COLOR) delete process.env.FORCE_COLOR
  return {
    stdout: process.stdout,
    stderr: process.stderr,
    env: process.env,
    version,
    home: packageRoot(),
    files: realFiles(),
    now: () => performance.now(),
    cpus: availableParallelism(),
    memory,
    memoryInUse() {
      process.getBuiltinModule('node:v8').setFlagsFromString('--expose-gc')
      process.getBuiltinModule('node:vm').runInNewContext('gc')()
      return memory()
    },
    heapLimit: () => process.getBuiltinModule('node:v8').getHeapStatistics().heap_size_limit - YOUNG_GENERATION,
    onInterrupt(handler) {
      process.on('SIGINT', handler)
      return () => process.off('SIGINT', handler)
    },
    abort: code => process.exit(code),
    module: importModule,
    experiments: () => import('../../simulate/study/index.js'),
  }
}

/** The part of V8's heap limit in which no object stays. */
const YOUNG_GENERATION = 48 * 2 ** 20

let machineMemory: number | undefined

function memory(): number {
  // Loaded here because few commands need it.
  const heap = process.getBuiltinModule('node:v8').getHeapStatistics()
  const { used_heap_size: used, heap_size_limit: limit } = heap
  // Stored trials are outside the heap, whose limit does not cover them.
  machineMemory ??= Math.min(totalmem(), process.constrainedMemory() || Infinity)
  return Math.max(used / Math.max(limit - YOUNG_GENERATION, limit / 2), heap.external_memory / machineMemory)
}
