/** The round trips of writes between a primary and its replicas, with the delays and slow disks of the moment. */
import { type Distribution, mean, quantile } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import { SeedTree, sample } from '../../../base/random/index.js'
import type { Replication } from '../../../scenario/index.js'
import { slowness } from '../faults/slowness.js'
import { delayingFaults, linkFault } from '../network/cuts.js'
import { classBetween } from '../network/links.js'
import type { MemberIndex, NodeIndex, SourceIndex } from '../world/indices.js'
import { membersIn, type ReplicaSet } from './replica-set.js'

/** The nodes of the primary and of a replica. A service is represented by its first node; null if it has none. */
export function endsOf({ world, s, state }: ReplicaSet, m: MemberIndex): readonly [NodeIndex, NodeIndex] | null {
  const nodes = world.plan.replicaNodes![s]
  return nodes[m].length * nodes[state.primary].length === 0 ? null : [nodes[state.primary][0], nodes[m][0]]
}

/** The faults that make the round trip to a replica longer. */
export function slowingFaults(set: ReplicaSet, m: MemberIndex): SourceIndex[] {
  const { world, service } = set
  const [from, to] = endsOf(set, m) ?? []
  if (from === undefined || to === undefined) return []
  const slows = service.of === undefined ? world.state.nodes[to].slows : []
  return [...delayingFaults(world, from, to), ...delayingFaults(world, to, from), ...slows]
}

/** A time that is `factor` times a draw of `law`. */
interface Leg {
  readonly law: Distribution
  readonly factor: number
}

/** The times that add up to a round trip: those that faults leave alone or have slowed, and those that they add. */
function legsTo(set: ReplicaSet, m: MemberIndex): { readonly usual: Leg[]; readonly added: Leg[] } {
  const { world, service, replication } = set
  const leg = (distribution: Distribution, factor = 1): Leg => ({ law: distribution, factor })
  const [from, to] = endsOf(set, m) ?? []
  if (from === undefined || to === undefined) return { usual: [leg(replication.lag)], added: [] }
  const { network, nodes } = world.plan.scenario
  const way = leg(network.classes[classBetween(world.plan, from, to)].latency)
  const sync = leg(nodes[to].disk.sync, service.of === undefined ? slowness(world, to) : 1)
  const delays = [...delayingFaults(world, from, to), ...delayingFaults(world, to, from)]
  return { usual: [leg(replication.lag), way, way, sync], added: delays.map(f => leg(linkFault(world, f).delay!)) }
}

/** The usual round trip to a replica with the least that faults add to it; 0 if none does. */
export function slowedTrip(set: ReplicaSet, m: MemberIndex): number {
  if (slowingFaults(set, m).length === 0) return 0
  const { usual, added } = legsTo(set, m)
  const timeOf = (legs: readonly Leg[], p: number): number => sum(legs.map(one => one.factor * quantile(one.law, p)))
  return timeOf(usual, 0.5) + timeOf(added, 0)
}

const samples = 4096

/** The means that were computed for a block. They are pure functions of their keys. */
const known = new WeakMap<Replication, Map<string, number>>()

/** The mean time until `count` of the `replicas` have answered a write: its lag, both ways, and their disks. */
export function meanWait(set: ReplicaSet, replicas: number, count: number): number {
  if (count === 0) return 0
  const { world, replication } = set
  const members = membersIn(replicas)
  const key = `${count}:${members.map(m => nameOfTrip(set, m)).join(';')}`
  if (!known.has(replication)) known.set(replication, new Map())
  const means = known.get(replication)!
  if (!means.has(key)) {
    const trips = members.map(m => legsTo(set, m)).map(({ usual, added }) => [...usual, ...added])
    means.set(key, Math.min(world.plan.to, meanOfRank(trips, count)))
  }
  return means.get(key)!
}

/** Equal trips have the same name. */
function nameOfTrip(set: ReplicaSet, m: MemberIndex): string {
  const { plan } = set.world
  const ends = endsOf(set, m)
  return ends === null
    ? ''
    : `${plan.scenario.nodes[ends[1]].group},${classBetween(plan, ...ends)},${slowingFaults(set, m)}`
}

/** The mean of the `rank`-th shortest trip. Of several trips it is estimated, from the same draws in every trial. */
function meanOfRank(trips: readonly (readonly Leg[])[], rank: number): number {
  if (trips.length === 1)
    return trips[0].reduce((time, { law: distribution, factor }) => time + factor * mean(distribution), 0)
  const stream = new SeedTree('replication').stream('wait')
  let total = 0
  for (let i = 0; i < samples; i++) {
    const times = trips.map(legs =>
      legs.reduce((time, { law: distribution, factor }) => time + factor * sample(distribution, stream), 0),
    )
    total += times.sort((a, b) => a - b)[rank - 1]
  }
  return total / samples
}
