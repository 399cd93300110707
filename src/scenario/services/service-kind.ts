import { builtIn, traitsFor } from '../../algorithms/protocols/index.js'
import { membersOf } from '../../algorithms/quorum/index.js'
import type { ServiceLayout } from '../../results/index.js'
import type { Service } from '../scenario.js'
import { firstQuorums } from './service-quorums.js'
import { shapeOf } from './service-shape.js'

/** Whether a service has neither `on` nor `of`. */
export const hasNoNodes = (service: Pick<Service, 'redundancy' | 'of'>): boolean => shapeOf(service).kind === 'no-nodes'

const counted = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`

/** The kind of a service in words, such as `5 of 6` or `raft of 3`, and as data. */
export function describeService(service: Service): { readonly kind: string; readonly layout?: ServiceLayout } {
  if (service.readsFrom !== undefined)
    return { kind: service.readsFrom === 'primary' ? 'from the primary' : 'from any replica' }
  const layout = findLayout(service)
  if (layout === null)
    return { kind: service.provider !== undefined ? 'provider' : service.dependsOn.length > 0 ? 'route' : 'no nodes' }
  const { needs, protocol, count, ofServices, shards } = layout
  const ofShards = shards === undefined ? '' : `, ${counted(shards, 'shard')}`
  return { kind: `${needs ?? protocol} of ${ofServices ? counted(count, 'service') : count}${ofShards}`, layout }
}

function findLayout(service: Service): ServiceLayout | null {
  const { members, pods, replacement, replication } = service
  const shape = shapeOf(service)
  switch (shape.kind) {
    case 'no-nodes':
      return null
    case 'pool':
      return { needs: shape.needs, count: pods?.replicas ?? members.length }
    case 'shards':
      return { needs: shape.sharding.needs, count: shape.sharding.replicas, shards: shape.sharding.shards }
    case 'services':
      return { needs: shape.needs, count: shape.of.length, ofServices: true }
    case 'standby-of-services':
      return { protocol: builtIn.standby.title, count: shape.of.length, ofServices: true }
    case 'protocol': {
      const { protocol } = shape
      const name = replication?.preset ?? (protocol.kind === 'own' ? protocol.name : builtIn[protocol.kind].title)
      const voters = replacement && firstQuorums(service)?.commit
      return { protocol: name, count: (voters ? membersOf(voters) : members).length }
    }
  }
}

/** Term, ballot, epoch or view; empty without a protocol. */
export function roundOf({ redundancy }: Pick<Service, 'redundancy'>): string {
  return traitsFor(redundancy)?.round ?? ''
}
