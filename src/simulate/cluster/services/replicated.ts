import { followsReplication, limitsCandidates } from '../../../scenario/index.js'
import type { ChargeSets } from '../../tallies/index.js'
import type { MemberIndex, ServiceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'

declare module '../world/part.js' {
  interface Hooks {
    /** Something may have changed for service `s`, which has `replication`. Changes the causes of its own outage. */
    findStalls(world: World, s: ServiceIndex, outage: { sets: ChargeSets }): void
    /**
     * Follows `findStalls`, before the service's state has its new condition. `share` of the requests get past its
     * dependencies and errors.
     */
    replicationSettled(world: World, s: ServiceIndex, share: number): void
    /** Adds to `found` the mask of the members that may take over, of those that `m` reaches. -1 reaches all. */
    findCandidates(world: World, s: ServiceIndex, m: MemberIndex, found: number[]): void
    /** Adds to `found` the mask of the members that exchange writes with member `m`. */
    findPeers(world: World, s: ServiceIndex, m: MemberIndex, found: number[]): void
    /** Adds to `found` a number that is higher for a member with a newer copy. */
    findPosition(world: World, s: ServiceIndex, m: MemberIndex, found: number[]): void
    /** Adds to `found` the length of the resynchronisation that a member is in, or 0. */
    findCopyTime(world: World, s: ServiceIndex, m: MemberIndex, found: number[]): void
  }
}

/** The causes of a service's own outage, with the times in which its writes stall or are refused. */
export function withStalls(world: World, s: ServiceIndex, sets: ChargeSets): ChargeSets {
  const outage = { sets }
  world.hooks.findStalls?.(world, s, outage)
  return followsReplication(world.plan.scenario.services[s]) ? outage.sets : sets
}

/** What the part `data` knows about member `m` of a standby; null without `replication`. */
export function askData(
  world: World,
  hook: 'findCandidates' | 'findPeers' | 'findPosition' | 'findCopyTime',
  s: ServiceIndex,
  m: MemberIndex,
): number | null {
  const { replication } = world.plan.scenario.services[s]
  if (replication === undefined || replication.onlyObserves) return null
  if (hook === 'findCandidates' && !limitsCandidates(replication)) return null
  const found: number[] = []
  world.hooks[hook]?.(world, s, m, found)
  return found[0] ?? null
}
