import { AbortController, AbortSignal, CustomEvent, Event, EventTarget } from './abort.js'
import { performance } from './builtins.js'
import { structuredClone } from './clone.js'
import { webcrypto } from './crypto.js'
import { fetch, Request, Response } from './fetch.js'
import { Headers } from './headers.js'
import { process } from './process.js'
import { EPOCH, kernel, loop, missing } from './system.js'
import { timers } from './timers.js'

const ABSENT =
  'Blob File FormData WebSocket ReadableStream WritableStream TransformStream MessageChannel BroadcastChannel'

type Handler = ((value: unknown) => unknown) | null | undefined

export function installGlobals(): void {
  const now = (): number => EPOCH + Math.floor(kernel().date())
  Math.random = () => kernel().random()
  Date.now = now
  Object.assign(globalThis, timers, {
    ...loop.shared,
    ...Object.fromEntries(ABSENT.split(' ').map(name => [name, missing(name)])),
    ...{ AbortController, AbortSignal, CustomEvent, Event, EventTarget, fetch, Headers, Request, Response },
    ...{ global: globalThis, process, performance, structuredClone, crypto: webcrypto },
    queueMicrotask: (callback: () => void) => void Promise.resolve().then(() => void callback()),
    Date: new Proxy(Date, {
      construct: (Real, values, target) => Reflect.construct(Real, values.length ? values : [now()], target),
      apply: Real => new Real(now()).toString(),
    }),
  })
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
    loop.trackPromise(next)
    return next
  })
}
