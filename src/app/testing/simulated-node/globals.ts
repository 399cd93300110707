import { AbortController, AbortSignal, CustomEvent, Event, EventTarget, MessageEvent } from './abort.js'
import { structuredClone } from './clone.js'
import { webcrypto } from './crypto.js'
import { fetch, Request, Response } from './fetch.js'
import { Headers } from './headers.js'
import { performance } from './measuring.js'
import { process } from './process.js'
import { EPOCH, ignoring, kernel, lacking, loop, missing, timestampOn } from './system.js'
import { timers } from './timers.js'
import { compileInStep } from './web-assembly.js'
import { WEB_STREAMS, webStreams } from './web-streams.js'

const ABSENT =
  'Blob File FormData WebSocket MessageChannel BroadcastChannel MessagePort CompressionStream DecompressionStream ' +
  'PerformanceObserver CryptoKey'

type Handler = ((value: unknown) => unknown) | null | undefined

/** Its callbacks would run at a garbage collection, outside any step. A collection need never happen. */
class IdleRegistry {}
ignoring(IdleRegistry.prototype, 'register unregister')

export function installGlobals(): void {
  compileInStep()
  lacking(console, 'console', 'Console')
  const now = (): number => EPOCH + Math.floor(timestampOn('date'))
  Math.random = () => kernel().random()
  Date.now = now
  Object.assign(globalThis, timers, {
    ...loop.shared,
    ...Object.fromEntries(ABSENT.split(' ').map(name => [name, missing(name)])),
    AbortController,
    AbortSignal,
    CustomEvent,
    Event,
    EventTarget,
    MessageEvent,
    fetch,
    Headers,
    Request,
    Response,
    global: globalThis,
    process,
    performance,
    structuredClone,
    crypto: webcrypto,
    FinalizationRegistry: IdleRegistry,
    queueMicrotask: (callback: () => void) => void Promise.resolve().then(() => void callback()),
    Date: new Proxy(Date, {
      construct: (Real, values, target) => Reflect.construct(Real, values.length ? values : [now()], target),
      apply: Real => new Real(now()).toString(),
    }),
  })
  for (const name of WEB_STREAMS) {
    const set = (value: unknown): unknown => Object.defineProperty(globalThis, name, { value, writable: true })
    Object.defineProperty(globalThis, name, { get: () => webStreams()[name], set, configurable: true })
  }
  // Node's own functions throw errors of the main context.
  Object.defineProperty(Error, Symbol.hasInstance, {
    value(this: ErrorConstructor, value: unknown): boolean {
      if (Function.prototype[Symbol.hasInstance].call(this, value)) return true
      const real = loop.globals[this.name as 'Error']
      return real !== undefined && this === Reflect.get(globalThis, this.name) && value instanceof real
    },
  })
  // A promise job enters the queue of the context that its handler belongs to, so handlers are wrapped.
  const { then } = Promise.prototype
  const inside = (handler: Handler): Handler => (typeof handler === 'function' ? value => handler(value) : handler)
  Reflect.set(Promise.prototype, 'then', function (this: Promise<unknown>, fulfilled: Handler, rejected: Handler) {
    const next = then.call(this, inside(fulfilled), inside(rejected))
    loop.trackPromise(next, this)
    return next
  })
}

/** Learns of a rejection without running the `then` or the constructor of a subclass, which may do anything. */
export function whenRejected(promise: object, rejected: (reason: unknown) => void): void {
  const isPlain = Object.getPrototypeOf(promise) === Promise.prototype || Object.hasOwn(promise, 'constructor')
  if (!isPlain) Reflect.defineProperty(promise, 'constructor', { value: Promise, configurable: true })
  Promise.prototype.then.call(promise, undefined, rejected)
  if (!isPlain) Reflect.deleteProperty(promise, 'constructor')
}
