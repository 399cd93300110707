import type { Plain } from '../../../algorithms/protocols/index.js'
import type { StepAccount } from '../../../check/protocols/index.js'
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

/** The files with which every disk begins. Contents are Latin-1 text. */
export interface RealFiles {
  kindOf(path: string): 'file' | 'folder' | undefined
  read(path: string): string
  list(folder: string): readonly string[]
}

/** What the adapter offers to the code on one machine. Times are in milliseconds. */
export interface Kernel {
  readonly self: number
  readonly names: readonly string[]
  readonly env: Readonly<Record<string, string>>
  readonly files: RealFiles
  /** The records of the file system at the start. */
  readonly records: { readonly [key: string]: Plain }
  /** By `host:port`: whether any attempt to reach it has succeeded. */
  readonly reached: Map<string, boolean>
  /** Stands for the present process, or for the next one while none runs. The first has the number 0. */
  process: { readonly number: number }
  /** The connections to other members that a fault could reset. */
  openConnections: number
  /** What a counterexample says of the present step. */
  account(): StepAccount
  /** Differs between the starts of a machine. */
  life(): number
  now(): number
  /** The wall clock, from 0 at the first start. */
  date(): number
  /** The program itself reads a clock. The runtime's own readings do not call this. */
  timestamp(): void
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
  /** A point between two system calls of one step, at which the search can kill the process. */
  mayBeKilled(call: string): void
  /** Ends the process, by the call `how`. */
  exit(how: string): never
  /** Adds a sentence to the step in a counterexample. */
  tell(text: string): void
}

/** What the virtual event loop offers to the code in its context. */
export interface Loop {
  kernel(): Kernel
  setImmediate(run: () => void): object
  clearImmediate(handle: unknown): void
  nextTick(run: () => void): void
  /** Told of every result of `then`, with the promise that it was called on. */
  trackPromise(promise: object, source: object): void
  /** Fails the step, even if the program catches the error. */
  fail(error: Error): never
  /** The same for a part of Node that is not simulated, unless a package only probes it. */
  lacks(what: string): never
  /** Lets the report of an uncaught `error` name the line of the program at which `caller` was made. */
  noteCaller(error: unknown, caller: Error): void
  /** The stores of `AsyncLocalStorage`. They follow promises once `followPromises` was called. */
  readonly async: { frame: ReadonlyMap<object, unknown> | undefined; followPromises(): void }
  /** Globals of the main context: those that the program gets too, and some others. */
  readonly shared: object
  readonly globals: Pick<
    typeof globalThis,
    'Error' | 'TypeError' | 'RangeError' | 'SyntaxError' | 'URIError' | 'Object' | 'structuredClone'
  >
  /** Node's own module. */
  real(module: string): object
  /** Adds a note beside the verdict. */
  omit(text: string): void
}

/** The date at the first start. */
export const EPOCH = Date.UTC(2020, 0, 1)

/** The bundle of this folder is evaluated in a function with this parameter. */
declare const eventLoop: Loop

export const loop: Loop = eventLoop

export const kernel = (): Kernel => loop.kernel()

function perOwner<T>(ownerOf: () => object, make: (kernel: Kernel) => T): () => T {
  const made = new WeakMap<object, T>()
  return () => {
    const owner = ownerOf()
    if (!made.has(owner)) made.set(owner, make(kernel()))
    return made.get(owner)!
  }
}

/** A value for each process. All processes share the modules of this folder. */
export const perProcess = <T>(make: (kernel: Kernel) => T): (() => T) => perOwner(() => kernel().process, make)

/** A value that lasts until its machine loses power. */
export const perMachine = <T>(make: (kernel: Kernel) => T): (() => T) => perOwner(kernel, make)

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

/**
 * Notes the line of the program that is making the present call. The returned function ties it to an error of that call,
 * which comes in a later step and so has no line of the program in its stack.
 */
export function rememberCaller(): (error: unknown) => void {
  const caller = new Error()
  return error => loop.noteCaller(error, caller)
}

/** A timeout that counterexamples call `name`. */
export const after = (name: string, delay: unknown, run: () => void): Timeout =>
  kernel().setTimer(false, bound(run), delay, [], name)

/** Fails the step, because the simulation is wrong and no verdict could be trusted. */
export function assert(condition: boolean, invariant: string): asserts condition {
  if (!condition) loop.fail(new Error(`a bug in the simulated Node: it is not true that ${invariant}`))
}

/** Names beside the verdict each of these options that is set, because they have no effect here. */
export function noteIgnored(owner: string, options: object, names: string): void {
  for (const name of names.split(' ')) {
    if (Reflect.get(options, name))
      loop.omit(`the option \`${name}\` of \`${owner}\` is not simulated, and had no effect`)
  }
}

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

/** Adds methods that fail when they are used. Without them, a gap would look like a mistake of the program. */
export function lacking<T extends object>(target: T, owner: string, names: string): T {
  for (const name of names.split(' '))
    Object.defineProperty(target, name, { value: missing(`${owner}.${name}`), writable: true, configurable: true })
  return target
}

/** A module that can be loaded, but of which only these parts can be used. */
export const absent = (name: string, parts: Record<string | symbol, unknown> = {}): object =>
  new Proxy(parts, {
    get: (_, key) =>
      key in parts || typeof key === 'symbol' || ['then', '__esModule'].includes(key)
        ? parts[key]
        : missing(`${name}.${key}`),
  })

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

/** A reading of a clock by the program, in milliseconds. */
export function timestampOn(clock: 'now' | 'date'): number {
  kernel().timestamp()
  return kernel()[clock]()
}
