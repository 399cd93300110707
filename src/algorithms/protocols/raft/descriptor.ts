import { quantile } from '../../../base/distributions/index.js'
import { majority, moreThanHalf } from '../../quorum/index.js'
import type { BuiltInProtocol } from '../built-in-protocol.js'
import type { Plain } from '../contract.js'
import { electionTimer } from '../failover.js'
import type { Traits } from '../traits.js'
import { usualTraits } from '../traits.js'
import { firstVoters, type RaftConfig } from './config.js'
import { inWords } from './format-message.js'
import { brokenInvariant } from './invariants.js'
import { raft } from './raft.js'
import { configure, settings } from './settings.js'
import { symmetry } from './symmetry.js'
import { configWarnings } from './warnings.js'

const traits: Traits<RaftConfig> = {
  ...usualTraits,
  inWords,
  quorums(config) {
    const quorum = majority(firstVoters(config))
    return { elect: quorum, commit: quorum }
  },
  waits: ({ electionTimeout }) => [electionTimeout],
  patience: ({ electionTimeout }) => quantile(electionTimeout, 0.99),
  orders: { transfer: to => ({ kind: 'transfer', to }), change, snapshot: { kind: 'snapshot' } },
  opensSession: { kind: 'open-session' },
  symmetry,
}

function change(members: readonly number[], now: readonly number[]): Plain {
  const added = members.filter(m => !now.includes(m)).map(m => ({ add: m }))
  const removed = now.filter(m => !members.includes(m)).map(m => ({ remove: m }))
  return added.length + removed.length === 0 ? null : { kind: 'change', changes: [...added, ...removed] }
}

export const raftDescriptor: BuiltInProtocol<RaftConfig, typeof settings> = {
  protocol: raft,
  settings,
  traits,
  title: 'raft',
  trace: { voteRequest: 'request-vote t' },
  about: 'Raft: leader election and log replication',
  noWitnesses: 'any voter of Raft may become the leader, and any majority commits',
  configure,
  brokenInvariant,
  owners: ({ electionTimeout, heartbeat: period, members, preVote }) => ({
    detect: electionTimer('election-timeout', electionTimeout, {
      period,
      watchers: members - 1,
      together: preVote ? moreThanHalf(members) : 1,
    }),
  }),
  doubts: configWarnings,
}
