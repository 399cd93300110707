import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { type Context, compileFunction, createContext, runInContext, Script } from 'node:vm'
import { packageRoot } from '../../../base/modules/index.js'
import type { Inside } from '../simulated-node/main.js'
import type { Kernel, Loop } from '../simulated-node/system.js'
import { VIEWS } from './encoding.js'
import { noteCaller, setUpError } from './errors.js'
import { ProcessGlobals } from './process-globals.js'
import { PromiseWatch } from './promise-watch.js'

/** The process on whose behalf the loop turns. */
export interface LoopOwner {
  readonly kernel: Kernel
  /** True from `process.exit` to the end of the turn. No further callback runs, and no error counts. */
  readonly hasExited: boolean
  /** A promise was rejected and has no handler at the end of the turn. */
  rejected(reason: unknown): void
  /** A callback threw. */
  uncaught(error: unknown): void
}

const MOST_CALLBACKS = 20_000

/**
 * With Node's classes of bytes, a `Buffer` is a `Uint8Array` in the context. They are read here, because Node 22 aborts
 * if code of another context reads a global that it loads lazily.
 */
const SHARED = {
  Buffer,
  ArrayBuffer,
  ...VIEWS,
  TextDecoder,
  TextEncoder,
  URL,
  URLSearchParams,
  DOMException,
  atob,
  btoa,
}

const real = createRequire(import.meta.url)

/**
 * The modules of Node that the simulated ones ask for at their first use. Node cannot load one of its own modules a
 * second time, so they are loaded before the first step, where no time limit can strike.
 */
const LAZY_MODULES = (
  'assert assert/strict async_hooks constants crypto dgram diagnostics_channel dns dns/promises fs/promises http https ' +
  'net os perf_hooks querystring readline stream/consumers stream/web string_decoder tls util/types zlib'
).split(' ')

/** Enough to reach the program's own line from the depth of a simulated module. */
const STACK_FRAMES = 30

/** Node intercepts every read of a context's global object, which is slow. Lexical bindings are read directly. */
const BIND = 'let { Array, Date, Error, JSON, Map, Math, Number, Object, Promise, Set, String, Symbol } = globalThis'

/**
 * A `node:vm` context with its own promise queue, so that a turn runs all consequences of a callback synchronously.
 * Its processes take turns, and nothing is queued between two turns.
 */
export class EventLoop {
  readonly context: Context = createContext({}, { microtaskMode: 'afterEvaluate' })
  readonly inside: Inside
  readonly globals: ProcessGlobals
  /** The files that are being evaluated, the innermost last. */
  readonly loading: string[] = []
  /** Sentences on what the program was checked without, such as an option that has no effect. */
  readonly omissions: Set<string>
  /** Node empties the promise queue of the context after every script. */
  readonly #emptyScript = new Script('')
  readonly #ticks: (() => void)[] = []
  readonly #immediates = new Map<unknown, () => void>()
  readonly #promises = new PromiseWatch()
  readonly #rejected: { readonly promise: object; readonly reason: unknown }[] = []
  /** The errors that have told of a missing feature. */
  readonly #lacks = new WeakSet<object>()
  #owner: LoopOwner | null = null
  #callbacks = 0
  #failure: { readonly error: unknown } | null = null

  constructor(omissions: Set<string>) {
    this.omissions = omissions
    for (const name of LAZY_MODULES) real(`node:${name}`)
    const loop: Loop = {
      kernel: () => this.#current().kernel,
      setImmediate: run => {
        const handle = { ref: () => handle, unref: () => handle, hasRef: () => true }
        this.#immediates.set(handle, run)
        return handle
      },
      clearImmediate: handle => void this.#immediates.delete(handle),
      trackPromise: (promise, source) => this.#promises.trackPromise(promise, source),
      nextTick: run => void this.#ticks.push(run),
      fail: error => {
        this.fail(error)
        throw error
      },
      noteCaller,
      lacks: what => this.lacks(what),
      omit: text => void this.omissions.add(text),
      async: this.#promises,
      shared: SHARED,
      globals: { Error, TypeError, RangeError, SyntaxError, URIError, Object, structuredClone },
      real: name => {
        // Node may make promises of its own while it loads a module.
        const { escaped } = this.#promises
        const module = real(name.startsWith('node:') ? name : `node:${name}`)
        this.#promises.escaped = escaped
        return module
      },
    }
    runInContext(BIND, this.context)
    runInContext(`Error.stackTraceLimit = ${STACK_FRAMES}`, this.context)
    const filename = join(packageRoot(), 'dist/chunks/simulated-node.cjs')
    const exported: { inside?: Inside } = {}
    const options = { filename, parsingContext: this.context }
    compileFunction(readFileSync(filename, 'utf8'), ['exports', 'require', 'eventLoop'], options)(
      exported,
      loop.real,
      loop,
    )
    this.inside = exported.inside!
    runInContext('Date = globalThis.Date', this.context)
    this.globals = new ProcessGlobals(this.context)
  }

  /** Gives up the loop, whose last turn may have been terminated. */
  close(): void {
    this.#promises.stop()
  }

  /** The turn will throw this, whatever the program catches. */
  fail(error: unknown): void {
    if (!this.#owner?.hasExited) this.#failure ??= { error }
  }

  /**
   * Retry loops catch every error, and would hide that the program never ran. So the step fails all the same. Only a
   * package may catch it while it loads, because that is how packages choose between a feature and its substitute.
   */
  lacks(what: string): never {
    const error = new Error(`${what} is not simulated; give a substitute in \`replace\`, or leave it out`)
    const name = this.#loadingPackage()
    this.#lacks.add(setUpError(error))
    if (name === undefined) this.fail(error)
    else this.omissions.add(`the package ${name} was checked without ${what}, which it tried while it loaded`)
    throw error
  }

  /** A module has ended with an error. If a missing feature has left all packages so, they cannot do without it. */
  failedToLoad(error: unknown): void {
    if (this.#lacks.has(error as object) && this.#loadingPackage() === undefined) this.fail(error)
  }

  #loadingPackage(): string | undefined {
    return /.*[\\/]node_modules[\\/]((?:@[^\\/]+[\\/])?[^\\/]+)/.exec(this.loading.at(-1) ?? '')?.[1]
  }

  /** Runs promise jobs. Returns whether that fulfils the promise, and throws if it rejects it. */
  finish(promise: object): boolean {
    let outcome = null as { readonly error?: unknown } | null
    this.inside.settled(
      promise,
      () => (outcome = {}),
      error => (outcome = { error }),
    )
    this.#runJobs()
    if (outcome !== null && 'error' in outcome) throw outcome.error
    return outcome !== null
  }

  /** Runs `act`, then ticks, promise jobs and immediates in Node's order, until none is left. `observe` runs last. */
  turn(owner: LoopOwner, act: () => void, observe?: () => void): void {
    // A time limit of the caller, such as a test runner, ends a turn without running its `finally`.
    if (this.#owner !== null) this.#abandon()
    this.#owner = owner
    this.globals.switchTo(owner.kernel.process)
    this.#promises.start()
    try {
      this.#settle(act, reason => owner.rejected(reason))
      if (!owner.hasExited) this.#attempt(() => observe?.(), false)
      if (this.#failure !== null) throw this.#failure.error
      if (this.#promises.escaped) {
        throw new Error(
          'a promise was made outside the virtual event loop, for example by a value in `replace`; make it in a file ' +
            'that the adapter loads',
        )
      }
    } catch (error) {
      const first = this.#failure?.error ?? error
      this.#abandon()
      throw ownError(first)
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
        if (!this.#current().hasExited) this.#attempt(tick, true)
      }
      ticks.length = 0
      this.#runJobs()
    }
  }

  /** With `mayBeHandled`, a listener of `uncaughtException` can take what `run` throws. */
  #attempt(run: () => void, mayBeHandled: boolean): void {
    const owner = this.#current()
    try {
      run()
    } catch (error) {
      if (owner.hasExited) return
      if (!mayBeHandled || this.#failure !== null) throw error
      this.#attempt(() => owner.uncaught(error), false)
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
      this.inside.whenRejected(promise, reason => this.#rejected.push({ promise, reason }))
    })
    if (probed) this.#runJobs()
    return this.#rejected.splice(0).flatMap(({ promise, reason }) => (promises.isUnhandled(promise) ? [reason] : []))
  }

  /** Jobs that stay queued would run in the turn of another process. */
  #abandon(): void {
    this.#runJobs()
    this.#promises.probe(promise => this.inside.whenRejected(promise, () => {}))
    this.#runJobs()
    this.#reset()
  }

  #reset(): void {
    this.#promises.stop()
    this.#ticks.length = this.#rejected.length = this.#callbacks = this.loading.length = 0
    this.#immediates.clear()
    this.#owner = this.#failure = null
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
