import { constant, type Law } from '../../../../base/laws/index.js'
import { SECOND } from '../../../../base/units/index.js'
import type { Quorum } from '../../../quorum/index.js'
import type { Effects, PhaseQuorums, Stored } from '../../contract.js'
import type { Silence } from '../../failover.js'
import { type ConfigFile, newFile, rewrite, sendSynced } from '../config-file.js'
import { firstPlaces } from '../members.js'
import { type Copy, newCopy, type Position } from '../replication.js'
import { RETRANSMISSION } from '../tcp.js'

export interface ShardConfig {
  readonly members: number
  /** Places of the nodes of this shard, of the masters of other shards, and of their replicas. */
  readonly shard: readonly number[]
  readonly masters: readonly number[]
  readonly replicas: readonly number[]
  /** A majority of all masters, with the master of this shard. */
  readonly majority: number
  readonly timeout: number
  readonly validityFactor: number
  readonly clientsLearn: Law
  /** The members that a master needs at this moment, and in the long run. */
  readonly serves: Quorum
  readonly quorums: PhaseQuorums
}

export interface Gossip {
  readonly type: 'ping' | 'pong'
  readonly owner: number
  readonly configEpoch: number
  readonly epoch: number
  readonly suspectsOwner: boolean
  readonly position: Position
  /** For some nodes, the time since their last pong. */
  readonly pongs: readonly (readonly [node: number, age: number])[]
}

export type ShardMessage =
  | Gossip
  | { readonly type: 'stream'; readonly position: Position }
  | { readonly type: 'fail'; readonly configEpoch: number }
  | { readonly type: 'auth-request'; readonly epoch: number; readonly configEpoch: number }
  | { readonly type: 'auth-ack'; readonly epoch: number }

export type Out = Effects<ShardMessage>

/** A time before all others. */
export const NEVER = -1e15

interface Peer {
  pingedAt: number
  /** When the oldest ping without an answer was sent. */
  waitingSince: number | null
  pongAt: number
  heardAt: number
  /** The flag PFAIL. */
  suspected: boolean
  /** When it last said that it suspects the owner. */
  reportedAt: number
  position: Position
}

/** What nodes.conf keeps. `owner` is the master of the shard. */
type Saved = { owner: number; configEpoch: number; epoch: number; voteEpoch: number }

/** One node of the cluster. Its times are readings of its clock without the time that was leapt over. */
export interface ShardState {
  readonly self: number
  readonly saved: Saved
  readonly file: ConfigFile<ShardMessage>
  now: number
  leapt: number
  ticks: number
  readonly peers: Peer[]
  /** Since when the owner has the flag FAIL. */
  failedAt: number | null
  votedAt: number
  /** The last attempt of this replica. Its epoch is 0 until it asks for votes at the time `at`. */
  election: { at: number; rank: number; epoch: number; readonly votes: number[] } | null
  /** As the owner it refuses writes before this time, and while clients do not know it. */
  writableAt: number
  known: boolean
  readonly copy: Copy
}

export function init({ members }: ShardConfig, self: number, { values }: Stored): ShardState {
  return {
    self,
    saved: { owner: 0, configEpoch: 1, epoch: 1, voteEpoch: 0, ...(values['nodes'] as Saved | undefined) },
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
      reportedAt: NEVER,
      position: [0, 0],
    })),
    failedAt: null,
    votedAt: NEVER,
    election: null,
    writableAt: 1,
    known: true,
    copy: newCopy(),
  }
}

export function save(me: ShardState, out: Out, changes: Partial<Saved>): void {
  rewrite(me.file, out, 'nodes', { ...Object.assign(me.saved, changes) })
}

export function sendTo(me: ShardState, out: Out, nodes: Iterable<number>, message: ShardMessage): void {
  for (const m of nodes) if (m !== me.self) sendSynced(me.file, out, m, message)
}

export function adoptOwner(me: ShardState, out: Out, owner: number, configEpoch: number): void {
  save(me, out, { owner, configEpoch })
  me.failedAt = null
  me.votedAt = NEVER
  me.election = null
  for (const peer of me.peers) peer.reportedAt = NEVER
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
