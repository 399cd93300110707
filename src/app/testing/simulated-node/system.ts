import type { Plain } from '../../../algorithms/protocols/index.js'
import type { Callback, Timeout } from '../adapters/timers.js'

/** A message between the sockets of two members. Its bytes are Latin-1 text. */
export type Packet = Datagram | Segment

export interface Datagram {
  readonly $socket: 'UDP'
  readonly from: number
  readonly to: number
  readonly data: string
  /** The multicast group, if it was sent to one. */
  readonly group?: string
}

export interface Segment {
  readonly $socket: 'TCP'
  readonly type: 'connect' | 'accept' | 'data' | 'ack' | 'probe' | 'reset'
  /** The port or the path on which the server listens, and the port of the client. */
  readonly port: number | string
  readonly clientPort: number
  /** The ends of the connection. No id is used twice, not even after a restart. */
  readonly source: string
  readonly target: string
  /** The place of `data` in the stream, and the place up to which the sender has received. */
  readonly seq: number
  readonly ack: number
  readonly data: string
  readonly fin: boolean
}

/** What the adapter offers to one process. Times are in milliseconds. */
export interface Kernel {
  readonly self: number
  readonly names: readonly string[]
  /** Folders that exist on every disk. */
  readonly folders: readonly string[]
  /** The records of the file system at the start. */
  readonly records: { readonly [key: string]: Plain }
  /** By `host:port`: whether any attempt to reach it has succeeded. */
  readonly reached: Map<string, boolean>
  /** Differs between the starts of a member. */
  life(): number
  now(): number
  /** The wall clock, from 0 at the first start. */
  date(): number
  random(): number
  /** Like `random`, but no two starts of a member get the same numbers. */
  unique(): number
  /** A choice of the search, from 0 to `count` - 1. */
  choose(purpose: string, count: number): number
  setTimer(repeats: boolean, callback: Callback, delay: unknown, values: readonly unknown[], name?: string): Timeout
  clearTimer(handle: unknown): void
  /** Sets the one timer of the sockets, or cancels it. */
  wakeAfter(delay: number | null): void
  send(to: number, packet: Packet): void
  /** Stores records. `done` is called in a later step; with `hold`, no output leaves the process before. */
  store(records: { readonly [key: string]: Plain }, label: string, hold: boolean, done?: () => void): void
  /** Adds a sentence to the step in a counterexample. */
  tell(text: string): void
}

/** What the virtual event loop offers to the code in its context. */
export interface Loop {
  kernel(): Kernel
  setImmediate(run: () => void): object
  clearImmediate(handle: unknown): void
  nextTick(run: () => void): void
  /** Told of every result of `then`. */
  trackPromise(promise: object): void
  /** Fails the step, even if the program catches the error. */
  fail(error: Error): never
  /** The same for a part of Node that is not simulated, unless a package only probes it. */
  lacks(what: string): never
  /** The stores of `AsyncLocalStorage`. They follow promises once `followPromises` was called. */
  readonly async: { frame: ReadonlyMap<object, unknown> | undefined; followPromises(): void }
  /** Globals of the main context: those that the program gets too, and some others. */
  readonly shared: object
  readonly globals: Pick<typeof globalThis, 'Error' | 'Object' | 'structuredClone'>
  /** Node's own module. */
  real(module: string): object
  /** The bytes of a WebAssembly file that a module reads while it loads; otherwise null. */
  code(path: string): Buffer | null
}

/** The date at the first start. */
export const EPOCH = Date.UTC(2020, 0, 1)

/** The bundle of this folder is evaluated in a function with this parameter. */
declare const eventLoop: Loop

export const loop: Loop = eventLoop

export const kernel = (): Kernel => loop.kernel()

/** A value for each process. All processes share the modules of this folder. */
export function perProcess<T>(make: (kernel: Kernel) => T): () => T {
  const made = new WeakMap<Kernel, T>()
  return () => {
    const owner = kernel()
    if (!made.has(owner)) made.set(owner, make(owner))
    return made.get(owner)!
  }
}

/** A function that runs with the present stores of `AsyncLocalStorage`. */
export function bound<A extends unknown[], R>(run: (...values: A) => R, frame = loop.async.frame): (...values: A) => R {
  return function (this: unknown, ...values) {
    const outer = loop.async.frame
    loop.async.frame = frame
    try {
      return run.apply(this, values)
    } finally {
      loop.async.frame = outer
    }
  }
}

export const nextTick = (run: () => void): void => loop.nextTick(bound(run))

/** A timeout that counterexamples call `name`. */
export const after = (name: string, delay: unknown, run: () => void): Timeout =>
  kernel().setTimer(false, bound(run), delay, [], name)

/** Work for Node's thread pool ends in a later step, like a call of the disk, so that other events can come between. */
export const inThreadPool = (label: string, done: () => void): void => kernel().store({}, label, false, bound(done))

export const coded = (code: string, message: string, more: object = {}): Error =>
  Object.assign(new Error(message), { code }, more)

export const notSimulated = (what: string): never => loop.lacks(what)

/** A function or class that fails when it is used. */
export const missing = (name: string): (() => never) =>
  function unavailable() {
    return notSimulated(`\`${name}\``)
  }

/** The module, with a clear error for each function that only the real one has. */
export function completed<T extends object>(name: string, simulated: T, real: object = loop.real(name)): T {
  for (const [key, { value, get }] of Object.entries(Object.getOwnPropertyDescriptors(real))) {
    if (key in simulated || (typeof value !== 'function' && get === undefined)) continue
    Object.assign(simulated, { [key]: missing(`${name}.${key}`) })
  }
  return simulated
}

/** Parts of a real module that only compute. */
export function pure(name: string, keys: string): object {
  const real = loop.real(name) as Record<string, unknown>
  return Object.fromEntries(keys.split(' ').flatMap(key => (key in real ? [[key, real[key]]] : [])))
}

/** Adds methods that have no effect in a simulation. */
export function ignoring(prototype: object, names: string): void {
  function ignored(this: unknown): unknown {
    return this
  }
  for (const name of names.split(' ')) Object.defineProperty(prototype, name, { value: ignored, writable: true })
}
