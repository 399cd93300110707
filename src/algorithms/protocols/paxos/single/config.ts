import type { Distribution } from '../../../../base/distributions/index.js'
import { apartQuorums, everyone, type PaxosQuorums, quorumsAmong } from '../quorums.js'

/**
 * Single-decree Paxos: Lamport, "Paxos Made Simple", 2001, section 2. One value is chosen, once. Durations in
 * microseconds; the same for all members.
 */
export interface SinglePaxosConfig {
  /** Each is proposer, acceptor and learner; they are numbered from 0. */
  readonly members: number
  /** Period at which a member that knows of no decision asks the others for it. */
  readonly heartbeat: number
  /** Drawn before a proposer without a quorum tries again, so that one of several proposers has enough time to win. */
  readonly backoff: Distribution
  /** An attempt without a quorum is abandoned after this time, and repeated after a back-off. */
  readonly patience: number
  /** A majority in both phases unless given. */
  readonly quorums?: PaxosQuorums
  /**
   * Members that promise and hold no value, ascending; none by default. They propose nothing and do not receive the
   * decision. The other members must be a majority.
   */
  readonly witnesses?: readonly number[]
  /** Maximum number of clients that wait at one member. Further ones are rejected; 1024 unless given. */
  readonly backlog?: number
}

/** The quorums of the two phases. */
export function quorumsOf(config: AllMembers): PaxosQuorums {
  return quorumsAmong(everyone(config.members), config)
}

type AllMembers = Pick<SinglePaxosConfig, 'members' | 'quorums' | 'witnesses'>

export function isWitness({ witnesses = [] }: Pick<SinglePaxosConfig, 'witnesses'>, member: number): boolean {
  return witnesses.includes(member)
}

/**
 * Two quorums, one of each phase, without a common member: with them the protocol is not safe. Null when there are
 * none.
 */
export function unsafeQuorums(config: AllMembers): [number[], number[]] | null {
  return apartQuorums(quorumsOf(config))
}
