import type { Plain } from '../contract.js'
import type { RaftConfig } from './config.js'
import { isVoter } from './configuration.js'
import { watchForwarded } from './forwarded-timer.js'
import { makeMessage, type RaftMessage } from './messages.js'
import { sendBeat } from './replicate.js'
import { confirmedRound, holdsLease } from './rounds.js'
import type { Out, RaftState, Read } from './state.js'

/**
 * A client's read (6.4). The leader notes the commit index, and answers when it knows that it still led after the read
 * arrived: by a later round of heartbeats, or by its lease. Other members ask the leader for that index and wait until
 * they have applied it.
 */
export function onRead(config: RaftConfig, state: RaftState, out: Out, request: number, query: Plain): void {
  const { role, leader, self } = state
  if (role === 'leader') {
    take(config, state, out, { request, from: -1, context: null, query, index: -1, round: 0, age: 0 })
  } else if (leader === -1) {
    out.reply(request, { kind: 'redirect', redirect: -1 })
  } else {
    state.reads.push({ request, from: -1, context: request, query, index: -1, round: -1, age: 0 })
    watchForwarded(config, state, out)
    out.send(leader, makeMessage({ type: 'MsgReadIndex', to: leader, from: self, context: request }))
  }
}

/** Another process asks for the index on behalf of its client. */
export function onReadIndex(config: RaftConfig, state: RaftState, out: Out, message: RaftMessage): void {
  const { from, context } = message
  if (state.role !== 'leader') {
    const { self, currentTerm } = state
    out.send(
      from,
      makeMessage({ type: 'MsgReadIndexResp', to: from, from: self, term: currentTerm, reject: true, context }),
    )
    return
  }
  take(config, state, out, { request: -1, from, context, query: null, index: -1, round: 0, age: 0 })
}

function take(config: RaftConfig, state: RaftState, out: Out, read: Read): void {
  const { commitIndex, termStart } = state
  if (commitIndex < termStart) {
    // Until an entry of its own term is committed, a leader does not know the commit index of others.
    state.reads.push(read)
    return
  }
  read.index = commitIndex
  if (leadsAlone(state) || holdsLease(config, state, out)) {
    finish(state, out, read)
    return
  }
  const underWay = state.reads.length > 0
  read.round = state.round + 1
  state.reads.push(read)
  if (!underWay || config.ways === 'etcd') beginRound(config, state, out)
}

function leadsAlone({ configuration, self }: RaftState): boolean {
  const { voters, outgoing } = configuration
  return outgoing.length === 0 && voters.length === 1 && isVoter(configuration, self)
}

function beginRound(config: RaftConfig, state: RaftState, out: Out): void {
  state.round += 1
  for (const peer of state.peers) sendBeat(config, state, out, peer)
}

/** The first entry of the term is committed, so reads that arrived before can begin. */
export function startReads(config: RaftConfig, state: RaftState, out: Out): void {
  const early = state.reads
  if (early.length === 0) return
  state.reads = []
  for (const read of early) take(config, state, out, read)
}

/**
 * Answers have arrived. Reads of confirmed rounds are complete, and the reads that waited meanwhile begin the next
 * round.
 */
export function confirmReads(config: RaftConfig, state: RaftState, out: Out): void {
  const { reads } = state
  if (reads.length === 0 || state.commitIndex < state.termStart) return
  const round = confirmedRound(state)
  let done = 0
  while (done < reads.length && reads[done].round <= round) done += 1
  if (done === 0) return
  for (const read of reads.splice(0, done)) finish(state, out, read)
  if (reads.length > 0 && reads[0].round > state.round) beginRound(config, state, out)
}

/** The index is confirmed. The answer goes to the client, or the index to the member that asked for it. */
function finish(state: RaftState, out: Out, read: Read): void {
  const { request, from, context, query, index } = read
  const { self, currentTerm } = state
  if (from !== -1)
    out.send(from, makeMessage({ type: 'MsgReadIndexResp', to: from, from: self, term: currentTerm, index, context }))
  else if (state.isHostDriven) out.reply(request, { kind: 'done', index, result: null })
  else out.reply(request, { kind: 'done', index: 0, result: out.read(query) })
}

export function onReadIndexResp(state: RaftState, out: Out, message: RaftMessage): void {
  const { context, index, reject } = message
  const place = state.reads.findIndex(read => read.round === -1 && read.context === context && read.index === -1)
  if (place === -1 || state.role === 'leader') return
  const read = state.reads[place]
  if (reject) {
    state.reads.splice(place, 1)
    out.reply(read.request, { kind: 'redirect', redirect: -1 })
    return
  }
  read.index = index
  answerReads(state, out)
}

/** Answers reads of this process's clients if the leader has sent their index and this process has applied it. */
export function answerReads(state: RaftState, out: Out): void {
  if (state.role === 'leader') return
  const ready = state.reads.filter(({ index }) => index !== -1 && (index <= state.lastApplied || state.isHostDriven))
  if (ready.length === 0) return
  state.reads = state.reads.filter(read => !ready.includes(read))
  for (const read of ready) finish(state, out, read)
}
