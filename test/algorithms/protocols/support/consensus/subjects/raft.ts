import {
  type Plain,
  type RaftConfig,
  type RaftMessage,
  type RaftState,
  raft,
} from '../../../../../../src/algorithms/protocols/index.js'
import { raftCoreMutants } from '../../../../../../src/algorithms/protocols/mutants/raft-core.js'
import { raftMembershipMutants } from '../../../../../../src/algorithms/protocols/mutants/raft-membership.js'
import { raftReadMutants } from '../../../../../../src/algorithms/protocols/mutants/raft-reads.js'
import { raftSnapshotMutants } from '../../../../../../src/algorithms/protocols/mutants/raft-snapshots.js'
import { late, rare, type Subject, sought } from '../subject.js'
import { drawPlainRaft, drawRaft, pick } from './raft-draws.js'

/** Configurations of the subject, with some options set. */
function given(options: Partial<RaftConfig>): typeof drawRaft {
  return stream => {
    const drawn = drawRaft(stream)
    return { ...drawn, processes: options.members ?? drawn.processes, config: { ...drawn.config, ...options } }
  }
}

const snapshots = given({ snapshotEvery: 5, keepEntries: 0 })
const leases = { reads: 'lease', ways: 'thesis' } as const

export const raftSubject: Subject<RaftConfig, RaftState, RaftMessage> = {
  name: 'Raft',
  protocol: raft,
  oneLeaderATerm: true,
  draw: drawRaft,
  sessions: {
    kind: 'opened',
    order: { kind: 'open-session' },
    clientOf: reply => (reply.kind === 'done' && typeof reply.result === 'number' ? reply.result : null),
  },
  operation: ({ processes }, _at, stream): Plain => {
    const anyone = () => stream.below(processes)
    const change = (): Plain =>
      pick<Plain>(stream, [{ add: anyone() }, { add: anyone() }, { addLearner: anyone() }, { remove: anyone() }])
    switch (stream.below(8)) {
      case 0:
        return { kind: 'transfer', to: anyone() }
      case 1:
        return { kind: 'snapshot' }
      case 2:
        return { kind: 'forget-leader' }
      case 3:
        return { kind: 'leave-joint' }
      case 4:
      case 5:
        return { kind: 'change', changes: [change()] }
      default: {
        const transition = pick(stream, ['auto', 'implicit', 'explicit'])
        return { kind: 'change', changes: [change(), change()], transition }
      }
    }
  },
  change: ({ processes, state }, at, stream): Plain => {
    const { voters, outgoing } = state(at).configuration
    if (outgoing.length > 0 && stream.below(2) === 0) return { kind: 'leave-joint' }
    const one = (): Plain => {
      const member = stream.below(processes)
      return voters.includes(member) ? { remove: member } : { add: member }
    }
    if (stream.below(3) > 0) return { kind: 'change', changes: [one()] }
    return {
      kind: 'change',
      changes: [one(), one(), one()],
      transition: pick(stream, ['auto', 'implicit', 'explicit']),
    }
  },
  handOver: ({ processes }, _at, stream): Plain => ({ kind: 'transfer', to: stream.below(processes) }),
  follow: (_config, { configuration: { voters, outgoing, learners } }) => [...voters, ...outgoing, ...learners],
  mutants: sought([...raftCoreMutants, ...raftReadMutants, ...raftSnapshotMutants, ...raftMembershipMutants], {
    'raft-votedfor-not-persisted': { draw: drawPlainRaft, hostility: 'forgetting' },
    'raft-acts-before-sync': { draw: drawPlainRaft },
    'raft-vote-before-sync': { hostility: 'forgetting', ...late },
    'raft-fig8-old-term-commit': { draw: drawPlainRaft, hostility: 'duels', ...rare },
    'raft-duplicate-vote-counted': { draw: drawPlainRaft, hostility: 'duels', ...late },
    'raft-stale-vote-reply': { draw: drawPlainRaft, ...late },
    'raft-uptodate-length-only': { draw: drawPlainRaft, ...late },
    'raft-votedfor-reset-same-term': { draw: drawPlainRaft, ...late },
    'raft-commit-beyond-match': { draw: drawPlainRaft },
    'raft-truncate-on-reordered-append': { draw: drawPlainRaft, ...late },
    'raft-heartbeat-commit-unmatched': { draw: given({ heartbeats: 'separate' }) },
    'raft-stale-local-read': late,
    'raft-readindex-before-term-commit': { draw: given({ reads: 'index' }) },
    'raft-read-joins-old-round': { draw: given({ reads: 'index' }), hostility: 'staleness', ...rare },
    'raft-lease-too-long': { draw: given({ ...leases, checkQuorum: false }), hostility: 'staleness', within: 300 },
    'raft-lease-from-answer': {
      draw: given({ ...leases, heartbeats: 'append', checkQuorum: false }),
      hostility: 'staleness',
      ...late,
    },
    'raft-lease-after-transfer': { draw: given(leases), hostility: 'staleness', ...late },
    'raft-retry-applied-twice': { within: 300 },
    'raft-snapshot-not-restored': { within: 300 },
    'raft-snapshot-not-installed': { within: 300 },
    'raft-snapshot-lacks-sessions': { draw: snapshots },
    'raft-restart-loses-sessions': { draw: given({ snapshotEvery: 5 }) },
    'raft-snapshot-term-regress': { draw: snapshots },
    'raft-nonvoter-quorum': { draw: given({ members: 4, voters: [0, 1, 2], learners: [3] }) },
    'raft-joint-one-majority': { hostility: 'changing', ...late },
    'ccf-quorum-union': { draw: given({ voters: [0, 1, 2], learners: [] }), hostility: 'changing', ...late },
    'raft-joint-lost-on-restore': { draw: snapshots, hostility: 'changing', ...late },
    'raft-single-server-2015': {
      draw: given({ members: 4, voters: [0, 1, 2, 3], learners: [], checkQuorum: false, snapshotEvery: 0 }),
      hostility: 'changing',
      ...late,
    },
    'raft-transfer-skips-log-check': { hostility: 'staleness', ...late },
  }),
}
