import { tokenOf } from '../../../base/random/index.js'
import { fatalLosses, type Service, type Sharding } from '../../../scenario/index.js'
import { type Charge, type ChargeSets, kOfN } from '../../tallies/index.js'
import { memberOn, nodesOf } from '../fleet/placement.js'
import type { MemberIndex, NodeIndex, ServiceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { chargeFor, type OwnCondition } from './charges.js'
import { blockingFaults } from './component-service.js'
import { drawPlacement, type ShardPlacement } from './shard-placement.js'

declare module '../world/state.js' {
  interface Tools {
    /** By service. A placement is drawn when it first matters, and again after a snapshot is restored. */
    readonly placements: (Placed | undefined)[]
  }
}

/** A placement with the losses in it. They follow from the members that serve, so snapshots need not have them. */
export interface Placed extends ShardPlacement {
  readonly fatal: number
  /** The number of lost replicas of each copyset. */
  readonly losses: Uint8Array
  /** The copysets that hold shards and lack the replicas they need. */
  readonly down: Set<number>
}

export function placementOf(world: World, s: ServiceIndex): Placed {
  const known = world.tools.placements[s]
  if (known !== undefined) return known
  const service = world.plan.scenario.services[s]
  const written = world.plan.scenario.services[service.readsOf ?? s]
  const placement = drawPlacement(written, world.streams.unkept('service', written.id, 'placement'))
  const placed = withoutLosses(placement, service.sharding!)
  for (const [m, n] of nodesOf(world, s).entries()) if (!world.state.nodes[n].serving) countLoss(placed, m, 1)
  return (world.tools.placements[s] = placed)
}

export function withoutLosses({ members, shared, starts, copysets }: ShardPlacement, sharding: Sharding): Placed {
  const losses = new Uint8Array(members.length / sharding.replicas)
  return { members, shared, starts, copysets, fatal: fatalLosses(sharding), losses, down: new Set() }
}

/** @param change 1 if the member is lost, and -1 if it returns */
export function countLoss(
  { starts, copysets, shared, fatal, losses, down }: Placed,
  m: MemberIndex,
  change: number,
): void {
  const edge = change > 0 ? fatal : fatal - 1
  for (let at = starts[m], end = starts[m + 1]; at < end; at++) {
    const copyset = copysets[at]
    losses[copyset] += change
    if (losses[copyset] !== edge) continue
    if (change < 0) down.delete(copyset)
    else if (shared?.shards[copyset] !== 0) down.add(copyset)
  }
}

/** Records that a node of a service began or ceased to serve. */
export function noteReplicas(world: World, s: ServiceIndex, n: NodeIndex): void {
  const placed = world.tools.placements[s]
  if (placed !== undefined) countLoss(placed, memberOn(world, s, n), world.state.nodes[n].serving ? -1 : 1)
}

/** Returns the condition of a service that is up while each of its shards has the replicas that it needs. */
export function shardedCondition(
  world: World,
  s: ServiceIndex,
  { members }: Service,
  sharding: Sharding,
): OwnCondition {
  const mayBeDown = members.length - world.state.services[s].servingMembers >= fatalLosses(sharding)
  if (!mayBeDown || placementOf(world, s).down.size === 0) {
    tallyShards(world, s, 0)
    return { up: true, sets: [] }
  }
  const placed = placementOf(world, s)
  let shards = 0
  for (const copyset of placed.down) shards += placed.shared?.shards[copyset] ?? 1
  tallyShards(world, s, shards / sharding.shards)
  return { up: false, sets: causesOf(world, s, placed, sharding.replicas) }
}

/** Returns those of the lost members that hold a shard which is down without them. */
export function membersOfShardsDown(world: World, s: ServiceIndex, lost: readonly MemberIndex[]): MemberIndex[] {
  const placed = withoutLosses(placementOf(world, s), world.plan.scenario.services[s].sharding!)
  const { starts, copysets, down } = placed
  for (const m of lost) countLoss(placed, m, 1)
  return lost.filter(m => copysets.subarray(starts[m], starts[m + 1]).some(copyset => down.has(copyset)))
}

/** With more unlike copysets down, enumerating the minimal sets of faults would take most of a run. */
const MOST_ENUMERATED = 3

/** Every copyset must return. Those whose replicas are lost to the same faults return together, and count once. */
function causesOf(world: World, s: ServiceIndex, { members, fatal, down }: Placed, replicas: number): ChargeSets {
  const nodes = nodesOf(world, s)
  const known = new Map<MemberIndex, Loss>()
  const lossOf = (m: MemberIndex): Loss => {
    if (!known.has(m)) {
      const faults = blockingFaults(world, nodes[m])
      // The sum is mixed again, so that a copyset's sum tells which faults struck the same member.
      const token = tokenOf(faults.reduce((sum, fault) => sum + tokenOf(fault), 0) % 2 ** 30)
      known.set(m, { token, charges: faults.map(fault => chargeFor(world, fault)) })
    }
    return known.get(m)!
  }
  const parts = new Map<number, ChargeSets>()
  const lost: Loss[] = []
  // The order must not depend on the history, which a restored world lacks.
  for (const copyset of [...down].sort((a, b) => a - b)) {
    let key = 0
    let count = 0
    for (let at = copyset * replicas; at < (copyset + 1) * replicas; at++) {
      if (world.state.nodes[nodes[members[at]]].serving) continue
      lost[count] = lossOf(members[at])
      key += lost[count++].token
    }
    if (!parts.has(key)) parts.set(key, repairsOf(lost.slice(0, count), fatal))
  }
  const all = [...parts.values()]
  return all.length === 1 ? all[0] : kOfN(all.length, all, all.length > MOST_ENUMERATED)
}

/** The faults that keep a member from serving. */
interface Loss {
  readonly token: number
  readonly charges: readonly Charge[]
}

/** Returns the minimal sets of faults whose end brings a copyset back. */
function repairsOf(lost: readonly Loss[], fatal: number): ChargeSets {
  const sets = lost.map(({ charges }) => charges)
  // Most often each replica has a fault of its own, and any one repair is enough.
  const areApart = sets.every(set => set.length === 1) && new Set(sets.map(set => set[0].cause)).size === sets.length
  if (areApart && lost.length === fatal) return sets.sort((a, b) => a[0].cause - b[0].cause)
  return kOfN(
    lost.length - fatal + 1,
    sets.map(set => [set]),
  )
}

/** Records that this share of a service's shards is down from now on. */
export function tallyShards(world: World, s: ServiceIndex, share: number, at = world.now): void {
  const tally = world.state.services[s].shards
  if (tally === undefined || tally.share === share) return
  const now = Math.max(at, world.plan.from)
  tally.downtime += tally.share * (now - tally.since)
  tally.share = share
  tally.since = now
}

/** Whether the shard of a request's key is down. */
export function isShardDown(world: World, s: ServiceIndex, sharding: Sharding, key: number | string): boolean {
  if (world.state.services[s].ownUp) return false
  const placed = placementOf(world, s)
  return placed.down.has(copysetOfKey(placed, sharding, key))
}

/** The members that hold the shard of a request's key. */
export function replicasOfKey(world: World, s: ServiceIndex, sharding: Sharding, key: number | string): MemberIndex[] {
  const placed = placementOf(world, s)
  const first = copysetOfKey(placed, sharding, key) * sharding.replicas
  return [...placed.members.subarray(first, first + sharding.replicas)]
}

function copysetOfKey({ shared }: Placed, sharding: Sharding, key: number | string): number {
  const shard = shardOfKey(sharding, key)
  return shared?.copysetOf[shard] ?? shard
}

export const shardOfKey = ({ shards }: Sharding, key: number | string): number => tokenOf(numberOfKey(key)) % shards

export const numberOfKey = (key: number | string): number =>
  typeof key === 'number' ? key : [...key].reduce((h, c) => Math.imul(h, 31) + c.codePointAt(0)!, 0)
