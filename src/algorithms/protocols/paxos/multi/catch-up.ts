import { defaultBatch, type MultiPaxosConfig } from './config.js'
import { isMember } from './configuration.js'
import { learnEntries } from './learner.js'
import { answer } from './log.js'
import { type Ask, type Learn, noEntries } from './messages.js'
import { resetElectionTimer } from './role.js'
import { install } from './snapshot.js'
import type { MultiPaxosState, Out } from './state.js'

/**
 * Asks a member that knows more for the slots that are missing here (the catch-up of Paxos Made Live). The question
 * also states which slots are not missing. Members that leave the group rely on that, so the question waits for the
 * disk.
 */
export function askFor(state: MultiPaxosState, out: Out, of: number): void {
  answer(state, out, of, { type: 'ask', slot: state.chosen + 1 })
}

export function onAsk(config: MultiPaxosConfig, state: MultiPaxosState, out: Out, from: number, { slot }: Ask): void {
  const peer = state.peers[from]
  peer.known = Math.max(peer.known, slot - 1)
  if (state.chosen >= slot) tellChosen(config, state, out, from, slot)
}

/** Tells the present members up to which slot values are chosen. They ask for those that they lack. */
export function handOver(config: MultiPaxosConfig, state: MultiPaxosState, out: Out): void {
  const [{ members, from }] = state.configurations
  for (const member of members) {
    if (state.peers[member].known < from - 1) tellChosen(config, state, out, member, state.chosen + 1)
  }
}

/** Sends chosen entries from `slot` on, at most one batch, or a snapshot where the log has dropped them. */
export function tellChosen(config: MultiPaxosConfig, state: MultiPaxosState, out: Out, to: number, slot: number): void {
  const { base, log, chosen, snapshot } = state
  if (slot <= base) {
    out.send(to, { type: 'learn', slot, entries: noEntries, chosen, snapshot })
    return
  }
  const last = Math.min(chosen, slot + (config.batch ?? defaultBatch) - 1)
  out.send(to, { type: 'learn', slot, entries: log.slice(slot - base - 1, last - base), chosen, snapshot: null })
}

/**
 * Takes in chosen entries, and asks for the next ones while there are more. If the message only says how much there is,
 * the question also states that nothing is missing.
 */
export function onLearn(
  config: MultiPaxosConfig,
  state: MultiPaxosState,
  out: Out,
  from: number,
  message: Learn,
): void {
  const before = state.chosen
  const belonged = isMember(state, state.self)
  if (message.snapshot !== null) install(state, out, message.snapshot)
  learnEntries(config, state, out, message.slot, message.entries)
  // A member that was left out of the group did not wait for a leader; from here on it does.
  if (!belonged && isMember(state, state.self)) resetElectionTimer(config, out)
  const more = state.chosen > before && state.chosen < message.chosen
  if (more || (message.entries.length === 0 && message.snapshot === null)) askFor(state, out, from)
}
