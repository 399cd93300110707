import { Buffer } from 'node:buffer'
import { type Context, createContext, runInContext, Script } from 'node:vm'
import { BIND, type ContextValues, type GlobalHooks, INSTALL } from './globals.js'
import { PromiseWatch } from './promise-watch.js'
import type { Timers } from './timers.js'

/** The process on whose behalf the loop turns. */
export interface LoopOwner extends Pick<GlobalHooks, 'now' | 'random'> {
  readonly timers: Timers
  /** A promise was rejected and has no handler at the end of the turn. */
  rejected(reason: unknown): void
}

const MOST_CALLBACKS = 20_000

/**
 * A `node:vm` context with its own promise queue, so that a turn runs all consequences of a callback synchronously.
 * Its processes take turns, and nothing is queued between two turns.
 */
export class EventLoop {
  readonly context: Context = createContext({}, { microtaskMode: 'afterEvaluate' })
  readonly inside: ContextValues
  /** Node empties the promise queue of the context after every script. */
  readonly #emptyScript = new Script('')
  readonly #ticks: (() => void)[] = []
  readonly #immediates = new Map<unknown, () => void>()
  readonly #promises = new PromiseWatch()
  readonly #rejected: { readonly promise: object; readonly reason: unknown }[] = []
  #owner: LoopOwner | null = null
  #callbacks = 0

  constructor() {
    const ambient: GlobalHooks = {
      now: () => this.#current().now(),
      random: () => this.#current().random(),
      setTimer: (...given) => this.#current().timers.set(...given),
      clearTimer: handle => this.#current().timers.clear(handle),
      setImmediate: run => {
        const handle = { ref: () => handle, unref: () => handle }
        this.#immediates.set(handle, run)
        return handle
      },
      clearImmediate: handle => void this.#immediates.delete(handle),
      trackPromise: promise => this.#promises.trackPromise(promise),
      nextTick: run => void this.#ticks.push(run),
    }
    this.inside = runInContext(INSTALL, this.context)(ambient, {
      Buffer,
      TextDecoder,
      TextEncoder,
      URL,
      structuredClone,
    })
    runInContext(BIND, this.context)
  }

  /** Runs `act`, then ticks, promise jobs and immediates in Node's order, until none is left. `observe` runs last. */
  turn(owner: LoopOwner, act: () => void, observe?: () => void): void {
    // A time limit ends a turn without running its `finally`.
    if (this.#owner !== null) this.#abandon()
    this.#owner = owner
    this.#promises.start()
    try {
      this.#settle(act, reason => owner.rejected(reason))
      observe?.()
      if (this.#promises.escaped) {
        throw new Error(
          'a promise was made outside the virtual event loop, for example by `util.promisify`, `events.once` or a ' +
            'value in `replace`; make it in a file that the adapter loads',
        )
      }
    } catch (error) {
      this.#abandon()
      throw ownError(error)
    } finally {
      this.#reset()
    }
  }

  #settle(act: () => void, rejected: (reason: unknown) => void): void {
    this.#call(act)
    for (const [handle, run] of this.#immediates) {
      this.#immediates.delete(handle)
      this.#call(run)
    }
    for (const reason of this.#rejections()) this.#settle(() => rejected(reason), rejected)
  }

  #call(run: () => void): void {
    const ticks = this.#ticks
    ticks.push(run)
    while (ticks.length > 0) {
      for (const tick of ticks) {
        if (++this.#callbacks > MOST_CALLBACKS) {
          throw new Error(
            `\`setImmediate\` and \`nextTick\` ran ${MOST_CALLBACKS} callbacks in one step; ` +
              'no time passes in a step, so poll with `setTimeout`',
          )
        }
        tick()
      }
      ticks.length = 0
      this.#runJobs()
    }
  }

  #runJobs(): void {
    this.#emptyScript.runInContext(this.context)
  }

  /** A promise can be rejected, or get a handler, many turns after it was made. */
  #rejections(): unknown[] {
    const promises = this.#promises
    let probed = false
    promises.probe(promise => {
      if (!promises.isUnhandled(promise)) return
      probed = true
      this.inside.onRejection(promise, reason => this.#rejected.push({ promise, reason }))
    })
    if (probed) this.#runJobs()
    return this.#rejected.splice(0).flatMap(({ promise, reason }) => (promises.isUnhandled(promise) ? [reason] : []))
  }

  /** Jobs that stay queued would run in the turn of another process. */
  #abandon(): void {
    this.#runJobs()
    this.#promises.probe(promise => this.inside.onRejection(promise, () => {}))
    this.#runJobs()
    this.#reset()
  }

  #reset(): void {
    this.#promises.stop()
    this.#ticks.length = this.#rejected.length = this.#callbacks = 0
    this.#immediates.clear()
    this.#owner = null
  }

  #current(): LoopOwner {
    if (this.#owner === null) throw new Error('timers, clocks and random numbers are available only during a step')
    return this.#owner
  }
}

/** Errors of the context fail `instanceof Error` outside it. */
function ownError(thrown: unknown): Error {
  if (thrown instanceof Error) return thrown
  const { name = 'Error', message = String(thrown), stack } = Object(thrown)
  return Object.assign(new Error(message), { name }, stack && { stack })
}
