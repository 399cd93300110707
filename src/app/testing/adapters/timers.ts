import type { Effects } from '../../../algorithms/protocols/index.js'
import type { Distribution } from '../../../base/distributions/index.js'

export type Callback = (...values: unknown[]) => void

/** What `setTimeout` and `setInterval` return, as in Node. */
export interface Timeout {
  ref(): Timeout
  unref(): Timeout
  hasRef(): boolean
  close(): void
  refresh(): Timeout
  [Symbol.toPrimitive](): number
}

export interface TimerFacts {
  /** In counterexamples; by default the name of the callback. */
  readonly name?: string
  /** The distribution from which the code drew the delay of a timeout, in microseconds. The host then chooses the delay. */
  readonly law?: Distribution
}

interface Timer {
  readonly id: number
  readonly repeats: boolean
  readonly run: () => void
  cleared: boolean
}

type TimerEffects = Pick<Effects<unknown>, 'after' | 'every' | 'cancel'>

const LONGEST_DELAY = 2 ** 31 - 1

/** The timeouts that Node sets by itself. They say nothing of the time scale of a program. */
export const NODE_TIMERS = ['http-idle', 'http-request', 'http-fetch'] as const
export type NodeTimer = (typeof NODE_TIMERS)[number]

/** The timeouts and intervals of one process, as named timers of its host. */
export class Timers {
  readonly #out: () => TimerEffects
  readonly #factsOf: (delay: number, callback: string) => TimerFacts | undefined
  readonly #pending = new Map<string, Timer>()
  readonly #handles = new WeakMap<object, Timer>()
  #count = 0

  constructor(out: () => TimerEffects, factsOf: (delay: number, callback: string) => TimerFacts | undefined) {
    this.#out = out
    this.#factsOf = factsOf
  }

  set(repeats: boolean, callback: Callback, asked: unknown, values: readonly unknown[], called = ''): Timeout {
    // Node treats every delay outside this range as 1 ms.
    const delay = Number(asked) >= 1 && Number(asked) <= LONGEST_DELAY ? Math.trunc(Number(asked)) : 1
    const isOfNode = NODE_TIMERS.includes(called as NodeTimer)
    const { name, law: distribution } = (isOfNode ? undefined : this.#factsOf(delay, called)) ?? {}
    const stem = name || called || (repeats ? 'interval' : 'timeout')
    const timer: Timer = { id: ++this.#count, repeats, run: () => callback.call(handle, ...values), cleared: false }
    const handle: Timeout = {
      ref: () => handle,
      unref: () => handle,
      hasRef: () => true,
      close: () => this.clear(handle),
      refresh: () => {
        if (!timer.cleared)
          this.#arm(timer, this.#nameOfPending(timer.id) ?? this.#freeName(stem), delay * 1000, distribution)
        return handle
      },
      [Symbol.toPrimitive]: () => timer.id,
    }
    this.#handles.set(handle, timer)
    return handle.refresh()
  }

  clear(handle: unknown): void {
    const name = this.#nameOfPending(Number(handle))
    const timer = name === undefined ? this.#handles.get(handle as object) : this.#pending.get(name)
    if (timer) timer.cleared = true
    if (name === undefined) return
    this.#pending.delete(name)
    this.#out().cancel(name)
  }

  clearAll(): void {
    for (const name of this.#pending.keys()) this.#out().cancel(name)
    this.#pending.clear()
  }

  fire(name: string): void {
    const timer = this.#pending.get(name)
    if (!timer?.repeats) this.#pending.delete(name)
    timer?.run()
  }

  #arm(timer: Timer, name: string, micros: number, distribution?: Distribution): void {
    this.#pending.set(name, timer)
    if (timer.repeats) this.#out().every(name, micros)
    else this.#out().after(name, distribution ?? { kind: 'constant', value: micros })
  }

  #nameOfPending(id: number): string | undefined {
    for (const [name, timer] of this.#pending) if (timer.id === id) return name
    return undefined
  }

  /** Names are reused. With a running number, removing one step from a counterexample would rename all later timers. */
  #freeName(stem: string): string {
    let name = stem
    for (let number = 2; this.#pending.has(name); number++) name = `${stem}-${number}`
    return name
  }
}
