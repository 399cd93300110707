import { apart, majority, type Quorum, withWitnesses } from '../../quorum/index.js'
import type { Status } from '../contract.js'
import type { ChosenQuorums } from '../settings.js'
import type { PhaseQuorums } from '../traits.js'

/**
 * The quorums of the two phases. Agreement needs one property: every quorum of phase 1 shares a member with every
 * quorum of phase 2 (Howard, Malkhi & Spiegelman, "Flexible Paxos: Quorum intersection revisited", OPODIS 2016). With
 * counts that is |Q1| + |Q2| > N; with a grid, rows for one phase and columns for the other (Cheung, Ammar & Ahamad
 * 1992).
 */
export interface PaxosQuorums {
  /** Promises that begin a ballot (phase 1, Q1). */
  readonly prepare: Quorum
  /** Acceptances that choose a value (phase 2, Q2). */
  readonly accept: Quorum
}

/** A majority in both phases. */
export function majorities(of: readonly number[]): PaxosQuorums {
  const quorum = majority(of)
  return { prepare: quorum, accept: quorum }
}

/**
 * The quorums as given, or majorities of `of`. With witnesses, phase 1 takes a majority of all, and phase 2 as many of
 * the members that hold data. So every new ballot hears of a chosen value from a member that stores it.
 *
 * @throws {QuorumError} when too few members hold data
 */
export function quorumsAmong(
  of: readonly number[],
  { quorums, witnesses = [] }: { readonly quorums?: PaxosQuorums; readonly witnesses?: readonly number[] },
): PaxosQuorums {
  if (quorums !== undefined) return quorums
  if (witnesses.length === 0) return majorities(of)
  const data = of.filter(member => !witnesses.includes(member))
  const { elections, writes } = withWitnesses(
    data,
    of.filter(member => witnesses.includes(member)),
  )
  return { prepare: elections, accept: writes }
}

/** The quorums for the status of a process: none where both are a majority of all `members`. */
export function statusQuorumsOf({ prepare, accept }: PaxosQuorums, members: number): Pick<Status, 'quorum' | 'elects'> {
  if (prepare.kind !== 'majority' || accept.kind !== 'majority') return { quorum: accept, elects: prepare }
  return accept.of.length === members ? {} : { quorum: accept }
}

/**
 * A quorum of phase 1 and one of phase 2 without a common member, or null when every two share one. With such a pair
 * two values can be chosen, because a new ballot that asks the first does not hear of the value that the second has
 * chosen.
 */
export function apartQuorums({ prepare, accept }: PaxosQuorums): [number[], number[]] | null {
  return apart(prepare, accept)
}

/** 0 to `members` − 1. */
export function everyone(members: number): number[] {
  return Array.from({ length: members }, (_, member) => member)
}

/** For an election and for a commit; one object where both need the same members. */
export function inBothPhases({ prepare, accept }: PaxosQuorums): PhaseQuorums {
  return { elect: prepare, commit: accept }
}

/**
 * The quorums of a scenario as options of a configuration: the quorums themselves, or the witnesses from which they
 * follow.
 */
export function quorumOptions(chosen: ChosenQuorums | null): {
  readonly quorums?: PaxosQuorums
  readonly witnesses?: readonly number[]
} {
  if (chosen === null) return {}
  const { elect: prepare, commit: accept, witnesses } = chosen
  return witnesses === undefined ? { quorums: { prepare, accept } } : { witnesses }
}
