import { promiseHooks } from 'node:v8'

interface Facts {
  /** Kept only for the promises that `await` makes for its own use. */
  parent: Facts | undefined
  handlers: number
  readonly frame: PromiseWatch['frame']
}

const FACTS = Symbol('facts')
type Watched = object & { [FACTS]?: Facts }

/**
 * Counts the handlers of promises. Node reports an unhandled rejection only when its own event loop turns, which is
 * long after the step, and then ends the program.
 *
 * The hook `settled` must not be used: Node 20 exits if a time limit of `node:vm` strikes in it during a rejection.
 */
export class PromiseWatch {
  /** True if a promise of the main context was made since `start`. Its jobs would run after the step. */
  escaped = false
  /** The stores of `AsyncLocalStorage`. Following them through promises takes time, and waits for their first use. */
  frame: ReadonlyMap<object, unknown> | undefined
  #follows = false
  #fresh: Watched[] = []
  #probing = false
  #stop: (() => void) | null = null

  start(): void {
    this.escaped = false
    this.frame = undefined
    this.#listen()
  }

  #listen(): void {
    const before = (promise: Watched): void => void (this.frame = promise[FACTS]?.frame)
    const after = (): void => void (this.frame = undefined)
    this.#stop = promiseHooks.createHook({ init: this.#made, ...(this.#follows && { before, after }) }) as () => void
  }

  followPromises(): void {
    if (this.#follows) return
    this.#follows = true
    this.stop()
    this.#listen()
  }

  stop(): void {
    this.#stop?.()
    this.#stop = null
  }

  /** Tells that `then` made this promise. Node's hook does not name the `source` if that is of a subclass. */
  trackPromise(promise: Watched, source: Watched): void {
    const facts = promise[FACTS]
    if (facts?.parent !== undefined) facts.parent = undefined
    else if (!this.#probing && source[FACTS]) source[FACTS].handlers++
  }

  isUnhandled(promise: Watched): boolean {
    const { handlers, parent } = promise[FACTS]!
    return handlers === 0 && parent === undefined
  }

  /** Visits the promises that were made since the last call. Handlers that `visit` adds do not count. */
  probe(visit: (promise: object) => void): void {
    this.#probing = true
    for (const promise of this.#fresh) visit(promise)
    this.#probing = false
    this.#fresh = []
  }

  readonly #made = (promise: Watched, from: Watched | undefined): void => {
    // A time limit within `start` can leave the hook installed twice.
    if (this.#stop === null || this.#probing || promise[FACTS]) return
    const parent = from?.[FACTS]
    promise[FACTS] = { parent, handlers: 0, frame: this.frame }
    if (promise instanceof Promise) this.escaped = true
    else this.#fresh.push(promise)
    if (!parent) return
    parent.handlers++
    // `await 1` wraps its value in a child of the async function's promise, and awaits that. It handles nothing.
    if (parent.parent) parent.parent.handlers--
    parent.parent = undefined
  }
}
