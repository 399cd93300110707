import { isQuorum } from '../../../quorum/index.js'
import { endOfLease } from '../../leases.js'
import { grantedLease, leaseDuration, type MultiPaxosConfig } from './config.js'
import { configurationOf } from './configuration.js'
import { hasBit, type MultiPaxosState, type Out } from './state.js'

/**
 * True while this leader knows everything that was chosen before its ballot: the barrier is chosen, and after it a
 * quorum had accepted nothing. If other members decide from the next slot on, a quorum of them must have promised as
 * well.
 */
export function serves(state: MultiPaxosState): boolean {
  const { role, barrier, chosen, promisedBy } = state
  if (role !== 'leader' || barrier === 0 || chosen < barrier) return false
  return isQuorum(configurationOf(state, chosen + 1).prepare, member => hasBit(promisedBy, member))
}

/**
 * Whether no other member can have begun a ballot. A quorum of phase 2 heard this leader so recently that none of its
 * members has promised a ballot to others (Paxos Made Live, section 5.2), for any clocks within the bound.
 */
export function holdsLease(config: MultiPaxosConfig, state: MultiPaxosState, out: Out): boolean {
  return grantedLease(config) > 0 && out.clock() < leasedUntil(config, state)
}

/** The end of the lease by the leader's clock; 0 without a lease. */
export function leasedUntil(config: MultiPaxosConfig, state: MultiPaxosState): number {
  if (grantedLease(config) === 0) return 0
  const { peers, self, chosen } = state
  return endOfLease(configurationOf(state, chosen + 1).accept, self, peers, leaseDuration(config))
}
