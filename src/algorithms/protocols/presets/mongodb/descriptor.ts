import { say, words } from '../../../../base/diagnostics/index.js'
import { type Distribution, uniform } from '../../../../base/distributions/index.js'
import { MILLISECOND, SECOND } from '../../../../base/units/index.js'
import { moreThanHalf } from '../../../quorum/index.js'
import type { BuiltInProtocol, ConfigWarning } from '../../built-in-protocol.js'
import { firstVoters } from '../../raft/config.js'
import { raftDescriptor } from '../../raft/descriptor.js'
import { isSince, releaseSetting } from '../../releases.js'
import { positive, type ValuesOf } from '../../settings.js'
import { presets } from '../presets.js'
import { mongodbReleases } from '../releases.js'
import { ELECTION_OFFSET, fetchTimeout, type MongoConfig } from './config.js'
import { mongodb } from './replica-set.js'

const MOST_VOTERS = 7

const settings = {
  release: releaseSetting(mongodbReleases),
  w: {
    is: 'choice',
    of: ['majority', '1', '2', '3', '4', '5', '6', '7'],
    default: null,
    about: 'the write concern; by default `majority`, or 1 if a majority needs every member with data',
    misspellings: ['acks', 'write-concern', 'writeConcern'],
  },
  arbiters: {
    is: 'nodes',
    default: null,
    about: 'further nodes that vote and hold no data',
    misspellings: ['arbiter', 'witnesses'],
  },
  electionTimeoutMillis: {
    ...positive('10s', 'silence of the primary after which a secondary starts an election'),
    unit: MILLISECOND,
    misspellings: ['election-timeout'],
  },
  heartbeatIntervalMillis: {
    ...positive('2s', 'time between heartbeats'),
    unit: MILLISECOND,
    misspellings: ['heartbeat'],
  },
  heartbeatTimeoutSecs: { ...positive('10s', 'time after which a heartbeat fails'), unit: SECOND },
  catchUpTimeoutMillis: {
    is: 'duration',
    default: null,
    unit: MILLISECOND,
    mayBeUnlimited: true,
    about: 'longest catch-up of a new primary; no limit by default, or with `-1`',
  },
  // The default has the range of `write` less `agreed` in mongodb.default.kill and stop, without the waits of 500 ms.
  promotion: { is: 'law', default: '20ms..55ms', about: 'time that a new primary works before it takes writes' },
} as const

/**
 * A secondary of a busy set restarts its timer with each batch of writes. Only heartbeats are simulated, and the last one
 * is half an interval older on average.
 */
const electionTimer = (timeout: number, heartbeat: number): Distribution =>
  uniform(timeout + heartbeat / 2, timeout * (1 + ELECTION_OFFSET) + heartbeat / 2)

/** The manual's "Implicit Default Write Concern" and "Calculating Majority for Write Concern". */
function acksOf({ w, release }: ValuesOf<typeof settings>, members: number, holders: number): number {
  const majority = moreThanHalf(members)
  if (w !== null) return w === 'majority' ? Math.min(majority, holders) : Number(w)
  const isOld = release !== null && !isSince(release, '5.0')
  return isOld || (holders < members && holders <= majority) ? 1 : majority
}

function configure(parsed: ValuesOf<typeof settings>, members: number, holders: number): MongoConfig {
  const { electionTimeoutMillis: timeout, heartbeatIntervalMillis: heartbeat, catchUpTimeoutMillis, arbiters } = parsed
  return {
    members,
    holders,
    acks: acksOf(parsed, members, holders),
    ...(arbiters?.some(member => member < holders) && { hasArbiterWithData: true }),
    heartbeat,
    patience: timeout,
    heartbeatTimeout: parsed.heartbeatTimeoutSecs,
    promotion: parsed.promotion,
    electionTimeout: electionTimer(timeout, heartbeat),
    preVote: true,
    checkQuorum: true,
    ...(catchUpTimeoutMillis !== null && { catchUpTimeout: catchUpTimeoutMillis }),
  }
}

function conflicts(config: MongoConfig): ConfigWarning[] {
  const { members, holders, acks, heartbeat, patience: timeout } = config
  if (config.hasArbiterWithData) {
    const help = [words('`on` has the members with data; name arbiters only in `arbiters`')]
    return [{ code: 'S260', at: 'arbiters', message: words('an arbiter is also named in `on`'), help }]
  }
  if (members > MOST_VOTERS) {
    const help = [words('leave the members without a vote out of `on`')]
    return [
      { code: 'S260', message: say`a replica set has at most ${MOST_VOTERS} voting members, not ${members}`, help },
    ]
  }
  if (acks > holders) {
    const help = [words('lower `w`')]
    return [{ code: 'S260', at: 'w', message: say`a write waits for ${acks} members, but ${holders} hold data`, help }]
  }
  if (heartbeat < timeout) return []
  const message = words('`electionTimeoutMillis` must be longer than `heartbeatIntervalMillis`')
  return [{ code: 'S260', at: 'electionTimeoutMillis', message, help: [words('the defaults are 10s and 2s')] }]
}

export const mongodbDescriptor: BuiltInProtocol<MongoConfig, typeof settings> = {
  protocol: mongodb,
  settings,
  traits: {
    ...raftDescriptor.traits,
    mayLead: ({ holders }, member) => member < holders,
    waits: config => [config.electionTimeout, config.heartbeatTimeout, fetchTimeout(config), config.promotion],
    orders: { transfer: raftDescriptor.traits.orders.transfer },
    symmetry: undefined,
  },
  brokenInvariant: raftDescriptor.brokenInvariant,
  trace: raftDescriptor.trace,
  title: 'mongodb',
  about: 'a replica set of MongoDB, with its catch-up, arbiters and write concern',
  preset: presets.mongodb,
  voters: firstVoters,
  configure,
  conflicts,
  owners({ members, holders, patience: timeout, heartbeat }) {
    const silence = (factor: number) => ({
      timeout: electionTimer(factor * timeout, heartbeat),
      period: heartbeat,
      watchers: holders - 1,
      together: Math.min(holders - 1, moreThanHalf(members)),
    })
    return { detect: { setting: 'electionTimeoutMillis', value: timeout, least: 2 * heartbeat, silence } }
  },
}
