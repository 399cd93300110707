/**
 * How the data of a service is divided among its members. Members are given by their places in the service. The
 * service's `redundancy.needs` is the number of members with which every placement is up.
 */
export interface Sharding {
  readonly shards: number
  readonly replicas: number
  /** Number of replicas that a shard needs. */
  readonly needs: number
  /** A shard has at most one replica in each domain of this kind. `domains` has the domain of each member. */
  readonly spread?: { readonly kind: string; readonly domains: readonly number[] }
  /** With `placement: fixed`, the disjoint sets of members that hold shards. Absent for `placement: random`. */
  readonly copysets?: readonly Copyset[]
}

/** Maximum of shards × replicas with random placement that a trial draws. */
export const MOST_DRAWN_REPLICAS = 20_000_000

/** Members that hold the replicas of the same shards. */
export interface Copyset {
  readonly members: readonly number[]
  readonly shards: number
}

/** The parts of a service that placement depends on. */
interface Holders {
  readonly members: readonly number[]
  readonly sharding?: Sharding
}

/** Whether each trial draws which members hold the shards of a service. */
export const hasRandomPlacement = ({ sharding }: Holders): boolean =>
  sharding !== undefined && sharding.copysets === undefined

/** Number of lost replicas that take a shard down. */
export const fatalLosses = ({ replicas, needs }: Sharding): number => replicas - needs + 1

/** Sets of members of which a shard may use one each: the domains of `spread`, or else the single members. */
export function placementUnits({ members, sharding }: Holders): number[][] {
  return [...Map.groupBy(members.keys(), m => sharding?.spread?.domains[m] ?? m).values()]
}
