/** How the caches of members gain keys from their fetches and from replicas, and how they lose them. */
import { copiesCache, isCacheAside } from '../../../scenario/index.js'
import { blockersOf, isLive } from '../fleet/nodes.js'
import { memberOn, nodeOf, servicesOn } from '../fleet/placement.js'
import { areLinked } from '../network/cuts.js'
import type { MemberIndex, NodeIndex, ServiceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { copyOfCache, emptyCache, lookUp } from './member-cache.js'
import type { CacheMiss, PoolState, RequestState } from './state.js'

export const keysHeld = ({ members }: PoolState): number =>
  members.reduce((all, { cache }) => all + (cache?.names.length ?? 0), 0)

/**
 * Where the fallback of a failed request will store its key; null if it did not go to a cache. An open breaker would
 * reject that write too. Without a healthy member to ask, the first one stands for the one that returns.
 */
export function findUnansweredCache({ plan }: World, request: RequestState, error: string): CacheMiss | null {
  const workload = plan.scenario.workloads[request.workload]
  if (error === 'circuit-open') return null
  if (workload.forwards !== undefined) return request.miss ?? null
  if (!isCacheAside(workload, plan.scenario.services[workload.service])) return null
  return { service: workload.service, member: Math.max(0, request.last), key: request.key }
}

/** Stores a key that node `from` has fetched, in the member that missed it and in its replicas. */
export function storeKey(world: World, { service: s, member, key }: CacheMiss, from: NodeIndex): void {
  const service = world.plan.scenario.services[s]
  const pool = world.state.pools[s]
  const node = nodeOf(world, s, member)
  if (!canExchange(world, from, node)) return
  for (const m of copiesCache(service) ? service.members.keys() : [member]) {
    if (canExchange(world, node, nodeOf(world, s, m)))
      lookUp((pool.members[m].cache ??= emptyCache()), key, service.cache!.entries)
  }
  if (pool.keyLoss !== undefined && keysHeld(pool) >= pool.keyLoss.heldBefore) delete pool.keyLoss
}

const canExchange = (world: World, from: NodeIndex, to: NodeIndex): boolean =>
  from === to || (isLive(world, to) && areLinked(world, from, to))

/** Empties the cache of a member that has stopped, and remembers the causes until as many keys are back. */
export function loseKeys(world: World, s: ServiceIndex, member: MemberIndex): void {
  const pool = world.state.pools[s]
  const causes = blockersOf(world, nodeOf(world, s, member))
  const heldBefore = Math.max(keysHeld(pool), pool.keyLoss?.heldBefore ?? 0)
  if (causes.length > 0 && pool.members[member].cache!.names.length > 0) pool.keyLoss = { causes, heldBefore }
  pool.members[member].cache = emptyCache()
}

/** A replica that starts gets the keys of its primary, or of any member if none leads. A primary that returns stays empty. */
export function copyKeys(world: World, node: NodeIndex): void {
  for (const s of servicesOn(world, node)) {
    const service = world.plan.scenario.services[s]
    if (!copiesCache(service)) continue
    const { members } = world.state.pools[s]
    const { leader } = world.state.services[s]
    const isSource = (n: NodeIndex, m: MemberIndex): boolean =>
      n !== node && (leader < 0 || m === leader) && canExchange(world, node, n)
    const cache = members[service.members.findIndex(isSource)]?.cache
    if (cache !== undefined) members[memberOn(world, s, node)].cache = copyOfCache(cache)
  }
}
