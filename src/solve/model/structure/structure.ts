import { membersOf, minimalQuorums, moreThanHalf, type Quorum } from '../../../algorithms/quorum/index.js'
import {
  alwaysNeeded,
  dependenciesOf,
  firstQuorums,
  hasLeader,
  mayLead,
  needsQuorum,
  onlyIsolates,
  replicasNeeded,
  type Scenario,
  type Service,
  shapeOf,
  writtenIndex,
} from '../../../scenario/index.js'
import type { Component } from '../components/component.js'
import { componentsByNode } from '../components/components-by-node.js'
import { awaitingOf, firstNeeded } from '../replication/awaited.js'
import type { ShardMeasure } from '../shards/shard-gate.js'
import { bottomUp, isLargeSystem } from './needed.js'
import { chancesNeeded, FailingRequests } from './partial-outages.js'
import { never, TreeBuilder } from './tree-builder.js'

const isEvent = ({ probability, shock }: Component): boolean => probability !== 0 && shock === undefined

/**
 * The conditions under which a service is down, as formulas over failed components. They describe which members could
 * serve, and not which one does: the time in which a protocol finds its leader is not part of the structure function. A
 * member can serve if it runs and reaches the clients in both directions. If the protocol needs a quorum, the member
 * must also reach a majority of all members in both directions, counting itself. Nodes do not forward messages for each
 * other, so every pair is checked.
 */
export class Structure {
  readonly scenario: Scenario
  readonly #components: readonly Component[]
  readonly #builder: TreeBuilder
  /** For each node, what stops it. */
  readonly #stops: readonly (readonly number[] | undefined)[]
  readonly #cuts: readonly number[]
  /** The components that take whole services down. */
  readonly #ofServices: number[] = []
  readonly #services: number[] = []
  readonly #nodes: number[] = []
  readonly #alsoDown: (s: number) => readonly number[]
  readonly #onClock = new Map<number, number>()
  readonly requests: FailingRequests
  /** Whether its top events share their diagrams. */
  readonly isShared: boolean

  /**
   * @param alsoDown further conditions under which a service is down
   * @param firstTurn the share of time for which a standby without failback prefers its first member to the second
   */
  constructor(
    scenario: Scenario,
    components: readonly Component[],
    alsoDown: (s: number) => readonly number[] = () => [],
    firstTurn: (s: number) => number = () => 1,
  ) {
    this.#alsoDown = alsoDown
    this.scenario = scenario
    this.isShared = isLargeSystem(scenario)
    this.#components = components
    this.#builder = new TreeBuilder(components.length + chancesNeeded(scenario, components))
    this.requests = new FailingRequests(scenario, components, this.#builder, {
      down: s => this.totalOutage(s),
      firstTurn,
    })
    const { stops, cuts } = componentsByNode(components)
    this.#stops = stops
    this.#cuts = cuts.filter(c => isEvent(components[c]))
    for (let c = 0; c < components.length; c++)
      if (components[c].effect.services !== undefined && isEvent(components[c])) this.#ofServices.push(c)
  }

  get builder(): TreeBuilder {
    return this.#builder
  }

  /** Bottom up, which gives shared diagrams their order of variables. Recursion would overflow the stack in a long chain. */
  #buildAll(): void {
    for (const s of bottomUp(this.scenario)) {
      this.#services[s] ??= this.#totalOutageOf(s)
      this.requests.failing(s)
    }
  }

  /** A request to the service fails, in a total or in a partial outage. Its probability is the unavailability. */
  serviceDown(s: number): number {
    const total = this.totalOutage(s)
    const failing = this.requests.failing(s)
    if (failing === never) return total
    const top = this.#builder.or([total, failing])
    this.#onClock.set(top, this.#builder.or([total, this.requests.affected(s)]))
    return top
  }

  /** The condition in which partial outages count in full. Without any it is `top`. */
  onClock(top: number): number {
    return this.#onClock.get(top) ?? top
  }

  /** The service is down, or a dependency that all its requests need. */
  totalOutage(s: number): number {
    if (this.#services[s] === undefined && this.isShared) this.#buildAll()
    this.#services[s] ??= this.#totalOutageOf(s)
    return this.#services[s]
  }

  #totalOutageOf(s: number): number {
    return this.#builder.or([
      this.ownDown(s),
      ...this.requests.total(s),
      ...this.#ofServices
        .filter(c => this.#components[c].effect.services!.includes(writtenIndex(this.scenario, s)))
        .map(c => this.#builder.event(c)),
      ...alwaysNeeded(this.scenario.services[s]).map(d => this.totalOutage(d)),
      ...this.#alsoDown(s),
    ])
  }

  /** Up, but without a soft dependency; null if it has none. */
  serviceDegraded(s: number): number | null {
    const soft = dependenciesOf(this.scenario.services[s], 'soft').map(d => this.serviceDown(d))
    if (soft.length === 0) return null
    return this.#builder.and([this.#builder.not(this.serviceDown(s)), this.#builder.or(soft)])
  }

  /** The service itself is down, whatever its dependencies do. */
  ownDown(s: number): number {
    const service = this.scenario.services[s]
    const awaiting = awaitingOf(service)
    if (awaiting === null) return this.#withoutMembers(s)
    const first = this.#eachDown(service).slice(0, firstNeeded(service))
    const nodes = service.members.slice(0, first.length)
    const apart = nodes.flatMap((a, i) => nodes.slice(0, i).map(b => this.#apart(a, b)))
    return this.#builder.or([this.#withoutMembers(s), this.fewerCopies(s, awaiting.minAcks), ...first, ...apart])
  }

  /** No member of a replicated service that clients reach exchanges messages with so many copies, its own included. */
  fewerCopies(s: number, needed: number): number {
    const service = this.scenario.services[s]
    const down = this.#eachDown(service).slice(0, service.replication?.copies)
    if (service.of !== undefined || needed === 1 || this.#cuts.length === 0)
      return this.#builder.atLeast(down.length - needed + 1, down)
    const quorum: Quorum = { kind: 'count', needed, of: [...down.keys()] }
    return this.#builder.and(down.map((own, m) => this.#builder.or([own, this.#lacks(quorum, service.members, m)])))
  }

  #eachDown(service: Service): number[] {
    return service.of?.map(member => this.totalOutage(member)) ?? this.#unserving(service)
  }

  /** Too few members serve, whatever a primary waits for. */
  #withoutMembers(s: number): number {
    const service = this.scenario.services[s]
    const shape = shapeOf(service)
    switch (shape.kind) {
      case 'services':
      case 'standby-of-services':
        return this.#builder.atLeast(shape.of.length - shape.needs + 1, this.#eachDown(service))
      case 'shards':
        return this.shardsDown(s, 'any')
      case 'no-nodes':
      case 'pool':
        if (this.unevenCuts(s).length > 0) return this.#withoutCoordinator(s, shape.needs)
        return this.#builder.atLeast(service.members.length - shape.needs + 1, this.#unserving(service))
      case 'protocol':
        return this.#withoutQuorum(service)
    }
  }

  #withoutQuorum(service: Service): number {
    if (!needsQuorum(service)) return this.#builder.and(this.#unserving(service))
    const { elect, commit } = this.#quorumsOf(service)
    // With a live leader only the quorum for commits is needed. Without a leader each decision needs both.
    return this.#noneReaches(service, elect === commit || hasLeader(service) ? [commit] : [elect, commit])
  }

  /** Some shard is down, or for `mean` one that is chosen at random. */
  shardsDown(s: number, measure: ShardMeasure): number {
    const service = this.scenario.services[s]
    // No formula says which shards such a cut leaves without a coordinator, so it is left out.
    const uneven = this.unevenCuts(s)
    const unserving = service.members.map(n => this.#builder.or([this.#stopped(n), this.#apart(-1, n, uneven)]))
    return this.#builder.shards(service, measure, unserving)
  }

  /** The cuts that matter to a service without a primary in another way than a crash. */
  unevenCuts(s: number): number[] {
    if (replicasNeeded(this.scenario, s) === null) return []
    return this.#cuts.filter(c => {
      const { effect } = this.#components[c]
      return effect.kind === 'cut' && !onlyIsolates(this.scenario.services[s].members, effect.separates)
    })
  }

  /** No member that serves reaches enough replicas, or fewer than `needs` serve where the load needs more. */
  #withoutCoordinator(s: number, needs: number): number {
    const service = this.scenario.services[s]
    const { members } = service
    const quorum: Quorum = { kind: 'count', needed: replicasNeeded(this.scenario, s)!, of: [...members.keys()] }
    const each = members.map((n, m) => this.#builder.or([this.nodeDown(n), this.#lacks(quorum, members, m)]))
    const few =
      needs > quorum.needed ? [this.#builder.atLeast(members.length - needs + 1, this.#unserving(service))] : []
    return this.#builder.or([this.#builder.and(each), ...few])
  }

  /** No leader can be elected; null for a service where this needs the same members as a commit. */
  unelectable(s: number): number | null {
    const service = this.scenario.services[s]
    if (!hasLeader(service) || !needsQuorum(service)) return null
    const { elect, commit } = this.#quorumsOf(service)
    return elect === commit ? null : this.#noneReaches(service, [elect, commit])
  }

  #quorumsOf(service: Service): { readonly elect: Quorum; readonly commit: Quorum } {
    const quorums = firstQuorums(service)
    if (quorums === null) throw new Error(`service ${service.id} has no quorums`)
    return quorums
  }

  /** No member that may lead is up and reaches all of `quorums`. */
  #noneReaches(service: Service, quorums: readonly Quorum[]): number {
    const { members } = service
    const { elect, commit } = this.#quorumsOf(service)
    const leaders = membersOf(elect).filter(m => membersOf(commit).includes(m) && mayLead(service, m))
    return this.#builder.and(
      leaders.map(m =>
        this.#builder.or([this.nodeDown(members[m]), ...quorums.map(quorum => this.#lacks(quorum, members, m))]),
      ),
    )
  }

  #unserving({ members }: Service): number[] {
    return members.map(n => this.nodeDown(n))
  }

  /** The node is stopped, or separated from the clients. */
  nodeDown(n: number): number {
    this.#nodes[n] ??= this.#builder.or([this.#stopped(n), this.#apart(-1, n)])
    return this.#nodes[n]
  }

  /** Member `m` is up but reaches no quorum: too many members are unreachable, or some in every minimal quorum. */
  #lacks(quorum: Quorum, members: readonly number[], m: number): number {
    const silent = (other: number): number =>
      this.#builder.or([this.#stopped(members[other]), this.#apart(members[m], members[other])])
    if (quorum.kind === 'majority' || quorum.kind === 'count') {
      const { of } = quorum
      const needed = quorum.kind === 'count' ? quorum.needed : moreThanHalf(of.length)
      return this.#builder.atLeast(of.length - needed + 1, of.filter(other => other !== m).map(silent))
    }
    // The minimal quorums of many parts are too many to list.
    if (quorum.kind === 'joint' && quorum.of.length > 2)
      return this.#builder.or(quorum.of.map(part => this.#lacks(part, members, m)))
    return this.#builder.and(
      minimalQuorums(quorum).map(set => this.#builder.or(set.filter(other => other !== m).map(silent))),
    )
  }

  #stopped(n: number): number {
    const stops = this.#stops[n]?.filter(c => isEvent(this.#components[c])) ?? []
    return this.#builder.or(stops.map(c => this.#builder.event(c)))
  }

  #apart(a: number, b: number, except: readonly number[] = []): number {
    const cuts = this.#cuts.filter(c => {
      const { effect } = this.#components[c]
      return effect.kind === 'cut' && effect.separates(a, b) && !except.includes(c)
    })
    return this.#builder.or(cuts.map(c => this.#builder.event(c)))
  }
}
