import { AbortController, AbortSignal, CustomEvent, Event, EventTarget } from './abort.js'
import { performance } from './builtins.js'
import { structuredClone } from './clone.js'
import { webcrypto } from './crypto.js'
import { fetch, Request, Response } from './fetch.js'
import { Headers } from './headers.js'
import { process } from './process.js'
import { EPOCH, kernel, loop, missing } from './system.js'
import { timers } from './timers.js'

/** Node's own. The classes of bytes are among them, so that a `Buffer` is a `Uint8Array`. */
const SHARED =
  'Buffer ArrayBuffer DataView Int8Array Uint8Array Uint8ClampedArray Int16Array Uint16Array Int32Array Uint32Array ' +
  'Float32Array Float64Array BigInt64Array BigUint64Array TextDecoder TextEncoder URL URLSearchParams atob btoa DOMException'

const ABSENT =
  'Blob File FormData WebSocket ReadableStream WritableStream TransformStream MessageChannel BroadcastChannel'

const ERRORS = ['Error', 'TypeError', 'RangeError', 'SyntaxError', 'URIError']

type Handler = ((value: unknown) => unknown) | null | undefined

export function installGlobals(): void {
  const real = loop.globals as unknown as Record<string, new () => unknown>
  const now = (): number => EPOCH + Math.floor(kernel().date())
  Math.random = () => kernel().random()
  Date.now = now
  Object.assign(globalThis, timers, {
    ...Object.fromEntries(SHARED.split(' ').map(name => [name, real[name]])),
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
      return (
        ERRORS.includes(this.name) && this === Reflect.get(globalThis, this.name) && value instanceof real[this.name]
      )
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
