/** A service without a primary is up while each shard has a coordinator that reaches the clients and enough replicas. */
import { isProtocol, needsDisks, onlyIsolates, replicasNeeded, type Service } from '../../../scenario/index.js'
import { ascending, type ChargeSets, conjunction } from '../../tallies/index.js'
import { blockersOf } from '../fleet/nodes.js'
import { nodesOf } from '../fleet/placement.js'
import { cuts, linkFault } from '../network/cuts.js'
import type { MemberIndex, NodeIndex, ServiceIndex, SourceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { chargeFor, type OwnCondition } from './charges.js'
import { componentCondition } from './component-service.js'
import { minimalSets } from './minimal-sets.js'
import { placementOf, tallyShards } from './sharded-service.js'
import { noFaults } from './views.js'

/** The faults for which a member cannot confirm a write. Reads need no sync. */
export function stallsOf(world: World, service: Service, n: NodeIndex): readonly SourceIndex[] {
  const { stalls } = world.state.nodes[n]
  return stalls.length === 0 || needsDisks(service) || (service.replication?.acks ?? 1) > 1 ? stalls : []
}

/** Null if counting the members that serve gives the same. */
export function coordinatedCondition(world: World, s: ServiceIndex, service: Service): OwnCondition | null {
  const nodes = nodesOf(world, s)
  const isStalled = nodes.some(n => stallsOf(world, service, n).length > 0)
  // Shards that need one replica come here for their stalls, so that those count in `shards-down`.
  const needed = replicasNeeded(world.plan.scenario, s) ?? (isStalled ? service.sharding?.needs : undefined)
  if (needed === undefined) return null
  const cutting = world.state.networkFaults.filter(
    source => linkFault(world, source).loss === 1 && world.plan.sources[source].services.includes(s),
  )
  const isUsual = cutting.every(source => onlyIsolates(nodes, (a, b) => cuts(world, source, a, b)))
  if (isUsual && !isStalled) return null
  const sets = withoutCoordinator(world, s, service, needed, cutting)
  const { redundancy, sharding } = service
  // A higher `needs` is there for the load.
  const needsMore = sharding === undefined && !isProtocol(redundancy) && redundancy.needs > needed
  const counted = needsMore ? componentCondition(world, s, service).sets : []
  const all = sets.length === 0 ? counted : counted.length === 0 ? sets : conjunction(sets, counted)
  return { up: all.length === 0, sets: all }
}

function withoutCoordinator(
  world: World,
  s: ServiceIndex,
  service: Service,
  needed: number,
  cutting: readonly SourceIndex[],
): ChargeSets {
  const nodes = nodesOf(world, s)
  const { sharding } = service
  const blockers = nodes.map(n => [...blockersOf(world, n), ...stallsOf(world, service, n)])
  // Members on the same side of each cut and with the same faults can stand in for each other.
  const sidesOf = (m: MemberIndex): number[] => cutting.map(source => linkFault(world, source).sides[nodes[m] + 1])
  const kinds = [...Map.groupBy(nodes.keys(), m => `${sidesOf(m)} ${blockers[m]}`).values()]
  const isUp = (replicas: readonly MemberIndex[], without: ReadonlySet<number>): boolean => {
    const runs = (m: MemberIndex): boolean => blockers[m].every(source => without.has(source))
    const exchange = (a: number, b: number): boolean =>
      a === b ||
      cutting.every(source => without.has(source) || !(cuts(world, source, a, b) || cuts(world, source, b, a)))
    const running = replicas.filter(runs)
    const others = needed > 1 ? kinds.map(([m]) => m).filter(runs) : []
    return [...running, ...others].some(
      c => exchange(-1, nodes[c]) && running.filter(m => exchange(nodes[c], nodes[m])).length >= needed,
    )
  }
  const copysets =
    sharding === undefined ? [{ replicas: [...nodes.keys()], shards: 1 }] : unlikeCopysets(world, s, kinds)
  const down = copysets.filter(({ replicas }) => !isUp(replicas, noFaults))
  tallyShards(world, s, down.reduce((sum, { shards }) => sum + shards, 0) / (sharding?.shards ?? 1))
  if (down.length === 0) return []
  const faults = ascending([...cutting, ...blockers.flat()])
  const repairs = minimalSets(faults, without => down.every(({ replicas }) => isUp(replicas, without)))
  return repairs.map(set => set.map(source => chargeFor(world, source)))
}

interface Copyset {
  readonly replicas: readonly MemberIndex[]
  shards: number
}

/** One copyset for each combination of kinds of members, with the shards of all that are like it. */
function unlikeCopysets(world: World, s: ServiceIndex, kinds: readonly (readonly MemberIndex[])[]): Copyset[] {
  const { members, shared } = placementOf(world, s)
  const size = world.plan.scenario.services[s].sharding!.replicas
  const kindOf = new Map(kinds.flatMap((alike, kind) => alike.map(m => [m, kind] as const)))
  const found = new Map<string, Copyset>()
  for (let copyset = 0; copyset * size < members.length; copyset++) {
    const replicas = members.subarray(copyset * size, (copyset + 1) * size)
    const shards = shared?.shards[copyset] ?? 1
    if (shards === 0) continue
    const key = replicas
      .map(m => kindOf.get(m)!)
      .sort((a, b) => a - b)
      .join()
    if (!found.has(key)) found.set(key, { replicas: [...replicas], shards: 0 })
    found.get(key)!.shards += shards
  }
  return [...found.values()]
}
