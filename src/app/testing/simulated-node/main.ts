// This folder runs inside the context of a virtual event loop, as one bundle. Its globals are the simulated ones.
import { builtin } from './builtins.js'
import { deliverDatagram } from './dgram.js'
import { flushDisk } from './disk.js'
import { flushCalls } from './fs.js'
import { installGlobals } from './globals.js'
import { reportRejection } from './process.js'
import type { Packet } from './system.js'
import { deliverSegment, expireConnections, flushConnections } from './tcp.js'

installGlobals()

/** What the adapter calls. The values that it returns belong to the context. */
export const inside = {
  builtin,
  reportRejection,
  deliver: (from: number, packet: Packet): void =>
    packet.$socket === 'UDP' ? deliverDatagram(from, packet) : deliverSegment(from, packet),
  /** The timer of the sockets went off. */
  wake: expireConnections,
  /** The step ends. */
  flush(): void {
    flushDisk()
    flushCalls()
    flushConnections()
  },
  promise: (executor: (resolve: () => void) => void): Promise<void> => new Promise(executor),
  settled: (promise: object, fulfilled?: (value: unknown) => void, rejected?: (reason: unknown) => void): void =>
    void (promise as Promise<unknown>).then(fulfilled, rejected),
  realm: { parse: JSON.parse, Map, Set, Object },
}

export type Inside = typeof inside
