/** The members of a service with a primary as they truly are, whether they are nodes or services. */
import { traitsFor } from '../../../algorithms/protocols/index.js'
import { failoverLossOf } from '../../../algorithms/quorum/index.js'
import type { Stream } from '../../../base/random/index.js'
import {
  failoverRulesOf,
  LOG_PROTOCOLS,
  nodesByMember,
  type Replication,
  replicationOf,
  type Service,
} from '../../../scenario/index.js'
import { ascending, type ChargeSets, conjunction, type ReplicationTally } from '../../tallies/index.js'
import { blockersOf } from '../fleet/nodes.js'
import { areLinked, cuttingFaults, separatorsOf } from '../network/cuts.js'
import { chargeFor } from '../services/charges.js'
import { statusesOf } from '../services/protocol-service.js'
import { hasBit, type View, viewOf } from '../services/views.js'
import type { MemberIndex, NodeIndex, ServiceIndex } from '../world/indices.js'
import type { Plan } from '../world/plan.js'
import type { World } from '../world/world.js'
import type { PrimaryState } from './primary-state.js'

declare module '../world/plan.js' {
  interface Plan {
    /** The nodes of each member, for each service with `replication` and a primary. Absent if none has a block. */
    readonly replicaNodes?: readonly (readonly (readonly NodeIndex[])[])[]
  }
}

export const replicaNodesOf = ({ scenario: { services } }: Plan): Plan['replicaNodes'] =>
  services.map(({ replication }, s) => (replication === undefined ? [] : nodesByMember(services, s)))

/** A service with its settings and its state, during one event. The masks have only members that hold data. */
export interface ReplicaSet extends View {
  readonly world: World
  readonly s: ServiceIndex
  readonly service: Service
  readonly replication: Replication
  readonly state: PrimaryState
  readonly tally: ReplicationTally
  /** The members that are primaries or being promoted, and those that serve. A paused one stays among them. */
  readonly leading: number
  readonly serving: number
}

export function replicaSetOf(world: World, s: ServiceIndex): ReplicaSet {
  const service = world.plan.scenario.services[s]
  const { tally, withPrimary: state } = world.state.data![s]!
  const { holders } = state!
  const view = service.of === undefined ? viewOf(world, s) : viewOfServices(world, s, service.of)
  let leading = 0
  let serving = 0
  if (service.of === undefined) {
    const { roles } = traitsFor(service.redundancy)!
    for (const [m, status] of statusesOf(world, s, service).entries()) {
      if (status?.serving === true) serving |= 1 << m
      if (status !== null && (status.serving || roles.leading.includes(status.role))) leading |= 1 << m
    }
  } else {
    const { active, promoting } = world.state.services[s].standby!
    leading = (1 << active) & view.live
    serving = promoting ? 0 : leading
  }
  return {
    world,
    s,
    service,
    replication: replicationOf(service),
    state: state!,
    tally,
    live: view.live & holders,
    reachable: view.reachable & holders,
    peers: view.peers.map(mask => mask & holders),
    leading: leading & holders,
    serving: serving & holders,
  }
}

/** Two services exchange writes while any of their nodes exchange messages. */
function viewOfServices(world: World, s: ServiceIndex, members: readonly ServiceIndex[]): View {
  const nodes = world.plan.replicaNodes![s]
  const live = maskOf(members.length, m => world.state.services[members[m]].up)
  const exchange = (a: MemberIndex, b: MemberIndex): boolean =>
    a === b ||
    world.state.networkFaults.length === 0 ||
    nodes[a].length * nodes[b].length === 0 ||
    nodes[a].some(from => nodes[b].some(to => areLinked(world, from, to)))
  const peers = members.map((_, a) => (hasBit(live, a) ? live & maskOf(members.length, b => exchange(a, b)) : 0))
  return { live, reachable: live, peers }
}

export function maskOf(members: number, isIn: (m: MemberIndex) => boolean): number {
  let mask = 0
  for (let m = 0; m < members; m++) if (isIn(m)) mask |= 1 << m
  return mask
}

export function membersIn(mask: number): MemberIndex[] {
  const members: MemberIndex[] = []
  for (let m = 0; mask >>> m !== 0; m++) if (hasBit(mask, m)) members.push(m)
  return members
}

/** The faults that keep member `m` from running, or from exchanging messages with `peer`. -1 stands for the clients. */
export function faultsOf(set: ReplicaSet, m: MemberIndex, peer: MemberIndex): ChargeSets {
  const { world, s, service } = set
  const nodes = world.plan.replicaNodes![s]
  const others = peer < 0 || world.state.networkFaults.length === 0 ? [] : nodes[peer]
  const cutting = others.flatMap(b => nodes[m].flatMap(a => cuttingFaults(world, a, b)))
  const setsOf = (sources: number[]): ChargeSets =>
    sources.length === 0 ? [] : [ascending(sources).map(source => chargeFor(world, source))]
  if (service.of !== undefined) return conjunction(world.state.services[service.of[m]].charges, setsOf(cutting))
  const [n] = nodes[m]
  return setsOf([
    ...blockersOf(world, n),
    ...(peer < 0 ? separatorsOf(world, n) : [...cutting, ...diskStallsOf(set, m)]),
  ])
}

/** The faults for which a replica cannot acknowledge, because its disk does not sync. Only awaited ones must. */
export const diskStallsOf = ({ world, service, replication, state }: ReplicaSet, m: MemberIndex): readonly number[] =>
  service.of !== undefined || replication.acks === 1 || m === state.primary
    ? []
    : world.state.nodes[service.members[m]].stalls

/** The first of these causes, or -1. */
export const causeOf = (sets: ChargeSets): number => sets[0]?.[0].cause ?? -1

export function nameOf({ world, service }: ReplicaSet, m: MemberIndex): string {
  return service.of === undefined
    ? world.endpointName(service.members[m])
    : world.plan.scenario.services[service.of[m]].id
}

export const streamOf = (set: ReplicaSet, m: MemberIndex, purpose: string): Stream =>
  set.world.streams.of('replication', set.service.id, nameOf(set, m), purpose)

/** Whether members choose their leader by votes on their logs, as Raft does. */
export const electsByVotes = ({ redundancy }: Service): boolean =>
  LOG_PROTOCOLS.includes(redundancy.kind) || (redundancy.kind === 'own' && traitsFor(redundancy)!.keepsLog)

/** Whether every member that takes writes has had to ask one with the last write. */
export const keepsWrites = ({ service }: ReplicaSet): boolean => failoverLossOf(failoverRulesOf(service)) === null
