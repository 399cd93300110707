import type { FaultEffect } from '../../../scenario/index.js'
import type { Plan } from '../../cluster/index.js'

/** A fault, and the service or group of detectors that it may affect. */
export interface FaultImpact {
  readonly plan: Plan
  readonly effect: FaultEffect
  /** The nodes that it affects, and the services that have a member there. */
  readonly source: Pick<Plan['sources'][number], 'nodes' | 'services' | 'repair' | 'hits'>
  /** Its mean length. */
  readonly length: number
  /** Index of the service or the group of detectors. */
  readonly place: number
}

/**
 * An upper bound for what one occurrence of a fault does, on average. The averages include the occurrences that do
 * nothing. For example, if one in ten causes a failover of 20 s as it ends, `chance` and `events` are 0.1 and `after`
 * is 2 s.
 */
export interface ConsequenceBound {
  /** Probability that it does anything. */
  readonly chance: number
  /** Share of its length, or of the requests in that time, that it affects. */
  readonly part: number
  /** Time after its end that it affects. */
  readonly after: number
  /** Number of outages, failovers or false suspicions. */
  readonly events: number
  /** The longest that the consequence lasts, if that does not depend on the length of the fault. */
  readonly longest?: number
  /** The members that it strikes. Trials that show a fault of a few say nothing of a fault of many. */
  readonly members?: number
  /** True if it does so only to a leader, so that equal members count once. */
  readonly ofLeader?: boolean
}

/** Null if the fault cannot have this consequence. */
export type ConsequenceRule = (impact: FaultImpact) => ConsequenceBound | null

/** The worst case for the time of a fault itself: every occurrence has the consequence once, for its whole length. */
export const throughout: ConsequenceBound = { chance: 1, part: 1, after: 0, events: 1 }
