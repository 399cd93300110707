import { committedIndex } from '../../quorum/index.js'
import type { Input } from '../contract.js'
import { commitTo } from '../raft/commit.js'
import { firstVoters } from '../raft/config.js'
import { quorumOf } from '../raft/configuration.js'
import { forgetFrom } from '../raft/in-use.js'
import { lastIndex, lastTerm, termAt } from '../raft/log.js'
import type { MessageType, RaftMessage } from '../raft/messages.js'
import { raft } from '../raft/raft.js'
import { write } from '../raft/role.js'
import { GRANTED, NO_ANSWER, type RaftState } from '../raft/state.js'
import { entriesWrite } from '../raft/writes.js'
import { syncingEarly } from './early-sync.js'
import { mutate } from './mutant.js'
import { committing } from './raft-wrappers.js'
import { after, before, messageOf, notWriting, receiving, sending, withMessage } from './wrappers.js'

/**
 * Raft for mutants in which a follower can lack entries that count as acknowledged. A probing leader would answer each
 * refusal of them with the same message, without end. Here it repeats that message only with its heartbeats.
 */
const paced: typeof raft = {
  ...raft,
  step: receiving(raft, (message, { progress }) => {
    const { type, reject, index, from } = message
    return type === 'MsgAppResp' && reject && index <= progress[from].match ? { ...message, index: -1 } : message
  }),
}

/** The AppendEntries of this input, if it is of the present term and passes the consistency check. */
function matching(state: RaftState, input: Input<RaftMessage>): RaftMessage | null {
  const message = messageOf(input, 'MsgApp')
  return message?.term === state.currentTerm && termAt(state, message.index) === message.logTerm ? message : null
}

/** Sends answers of a type at once, and again when the disk has synced. */
function early(type: MessageType): typeof raft.step {
  return (config, state, input, out) => {
    const waiting = state.outbox.deferred.length
    paced.step(config, state, input, out)
    if (input.kind !== 'message') return
    for (const { to, message } of state.outbox.deferred.slice(waiting)) {
      if (message?.type === type) out.send(to, message)
    }
  }
}

/** Elections and log replication. The thesis is Ongaro's, of 2014. */
export const raftCoreMutants = mutate(raft, [
  {
    id: 'raft-votedfor-not-persisted',
    rule: 'the vote is not persisted',
    source: 'thesis 3.8',
    step: notWriting(raft, 'votedFor'),
  },
  {
    id: 'raft-acts-before-sync',
    rule: 'a member acts before its disk has synced',
    source: 'thesis 3.8',
    step: syncingEarly(paced),
  },
  {
    id: 'raft-vote-before-sync',
    rule: 'a vote is sent before it is on disk',
    source: 'thesis 3.8',
    step: early('MsgVoteResp'),
  },
  {
    id: 'raft-ack-before-fsync',
    rule: 'entries are acknowledged before they are on disk',
    source: 'thesis 3.8',
    step: early('MsgAppResp'),
  },
  {
    id: 'raft-fig8-old-term-commit',
    rule: 'a leader commits entries of earlier terms by counting',
    source: 'thesis 3.6.2',
    step: committing(({ configuration, progress }) =>
      committedIndex(quorumOf(configuration), member => progress[member].match),
    ),
  },
  {
    id: 'raft-duplicate-vote-counted',
    rule: 'a vote that arrives twice counts twice',
    needs: { text: 'at least 4 voters', met: config => firstVoters(config).length >= 4 },
    step: before(raft, (_config, { role, currentTerm, votes, configuration, self }, input) => {
      const vote = messageOf(input, 'MsgVoteResp')
      if (role !== 'candidate' || vote?.term !== currentTerm || vote.reject || votes[vote.from] !== GRANTED) return
      const other = configuration.voters.find(voter => voter !== self && votes[voter] === NO_ANSWER)
      if (other !== undefined) votes[other] = GRANTED
    }),
  },
  {
    id: 'raft-stale-vote-reply',
    rule: 'a vote of an earlier term counts',
    step: receiving(raft, (message, { currentTerm }) =>
      message.type === 'MsgVoteResp' && !message.reject && message.term < currentTerm
        ? { ...message, term: currentTerm }
        : message,
    ),
  },
  {
    id: 'raft-uptodate-length-only',
    rule: 'a voter compares only the lengths of the logs',
    step: receiving(raft, (message, state) =>
      message.type === 'MsgVote' || message.type === 'MsgPreVote' ? { ...message, logTerm: lastTerm(state) } : message,
    ),
  },
  {
    id: 'raft-votedfor-reset-same-term',
    rule: 'a member forgets its vote when it hears the leader of the term',
    needs: { text: 'ways: thesis', met: ({ ways }) => ways !== 'etcd' },
    step: before(raft, (_config, state, input) => {
      if (messageOf(input, 'MsgApp')?.term === state.currentTerm) state.votedFor = -1
    }),
  },
  {
    id: 'raft-commit-beyond-match',
    rule: 'a follower commits entries that the leader has not confirmed',
    step: after(raft, (config, state, input, out) => {
      const message = matching(state, input)
      if (message !== null) commitTo(config, state, out, Math.min(message.commit, lastIndex(state)))
    }),
  },
  {
    id: 'raft-truncate-on-reordered-append',
    rule: 'a late AppendEntries cuts the log',
    step: after(paced, (config, state, input, out) => {
      const message = matching(state, input)
      if (message === null) return
      // Applied entries stay, because the rest of the code relies on them. Acknowledged ones are lost.
      const end = Math.max(message.index + message.entries.length, state.commitIndex)
      if (lastIndex(state) <= end) return
      state.log.length = end - state.base
      if (config.configurationWhen !== 'applied') forgetFrom(state, end + 1)
      write(state, out, [entriesWrite(end, [])])
    }),
  },
  {
    id: 'ccf-nack-advances-commit',
    rule: 'a refusal counts as an acknowledgement of the index in its hint',
    source: 'CCF',
    step: after(paced, (config, state, input, out) => {
      const message = messageOf(input, 'MsgAppResp')
      if (message === null || !message.reject || message.rejectHint <= state.progress[message.from].match) return
      raft.step(config, state, withMessage(input, { ...message, reject: false, index: message.rejectHint }), out)
    }),
  },
  {
    id: 'raft-no-consistency-check',
    rule: 'a follower appends without checking the term of the previous entry',
    source: 'thesis 3.5',
    step: receiving(raft, (message, state) => {
      const own = message.type === 'MsgApp' ? termAt(state, message.index) : -1
      return own === -1 ? message : { ...message, logTerm: own }
    }),
  },
  {
    id: 'raft-heartbeat-commit-unmatched',
    rule: "a heartbeat carries a commit index beyond the follower's match",
    needs: { text: 'heartbeats: separate', met: ({ heartbeats }) => heartbeats === 'separate' },
    step(config, state, input, out) {
      const beat = messageOf(input, 'MsgHeartbeat')
      // The follower still commits no further than the end of its log.
      const given =
        beat === null ? input : withMessage(input, { ...beat, commit: Math.min(beat.commit, lastIndex(state)) })
      const raised = sending(out, sent =>
        sent.type === 'MsgHeartbeat' ? { ...sent, commit: state.commitIndex } : sent,
      )
      raft.step(config, state, given, raised)
    },
  },
])
