import { after, coded, kernel, rememberCaller } from './system.js'

// Node's own classes report the errors of listeners, and time out, on the real event loop.

export class Event {
  readonly type: string
  target: EventTarget | null = null
  currentTarget: EventTarget | null = null
  defaultPrevented = false
  cancelBubble = false
  readonly cancelable: boolean

  constructor(type: string, { cancelable = false } = {}) {
    this.type = type
    this.cancelable = cancelable
  }

  preventDefault(): void {
    this.defaultPrevented ||= this.cancelable
  }

  composedPath(): EventTarget[] {
    return this.currentTarget === null ? [] : [this.currentTarget]
  }

  stopPropagation(): void {}

  stopImmediatePropagation(): void {
    this.cancelBubble = true
  }
}

export class CustomEvent extends Event {
  readonly detail: unknown

  constructor(type: string, options: { readonly detail?: unknown; readonly cancelable?: boolean } = {}) {
    super(type, options)
    this.detail = options.detail ?? null
  }
}

export class MessageEvent extends Event {
  constructor(type: string, { data = null, origin = '', lastEventId = '' } = {}) {
    super(type)
    Object.assign(this, { data, origin, lastEventId })
  }
}

type Listener = ((event: Event) => void) | { handleEvent(event: Event): void }

let hasAbortListeners: (target: EventTarget) => boolean

export class EventTarget {
  static {
    hasAbortListeners = target => (target.#listeners.get('abort')?.size ?? 0) > 0
  }

  /** By type: the listeners, and whether each is called only once. */
  readonly #listeners = new Map<string, Map<Listener, boolean>>()

  addEventListener(type: string, listener: Listener, options?: { once?: boolean; signal?: AbortSignal }): void {
    if (options?.signal?.aborted) return
    const listeners = this.#listeners.get(type) ?? new Map()
    if (!listeners.has(listener)) this.#listeners.set(type, listeners.set(listener, options?.once === true))
    options?.signal?.addEventListener('abort', () => this.removeEventListener(type, listener))
  }

  removeEventListener(type: string, listener: Listener): void {
    this.#listeners.get(type)?.delete(listener)
  }

  dispatchEvent(event: Event): boolean {
    event.target = event.currentTarget = this
    const listeners = this.#listeners.get(event.type) ?? new Map<Listener, boolean>()
    for (const [listener, once] of [...listeners]) {
      if (event.cancelBubble || !listeners.has(listener)) continue
      if (once) listeners.delete(listener)
      if (typeof listener === 'function') listener.call(this, event)
      else listener.handleEvent(event)
    }
    return !event.defaultPrevented
  }
}

/** The signals of calls that have ended. Their timeout still goes off, but a counterexample leaves it out. */
const finishedWaits = new WeakSet<AbortSignal>()

const exception = (message: string, name: string): Error => new DOMException(message, name)

export class AbortSignal extends EventTarget {
  aborted = false
  reason: unknown
  onabort: ((event: Event) => void) | null = null

  static abort(reason?: unknown): AbortSignal {
    return abort(new AbortSignal(), reason)
  }

  static timeout(delay: number): AbortSignal {
    const signal = new AbortSignal()
    const blameCaller = rememberCaller()
    after('abort', delay, () => {
      if (finishedWaits.has(signal) && !hasAbortListeners(signal) && signal.onabort === null)
        kernel().account().isNoticed = false
      const reason = exception('The operation was aborted due to timeout', 'TimeoutError')
      abort(signal, reason)
      blameCaller(reason)
    })
    return signal
  }

  static any(signals: Iterable<AbortSignal>): AbortSignal {
    const signal = new AbortSignal()
    for (const one of signals) whenAborted(one, () => abort(signal, one.reason))
    return signal
  }

  throwIfAborted(): void {
    if (this.aborted) throw this.reason
  }

  get [Symbol.toStringTag](): string {
    return 'AbortSignal'
  }
}

function abort(signal: AbortSignal, reason: unknown): AbortSignal {
  if (signal.aborted) return signal
  signal.aborted = true
  signal.reason = reason === undefined ? exception('This operation was aborted', 'AbortError') : reason
  const event = new Event('abort')
  event.target = signal
  signal.onabort?.(event)
  signal.dispatchEvent(event)
  return signal
}

export class AbortController {
  readonly signal = new AbortSignal()

  abort(reason?: unknown): void {
    abort(this.signal, reason)
  }
}

export interface Abortable {
  readonly signal?: AbortSignal | null
}

/** Calls `act` at the abort, or at once if that is past. Returns the function that ends the wait. */
export function whenAborted(signal: Abortable['signal'], act: () => void): () => void {
  if (signal?.aborted) act()
  else signal?.addEventListener('abort', act, { once: true })
  return () => {
    if (!signal) return
    signal.removeEventListener('abort', act)
    finishedWaits.add(signal)
  }
}

/** What Node's functions with a `signal` option fail with. */
export const abortError = (signal: Abortable['signal']): Error =>
  coded('ABORT_ERR', 'The operation was aborted', { name: 'AbortError', cause: signal?.reason })
