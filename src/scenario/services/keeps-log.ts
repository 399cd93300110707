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

/** Whether a member serves only with a quorum; one of a pair serves alone. */
export function needsQuorum({ redundancy }: Pick<Service, 'redundancy'>): boolean {
  return traitsFor(redundancy)?.servesAlone === false
}
