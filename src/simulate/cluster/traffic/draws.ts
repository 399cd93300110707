import type { Stream } from '../../../base/random/index.js'
import type { MemberIndex, NodeIndex, ServiceIndex, SourceIndex, WorkloadIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { sharesPhases } from './phases.js'

declare module '../world/state.js' {
  interface Tools {
    /** The random streams of requests, health checks and probes. */
    readonly draws: Draws
  }
}

/**
 * The random streams of requests, cached by index. Building a name for every draw took a sixth of the time of a study
 * with traffic.
 */
export class Draws {
  readonly #world: World
  readonly #arrivals: Stream[] = []
  readonly #start: Stream[] = []
  readonly #keys: Stream[] = []
  readonly #demands: Stream[] = []
  readonly #orders: Stream[] = []
  readonly #phases: Stream[] = []
  readonly #think: Stream[] = []
  readonly #classes: Stream[] = []
  readonly #picks: Stream[] = []
  readonly #probes: Stream[] = []
  readonly #shares: Stream[] = []
  readonly #jitter: Stream[] = []
  readonly #connections: Stream[] = []
  readonly #errors: Stream[][] = []
  readonly #seeds: Stream[] = []
  readonly #ofServices: Stream[] = []
  readonly #faultSalts: number[] = []
  readonly #serviceSalts: number[] = []
  readonly #dependencySalts: number[][] = []
  readonly #callSalts: number[] = []
  readonly #service: Stream[][] = []
  readonly #after: Stream[][] = []
  readonly #miss: Stream[][] = []
  readonly #checks: Stream[][] = []
  readonly #checkWork: Stream[][] = []

  constructor(world: World) {
    this.#world = world
  }

  /** Returns the stream of times between requests of workload `w`. */
  arrivals(w: WorkloadIndex): Stream {
    return (this.#arrivals[w] ??= this.#world.streams.of('workload', this.#id(w), 'arrivals'))
  }

  /** Returns the stream of the initial phases of clients and regular requests. */
  start(w: WorkloadIndex): Stream {
    return (this.#start[w] ??= this.#world.streams.of('workload', this.#id(w), 'start'))
  }

  /** Returns the stream of the keys of requests. */
  keys(w: WorkloadIndex): Stream {
    return (this.#keys[w] ??= this.#world.streams.of('workload', this.#id(w), 'keys'))
  }

  /** Returns the stream of the service times that requests bring with them. */
  demands(w: WorkloadIndex): Stream {
    return (this.#demands[w] ??= this.#world.streams.of('workload', this.#id(w), 'demands'))
  }

  /** Returns the stream of other service times at node `n`. */
  service(w: WorkloadIndex, n: NodeIndex): Stream {
    const ofNode = (this.#service[w] ??= [])
    return (ofNode[n] ??= this.#world.streams.of('workload', this.#id(w), 'service', this.#world.endpointName(n)))
  }

  /** Returns the stream of the work at node `n` that follows the calls of a request. */
  after(w: WorkloadIndex, n: NodeIndex): Stream {
    const ofNode = (this.#after[w] ??= [])
    return (ofNode[n] ??= this.#world.streams.of('workload', this.#id(w), 'after', this.#world.endpointName(n)))
  }

  /** Returns the stream of additional work at node `n` after a cache miss. */
  miss(w: WorkloadIndex, n: NodeIndex): Stream {
    const ofNode = (this.#miss[w] ??= [])
    return (ofNode[n] ??= this.#world.streams.of('workload', this.#id(w), 'miss', this.#world.endpointName(n)))
  }

  /** Returns the stream that decides whether a call is made. */
  shares(w: WorkloadIndex): Stream {
    return (this.#shares[w] ??= this.#world.streams.of('workload', this.#id(w), 'shares'))
  }

  /** Returns the stream of the jitter of a back-off. */
  jitter(w: WorkloadIndex): Stream {
    return (this.#jitter[w] ??= this.#world.streams.of('workload', this.#id(w), 'jitter'))
  }

  /** Returns the stream of the keys and lifetimes of connections. */
  connections(w: WorkloadIndex): Stream {
    return (this.#connections[w] ??= this.#world.streams.of('workload', this.#id(w), 'connections'))
  }

  /** Returns the stream that decides which attempts member `m` of service `s` answers with an error. */
  errors(s: ServiceIndex, m: MemberIndex): Stream {
    const ofService = (this.#errors[s] ??= [])
    return (ofService[m] ??= this.#world.streams.of('errors', ...this.#member(s, m)))
  }

  /** Returns the stream of the seeds of requests, which decide whether partial outages hit them. */
  seeds(w: WorkloadIndex): Stream {
    return (this.#seeds[w] ??= this.#world.streams.of('workload', this.#id(w), 'seeds'))
  }

  /** Returns the stream of such seeds for attempts at service `s` whose request is gone, and of the errors of a service without nodes. */
  ofService(s: ServiceIndex): Stream {
    return (this.#ofServices[s] ??= this.#world.streams.of('errors', this.#world.plan.scenario.services[s].id))
  }

  /** Returns the word with which a fault hashes those seeds. It is the same throughout a trial. */
  saltOfFault(source: SourceIndex): number {
    return (this.#faultSalts[source] ??= this.#salt('fault', this.#world.plan.sources[source].id))
  }

  /** The same for the choice among the members of a service of services. */
  saltOfService(s: ServiceIndex): number {
    return (this.#serviceSalts[s] ??= this.#salt('service', this.#world.plan.scenario.services[s].id))
  }

  /** The same for whether a request needs a dependency. */
  saltOfDependency(from: ServiceIndex, to: ServiceIndex): number {
    const { services } = this.#world.plan.scenario
    const ofService = (this.#dependencySalts[from] ??= [])
    return (ofService[to] ??= this.#salt('dependency', `${services[from].id} ${services[to].id}`))
  }

  /** The same for a call. */
  saltOfCall(w: WorkloadIndex): number {
    return (this.#callSalts[w] ??= this.#salt('call', this.#id(w)))
  }

  /** Returns the stream that decides whether requests read or write. */
  orders(w: WorkloadIndex): Stream {
    return (this.#orders[w] ??= this.#world.streams.of('workload', this.#id(w), 'orders'))
  }

  /** Returns the stream of the phases of an arrival rate. Each replay of a trial has the same slow ones. */
  phases(w: WorkloadIndex): Stream {
    const { plan, streams } = this.#world
    return (this.#phases[w] ??= streams[sharesPhases(plan, w) ? 'unkept' : 'of']('workload', this.#id(w), 'phases'))
  }

  /** Returns the stream of the clients' think times. */
  think(w: WorkloadIndex): Stream {
    return (this.#think[w] ??= this.#world.streams.of('workload', this.#id(w), 'think'))
  }

  /** Returns the stream of the classes of requests. */
  classes(w: WorkloadIndex): Stream {
    return (this.#classes[w] ??= this.#world.streams.of('workload', this.#id(w), 'classes'))
  }

  /** Returns the stream of the times between health checks of member `m` of service `s`. */
  checks(s: ServiceIndex, m: MemberIndex): Stream {
    const ofService = (this.#checks[s] ??= [])
    return (ofService[m] ??= this.#world.streams.of('check', ...this.#member(s, m)))
  }

  /** Returns the stream of a member's work for health checks. */
  checkWork(s: ServiceIndex, m: MemberIndex): Stream {
    const ofService = (this.#checkWork[s] ??= [])
    return (ofService[m] ??= this.#world.streams.of('check', ...this.#member(s, m), 'work'))
  }

  /** Returns the stream of the balancing policy of service `s`. */
  picks(s: ServiceIndex): Stream {
    return (this.#picks[s] ??= this.#world.streams.of('service', this.#world.plan.scenario.services[s].id, 'picks'))
  }

  /** Returns the stream that selects the members to probe. */
  probes(s: ServiceIndex): Stream {
    return (this.#probes[s] ??= this.#world.streams.of('service', this.#world.plan.scenario.services[s].id, 'probes'))
  }

  #salt(kind: string, id: string): number {
    return this.#world.streams.unkept('salt', kind, id).uint32()
  }

  #member(s: ServiceIndex, m: MemberIndex): [service: string, node: string] {
    const { id, members } = this.#world.plan.scenario.services[s]
    return [id, this.#world.endpointName(members[m])]
  }

  #id(w: WorkloadIndex): string {
    return this.#world.plan.scenario.workloads[w].id
  }
}
