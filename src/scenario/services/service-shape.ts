/** The shapes of a service. `Service` is public and has a digest, so they are a view of it. */
import type { Replication } from './replication.js'
import type { NestedStandby, Redundancy, Service } from './services.js'
import type { Sharding } from './sharding.js'

export type ProtocolRedundancy = Exclude<Redundancy, { readonly kind: 'k-of-n' }>

/**
 * What decides whether a service is up. The reads of a replicated service have the shape of what they need, and
 * `replication` may add to any shape that has members.
 */
export type ServiceShape =
  /** It is up while its dependencies are. */
  | { readonly kind: 'no-nodes'; readonly needs: 0 }
  /** Any `needs` of its nodes are enough. */
  | { readonly kind: 'pool'; readonly needs: number }
  | { readonly kind: 'shards'; readonly sharding: Sharding }
  /** Any `needs` of these services are enough. */
  | { readonly kind: 'services'; readonly of: readonly number[]; readonly needs: number }
  /** One of these services serves at a time. */
  | {
      readonly kind: 'standby-of-services'
      readonly of: readonly number[]
      readonly needs: number
      readonly standby: NestedStandby
    }
  | { readonly kind: 'protocol'; readonly protocol: ProtocolRedundancy }

/** Whether the members exchange messages to decide who serves. Otherwise they are only counted. */
export const isProtocol = (redundancy: Redundancy): redundancy is ProtocolRedundancy => redundancy.kind !== 'k-of-n'

/** It makes an object, so the path of an event asks `isProtocol`. */
export function shapeOf({
  redundancy,
  of,
  standby,
  sharding,
}: Pick<Service, 'redundancy' | 'of' | 'standby' | 'sharding'>): ServiceShape {
  if (sharding !== undefined) return { kind: 'shards', sharding }
  if (isProtocol(redundancy)) return { kind: 'protocol', protocol: redundancy }
  const { needs } = redundancy
  if (of === undefined) return needs === 0 ? { kind: 'no-nodes', needs } : { kind: 'pool', needs }
  return standby === undefined ? { kind: 'services', of, needs } : { kind: 'standby-of-services', of, needs, standby }
}

/** Whether one member serves, or takes the writes. Otherwise all do, and the last writer wins. */
export const hasPrimary = ({ redundancy, standby }: Pick<Service, 'redundancy' | 'standby'>): boolean =>
  standby !== undefined || isProtocol(redundancy)

/** For code that only replicated services reach. */
export function replicationOf({ id, replication }: Pick<Service, 'id' | 'replication'>): Replication {
  if (replication === undefined) throw new Error(`service ${id} has no replication`)
  return replication
}
