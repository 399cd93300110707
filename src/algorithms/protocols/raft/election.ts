import { type Deferred, deferOwn, isSynced } from '../outbox.js'
import { commitTo } from './commit.js'
import type { RaftConfig } from './config.js'
import { isVoter, votersOf } from './configuration.js'
import { hex, logRole, logVoteRequest, logVoteResponse } from './journal.js'
import { lead } from './leader.js'
import { entryAt, lastIndex, lastTerm } from './log.js'
import { makeMessage, type RaftMessage, transferContext } from './messages.js'
import { abandon, becomeFollower, setRole, takeTerm, writeVote } from './role.js'
import { GRANTED, NO_ANSWER, type Out, type RaftState, REJECTED } from './state.js'

/** The election timer went off (section 5.2). */
export function electionTimeout(config: RaftConfig, state: RaftState, out: Out): void {
  if (state.role === 'leader') return
  if (config.redraw === 'each-term') out.again('election')
  else out.after('election', config.electionTimeout)
  if (!isPromotable(config, state)) return
  // Until the disk has synced its own vote, a candidate has sent no requests. Another term would only lengthen the
  // queue at the disk.
  if (state.role === 'candidate' && state.votes[state.self] === NO_ANSWER && !state.isHostDriven) return
  startCampaign(config, state, out, false)
}

/**
 * Starts an election. `isTransfer`: the leader ordered it, which skips the pre-vote and overrides the rules by which others
 * refuse to vote (3.10).
 */
export function startCampaign(config: RaftConfig, state: RaftState, out: Out, isTransfer: boolean): void {
  const name = hex(state.self)
  if (state.role === 'leader') {
    out.journal?.debug(`${name} ignoring MsgHup because already leader`)
    return
  }
  if (config.configurationWhen === 'applied' && !state.isHostDriven) applyEarlierChanges(config, state, out)
  if (!isPromotable(config, state)) {
    out.journal?.warning(`${name} is unpromotable and can not campaign`)
    return
  }
  if (hasUnappliedChange(state)) {
    const why = 'since there are still pending configuration changes to apply'
    out.journal?.warning(`${name} cannot campaign at term ${state.currentTerm} ${why}`)
    return
  }
  out.journal?.info(`${name} is starting a new election at term ${state.currentTerm}`)
  state.told = isTransfer
  if (config.preVote === true && !isTransfer) startPreVote(config, state, out)
  else startElection(config, state, out)
}

/**
 * Only voters lead. A voter that the last change removed is still a candidate until the change is known to be
 * committed, because it may be needed to commit it (4.2.2).
 */
export function isPromotable(config: RaftConfig, state: RaftState): boolean {
  const { configurations, self, isHostDriven, snapshot, lastApplied } = state
  if (isHostDriven && snapshot !== null && snapshot.index > lastApplied) return false
  if (isVoter(state.configuration, self)) return true
  return (
    config.configurationWhen !== 'applied' && configurations.some(({ configuration }) => isVoter(configuration, self))
  )
}

/**
 * A leader appends a change only after the one before is committed. So all changes in the log but the last are committed,
 * even if a restart has lost the commit index. A candidate that is two changes behind could win with a quorum that
 * shares no member with the present one.
 */
function applyEarlierChanges(config: RaftConfig, state: RaftState, out: Out): void {
  let changes = 0
  for (let index = lastIndex(state); index > state.commitIndex; index--) {
    if (entryAt(state, index).kind === 'change' && ++changes === 2) commitTo(config, state, out, index)
  }
}

/** Where configurations take effect when applied: whether a change is committed and not applied yet. */
function hasUnappliedChange(state: RaftState): boolean {
  for (let index = state.lastApplied + 1; index <= state.commitIndex; index++) {
    if (entryAt(state, index).kind === 'change') return true
  }
  return false
}

/** Asks for pre-votes, without raising the term (9.6). */
function startPreVote(config: RaftConfig, state: RaftState, out: Out): void {
  if (state.role === 'candidate') out.cancel('retry')
  state.votes.fill(NO_ANSWER)
  state.leader = -1
  setRole(state, out, 'pre-candidate')
  logRole(out, state)
  if (!isSynced(state.outbox)) deferOwn(state.outbox, 'own-pre-vote', state.currentTerm, 0)
  else if (onVote(config, state, out, state.self, true)) return
  startRequestingVotes(config, state, out)
}

/** Figure 2, rules for candidates: increment `currentTerm`, vote for self, reset the election timer, and send RequestVote to all others. */
function startElection(config: RaftConfig, state: RaftState, out: Out): void {
  if (state.role !== 'follower') out.cancel('retry')
  takeTerm(state, out, state.currentTerm + 1)
  state.votedFor = state.self
  state.leader = -1
  abandon(state, out)
  state.votes.fill(NO_ANSWER)
  setRole(state, out, 'candidate')
  out.note('election-started', state.currentTerm)
  if (config.redraw === 'each-term') out.after('election', config.electionTimeout)
  logRole(out, state)

  // The own vote counts once it is on disk. The requests wait for that too, unless the log that they describe is synced.
  const requestsAtOnce = config.campaign === 'at-once' && (isSynced(state.outbox) || state.isHostDriven)
  writeVote(state, out)
  deferOwn(state.outbox, 'own-vote', state.currentTerm, requestsAtOnce ? REQUESTS_SENT : REQUESTS_NOT_SENT)
  if (requestsAtOnce) startRequestingVotes(config, state, out)
}

/** Argument of the step `own-vote`: whether the others were asked before it. */
const REQUESTS_SENT = 1
const REQUESTS_NOT_SENT = 0

function startRequestingVotes(config: RaftConfig, state: RaftState, out: Out): void {
  requestVotes(state, out)
  if (config.ways !== 'etcd') out.every('retry', config.heartbeat)
}

/**
 * The candidate's own vote is synced, and with it the whole log, since syncs complete in order. It asks the others now,
 * or earlier if the log was already synced. A request names the last entry. A candidate that lost this entry in a crash
 * could return in the same term and use votes that were granted for it. A host that drives the core by hand must
 * prevent that itself.
 */
export function onOwnVoteSynced(config: RaftConfig, state: RaftState, out: Out, step: Deferred<RaftMessage>): void {
  const { kind, term, index } = step
  const isPreVote = kind === 'own-pre-vote'
  if (state.role !== (isPreVote ? 'pre-candidate' : 'candidate') || state.currentTerm !== term) return
  if (onVote(config, state, out, state.self, true) || isPreVote || index === REQUESTS_SENT) return
  startRequestingVotes(config, state, out)
}

/**
 * Asks all members that have not answered. Repeated at the interval of heartbeats (section 5.1, "servers retry RPCs").
 */
export function requestVotes(state: RaftState, out: Out): void {
  const { role, self, votes, currentTerm, told: isTransfer } = state
  if (role !== 'candidate' && role !== 'pre-candidate') return
  const isPreVote = role === 'pre-candidate'
  const type = isPreVote ? 'MsgPreVote' : 'MsgVote'
  const term = isPreVote ? currentTerm + 1 : currentTerm
  const context = isTransfer ? transferContext : null
  const index = lastIndex(state)
  for (const peer of votersOf(state.configuration)) {
    if (peer === self || votes[peer] !== NO_ANSWER) continue
    logVoteRequest(out, state, type, peer)
    out.send(peer, makeMessage({ type, to: peer, from: self, term, logTerm: lastTerm(state), index, context }))
  }
}

/** Counts an answer to the present question; true when the answers decide it. */
export function onVote(config: RaftConfig, state: RaftState, out: Out, from: number, granted: boolean): boolean {
  const isPreVote = state.role === 'pre-candidate'
  if (!isPreVote && state.role !== 'candidate') return true
  if (state.votes[from] === NO_ANSWER) state.votes[from] = granted ? GRANTED : REJECTED
  logVoteResponse(out, state, isPreVote ? 'MsgPreVoteResp' : 'MsgVoteResp', from, granted)

  const outcome = tally(state)
  if (outcome === 'pending') return false
  if (outcome === 'lost') {
    // In the paper, a candidate that has lost waits for a leader or its timeout. etcd's steps down at once.
    if (!isPreVote && config.ways !== 'etcd') return false
    becomeFollower(config, state, out, state.currentTerm, -1)
    return true
  }
  if (isPreVote) {
    startElection(config, state, out)
    return true
  }
  becomeLeader(config, state, out)
  return true
}

function becomeLeader(config: RaftConfig, state: RaftState, out: Out): void {
  out.cancel('retry')
  out.cancel('election')
  state.leader = state.self
  setRole(state, out, 'leader')
  lead(config, state, out)
}

/**
 * An election is won with a majority of each half and the own vote on disk. A leader that lost its vote in a crash
 * could lead the same term again and replace its first entry. Driven by hand, the majority alone decides, as in etcd.
 */
function tally({ configuration, votes, self, isHostDriven }: RaftState): 'won' | 'lost' | 'pending' {
  const { voters, outgoing } = configuration
  const incoming = resultAmong(voters, votes)
  const other = outgoing.length === 0 ? 'won' : resultAmong(outgoing, votes)
  if (incoming === 'lost' || other === 'lost') return 'lost'
  if (incoming === 'pending' || other === 'pending') return 'pending'
  return votes[self] === GRANTED || isHostDriven ? 'won' : 'pending'
}

function resultAmong(voters: readonly number[], votes: readonly number[]): 'won' | 'lost' | 'pending' {
  let granted = 0
  let rejected = 0
  for (const voter of voters) {
    if (votes[voter] === GRANTED) granted += 1
    else if (votes[voter] === REJECTED) rejected += 1
  }
  if (2 * granted > voters.length) return 'won'
  return 2 * (voters.length - rejected) > voters.length ? 'pending' : 'lost'
}
