import type { Distribution } from '../../base/distributions/index.js'
import type { Quorum } from '../quorum/index.js'
import type { Invariant, MemberView, Plain, Symmetry } from './contract.js'

/**
 * What a protocol states about itself, as plain data and pure functions of its configuration. The scenario language, the
 * simulated world and the formulas ask here, so none of them knows a protocol by name.
 *
 * @typeParam C configuration
 */
export interface Traits<C> {
  /** What the protocol calls the reign of one leader: term, ballot, epoch, view. */
  readonly round: string
  /** Whether one member leads while nothing fails. */
  readonly hasLeader: boolean
  /** Whether the members replicate a log for their clients. */
  readonly keepsLog: boolean
  /** Values of `Status.role`: of a member that was chosen to lead, and of one that wants to be. */
  readonly roles: { readonly leading: readonly string[]; readonly choosing: readonly string[] }
  /** Whether a member can serve without a quorum of the others. */
  readonly servesAlone: boolean
  /** What it takes at first to choose a leader and to commit; a majority of all members unless given. */
  quorums?(config: C): PhaseQuorums
  /** Whether a member may ever lead. */
  mayLead(config: C, member: number): boolean
  /** The longest waits of a member, after which the protocol has settled. */
  waits(config: C): readonly (Distribution | number)[]
  /** The longest silence of a leader that followers tolerate, in microseconds; twice the shortest (`Listening`) unless given. */
  patience?(config: C): number
  readonly orders: Orders
  /** The `operate` input that opens a client's session; null where sessions are of no use to clients. */
  readonly opensSession: Plain
  /** How decisions are measured (`time-to-decide`); absent where there is nothing to measure. */
  readonly decisions?: Decisions<C>
  /** True if a read may miss acknowledged writes by design. `nines check` then does not require linearizability. */
  readonly staleReads?: boolean
  /** Replaces `opensSession` in `nines check`, for sessions that simulated clients do not use. */
  readonly opensCheckedSession?: Plain
  /** Lets exhaustive search skip states that differ only by the numbers of members. */
  readonly symmetry?: Symmetry<C>
  /**
   * What tells states apart for the guided search of `nines check`, which continues runs from rare ones. It is called
   * after every step. It should leave out numbers that only grow, so that states recur.
   */
  abstractState?(members: readonly MemberView<unknown>[], config: C): Plain
  /** Properties that the protocol lacks by design, with the reason. `nines check` tests them only on request. */
  readonly unclaimed?: { readonly [property: string]: string }
  /** Properties that `nines check` tests only if they are claimed, such as `read-your-writes`. */
  readonly claims?: readonly string[]
  /** Conditions of `eventually` that must also come to hold while members stay down within the budget. */
  readonly whileDown?: readonly string[]
  /** A message for the rows of a counterexample. Saved ones find their messages by `describe`, so only this text is free to change. */
  inWords?(message: unknown): string
  /** What a `put` stores, to follow "syncs" in a counterexample; an empty text leaves it out, and undefined shows its key. */
  storedInWords?(config: C, key: string, value: Plain): string | undefined
  /** The fields of the state that hold times in microseconds. Counterexamples show them in seconds. */
  readonly times?: readonly string[]
  /** Further conditions of a preset that `nines check` tests. */
  invariants?(config: C): readonly (readonly [name: string, holds: Invariant<unknown, unknown>])[]
}

export interface PhaseQuorums {
  readonly elect: Quorum
  /** The same object as `elect` where both phases need the same members. */
  readonly commit: Quorum
}

/** Operators' orders in the protocol's own terms. An order that is left out is not supported. */
export interface Orders {
  /** The leader hands over to member `to`. */
  transfer?(to: number): Plain
  /** A warning of this member's failure begins or ends. The protocol then hands over by itself, without `transfer`. */
  warn?(isWarned: boolean): Plain
  /** Like `transfer`, for a primary without a log. The search for counterexamples does not give it. */
  switchOver?(to: number): Plain
  /** This member is about to be restarted. It hands over as soon as it can, and takes no role until it has stopped. */
  readonly leave?: Plain
  /** These members vote from then on, in place of those who vote `now`; null if nothing changes. */
  change?(members: readonly number[], now: readonly number[]): Plain
  readonly snapshot?: Plain
  /** Whether a member proposes a value that an operator gives it. */
  readonly propose?: true
}

/** A decision lasts from the first note `begins` to the first note `ends` of the same epoch. */
export interface Decisions<C> {
  readonly begins: string
  readonly ends: string
  /** The value of these notes is an epoch, or there is one decision in all. */
  readonly many: boolean
  /** A proposal that follows the last one of its epoch after a longer pause begins a new measurement. */
  longestPause(config: C): number
}

/** Of a protocol that does not state otherwise. */
export const usualTraits: Traits<unknown> = {
  round: 'term',
  hasLeader: true,
  keepsLog: true,
  roles: { leading: ['leader'], choosing: ['candidate'] },
  servesAlone: false,
  mayLead: () => true,
  waits: () => [],
  orders: {
    change: members => ({ kind: 'change', members }),
    snapshot: { kind: 'snapshot' },
  },
  opensSession: null,
}
