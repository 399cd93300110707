import {
  batchSetting,
  heartbeatSetting,
  many,
  manyOrNone,
  positive,
  sessionsSetting,
  type ValuesOf,
  windowSetting,
} from '../../settings.js'
import { quorumOptions } from '../quorums.js'
import type { MultiPaxosConfig } from './config.js'

export const settings = {
  'election-timeout': {
    is: 'law',
    default: '150ms..300ms',
    about: 'time without a heartbeat of the leader after which a member starts a ballot',
    means: 'silence',
  },
  heartbeat: heartbeatSetting,
  members: { is: 'members', default: null, about: 'initial members; all by default' },
  quorums: { is: 'quorums', default: null, about: 'quorums of the phases; majorities by default' },
  'check-quorum': {
    is: 'flag',
    default: false,
    about: 'whether a leader steps down if it does not hear from a quorum',
  },
  reads: {
    is: 'choice',
    of: ['index', 'log', 'lease'],
    default: 'index',
    about: 'how reads are confirmed: by heartbeats, by a slot of the log, or by a lease',
  },
  lease: positive(
    null,
    'time after a heartbeat in which members promise nothing to other candidates; an election timeout by default',
  ),
  'drift-bound': { is: 'drift', default: '1000ppm', about: 'maximum clock drift for which leases are safe' },
  batch: batchSetting,
  window: windowSetting,
  backlog: many(1024, 'maximum number of requests in progress at a leader; more are rejected'),
  sessions: sessionsSetting,
  'snapshot-every': manyOrNone(0, 'number of slots between snapshots; 0: no snapshots'),
  'keep-entries': manyOrNone(0, 'number of slots before a snapshot that are kept for slow members'),
} as const

export function configure(parsed: ValuesOf<typeof settings>, members: number): MultiPaxosConfig {
  const { heartbeat, members: voters, quorums, reads, lease, batch, window, backlog, sessions } = parsed
  return {
    members,
    electionTimeout: parsed['election-timeout'],
    heartbeat,
    ...(voters !== null && { voters }),
    ...quorumOptions(quorums),
    ...(parsed['check-quorum'] && { checkQuorum: true }),
    reads,
    ...(lease !== null && { lease }),
    driftBound: parsed['drift-bound'],
    batch,
    window,
    backlog,
    sessions,
    snapshotEvery: parsed['snapshot-every'],
    keepEntries: parsed['keep-entries'],
  }
}
