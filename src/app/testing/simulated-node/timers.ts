import { promisify } from 'node:util'
import type { Callback, Timeout } from '../adapters/timers.js'
import { type Abortable, abortError, whenAborted } from './abort.js'
import { after, bound, kernel, loop } from './system.js'

const setting =
  (repeats: boolean) =>
  (callback: Callback, delay?: unknown, ...values: unknown[]): Timeout => {
    if (typeof callback !== 'function') throw new TypeError('the callback of a timer must be a function')
    return kernel().setTimer(repeats, bound(callback), delay, values, callback.name)
  }

const clearTimer = (handle: unknown): void => kernel().clearTimer(handle)

function sleep<T>(delay?: unknown, value?: T, { signal }: Abortable = {}): Promise<T | undefined> {
  if (signal?.aborted) return Promise.reject(abortError(signal))
  return new Promise((resolve, reject) => {
    const timer = after('sleep', delay, () => {
      forget()
      resolve(value)
    })
    const forget = whenAborted(signal, () => {
      clearTimer(timer)
      reject(abortError(signal))
    })
  })
}

const immediate = <T>(value?: T): Promise<T | undefined> =>
  new Promise(resolve => loop.setImmediate(() => resolve(value)))

async function* interval<T>(delay?: unknown, value?: T, { signal }: Abortable = {}): AsyncGenerator<T | undefined> {
  let due = 0
  let wake = (): void => {}
  const elapsed = (): void => {
    due += 1
    wake()
  }
  const timer = kernel().setTimer(true, elapsed, delay, [], 'interval')
  const forget = whenAborted(signal, () => wake())
  try {
    for (; !signal?.aborted; due -= 1) {
      if (due === 0) await new Promise<void>(resolve => (wake = resolve))
      if (!signal?.aborted) yield value
    }
    throw abortError(signal)
  } finally {
    clearTimer(timer)
    forget()
  }
}

export const timerPromises = {
  setTimeout: sleep,
  setImmediate: immediate,
  setInterval: interval,
  scheduler: { wait: (delay: number, options?: Abortable) => sleep(delay, undefined, options), yield: immediate },
}

export const timers = {
  setTimeout: Object.assign(setting(false), { [promisify.custom]: sleep }),
  setInterval: setting(true),
  setImmediate: Object.assign(
    (callback: Callback, ...values: unknown[]) => loop.setImmediate(bound(() => callback(...values))),
    { [promisify.custom]: immediate },
  ),
  clearTimeout: clearTimer,
  clearInterval: clearTimer,
  clearImmediate: (handle: unknown): void => loop.clearImmediate(handle),
}
