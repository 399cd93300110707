import type { RaftConfig } from './config.js'
import { logOtherTerm, logVote } from './journal.js'
import { isUpToDate } from './log.js'
import { makeMessage, type RaftMessage, transferContext } from './messages.js'
import { answer, becomeFollower, resetElectionTimer } from './role.js'
import type { Out, RaftState } from './state.js'
import { hearsLeader } from './sticky.js'

// Checks of a message's term (section 5.1), and requests for votes (5.2, 5.4.1).

/** Handles a message of a later term. Returns false if the message must be ignored. */
export function onLaterTerm(config: RaftConfig, state: RaftState, out: Out, message: RaftMessage): boolean {
  const { type, from, term, context } = message
  if (type === 'MsgVote' || type === 'MsgPreVote') {
    // 4.2.3: a server that heard a leader within the minimum election timeout neither adopts the term nor votes.
    if (context !== transferContext && hearsLeader(config, state, type === 'MsgPreVote')) {
      logVote(out, state, 'ignored', message, state.votedFor)
      return false
    }
    if (type === 'MsgPreVote') return true
    if (context === transferContext && from === state.transfer && state.transferRequest !== -1) {
      out.reply(state.transferRequest, { kind: 'done', index: 0, result: from })
      state.transferRequest = -1
    }
  } else if (type === 'MsgPreVoteResp' && !message.reject) {
    // The answer carries the term of the request.
    return config.ways === 'etcd' || term === state.currentTerm + 1
  }
  logOtherTerm(out, state, message)
  const isFromLeader = type === 'MsgApp' || type === 'MsgHeartbeat' || type === 'MsgSnap'
  becomeFollower(config, state, out, term, isFromLeader ? from : -1)
  return true
}

/** Handles a message of an earlier term. The answer to a request tells its sender the current term. */
export function onEarlierTerm(config: RaftConfig, state: RaftState, out: Out, message: RaftMessage): void {
  const { type, from, index } = message
  const { self, currentTerm } = state
  const isVoteRequest = type === 'MsgVote' || type === 'MsgPreVote'
  const isFromLeader = type === 'MsgApp' || type === 'MsgHeartbeat' || type === 'MsgSnap'
  if (config.ways === 'etcd') {
    // Without Check Quorum and PreVote, a request for votes in the later term tells the sender in time.
    if ((config.checkQuorum === true || config.preVote === true) && isFromLeader && type !== 'MsgSnap') {
      answer(state, out, makeMessage({ type: 'MsgAppResp', to: from, from: self, term: currentTerm }))
    } else if (type === 'MsgPreVote') {
      rejectVote(state, out, message)
    } else {
      logOtherTerm(out, state, message)
    }
  } else if (isVoteRequest) {
    rejectVote(state, out, message)
  } else if (isFromLeader) {
    answer(
      state,
      out,
      makeMessage({ type: 'MsgAppResp', to: from, from: self, term: currentTerm, index, reject: true }),
    )
  }
}

/** Figure 2, RequestVote RPC, receiver. A member that is asked votes, even if it considers itself a learner. */
export function onVoteRequest(config: RaftConfig, state: RaftState, out: Out, message: RaftMessage): void {
  const { type, from, term, index, logTerm } = message
  const { votedFor, leader, self, currentTerm } = state
  const isPreVote = type === 'MsgPreVote'

  // It votes once in a term, and only for a log that is at least as up to date as its own (5.4.1). etcd also keeps its vote
  // while it knows a leader. A pre-vote for a later term binds no member.
  const hasVoteLeft = votedFor === -1 && (leader === -1 || config.ways !== 'etcd')
  const canVote = votedFor === from || hasVoteLeft || (isPreVote && term > currentTerm)
  if (!canVote || !isUpToDate(state, index, logTerm)) {
    rejectVote(state, out, message)
    return
  }

  logVote(out, state, 'cast', message, votedFor)
  if (!isPreVote) {
    // The timer restarts at the first grant only, not when a request is repeated.
    if (votedFor !== from) {
      state.votedFor = from
      state.dirty = true
      out.note('vote', from)
    }
    if (votedFor !== from || config.ways === 'etcd') resetElectionTimer(config, out)
  }
  // Answer with the term of the request. A pre-vote has a future term, and the candidate ignores earlier terms.
  answer(state, out, makeMessage({ type: isPreVote ? 'MsgPreVoteResp' : 'MsgVoteResp', to: from, from: self, term }))
}

function rejectVote(state: RaftState, out: Out, message: RaftMessage): void {
  const { type, from } = message
  logVote(out, state, 'rejected', message, state.votedFor)
  const response = type === 'MsgPreVote' ? 'MsgPreVoteResp' : 'MsgVoteResp'
  const { self, currentTerm } = state
  answer(state, out, makeMessage({ type: response, to: from, from: self, term: currentTerm, reject: true }))
}
