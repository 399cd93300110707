import { traitsFor } from '../../algorithms/protocols/index.js'
import type { Service } from '../scenario.js'
import { followsReplication } from './replication.js'

/**
 * Whether the members of a service keep a replicated log for their clients. A lock and a pair do not. The decision of
 * single-decree Paxos counts as a log with one entry.
 */
export function keepsLog({ redundancy }: Pick<Service, 'redundancy'>): boolean {
  return traitsFor(redundancy)?.keepsLog === true
}

/** Whether requests go through the log of a service. With `replication`, its protocol only elects. */
export const logsRequests = (service: Pick<Service, 'redundancy' | 'replication'>): boolean =>
  !followsReplication(service) && keepsLog(service)

/** Whether requests to a service are reads or writes. */
export const keepsData = (service: Pick<Service, 'redundancy' | 'replication'>): boolean =>
  service.replication !== undefined || keepsLog(service)

/** Whether one of the members leads in normal operation. */
export function hasLeader({ redundancy }: Pick<Service, 'redundancy'>): boolean {
  return traitsFor(redundancy)?.hasLeader === true
}

/** Whether one of its nodes or member services takes over from another. */
export const failsOver = (service: Service): boolean => hasLeader(service) || service.standby !== undefined

/**
 * Whether the leader of a service answers all its requests by itself, as the primary of a standby or the holder of a lock
 * does. Such a service keeps its `balancer`, so that the orders and targets which name it stay valid, but does not ask it.
 */
export const leaderAnswersAlone = (service: Pick<Service, 'redundancy' | 'replication'>): boolean =>
  hasLeader(service) && !keepsLog(service) && !followsReplication(service)

/** The balancer that picks the members of a service for its requests; null if none does. */
export const balancerInUse = (service: Service): Service['balancer'] =>
  leaderAnswersAlone(service) ? null : service.balancer

/** Whether a member serves only with a quorum; one of a pair serves alone. */
export function needsQuorum({ redundancy }: Pick<Service, 'redundancy'>): boolean {
  return traitsFor(redundancy)?.servesAlone === false
}
