import type { Callback, Timeout } from './timers.js'

/** What the globals of a context call. Times are in milliseconds. */
export interface GlobalHooks {
  now(): number
  random(): number
  setTimer(repeats: boolean, callback: Callback, delay: unknown, values: readonly unknown[]): Timeout
  clearTimer(handle: unknown): void
  setImmediate(run: () => void): object
  clearImmediate(handle: unknown): void
  nextTick(run: () => void): void
  /** Told of every result of `then`. */
  trackPromise(promise: object): void
}

/** Values that must belong to the context. */
export interface ContextValues {
  readonly builtins: Readonly<Record<string, unknown>>
  promise(executor: (resolve: () => void) => void): Promise<void>
  onRejection(promise: object, handler: (reason: unknown) => void): void
  parse(json: string): unknown
}

/**
 * Source of a function from `Ambient` and further globals to `Inside`. It installs the globals of the context. `then`
 * wraps its handlers, because a promise job enters the queue of the context that its handler belongs to.
 */
export const INSTALL = `'use strict';
(ambient, further) => {
  const origin = Date.UTC(2020, 0, 1)
  const now = () => origin + Math.floor(ambient.now())
  const timers = {
    setTimeout: (callback, delay, ...values) => ambient.setTimer(false, callback, delay, values),
    setInterval: (callback, delay, ...values) => ambient.setTimer(true, callback, delay, values),
    setImmediate: (callback, ...values) => ambient.setImmediate(() => callback(...values)),
    clearTimeout: ambient.clearTimer,
    clearInterval: ambient.clearTimer,
    clearImmediate: ambient.clearImmediate,
  }
  const nanos = () => BigInt(Math.round(ambient.now() * 1000)) * 1000n
  const hrtime = ([seconds, rest] = [0, 0]) => {
    const passed = nanos() - BigInt(seconds) * 1000000000n - BigInt(rest)
    return [Number(passed / 1000000000n), Number(passed % 1000000000n)]
  }
  const process = {
    env: {},
    argv: [],
    version: 'v20.0.0',
    versions: { node: '20.0.0' },
    hrtime: Object.assign(hrtime, { bigint: nanos }),
    nextTick: (callback, ...values) => ambient.nextTick(() => callback(...values)),
    exit(code = 0) { throw new Error('the code called process.exit(' + code + ')') },
  }
  const performance = { timeOrigin: origin, now: ambient.now }
  const { then } = Promise.prototype
  const inside = handler => (typeof handler === 'function' ? value => handler(value) : handler)
  Promise.prototype.then = function (fulfilled, rejected) {
    const next = then.call(this, inside(fulfilled), inside(rejected))
    ambient.trackPromise(next)
    return next
  }
  Math.random = ambient.random
  Date.now = now
  Object.assign(globalThis, further, timers, {
    global: globalThis,
    process,
    performance,
    queueMicrotask: callback => void Promise.resolve().then(() => void callback()),
    Date: new Proxy(Date, {
      construct: (Real, values, target) => Reflect.construct(Real, values.length ? values : [now()], target),
      apply: Real => new Real(now()).toString(),
    }),
  })
  return {
    builtins: { timers, process, perf_hooks: { performance } },
    promise: executor => new Promise(executor),
    onRejection: (promise, handler) => void promise.then(undefined, handler),
    parse: JSON.parse,
  }
}`

/** Node intercepts every read of a context's global object, which is slow. Lexical bindings are read directly. */
export const BIND = 'let { Array, Date, Error, JSON, Map, Math, Number, Object, Promise, Set, String } = globalThis'
