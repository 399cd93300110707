import { committedIndex, count, majority, type Quorum } from '../../quorum/index.js'
import type { Configuration } from '../raft/configuration.js'
import { termAt } from '../raft/log.js'
import { transferContext } from '../raft/messages.js'
import { raft } from '../raft/raft.js'
import { sendTimeoutNow } from '../raft/transfer.js'
import { mutate } from './mutant.js'
import { snapshots } from './needs.js'
import { asIfCommitted, committing, receivingSnapshots } from './raft-wrappers.js'
import { messageOf, withMessage } from './wrappers.js'

/** A leader commits entries of its term with a wrong quorum, in configurations for which one is given. */
function committingWith(wrong: (configuration: Configuration) => Quorum | null): typeof raft.step {
  return committing(state => {
    const quorum = wrong(state.configuration)
    if (quorum === null) return 0
    const index = committedIndex(quorum, member => state.progress[member].match)
    return termAt(state, index) === state.currentTerm ? index : 0
  })
}

function oldHalf(configuration: Configuration): Configuration {
  if (configuration.outgoing.length === 0) return configuration
  return { ...configuration, voters: configuration.outgoing, outgoing: [], learnersNext: [], autoLeave: false }
}

/** Changes of members and transfers of leadership. */
export const raftMembershipMutants = mutate(raft, [
  {
    id: 'raft-nonvoter-quorum',
    rule: 'the acknowledgement of a learner counts towards a commit',
    source: 'thesis 4.2.1',
    needs: { text: 'learners', met: ({ learners = [] }) => learners.length > 0 },
    step: committingWith(({ voters, learners, outgoing }) =>
      learners.length === 0 || outgoing.length > 0 ? null : count([...voters, ...learners], (voters.length >> 1) + 1),
    ),
  },
  {
    id: 'raft-joint-one-majority',
    rule: 'in a joint configuration the new half commits alone',
    source: 'thesis 4.3',
    step: committingWith(({ voters, outgoing }) => (outgoing.length === 0 ? null : majority(voters))),
  },
  {
    id: 'ccf-quorum-union',
    rule: 'in a joint configuration a majority of the union elects',
    source: 'thesis 4.3',
    step(config, state, input, out) {
      const { configuration, role } = state
      const { voters, outgoing } = configuration
      const counts =
        input.kind === 'stored' || (messageOf(input, 'MsgVoteResp') ?? messageOf(input, 'MsgPreVoteResp')) !== null
      const merged = counts && outgoing.length > 0 && (role === 'candidate' || role === 'pre-candidate')
      if (merged)
        state.configuration = { ...configuration, voters: [...new Set([...voters, ...outgoing])], outgoing: [] }
      raft.step(config, state, input, out)
      if (merged) state.configuration = configuration
    },
  },
  {
    id: 'raft-joint-lost-on-restore',
    rule: 'a received snapshot keeps only the old half of a joint configuration',
    source: 'thesis 4.3',
    needs: snapshots,
    step: receivingSnapshots(({ configuration }) => ({ configuration: oldHalf(configuration) })),
  },
  {
    id: 'raft-single-server-2015',
    rule: 'a leader changes members before an entry of its term is committed',
    source: 'Ongaro, raft-dev, 2015',
    needs: {
      text: 'at least 4 members, configuration-when: appended',
      met: ({ members, configurationWhen }) => members >= 4 && configurationWhen !== 'applied',
    },
    step(config, state, input, out) {
      if (input.kind === 'operate') asIfCommitted(state, () => raft.step(config, state, input, out))
      else raft.step(config, state, input, out)
    },
  },
  {
    id: 'raft-transfer-skips-log-check',
    rule: 'the target of a transfer is elected without a check of its log',
    source: 'thesis 3.10',
    step(config, state, input, out) {
      const vote = messageOf(input, 'MsgVote')
      const given = vote?.context === transferContext ? withMessage(input, { ...vote, logTerm: vote.term }) : input
      raft.step(config, state, given, out)
      // The leader does not wait for the target to catch up either.
      if (input.kind === 'operate' && state.transfer !== -1 && !state.leaseBroken)
        sendTimeoutNow(state, out, state.transfer)
    },
  },
])
