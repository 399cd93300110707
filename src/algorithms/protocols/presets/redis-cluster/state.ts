import { constant, type Distribution } from '../../../../base/distributions/index.js'
import { SECOND } from '../../../../base/units/index.js'
import type { Quorum } from '../../../quorum/index.js'
import type { Effects, Stored } from '../../contract.js'
import type { Silence } from '../../failover.js'
import type { PhaseQuorums } from '../../traits.js'
import { type ConfigFile, newFile, rewrite, sendSynced } from '../config-file.js'
import { atLeast, firstPlaces } from '../members.js'
import { type Copy, newCopy, type Position } from '../replication.js'
import { RETRANSMISSION } from '../tcp.js'

export interface ShardConfig {
  readonly members: number
  /** Places of the nodes of this shard, of the masters of other shards, and of their replicas. */
  readonly shard: readonly number[]
  readonly masters: readonly number[]
  readonly replicas: readonly number[]
  /** The nodes of every shard, this one first. The first node of each starts as its master. Absent in a scenario that version 0.7.0 resolved. */
  readonly shards?: readonly (readonly number[])[]
  /** Whether all nodes refuse commands while the master of any shard has the flag FAIL. */
  readonly fullCoverage?: boolean
  /** Absent where a server serves as soon as it starts. */
  readonly load?: Distribution
  /** A majority of all masters, with the master of this shard. */
  readonly majority: number
  readonly timeout: number
  readonly validityFactor: number
  readonly clientsLearn: Distribution
  /** The members that a master needs at this moment, and in the long run. */
  readonly serves: Quorum
  readonly quorums: PhaseQuorums
}

/** The master of a shard, and the epoch in which it was elected. */
type ShardOwner = { readonly node: number; readonly epoch: number }

export interface Gossip {
  readonly type: 'ping' | 'pong'
  readonly owners: readonly ShardOwner[]
  readonly epoch: number
  /** The bit mask of the shards whose masters the sender suspects. */
  readonly suspects: number
  readonly position: Position
  /** For some nodes, the time since their last pong. */
  readonly pongs: readonly (readonly [node: number, age: number])[]
}

export type ShardMessage =
  | Gossip
  /** The kernel of a node that loads has accepted a connection. */
  | { readonly type: 'connected' }
  | { readonly type: 'stream'; readonly position: Position }
  | { readonly type: 'fail'; readonly shard: number; readonly configEpoch: number }
  | { readonly type: 'auth-request'; readonly epoch: number; readonly configEpoch: number }
  | { readonly type: 'auth-ack'; readonly epoch: number }

export type Out = Effects<ShardMessage>

/** A time before all others. */
export const NEVER = -1e15

export interface Peer {
  pingedAt: number
  /** When the oldest ping without an answer was sent. */
  waitingSince: number | null
  pongAt: number
  heardAt: number
  /** The flag PFAIL. */
  suspected: boolean
  /** For each shard: when it last said that it suspects the master. */
  readonly reportedAt: number[]
  position: Position
}

/** What nodes.conf keeps. `owners` has the master of each shard, and is replaced as a whole. */
type Saved = { owners: readonly ShardOwner[]; epoch: number; voteEpoch: number }

/** One node of the cluster. Its times are readings of its clock without the time that was leapt over. */
export interface ShardState {
  readonly self: number
  /** The index of its shard. */
  readonly home: number
  readonly saved: Saved
  readonly file: ConfigFile<ShardMessage>
  now: number
  leapt: number
  ticks: number
  readonly peers: Peer[]
  /** For each shard: since when its master has the flag FAIL, and when this node last voted for a successor. */
  readonly failedAt: (number | null)[]
  readonly votedAt: number[]
  /** The nodes with which the cluster recovers without a repair, given its present masters. */
  elects: Quorum
  loading: boolean
  /** False from a restart until it hears the stream of its master. */
  hasSynced: boolean
  /** The last attempt of this replica. Its epoch is 0 until it asks for votes at the time `at`. */
  election: { at: number; rank: number; epoch: number; readonly votes: number[] } | null
  /** As the owner it refuses writes before this time, and while clients do not know it. */
  writableAt: number
  known: boolean
  readonly copy: Copy
}

export function init(config: ShardConfig, self: number, { values }: Stored): ShardState {
  const { members } = config
  const shards = shardsOf(config)
  const first = { owners: shards.map(([node]) => ({ node, epoch: 1 })), epoch: 1, voteEpoch: 0 }
  const saved = { ...first, ...(values['nodes'] as Saved | undefined) }
  return {
    self,
    home: shardOf(config, self),
    saved,
    file: newFile(),
    now: 0,
    leapt: 0,
    ticks: 0,
    peers: firstPlaces(members).map(() => ({
      pingedAt: NEVER,
      waitingSince: null,
      pongAt: NEVER,
      heardAt: NEVER,
      suspected: false,
      reportedAt: shards.map(() => NEVER),
      position: [0, 0],
    })),
    failedAt: shards.map(() => null),
    votedAt: shards.map(() => NEVER),
    elects: electorsOf(config, mastersOf(saved)),
    loading: false,
    hasSynced: true,
    election: null,
    writableAt: 1,
    known: true,
    copy: newCopy(),
  }
}

export const shardsOf = ({ shards, shard, masters, replicas }: Shards): readonly (readonly number[])[] =>
  shards ?? [shard, ...masters.map((master, s) => [master, ...replicas.filter((_, r) => r % masters.length === s)])]

export const shardOf = (config: ShardConfig, node: number): number =>
  shardsOf(config).findIndex(all => all.includes(node))

export const mastersOf = ({ owners }: Saved): number[] => owners.map(({ node }) => node)

export const isMaster = ({ saved, home, self }: ShardState): boolean => saved.owners[home].node === self

type Shards = Pick<ShardConfig, 'shards' | 'shard' | 'masters' | 'replicas' | 'fullCoverage' | 'majority'>

/** A node of each shard that the clients of the first one depend on. */
export const coverageOf = (config: Shards): Quorum[] =>
  shardsOf(config)
    .slice(0, config.fullCoverage ? undefined : 1)
    .map(nodes => atLeast(1, nodes))

/** Every failover needs the votes of a majority of the masters. */
export const electorsOf = (config: Shards, masters: readonly number[]): Quorum => ({
  kind: 'joint',
  of: [...coverageOf(config), atLeast(config.majority, masters)],
})

export function save(me: ShardState, out: Out, changes: Partial<Saved>): void {
  rewrite(me.file, out, 'nodes', { ...Object.assign(me.saved, changes) })
}

export function sendTo(me: ShardState, out: Out, nodes: Iterable<number>, message: ShardMessage): void {
  for (const m of nodes) if (m !== me.self) sendSynced(me.file, out, m, message)
}

export function adoptOwner(config: ShardConfig, me: ShardState, out: Out, shard: number, owner: ShardOwner): void {
  save(me, out, { owners: me.saved.owners.with(shard, { ...owner }) })
  me.elects = electorsOf(config, mastersOf(me.saved))
  me.failedAt[shard] = null
  me.votedAt[shard] = NEVER
  if (shard === me.home) me.election = null
  for (const peer of me.peers) peer.reportedAt[shard] = NEVER
}

/** A node pings one peer a second, and each peer after half of the time-out at the latest. */
export function silenceOf({ timeout, members, masters, majority }: ShardConfig, factor: number): Silence {
  const period = Math.min((factor * timeout) / 2, (members - 1) * SECOND)
  return {
    timeout: constant(factor * timeout + period),
    period,
    watchers: masters.length,
    together: majority,
    retry: RETRANSMISSION,
  }
}
