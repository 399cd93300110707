import type { Plain } from '../../../../../../src/algorithms/protocols/index.js'
import { multiPaxosMutants } from '../../../../../../src/algorithms/protocols/mutants/multi-paxos.js'
import type { MultiPaxosConfig } from '../../../../../../src/algorithms/protocols/paxos/multi/config.js'
import type { MultiPaxosMessage } from '../../../../../../src/algorithms/protocols/paxos/multi/messages.js'
import { multiPaxos } from '../../../../../../src/algorithms/protocols/paxos/multi/multi-paxos.js'
import type { MultiPaxosState } from '../../../../../../src/algorithms/protocols/paxos/multi/state.js'
import { count } from '../../../../../../src/algorithms/quorum/index.js'
import type { Stream } from '../../../../../../src/base/random/index.js'
import { type Drawn, late, rare, type Situation, type Subject, sought } from '../subject.js'
import { drawQuorums } from './single-paxos.js'

/** Every option of the protocol, drawn; windows so small that they bind. */
export function drawMultiPaxos(stream: Stream): Drawn<MultiPaxosConfig> {
  const members = 3 + stream.below(3)
  const first = stream.below(3) === 0 ? members - 1 : members
  const quorums = drawQuorums(stream, first)
  const reads = (['index', 'log', 'lease'] as const)[stream.below(3)]
  const config: MultiPaxosConfig = {
    members,
    electionTimeout: { kind: 'uniform', low: 20_000, high: 20_000 + 5000 * (1 + stream.below(4)) },
    heartbeat: 6000,
    batch: 1 + stream.below(4),
    window: 1 + stream.below(8),
    backlog: 16,
    reads,
    checkQuorum: stream.below(2) === 0,
    snapshotEvery: stream.below(2) === 0 ? 0 : 4 + stream.below(12),
    keepEntries: stream.below(6),
    sessions: 64,
    ...(first < members ? { voters: Array.from({ length: first }, (_, member) => member) } : {}),
    ...(quorums === undefined ? {} : { quorums }),
    ...(reads === 'lease' ? { driftBound: 0.05 } : {}),
  }
  return { processes: members, config, timeout: 20_000, calm: 3_000_000, reads: 'linearizable' }
}

/** New members with majorities, or a snapshot. */
export function drawOrder({ processes }: Situation<MultiPaxosConfig, MultiPaxosState>, stream: Stream): Plain | null {
  const kind = stream.below(6)
  if (kind > 2) return null
  if (kind === 2) return { kind: 'snapshot' }
  const members = Array.from({ length: processes }, (_, member) => member).filter(() => stream.below(3) > 0)
  return members.length === 0 ? null : { kind: 'change', members }
}

/** Configurations of the subject, with some options set. */
function given(options: Partial<MultiPaxosConfig>): typeof drawMultiPaxos {
  return stream => {
    const drawn = drawMultiPaxos(stream)
    return { ...drawn, processes: options.members ?? drawn.processes, config: { ...drawn.config, ...options } }
  }
}

/** Three or five members, so impatient that ballots follow each other while slots are half accepted. */
function restless(stream: Stream): Drawn<MultiPaxosConfig> {
  const members = 3 + 2 * stream.below(2)
  const config: MultiPaxosConfig = {
    members,
    electionTimeout: { kind: 'uniform', low: 8000, high: 16_000 },
    heartbeat: 4000,
    window: 4,
    batch: 4,
    backlog: 16,
  }
  return { processes: members, config, timeout: 16_000, calm: 5_000_000, reads: 'linearizable' }
}

const plain = { quorums: undefined, voters: undefined, snapshotEvery: 0 }
const leases = given({ ...plain, reads: 'lease', driftBound: 0.05, checkQuorum: false })
const snapshots = given({ snapshotEvery: 4, keepEntries: 0 })
const four = [0, 1, 2, 3]

export const multiPaxosSubject: Subject<MultiPaxosConfig, MultiPaxosState, MultiPaxosMessage> = {
  name: 'Multi-Paxos',
  protocol: multiPaxos,
  oneLeaderATerm: true,
  sessions: {
    kind: 'opened',
    order: { kind: 'open-session' },
    clientOf: reply => (reply.kind === 'done' && typeof reply.result === 'number' ? reply.result : null),
  },
  operation: (situation, _at, stream) => drawOrder(situation, stream),
  change: ({ processes }, _at, stream) => {
    const members = Array.from({ length: processes }, (_, member) => member).filter(() => stream.below(3) > 0)
    return members.length === 0 ? null : { kind: 'change', members }
  },
  draw: drawMultiPaxos,
  mutants: [
    ...sought(multiPaxosMutants, {
      'paxos-promise-not-persisted': { hostility: 'forgetting', ...late },
      'mpaxos-own-ack-before-sync': { hostility: 'forgetting' },
      'mpaxos-last-value-wins': { draw: restless, hostility: 'duels', ...late },
      'mpaxos-accept-below-promise': { draw: restless, hostility: 'duels', ...late },
      'mpaxos-duplicate-counted': { hostility: 'duels', ...late },
      'mpaxos-promise-lacks-snapshot': { draw: snapshots },
      'mpaxos-snapshot-lacks-sessions': { draw: snapshots },
      'mpaxos-read-before-barrier': { hostility: 'staleness', ...late },
      'mpaxos-lease-too-long': { draw: leases, hostility: 'staleness' },
      'mpaxos-restart-forgets-lease': { draw: leases, hostility: 'staleness', ...rare },
      'mpaxos-lease-ignores-drift': {
        draw: given({ reads: 'lease', driftBound: 0.3 }),
        hostility: 'staleness',
        ...rare,
      },
      'mpaxos-stale-local-read': { draw: given({ reads: 'index' }), hostility: 'staleness' },
      'mpaxos-change-at-once': { draw: given({ ...plain, window: 6 }), hostility: 'changing', ...late },
      'mpaxos-change-without-promises': { draw: given({ window: 2 }), hostility: 'changing', ...late },
    }),
    {
      name: 'fpaxos-quorums-disjoint',
      rule: 'quorums of the two phases share no member (Flexible Paxos)',
      ...late,
      protocol: multiPaxos,
      unsafe: true,
      draw: given({ members: 4, voters: four, quorums: { prepare: count(four, 2), accept: count(four, 2) } }),
    },
  ],
}
