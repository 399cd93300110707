// This folder runs inside the context of a virtual event loop, as one bundle. Its globals are the simulated ones.
import { builtin } from './builtins.js'
import { deliverDatagram } from './dgram.js'
import { flushDisk } from './disk.js'
import { closeFiles } from './file-calls.js'
import { installGlobals, whenRejected } from './globals.js'
import { reportException, reportRejection } from './process.js'
import { absent, loop, type Packet } from './system.js'
import { closeConnections, deliverSegment, expireConnections, flushConnections, resetConnection } from './tcp.js'
import { abandonPool, flushPool } from './thread-pool.js'

installGlobals()

/** What the adapter calls. The values that it returns belong to the context. */
export const inside = {
  builtin,
  absent,
  reportRejection,
  reportException,
  resetConnection,
  whenRejected,
  deliver: (from: number, packet: Packet): void =>
    packet.$socket === 'UDP' ? deliverDatagram(from, packet) : deliverSegment(from, packet),
  /** The timer of the sockets went off. */
  wake: expireConnections,
  /** The step ends. */
  flush(): void {
    flushPool()
    flushDisk()
    flushConnections()
  },
  endProcess(): void {
    abandonPool()
    closeFiles()
    closeConnections()
  },
  immediate: (run: () => void): void => void loop.setImmediate(run),
  /** Awaits the result of each step before the next, and resolves to that of the last. */
  async inOrder<T>(steps: readonly (() => unknown)[]): Promise<T> {
    let result: unknown
    for (const step of steps) result = await step()
    return result as T
  },
  promise: (executor: (resolve: () => void) => void): Promise<void> => new Promise(executor),
  settled: (promise: object, fulfilled?: (value: unknown) => void, rejected?: (reason: unknown) => void): void =>
    void (promise as Promise<unknown>).then(fulfilled, rejected),
  realm: { parse: JSON.parse, Map, Set, Object },
}

export type Inside = typeof inside
