import { committedIndex } from '../../../quorum/index.js'
import type { Plain } from '../../contract.js'
import { broadcastHeartbeat } from './beat.js'
import type { MultiPaxosConfig } from './config.js'
import { configurationOf } from './configuration.js'
import { holdsLease, serves } from './serving.js'
import type { MultiPaxosState, Out } from './state.js'

/**
 * Reads that arrived before this leader served begin when it does. With a lease a read is answered at once. Otherwise
 * it is answered when a quorum of phase 2 has answered a heartbeat that was sent after the read arrived: every higher
 * ballot would need a promise from a member of that quorum, and none had given one. Further reads wait while a round is
 * in progress.
 */
export function confirmReads(config: MultiPaxosConfig, state: MultiPaxosState, out: Out): void {
  if (state.reads.length === 0 || !serves(state)) return
  if (holdsLease(config, state, out)) {
    for (const { request, query } of state.reads.splice(0)) answerRead(out, request, query)
    return
  }
  for (const read of state.reads) if (read.round === -1) read.round = state.round + 1
  for (;;) {
    const confirmed = confirmedRound(state)
    const done = state.reads.filter(({ round }) => round <= confirmed)
    state.reads.splice(0, done.length)
    for (const { request, query } of done) answerRead(out, request, query)
    if (state.reads.length === 0 || state.reads[0].round <= state.round || confirmed < state.round) return
    state.round += 1
    broadcastHeartbeat(config, state, out)
  }
}

function answerRead(out: Out, request: number, query: Plain): void {
  out.reply(request, { kind: 'done', index: 0, result: out.read(query) })
}

function confirmedRound(state: MultiPaxosState): number {
  const { peers, self, round, chosen } = state
  return committedIndex(configurationOf(state, chosen + 1).accept, m => (m === self ? round : peers[m].round))
}
