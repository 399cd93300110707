/** Further members of a service that holds data help only if a failover or a quorum keeps that data in one piece. */
import { isProtocol } from './service-shape.js'
import type { Service } from './services.js'

/** Whether its members hold data; undefined if the file does not say. Only data has a backup. */
export const holdsData = ({ stateful, backup }: Service): boolean | undefined => stateful ?? (backup && true)

/** A set of pods has more slots than replicas. */
export const memberCountOf = ({ pods, members }: Service): number => pods?.replicas ?? members.length

/** Whether any of its members can replace another in no time, and no key says how they share data. */
export const hasBareMembers = ({ redundancy, replication, sharding, of }: Service): boolean =>
  !isProtocol(redundancy) && replication === undefined && sharding === undefined && of === undefined

/** Whether it needs a majority of at least three members, and can lose one of them. */
export function hasPlainQuorum(service: Service): boolean {
  const { redundancy } = service
  const count = memberCountOf(service)
  return !isProtocol(redundancy) && count >= 3 && 2 * redundancy.needs > count && redundancy.needs < count
}

/** Whether a service that holds data has gained spare members without a failover time or a quorum. */
export const gainsBareMembers = (after: Service, before: Service): boolean =>
  after.stateful === true &&
  hasBareMembers(after) &&
  !hasPlainQuorum(after) &&
  memberCountOf(after) > memberCountOf(before) &&
  !isProtocol(after.redundancy) &&
  after.redundancy.needs < memberCountOf(after)
