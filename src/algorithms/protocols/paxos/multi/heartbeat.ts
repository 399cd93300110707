import { isQuorum } from '../../../quorum/index.js'
import { refuse } from './acceptor.js'
import { countAccepted } from './acks.js'
import { broadcastHeartbeat } from './beat.js'
import { askFor } from './catch-up.js'
import { checkQuorumRounds, grantedLease, isWitness, type MultiPaxosConfig } from './config.js'
import { configurationOf, peersOf } from './configuration.js'
import { learnFrom } from './learner.js'
import { answer, entryAt } from './log.js'
import type { Heard, Heartbeat } from './messages.js'
import { advanceLeader } from './progress.js'
import { sendAgain } from './propose.js'
import { hearLeader, yieldTo } from './role.js'
import type { MultiPaxosState, Out } from './state.js'

/**
 * The leader's cadence. A leader without answers from a quorum of phase 2 can choose nothing, and steps down with
 * `checkQuorum`.
 */
export function heartbeat(config: MultiPaxosConfig, state: MultiPaxosState, out: Out): void {
  if (state.role !== 'leader') return
  const mostSilentRounds = checkQuorumRounds(config)
  for (const member of peersOf(config, state)) {
    const peer = state.peers[member]
    if (peer.silent < mostSilentRounds) peer.silent += 1
  }
  if (config.checkQuorum === true) {
    const { accept } = configurationOf(state, state.chosen + 1)
    if (!isQuorum(accept, member => member === state.self || state.peers[member].silent < mostSilentRounds)) {
      out.note('stepped-down', 'no quorum')
      yieldTo(config, state, out, -1)
      return
    }
  }
  broadcastHeartbeat(config, state, out)
}

export function onHeartbeat(
  config: MultiPaxosConfig,
  state: MultiPaxosState,
  out: Out,
  from: number,
  message: Heartbeat,
): void {
  const { ballot, chosen, last, round, reading } = message
  if (ballot < state.promised) {
    refuse(state, out, from, ballot)
    return
  }
  hearLeader(config, state, out, ballot)
  if (grantedLease(config) > 0) {
    state.leased = true
    out.again('lease')
  }
  learnFrom(config, state, out, ballot, chosen)
  if (isWitness(config, state.self)) state.told = { chosen: Math.max(state.told.chosen, chosen), last }
  else if (state.chosen < chosen) askFor(state, out, from)
  let matched = state.chosen
  while (matched < last && entryAt(state, matched + 1).ballot === ballot) matched += 1
  answer(state, out, from, { type: 'heard', ballot, chosen: state.chosen, matched, last, round, reading })
}

/** Entries that were sent before that heartbeat and are still missing were lost, and are sent again. */
export function onHeard(
  config: MultiPaxosConfig,
  state: MultiPaxosState,
  out: Out,
  from: number,
  message: Heard,
): void {
  const { ballot, chosen, matched, last, round, reading } = message
  if (state.role !== 'leader' || ballot !== state.ballot) return
  const peer = state.peers[from]
  peer.silent = 0
  peer.known = Math.max(peer.known, chosen)
  peer.round = Math.max(peer.round, round)
  peer.reading = Math.max(peer.reading, reading)
  countAccepted(state, from, chosen + 1, matched)
  advanceLeader(config, state, out)
  if (state.role === 'leader') sendAgain(config, state, out, from, matched + 1, last)
}
