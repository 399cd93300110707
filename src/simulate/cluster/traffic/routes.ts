import type { Stream } from '../../../base/random/index.js'
import {
  concurrencyOf,
  followsReplication,
  isProtocol,
  keepsLog,
  leaderAnswersAlone,
  type Service,
  type Workload,
} from '../../../scenario/index.js'
import { nodeOf } from '../fleet/placement.js'
import type { NodeState } from '../fleet/state.js'
import { linkIndex, linkOf } from '../network/links.js'
import type { LinkState } from '../network/state.js'
import type { MemberIndex, NodeIndex, ServiceIndex, WorkloadIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import type { ConnectionTable } from './connection-state.js'
import { clientsOf, memberAt, placeOf, workloadAt } from './place.js'
import { hostOf, type PolicyHost } from './policy-host.js'
import type { MemberState, PoolState, WorkloadState } from './state.js'
import { hasTasks } from './task.js'

declare module '../world/state.js' {
  interface Tools {
    /** The route of each workload, or null before its first use. */
    readonly routes: (Route | null)[]
  }
}

/**
 * The settings, state and streams that the requests of a workload use, looked up once. A route only refers to state, so
 * it is not part of a snapshot. It is made at its first use, because a restored world gets its streams after its tools.
 */
export interface Route {
  readonly w: WorkloadIndex
  readonly s: ServiceIndex
  readonly workload: Workload
  readonly service: Service
  readonly clients: WorkloadState
  readonly pool: PoolState
  /** Null where clients find the member themselves, and for a service without nodes. */
  readonly host: PolicyHost | null
  /** Null if the balancer picks a member for each request. */
  readonly connections: ConnectionTable | null
  readonly isReplicated: boolean
  /** Whether its requests go to the leader, which answers them without a log or replicas. */
  readonly goesToLeader: boolean
  /** Whether a member that runs may have to refuse a request, because of its role or for lack of a quorum. */
  readonly mayRefuse: boolean
  /** Whether a request may carry data to its member. */
  readonly hasTasks: boolean
  readonly gaps: Stream
  /** Null if neither the balancer nor the members use the key of a request. */
  readonly keys: Stream | null
  readonly demands: Stream
  /** By member, or null before the first use. */
  readonly targets: (RouteTarget | null)[]
  /** With `policy: nearest`: the members in groups of equal latency, by the domain of the caller. */
  readonly byLatency: Map<number | null, number[][]> | null
}

/** A member at the end of a route. */
export interface RouteTarget {
  readonly route: Route
  readonly member: MemberIndex
  readonly node: NodeIndex
  /** The result of `placeOf` for requests of clients. */
  readonly where: number
  /** Whether the member has speed 1, no warm-up, and no service time of its own. */
  readonly nominal: boolean
  /** The number of requests that the member works on at once. */
  readonly slots: number
  readonly machine: NodeState
  readonly backend: MemberState
  /** The links from and to the clients. */
  readonly inbound: LinkState
  readonly outbound: LinkState
}

export const routeOf = (world: World, w: WorkloadIndex): Route => world.tools.routes[w] ?? newRoute(world, w)

export const targetOf = (world: World, route: Route, member: MemberIndex): RouteTarget =>
  route.targets[member] ?? newTarget(world, route, member)

/** Returns the target of a number from `placeOf`. */
export function targetAt(world: World, where: number): RouteTarget {
  const known = world.tools.routes[workloadAt(where)]?.targets[memberAt(where)]
  return known ?? targetOf(world, routeOf(world, workloadAt(where)), memberAt(where))
}

function newRoute(world: World, w: WorkloadIndex): Route {
  const { plan, state, tools } = world
  const workload = plan.scenario.workloads[w]
  const s = workload.service
  const service = plan.scenario.services[s]
  const isReplicated = followsReplication(service)
  const goesToLeader = leaderAnswersAlone(service)
  const isDirect = isReplicated ? service.balancer === null : goesToLeader || keepsLog(service)
  const host = isDirect || service.members.length === 0 ? null : hostOf(world, s)
  const usesKeys =
    isReplicated ||
    host === null ||
    host.plain === null ||
    hasTasks(workload, service) ||
    service.sharding !== undefined
  return (tools.routes[w] = {
    w,
    s,
    workload,
    service,
    clients: state.workloads[w],
    pool: state.pools[s],
    host,
    connections: state.workloads[w].connections ?? null,
    isReplicated,
    goesToLeader,
    mayRefuse:
      service.needsMajority === true || (isProtocol(service.redundancy) && !isReplicated && !keepsLog(service)),
    hasTasks: hasTasks(workload, service),
    gaps: tools.draws.arrivals(w),
    keys: usesKeys ? tools.draws.keys(w) : null,
    demands: tools.draws.demands(w),
    targets: Array.from(service.members, () => null),
    byLatency: service.nearest ? new Map() : null,
  })
}

function newTarget(world: World, route: Route, member: MemberIndex): RouteTarget {
  const { s, w, pool, service } = route
  const node = nodeOf(world, s, member)
  const clients = clientsOf(world, w)
  return (route.targets[member] = {
    route,
    member,
    node,
    where: placeOf(-1, w, member),
    nominal: world.plan.scenario.nodes[node].speed === 1 && service.warmUp === undefined && !service.work?.[member],
    slots: concurrencyOf(service, member),
    machine: world.state.nodes[node],
    backend: pool.members[member],
    inbound: linkOf(world, linkIndex(world, s, clients, node), s, clients, node),
    outbound: linkOf(world, linkIndex(world, s, node, clients), s, node, clients),
  })
}
