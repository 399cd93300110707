import { type Abortable, abortError } from './abort.js'
import { storeChanges, takeSync } from './disk.js'
import { calls, nameOf, type Target } from './file-calls.js'
import { type Sequence, sequences } from './file-sequences.js'
import { kernel, nextTick, rememberCaller } from './system.js'
import { flushConnections } from './tcp.js'
import { type Outcome, submit } from './thread-pool.js'

// Each function of `node:fs` has three forms: synchronous, with a callback, and with a promise.

export type Name = keyof typeof calls | keyof typeof sequences
export type Done = (error: Error | null, ...results: unknown[]) => void

export const NAMES = Object.keys({ ...calls, ...sequences }) as Name[]

/** A kill before one of these is the same as one before the next change. */
const ONLY_READING = /^(read.*|.?stat|access|realpath|close)$/

function* sequenceOf(name: Name, values: readonly unknown[]): Sequence {
  if (name in sequences) return yield* Reflect.apply(sequences[name as keyof typeof sequences], null, values)
  return Reflect.apply(calls[name as keyof typeof calls], null, values)
}

function labelOf(name: Name, [first, second]: readonly unknown[]): string {
  const hasTarget = ['rename', 'link', 'copyFile', 'cp'].includes(name)
  return `${name} of ${nameOf(first as Target)}${hasTarget ? ` to ${nameOf(second as Target)}` : ''}`
}

export function callSync(name: Name, values: readonly unknown[]): unknown {
  const label = labelOf(name, values)
  try {
    const sequence = sequenceOf(name, values)
    for (;;) {
      if (!ONLY_READING.test(name)) kernel().mayBeKilled(name in sequences ? `the end of ${label}` : label)
      const next = sequence.next()
      if (next.done) return next.value
    }
  } finally {
    // A step cannot wait for the disk. No peer can tell the difference if all later output waits instead.
    if (takeSync(label)) {
      flushConnections()
      storeChanges(label, true, () => (kernel().account().event = `completes ${label}`))
    }
  }
}

/** Gives the system calls of a function to the thread pool, each after the one before. */
export function callLater(name: Name, values: readonly unknown[], done: Done): void {
  const label = labelOf(name, values)
  const sequence = sequenceOf(name, values)
  const options = name === 'readFile' ? values[1] : name === 'writeFile' || name === 'appendFile' ? values[2] : null
  const signal = (options as Abortable | null | undefined)?.signal
  const blameCaller = rememberCaller()
  const finish: Done = (...results) => {
    blameCaller(results[0])
    kernel().account().isNoticed = true
    done(...results)
  }
  const proceed = (outcome: Outcome): void => {
    if ('error' in outcome) return finish(outcome.error as Error)
    const next = outcome.value as IteratorResult<string, unknown>
    if (next.done)
      return ['read', 'write', 'writev'].includes(name) ? finish(null, next.value, values[1]) : finish(null, next.value)
    kernel().account().event = `goes on with ${label}`
    const isAborted = signal?.aborted
    submit(label, () => (isAborted ? sequence.throw(abortError(signal)) : sequence.next()), proceed)
  }
  if (signal?.aborted) nextTick(() => done(abortError(signal)))
  else submit(label, () => sequence.next(), proceed)
}

export const promised = <T>(name: Name, ...values: unknown[]): Promise<T> =>
  new Promise((resolve, reject) =>
    callLater(name, values, (error, result) => (error ? reject(error) : resolve(result as T))),
  )

export function withCallback(name: Name) {
  return (...values: unknown[]): void => {
    const done = typeof values.at(-1) === 'function' ? (values.pop() as Done) : null
    if (done === null && name !== 'close') throw new TypeError('The "cb" argument must be of type function')
    callLater(name, values, (...outcome) => {
      // Node throws wrong arguments.
      if (outcome[0] !== null && !('code' in outcome[0])) throw outcome[0]
      done?.(...outcome)
    })
  }
}
