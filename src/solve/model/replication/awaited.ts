/** What the writes of a service with a primary wait for. */
import { mean } from '../../../base/distributions/index.js'
import { followsReplication, hasPrimary, type Replication, type Service, standbyOf } from '../../../scenario/index.js'

/** The block of a service whose primary waits for replicas; otherwise null. */
export function awaitingOf(service: Service): Replication | null {
  const { replication } = service
  return followsReplication(service) && replication!.acks > 1 && hasPrimary(service) ? replication! : null
}

/** The members that must be in sync for a write; 1 if no replica is awaited. */
export const copiesNeeded = (service: Service): number => awaitingOf(service)?.minAcks ?? 1

/** The number of first members that no write can do without. Each of them is the primary, or is awaited for ever. */
export function firstNeeded(service: Service): number {
  const awaiting = awaitingOf(service)
  return awaiting?.awaits === 'first' && awaiting.fallBack === undefined ? awaiting.acks : 0
}

/** Whether a service takes writes without these members, given by their places, once any fall-back is over. */
export function keepsWriting(service: Service, isLost: (member: number) => boolean): boolean {
  const awaiting = awaitingOf(service)
  if (awaiting === null) return true
  const lost = Array.from({ length: awaiting.copies }, (_, m) => m).filter(isLost)
  return awaiting.copies - lost.length >= awaiting.minAcks && lost.every(m => m >= firstNeeded(service))
}

/** The mean time for which a member that returns copies data. Only a standby has one. */
export function resyncOf(service: Service): number {
  const standby = standbyOf(service)
  return standby === null ? 0 : mean(standby.resync)
}
