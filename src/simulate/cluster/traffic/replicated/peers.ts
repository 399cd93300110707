/** The members of a service with `replication` as their requests meet them, whether they are nodes or services. */
import { type Stream, sample } from '../../../../base/random/index.js'
import {
  hasPrimary,
  RETRANSMISSION,
  type Replication,
  replicationOf,
  type Service,
} from '../../../../scenario/index.js'
import { slowness } from '../../faults/slowness.js'
import { blockersOf, isLive } from '../../fleet/nodes.js'
import { areLinked, cuttingFaults, isCut } from '../../network/cuts.js'
import { drawTravel, isDropped } from '../../network/sending.js'
import type { MemberIndex, NodeIndex, ServiceIndex, SourceIndex } from '../../world/indices.js'
import type { World } from '../../world/world.js'
import type { Store } from './state.js'

declare module '../../world/state.js' {
  interface Tools {
    /** For each service; absent before the first use. */
    readonly peers: (Peers | undefined)[]
  }
}

/** The settings, state and streams of one service, looked up once. */
export interface Peers {
  readonly world: World
  readonly s: ServiceIndex
  readonly service: Service
  readonly replication: Replication
  readonly hasPrimary: boolean
  readonly store: Store
  /** The members that hold data. */
  readonly holders: readonly MemberIndex[]
  /** By member. A service is represented by its first node, or by -1 if it has none. */
  readonly nodes: readonly NodeIndex[]
  readonly delays: Stream
  readonly choices: Stream
}

export const peersOf = (world: World, s: ServiceIndex): Peers => (world.tools.peers[s] ??= newPeers(world, s))

function newPeers(world: World, s: ServiceIndex): Peers {
  const service = world.plan.scenario.services[s]
  const replication = replicationOf(service)
  const nodes = service.of?.map((_, m) => world.plan.replicaNodes![s][m][0] ?? -1) ?? service.members
  return {
    world,
    s,
    service,
    replication,
    hasPrimary: hasPrimary(service),
    store: world.state.stores![s]!,
    nodes,
    holders: [...nodes.keys()].slice(0, service.sharding === undefined ? replication.copies : nodes.length),
    delays: world.streams.of('replicated-requests', service.id, 'delays'),
    choices: world.streams.of('replicated-requests', service.id, 'choices'),
  }
}

export const isRunning = ({ world, service, nodes }: Peers, m: MemberIndex): boolean =>
  service.of === undefined ? isLive(world, nodes[m]) : world.state.services[service.of[m]].up

/** Whether two members run and exchange messages in both directions. */
export function areConnected(peers: Peers, a: MemberIndex, b: MemberIndex): boolean {
  const { world, nodes } = peers
  if (!isRunning(peers, a) || !isRunning(peers, b)) return false
  return a === b || areLinked(world, nodes[a], nodes[b])
}

/** The network faults that cut two members off from each other. */
export const cutsBetween = ({ world, nodes }: Peers, a: MemberIndex, b: MemberIndex): SourceIndex[] =>
  cuttingFaults(world, nodes[a], nodes[b])

/** The faults that keep two nodes from exchanging messages. */
export const faultsBetween = (peers: Peers, a: MemberIndex, b: MemberIndex): number[] => [
  ...cutsBetween(peers, a, b),
  ...blockersOf(peers.world, peers.nodes[b]),
  ...blockersOf(peers.world, peers.nodes[a]),
]

/** The number of times that a member has stopped, and lost its open requests. */
export const incarnationOf = ({ world, service, nodes }: Peers, m: MemberIndex): number =>
  service.of === undefined ? world.state.nodes[nodes[m]].incarnation : 0

/** Draws the time of a message, or returns -1 if it is lost. A primary and its replicas send again what is lost. */
export function drawWay({ world, nodes, delays, hasPrimary }: Peers, a: MemberIndex, b: MemberIndex): number {
  const from = nodes[a]
  const to = nodes[b]
  if (from < 0 || to < 0) return 0
  let waited = 0
  while (waited <= world.plan.to && isDropped(world, from, to, delays)) {
    if (!hasPrimary) return -1
    // Two services exchange writes while any of their nodes do.
    if (isCut(world, from, to)) break
    waited = 2 * waited + RETRANSMISSION
  }
  return waited + drawTravel(world, from, to, delays)
}

/** Draws the time until a write is on the disk of a member. The syncs of its protocol are not delayed by it. */
export function drawSync({ world, nodes, delays }: Peers, m: MemberIndex): number {
  return nodes[m] < 0 ? 0 : sample(world.plan.scenario.nodes[nodes[m]].disk.sync, delays) * slowness(world, nodes[m])
}

export const isDiskStalled = ({ world, service, nodes }: Peers, m: MemberIndex): boolean =>
  service.of === undefined && world.state.nodes[nodes[m]].stalls.length > 0

/** Shuffles `count` of the members to the front of the list, and drops the others. */
export function drawAmong({ choices }: Peers, members: MemberIndex[], count: number): MemberIndex[] {
  for (let i = 0; i < count; i++) {
    const other = i + choices.below(members.length - i)
    ;[members[i], members[other]] = [members[other], members[i]]
  }
  return members.slice(0, count)
}
