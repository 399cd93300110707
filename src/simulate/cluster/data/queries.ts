/** What other parts ask about a service with `replication` and a primary. The answers hold between two events. */

import { replicationOf } from '../../../scenario/index.js'
import { bitCount, hasBit } from '../services/views.js'
import type { MemberIndex, ServiceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import type { PrimaryState, WriteRange } from './primary-state.js'

declare module '../world/part.js' {
  interface Hooks {
    /** The primary of service `s`, what it does with writes, the in-sync set or the streaming replicas changed. */
    replicasChanged(world: World, s: ServiceIndex): void
    /** The writes of a stretch are lost. One failover may lose several. */
    writesLost(world: World, s: ServiceIndex, stretch: WriteRange, cause: number): void
  }
}

export const primaryStateOf = (world: World, s: ServiceIndex): PrimaryState => world.state.data![s]!.withPrimary!

/** The member that takes writes, even if it stalls or refuses them; -1 if clients reach none. */
export function writerOf(world: World, s: ServiceIndex): MemberIndex {
  const { primary, mode } = primaryStateOf(world, s)
  return mode === 'absent' ? -1 : primary
}

/** Whether the in-sync set is below `min-acks`. */
export const refusesWrites = (world: World, s: ServiceIndex): boolean => primaryStateOf(world, s).mode === 'refuses'

/** A write is acknowledged when `count` of the replicas in the mask `among` have it. The primary is in neither. */
export function awaitedOf(world: World, s: ServiceIndex): { readonly among: number; readonly count: number } {
  const { acks, awaits, preset } = replicationOf(world.plan.scenario.services[s])
  const { inSync, primary } = primaryStateOf(world, s)
  let among = inSync & ~(1 << primary)
  // With too few replicas, MySQL waits for none.
  const count = bitCount(among) >= acks - 1 ? acks - 1 : preset === 'mysql' ? 0 : bitCount(among)
  if (awaits === 'first') while (bitCount(among) > count) among ^= 1 << (31 - Math.clz32(among))
  return { among, count }
}

/** Whether a replica gets each write after `lag`. Otherwise it gets none, and all at once when it has caught up. */
export const isStreaming = (world: World, s: ServiceIndex, m: MemberIndex): boolean =>
  hasBit(primaryStateOf(world, s).streaming, m)

/**
 * The time after which a member lacks the acknowledged writes, or `now` if it lacks none yet. Null for the primary and
 * for a streaming replica, which is only `lag` behind.
 */
export function behindSince(world: World, s: ServiceIndex, m: MemberIndex): number | null {
  const { primary, streaming, stretches, flow } = primaryStateOf(world, s)
  if (m === primary || hasBit(streaming, m)) return null
  return stretches.find(({ has }) => !hasBit(has, m))?.from ?? (flow.since < 0 ? world.now : flow.since)
}
