import type { Plain, Write } from '../../contract.js'
import { persist, respond } from '../../outbox.js'
import { type Entry, type MultiPaxosMessage, noEntry } from './messages.js'
import type { MultiPaxosState, Out } from './state.js'

export function lastSlot({ base, log }: MultiPaxosState): number {
  return base + log.length
}

/** The entry that was accepted at a slot after `base`; its ballot is 0 if there is none. */
export function entryAt({ base, log }: MultiPaxosState, slot: number): Entry {
  return log[slot - base - 1] ?? noEntry
}

/**
 * Accepts an entry at a slot after `base`, possibly beyond the end of the log. Slots in between stay empty, because
 * slots can be accepted in any order.
 */
export function putEntry(state: MultiPaxosState, slot: number, entry: Entry): void {
  const { log, base } = state
  while (log.length < slot - base - 1) log.push(noEntry)
  log[slot - base - 1] = entry
}

/** The write that replaces the log on disk from `slot` on. */
export function logWrite({ log, base }: MultiPaxosState, slot: number): Write {
  return { kind: 'append', from: slot - 1, entries: log.slice(slot - base - 1) as unknown as readonly Plain[] }
}

/**
 * Writes the log or the snapshot. A new promise is written with them, and the last slot that is known to be chosen:
 * that is true without a sync, and saves questions after a restart.
 */
export function write(state: MultiPaxosState, out: Out, writes: readonly Write[], chosen = state.chosen): void {
  const known: Write[] = [{ kind: 'put', key: 'chosen', value: chosen }]
  if (state.dirty) known.push({ kind: 'put', key: 'promised', value: state.promised })
  state.dirty = false
  persist(state.outbox, out, [...known, ...writes])
}

/** Sends an answer that may depend on anything written so far, so it waits for the disk. */
export function answer(state: MultiPaxosState, out: Out, to: number, message: MultiPaxosMessage): void {
  if (state.dirty) write(state, out, [])
  respond(state.outbox, out, to, message)
}
