import { words } from '../../../base/diagnostics/index.js'
import { type Distribution, quantile, uniform } from '../../../base/distributions/index.js'
import { MILLISECOND, SECOND } from '../../../base/units/index.js'
import { moreThanHalf } from '../../quorum/index.js'
import type { BuiltInProtocol } from '../built-in-protocol.js'
import type { Effects, Protocol } from '../contract.js'
import { etcdWays, firstVoters, type RaftConfig } from '../raft/config.js'
import { raftDescriptor } from '../raft/descriptor.js'
import type { RaftMessage } from '../raft/messages.js'
import { raft } from '../raft/raft.js'
import { settings as ofRaft } from '../raft/settings.js'
import type { RaftState } from '../raft/state.js'
import { transfer } from '../raft/transfer.js'
import { releaseSetting } from '../releases.js'
import { positiveIn } from '../settings.js'
import { withDiskStalls } from './disk-stalls.js'
import { presets } from './presets.js'
import { Relay } from './relay.js'
import { etcdReleases } from './releases.js'

const settings = {
  release: releaseSetting(etcdReleases),
  'heartbeat-interval': {
    ...positiveIn(MILLISECOND, '100ms', 'time between heartbeats, and the length of a tick'),
    misspellings: ['heartbeat'],
  },
  'election-timeout': positiveIn(
    MILLISECOND,
    '1s',
    'a follower starts an election after one to two times this silence',
  ),
  'pre-vote': ofRaft['pre-vote'],
  prefer: { ...ofRaft.prefer, about: `${ofRaft.prefer.about}, as a job with \`etcdctl move-leader\` would` },
  members: { ...ofRaft.members, about: 'initial voters; by default all members' },
} as const

/** Raft as the etcd server configures it. */
export function etcdConfig(members: number, heartbeat: number, timeout: number, preVote: boolean): RaftConfig {
  // A follower waits for n to 2n - 1 of its own ticks, and a heartbeat arrives anywhere within the first of them.
  const ticks = Math.floor(timeout / heartbeat)
  return {
    ...etcdWays,
    members,
    heartbeat,
    electionTimeout: { kind: 'uniform', low: (ticks - 1) * heartbeat, high: (2 * ticks - 1) * heartbeat },
    preVote,
    checkQuorum: true,
    batch: ofRaft.batch.default,
    window: ofRaft.window.default,
    backlog: ofRaft.backlog.default,
  }
}

const timeoutOf = ({ electionTimeout, heartbeat }: RaftConfig): number => quantile(electionTimeout, 0) + heartbeat

/** A voter whose own ticks lag behind ignores an early candidate, and that candidate does not ask again. */
class Ticks extends Relay<RaftMessage, RaftMessage> {
  readonly #tick: number

  constructor(out: Effects<RaftMessage>, tick: number) {
    super(out)
    this.#tick = tick
  }

  send(to: number, message: RaftMessage): void {
    this.out.send(to, message)
  }

  override after(name: string, distribution: Distribution): void {
    this.out.after(
      name,
      name === 'sticky' && distribution.kind === 'constant'
        ? uniform(distribution.value, distribution.value + this.#tick)
        : distribution,
    )
  }

  override every(name: string, period: number): void {
    if (name !== 'retry') this.out.every(name, period)
  }
}

/** A leader that is told to stop first transfers its leadership. */
export const etcd: Protocol<RaftConfig, RaftState, RaftMessage> = {
  ...raft,
  name: 'etcd',
  step(config, state, input, out) {
    if (input.kind !== 'stop' || state.role !== 'leader')
      return raft.step(config, state, input, new Ticks(out, config.heartbeat))
    const { progress, configuration, self } = state
    const [heir] = configuration.voters
      .filter(m => m !== self)
      .sort((a, b) => Number(progress[b].active) - Number(progress[a].active) || progress[b].match - progress[a].match)
    if (heir !== undefined) transfer(config, state, out, heir, -1)
  },
  stopped: (_, { role, transfer }) => role !== 'leader' || transfer === -1,
}

export const etcdDescriptor: BuiltInProtocol<RaftConfig, typeof settings> = {
  // One loop sends the messages and then syncs the log (etcdserver/raft.go).
  protocol: withDiskStalls(etcd, 'falls-silent'),
  settings,
  traits: raftDescriptor.traits,
  brokenInvariant: raftDescriptor.brokenInvariant,
  trace: raftDescriptor.trace,
  title: 'etcd',
  about: 'etcd: Raft with its ticks, its defaults, and a hand-over before a stop',
  preset: presets.etcd,
  voters: firstVoters,
  configure: (parsed, members) => ({
    ...etcdConfig(members, parsed['heartbeat-interval'], parsed['election-timeout'], parsed['pre-vote']),
    ...(parsed.prefer !== null && { preferred: parsed.prefer }),
    ...(parsed.members !== null && { voters: parsed.members }),
  }),
  owners(config) {
    const { members, heartbeat: period, preVote = false } = config
    const value = timeoutOf(config)
    const silence = (factor: number) => ({
      timeout: etcdConfig(members, period, factor * value, preVote).electionTimeout,
      period,
      watchers: members - 1,
      together: preVote ? moreThanHalf(members) : 1,
    })
    return { detect: { setting: 'election-timeout', value, least: 5 * period, silence } }
  },
  conflicts(config) {
    if (timeoutOf(config) >= 5 * config.heartbeat && timeoutOf(config) <= 50 * SECOND) return []
    const message = words('`election-timeout` must be at least 5 times `heartbeat-interval`, and at most 50s')
    return [{ code: 'S260', at: 'election-timeout', message, help: [words('the default is 10 times')] }]
  },
}
