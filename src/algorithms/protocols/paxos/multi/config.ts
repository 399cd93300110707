import { type Distribution, quantile } from '../../../../base/distributions/index.js'
import { apartQuorums, everyone, type PaxosQuorums, quorumsAmong } from '../quorums.js'

/**
 * Multi-Paxos: a replicated log, each slot of which is chosen by Paxos, with one leader for all of them: Lamport,
 * "Paxos Made Simple", 2001, section 3, and "The Part-Time Parliament", 1998, section 3; van Renesse & Altinbuken,
 * "Paxos Made Moderately Complex" (PMMC), 2015; Chandra, Griesemer & Redstone, "Paxos Made Live", 2007. Durations in
 * microseconds; the same for all members. An option that `RaftConfig` has too means the same here.
 */
export interface MultiPaxosConfig {
  /** Processes, members at first or later; they are numbered from 0. At most 31. */
  readonly members: number
  /**
   * A follower begins a ballot after a silence of this length. It is drawn again whenever the leader is heard or a
   * promise is given.
   */
  readonly electionTimeout: Distribution
  /** Period of a leader's heartbeats, and of a candidate's repeated requests to peers that have not answered. */
  readonly heartbeat: number

  /** The first members, ascending; all processes unless given. */
  readonly voters?: readonly number[]
  /** Quorums of the first members for each phase; a majority in both unless given. */
  readonly quorums?: PaxosQuorums

  /**
   * Members that promise and hold no data, ascending; none by default. They receive no values and are never candidates.
   * The other members must be a majority. With witnesses the members cannot change, and `quorums` is not given.
   */
  readonly witnesses?: readonly number[]

  /**
   * Maximum number of slots in one message, and of entries in one answer to a member that lags behind; 64 unless given.
   */
  readonly batch?: number
  /**
   * Maximum number of slots that a leader proposes beyond the last one that it has executed; 256 unless given. It is
   * the α of Lamport 2001, section 3, and the WINDOW of PMMC: a new configuration is in force so many slots after the
   * one that ordered it.
   */
  readonly window?: number
  /** Maximum number of requests at a leader that are not chosen yet. Further ones are rejected; 1024 unless given. */
  readonly backlog?: number

  /**
   * Whether a leader that has heard from no quorum of phase 2 for an election timeout steps down. False unless given.
   */
  readonly checkQuorum?: boolean

  /**
   * How a leader confirms that a read sees all earlier writes. `index` (default): by a round of heartbeats to a quorum
   * of phase 2. `log`: the read takes a slot (Paxos Made Live, section 5.2). `lease`: by the leader's clock, or by a
   * round of heartbeats once the lease has expired.
   */
  readonly reads?: 'index' | 'log' | 'lease'
  /**
   * With `reads: lease`: how long a member promises nothing to others after a heartbeat of its leader, by its own clock
   * (Paxos Made Live, section 5.2). The shortest election timeout unless given.
   */
  readonly lease?: number
  /** Largest rate error of a clock, a fraction, at which a lease is safe; 0.001 unless given. */
  readonly driftBound?: number

  /** Slots executed between snapshots; 0, the default: only when an operator orders one. */
  readonly snapshotEvery?: number
  /** Slots before a snapshot that stay in the log for members that lag slightly behind; 0 unless given. */
  readonly keepEntries?: number

  /** Maximum number of open client sessions; 1024 unless given. */
  readonly sessions?: number
}

export const defaultBatch = 64
export const defaultWindow = 256
export const defaultBacklog = 1024
export const defaultSessions = 1024
export const defaultDriftBound = 0.001

/** α: a command executed at slot i determines the members that choose slot i + α. */
export function alphaOf({ window = defaultWindow }: MultiPaxosConfig): number {
  return window
}

/** Members at first. */
export function firstMembers({ members, voters }: Pick<MultiPaxosConfig, 'members' | 'voters'>): readonly number[] {
  return voters ?? everyone(members)
}

/** The quorums of the two phases at the start. */
export function firstQuorums(config: FirstMembers): PaxosQuorums {
  return quorumsAmong(firstMembers(config), config)
}

type FirstMembers = Pick<MultiPaxosConfig, 'members' | 'voters' | 'quorums' | 'witnesses'>

export function isWitness({ witnesses = [] }: Pick<MultiPaxosConfig, 'witnesses'>, member: number): boolean {
  return witnesses.includes(member)
}

/**
 * Two quorums, one of each phase, without a common member: with them the protocol is not safe. Null when there are
 * none.
 */
export function unsafeQuorums(config: FirstMembers): [number[], number[]] | null {
  return apartQuorums(firstQuorums(config))
}

/** The shortest election timeout that can be drawn. */
export function leastElectionTimeout({ electionTimeout }: MultiPaxosConfig): number {
  if (electionTimeout.kind === 'uniform') return electionTimeout.low
  if (electionTimeout.kind === 'constant') return electionTimeout.value
  return quantile(electionTimeout, 0)
}

/** Heartbeats without an answer from a quorum, after which a leader steps down. */
export function checkQuorumRounds(config: MultiPaxosConfig): number {
  return Math.max(1, Math.ceil(leastElectionTimeout(config) / config.heartbeat))
}

/** How long a member promises nothing to others after it heard its leader, by its own clock; 0 without leases. */
export function grantedLease(config: MultiPaxosConfig): number {
  return config.reads === 'lease' ? (config.lease ?? leastElectionTimeout(config)) : 0
}

/**
 * How long a leader may rely on that promise, by its own clock, from the moment at which it sent the heartbeat. It is
 * shorter by the possible difference of the clocks: one is `driftBound` slow and the other as much fast.
 */
export function leaseDuration(config: MultiPaxosConfig): number {
  const { driftBound = defaultDriftBound } = config
  return (grantedLease(config) * (1 - driftBound)) / (1 + driftBound)
}
