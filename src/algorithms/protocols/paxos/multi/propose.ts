import { isQuorum } from '../../../quorum/index.js'
import { deferOwn } from '../../outbox.js'
import { alphaOf, defaultBatch, isWitness, type MultiPaxosConfig } from './config.js'
import { configurationOf, keepersOf } from './configuration.js'
import { logWrite, putEntry, write } from './log.js'
import { type Entry, inBallot, makeEntry } from './messages.js'
import { hasBit, type MultiPaxosState, type Out, type Proposal } from './state.js'

/**
 * Phase 2a for as many slots as can be proposed now: up to α beyond the last executed one (Lamport 2001, section 3),
 * and only where a quorum of the slot's own configuration has promised this ballot.
 */
export function proposeMore(config: MultiPaxosConfig, state: MultiPaxosState, out: Out): void {
  const first = state.next
  const entries: Entry[] = []
  while (state.next <= state.executed + alphaOf(config) && mayPropose(state, state.next)) {
    const entry = nextEntry(config, state, out, state.next)
    if (entry === null) break
    putEntry(state, state.next, entry)
    entries.push(entry)
    state.acks.push(0)
    state.next += 1
  }
  if (entries.length === 0) return
  write(state, out, [logWrite(state, first)])
  deferOwn(state.outbox, 'own-accepted', state.ballot, state.next - 1)
  for (const peer of keepersOf(config, state)) sendAccepts(config, state, out, peer, first, entries)
}

function mayPropose(state: MultiPaxosState, slot: number): boolean {
  return isQuorum(configurationOf(state, slot).prepare, member => hasBit(state.promisedBy, member))
}

/**
 * The entry for `slot`. First come inherited entries, with no-ops in the gaps, so that chosen slots after a gap can be
 * executed (section 3). One no-op follows as a barrier, and no-ops until a new configuration is in force. Then come the
 * requests of clients.
 */
function nextEntry(config: MultiPaxosConfig, state: MultiPaxosState, out: Out, slot: number): Entry | null {
  const { inherited, inheritedBase, ballot } = state
  if (slot - inheritedBase <= inherited.length) {
    const entry = inherited[slot - inheritedBase - 1]
    if (slot - inheritedBase === inherited.length) state.inherited = []
    if (entry.kind === 'change') state.fillTo = Math.max(state.fillTo, slot + alphaOf(config) - 1)
    if (entry.ballot > 0) return inBallot(entry, ballot)
    out.note('no-op', slot)
    return makeEntry(ballot, 'no-op', null, null)
  }
  if (state.barrier === 0) {
    state.barrier = slot
  } else if (slot > state.fillTo) {
    const proposal = state.queue.shift()
    return proposal === undefined ? null : entryOf(config, state, proposal, slot)
  }
  return makeEntry(ballot, 'no-op', null, null)
}

function entryOf(config: MultiPaxosConfig, state: MultiPaxosState, proposal: Proposal, slot: number): Entry {
  const { ballot } = state
  const { request, kind, command, client, sequence, read } = proposal
  if (kind === 'change') {
    state.changeSlot = slot
    state.changeRequest = request
    state.fillTo = slot + alphaOf(config) - 1
  } else {
    state.waiting.push({ slot, ballot, request, read, query: read ? command : null })
  }
  return { ballot, kind, command: read ? null : command, client, sequence }
}

/** Phase 2a to one peer, in messages of one batch each. */
function sendAccepts(
  config: MultiPaxosConfig,
  { ballot, chosen }: MultiPaxosState,
  out: Out,
  to: number,
  slot: number,
  entries: readonly Entry[],
): void {
  const { batch = defaultBatch } = config
  for (let from = 0; from < entries.length; from += batch) {
    const some = entries.length <= batch ? entries : entries.slice(from, from + batch)
    out.send(to, { type: 'accept', ballot, slot: slot + from, entries: some, chosen })
  }
}

/** Sends a peer again the slots from `slot` to `last` that it has not accepted, in one message. */
export function sendAgain(
  config: MultiPaxosConfig,
  state: MultiPaxosState,
  out: Out,
  to: number,
  slot: number,
  last: number,
): void {
  if (isWitness(config, to)) return
  const { acks, base, log, ballot, chosen } = state
  let from = Math.max(slot, chosen + 1)
  while (from <= last && hasBit(acks[from - chosen - 1], to)) from += 1
  if (from > last) return
  const end = Math.min(last, from + (config.batch ?? defaultBatch) - 1)
  out.send(to, { type: 'accept', ballot, slot: from, entries: log.slice(from - base - 1, end - base), chosen })
}
