import type { Outbox } from './outbox.js'

// The parts of which the protocols build the invariants of one process's state. Each returns null if its condition
// holds, and else a text, so that `??` joins them. No text is made while they hold.

/** What is wrong with a state, in the names of its fields; null if nothing is. */
export type BrokenInvariant = string | null

export function atMost(name: string, value: number, boundName: string, bound: number): BrokenInvariant {
  return value <= bound ? null : `${name} is ${value}, but must not exceed ${boundName}, which is ${bound}`
}

export function below(name: string, value: number, boundName: string, bound: number): BrokenInvariant {
  return value < bound ? null : `${name} is ${value}, but must be below ${boundName}, which is ${bound}`
}

export function equal(name: string, value: number, otherName: string, other: number): BrokenInvariant {
  return value === other ? null : `${name} is ${value}, but must equal ${otherName}, which is ${other}`
}

export function unless(holds: boolean, text: string): BrokenInvariant {
  return holds ? null : text
}

/** Names the element of a list that breaks an invariant, such as `progress[2]`. */
export function inElement(list: string, place: number, broken: BrokenInvariant): BrokenInvariant {
  return broken === null ? null : `in ${list}[${place}], ${broken}`
}

const CHECKED_ENTRIES = 4

/**
 * The place from which the entries of a log are checked. Only its end is checked, so that the time does not grow with
 * the log. A leader appends its own entries at the end, and all others are copies of those.
 */
export function tailOf(log: readonly unknown[]): number {
  return Math.max(0, log.length - CHECKED_ENTRIES)
}

/** Only a later sync releases what is deferred. So whatever waits for a write that is already synced may wait for ever. */
export function inOutbox({ written, synced, deferred }: Outbox<unknown>): BrokenInvariant {
  return (
    atMost('outbox.synced', synced, 'outbox.written', written) ??
    (deferred.length === 0 ? null : below('outbox.synced', synced, 'the first deferred token', deferred[0].token))
  )
}
