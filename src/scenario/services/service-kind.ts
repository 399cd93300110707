import { builtIn, traitsFor } from '../../algorithms/protocols/index.js'
import { membersOf } from '../../algorithms/quorum/index.js'
import type { Service } from '../scenario.js'
import { firstQuorums } from './service-quorums.js'

/** Whether a service has neither `on` nor `of`. */
export const hasNoNodes = ({ redundancy, of }: Pick<Service, 'redundancy' | 'of'>): boolean =>
  of === undefined && redundancy.kind === 'k-of-n' && redundancy.needs === 0

/** The readable kind of a service: `5 of 6`, `raft of 3`. */
export function kindOf({
  redundancy,
  members,
  pods,
  replacement,
  sharding,
  of: services,
  standby,
  replication,
  readsFrom,
}: Pick<
  Service,
  'redundancy' | 'members' | 'pods' | 'replacement' | 'sharding' | 'of' | 'standby' | 'replication' | 'readsFrom'
>): string {
  if (readsFrom !== undefined) return readsFrom === 'primary' ? 'from the primary' : 'from any replica'
  if (services !== undefined && redundancy.kind === 'k-of-n') {
    const needs = standby === undefined ? redundancy.needs : builtIn.standby.title
    return `${needs} of ${services.length} ${services.length === 1 ? 'service' : 'services'}`
  }
  if (sharding !== undefined)
    return `${sharding.needs} of ${sharding.replicas}, ${sharding.shards} ${sharding.shards === 1 ? 'shard' : 'shards'}`
  const voters = replacement && firstQuorums({ redundancy, members })?.commit
  const of = `of ${(voters ? membersOf(voters) : members).length}`
  if (hasNoNodes({ redundancy })) return 'no nodes'
  if (redundancy.kind === 'k-of-n') return `${redundancy.needs} of ${pods?.replicas ?? members.length}`
  if (replication?.preset !== undefined) return `${replication.preset} ${of}`
  return `${redundancy.kind === 'own' ? redundancy.name : builtIn[redundancy.kind].title} ${of}`
}

/** Term, ballot, epoch or view; empty without a protocol. */
export function roundOf({ redundancy }: Pick<Service, 'redundancy'>): string {
  return traitsFor(redundancy)?.round ?? ''
}
