/**
 * A cache begins as earlier requests would have left it, because an empty one can collapse without any
 * fault. It holds the most recent different keys. Requests are independent, so those can be drawn backwards in time.
 */
import { sum } from '../../../base/numerics/index.js'
import { SeedTree, type Stream } from '../../../base/random/index.js'
import {
  balancerInUse,
  calledBy,
  copiesCache,
  dividesKeys,
  findOwnPolicy,
  hasLeader,
  keySourcesOf,
  routesByShard,
  type Scenario,
  type Workload,
} from '../../../scenario/index.js'
import { blockersOf } from '../fleet/nodes.js'
import type { MemberIndex, ServiceIndex, WorkloadIndex } from '../world/indices.js'
import type { Plan } from '../world/plan.js'
import type { World } from '../world/world.js'
import { keysHeld } from './cache-keys.js'
import { readCookie } from './cookies.js'
import { followsKeys } from './first-members.js'
import { drawIndependentKey, numberOfKeys } from './keys.js'
import { emptyCache, inheritCache, lookUp, type MemberCache } from './member-cache.js'
import { askOf, hostOf } from './policy-host.js'
import { unionOf } from './request-causes.js'
import { routeOf } from './routes.js'
import { replicasByKey } from './shard-routing.js'

/** Limits the work where the last keys are very rare, or where the hash gives a member hardly any. */
const DRAWS_PER_ENTRY = 10

export function warmCaches(world: World): void {
  const { services, workloads } = world.plan.scenario
  const readers = [...workloads.keys()].filter(w => services[workloads[w].service].cache !== undefined)
  for (const s of new Set(readers.map(w => workloads[w].service))) {
    if (hasFailedFromStart(world.plan, s)) continue
    warmCache(
      world,
      s,
      readers.filter(w => workloads[w].service === s && workloads[w].rate > 0),
    )
  }
}

/**
 * Whether a service that fills this cache has a fault from the first moment of a trial. The file then shows no time in
 * which keys could be fetched, and a full cache would hide that fault.
 */
function hasFailedFromStart({ scenario, sources, from }: Plan, s: ServiceIndex): boolean {
  const fetchesFrom = calledBy(scenario, s).filter(other => other !== s)
  if (from > 0 || fetchesFrom.length === 0) return false
  return sources.some(({ times, services }) => times.includes(0) && services.some(one => fetchesFrom.includes(one)))
}

function warmCache(world: World, s: ServiceIndex, readers: readonly WorkloadIndex[]): void {
  const { scenario } = world.plan
  const service = scenario.services[s]
  const running = [...service.members.keys()].filter(m => world.state.nodes[service.members[m]].running)
  // Without `keys` no key recurs, or they come from a file.
  if (sourcesOfKeys(scenario, readers).every(({ keys }) => keys === undefined)) return
  const { leader } = world.state.services[s]
  const isReplay = scenario.traffic !== undefined
  // A standby that gets neither requests nor copies has no keys.
  const onlyLeader = running.filter(m => !isReplay || leader < 0 || m === leader).slice(0, 1)
  const holders = hasLeader(service) && !copiesCache(service) ? onlyLeader : running
  const pool = world.state.pools[s]
  if (holders.length > 0) {
    const cached = { s, readers, running: running.length, holders }
    // The shards of each trial are elsewhere, so their caches cannot be kept.
    const caches =
      isReplay && !routesByShard(service)
        ? cachesOfReplay(world, cached)
        : fillCaches(world, cached, world.streams.unkept('service', service.id, 'warm'))
    for (const [i, m] of holders.entries()) pool.members[m].cache = caches[i]
  }
  // A member that is down has lost its keys, and will return without them.
  const causes = isReplay ? unionOf(service.members.map(n => blockersOf(world, n))) : []
  if (causes.length > 0) pool.keyLoss = { causes, heldBefore: keysHeld(pool) + service.cache!.entries }
}

const sourcesOfKeys = (scenario: Scenario, readers: readonly WorkloadIndex[]): Workload[] =>
  [...new Set(readers.flatMap(w => keySourcesOf(scenario, w)))].map(w => scenario.workloads[w])

interface CachedService {
  readonly s: ServiceIndex
  readonly readers: readonly WorkloadIndex[]
  /** The number of members that run, and those of them that have keys. */
  readonly running: number
  readonly holders: readonly MemberIndex[]
}

/** A run of sampled traffic has hundreds of replays, so the caches of its last few conditions are kept. */
const MOST_KEPT = 6
const keptCaches = new WeakMap<Plan, Map<string, readonly MemberCache[]>>()

/** The keys depend on neither seed nor trial, so a replay is the same whichever ran before it. */
function cachesOfReplay(world: World, cached: CachedService): MemberCache[] {
  const { plan, state } = world
  const kept = keptCaches.get(plan) ?? new Map<string, readonly MemberCache[]>()
  keptCaches.set(plan, kept)
  const name = JSON.stringify([cached, state.pools[cached.s].members.map(({ eligible }) => eligible)])
  const caches = kept.get(name) ?? fillCaches(world, cached, new SeedTree('warm caches').stream())
  kept.delete(name)
  kept.set(name, caches)
  if (kept.size > MOST_KEPT) kept.delete(kept.keys().next().value!)
  return caches.map(inheritCache)
}

/** The cache of each holder. */
function fillCaches(world: World, { s, readers, running, holders }: CachedService, stream: Stream): MemberCache[] {
  const { scenario } = world.plan
  const service = scenario.services[s]
  const { entries } = service.cache!
  const sources = sourcesOfKeys(scenario, readers)
  const holdersOf = holdersByKey(world, s, readers[0], stream)
  const isDivided = holdersOf !== null
  const lists = service.members.map((): number[] => [])
  let room = entries * (isDivided ? running : 1)
  for (const key of recentKeys(sources, stream, DRAWS_PER_ENTRY * room)) {
    // Members that do not divide the keys all get the first list.
    for (const m of holdersOf?.(key) ?? [0]) {
      if (lists[m] === undefined || lists[m].length === entries) continue
      lists[m].push(key)
      room--
    }
    if (room <= 0) break
  }
  const unknown = shareOfNewVisitors(sources, isDivided || hasLeader(service) || copiesCache(service) ? 1 : running)
  return holders.map(m => {
    const cache = emptyCache()
    for (const key of lists[isDivided ? m : 0].toReversed())
      if (unknown === 0 || stream.unit() >= unknown) lookUp(cache, key, entries)
    return cache
  })
}

/** The members that get the requests for a key; null if all do. */
function holdersByKey(
  world: World,
  s: ServiceIndex,
  reader: WorkloadIndex,
  stream: Stream,
): ((key: number) => MemberIndex[]) | null {
  const service = world.plan.scenario.services[s]
  if (routesByShard(service)) return key => replicasByKey(world, s, key).slice(0, dividesKeys(service) ? 1 : undefined)
  if (copiesCache(service) || balancerInUse(service) === null) return null
  const memberOf = memberByKey(world, s, reader, stream)
  const isDivided = findOwnPolicy(service) === null ? dividesKeys(service) : followsKeys(memberOf)
  return isDivided ? key => [memberOf(key)] : null
}

/**
 * The share of the active visitors that one of n caches has not seen yet. A visitor leaves after a request with the chance p,
 * so it has made k requests with the chance p (1 − p)ᵏ. They all went to other caches with the chance (1 − 1/n)ᵏ. The sum over k is
 *
 *     p / (1 − (1 − p) (1 − 1/n))
 *
 * For example, with 10 requests for each visitor, one cache lacks 10% of them, and each of four lacks 31%.
 */
function shareOfNewVisitors(sources: readonly Workload[], caches: number): number {
  const p = Math.max(...sources.map(({ keys }) => (keys?.kind === 'sessions' ? 1 / keys.requests : 0)))
  return p / (1 - (1 - p) * (1 - 1 / caches))
}

/** Different keys, the most recent first. Those that no draw gave follow by their numbers, which is by their frequency. */
function* recentKeys(sources: readonly Workload[], stream: Stream, draws: number): Generator<number> {
  const count = Math.max(...sources.map(({ keys }) => numberOfKeys(keys)))
  const totalRate = sum(sources.map(({ rate }) => rate))
  const seen = new Set<number>()
  // Equally frequent keys are interchangeable, so any order of them is as likely as a drawn one.
  const areAllEqual = sources.every(({ keys }) => keys?.kind === 'uniform' && keys.count === count)
  for (let i = 0; !areAllEqual && i < draws && seen.size < count; i++) {
    let left = stream.unit() * totalRate
    const { keys } = sources.find(({ rate }) => (left -= rate) < 0) ?? sources[0]
    const key = drawIndependentKey(keys, stream)
    if (seen.has(key)) continue
    seen.add(key)
    yield key
  }
  for (let key = 0; key < Math.min(count, draws); key++) if (!seen.has(key)) yield key
}

/** Asks a new instance of the policy, so that the one of the trial keeps its state. */
function memberByKey(
  world: World,
  s: ServiceIndex,
  workload: WorkloadIndex,
  stream: Stream,
): (key: number) => MemberIndex {
  const { policy, config, isSticky } = hostOf(world, s)
  if (isSticky) return key => readCookie(world, routeOf(world, workload), key)
  const { nodes, services, traffic } = world.plan.scenario
  const state = policy.init(config)
  for (const [server, n] of services[s].members.entries()) {
    const { pod } = nodes[n]
    const isAbsent = traffic === undefined ? pod?.vacant : !world.state.pools[s].members[server].eligible
    if (isAbsent) policy.tell(config, state, { kind: 'down', server, now: 0, ...(pod && { membership: true }) })
  }
  return key => policy.pick(config, state, askOf(world, { id: 1, tried: [], key, workload, call: null }), stream).server
}
