/**
 * A member that runs may still be of no use: its disk does not sync, or a cut keeps it from a dependency. Such faults
 * are called hindrances here. The other rules count members that run, and this one counts again with those that work.
 */
import {
  alwaysNeeded,
  coordinatorsOf,
  hasLeader,
  isAlwaysNeeded,
  isProtocol,
  needsDisks,
  needsQuorum,
  type Service,
  servicesBehind,
} from '../../../scenario/index.js'
import { ascending, type ChargeSets } from '../../tallies/index.js'
import { nodesOf } from '../fleet/placement.js'
import { cuts, linkFault } from '../network/cuts.js'
import type { NodeIndex, ServiceIndex, SourceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { chargeFor } from './charges.js'
import { blockingFaults } from './component-service.js'
import { minimalSets } from './minimal-sets.js'
import { statusesOf } from './protocol-service.js'
import { commits } from './service-quorum.js'
import { placementOf } from './sharded-service.js'
import type { ServiceState } from './state.js'
import { hasBit, noFaults, viewOf } from './views.js'

type NodeTest = (n: NodeIndex) => boolean

/** The nodes of a service that can take its requests; null if they are too few. A provider needs none. */
type Working = readonly NodeIndex[] | null

/** The members that work now, or that would if the faults in `without` were over. */
class WorkingMembers {
  readonly #world: World
  readonly #without: ReadonlySet<SourceIndex>
  readonly #cuts: readonly SourceIndex[]
  /** Nodes on the same side of each cut reach the same services. */
  readonly #reached = new Map<string, boolean>()

  constructor(world: World, without: ReadonlySet<SourceIndex> = noFaults) {
    this.#world = world
    this.#without = without
    this.#cuts = activeCuts(world).filter(source => !without.has(source))
  }

  /** Whether a node reaches as many working members of a service as that service needs. */
  reaches(n: NodeIndex, s: ServiceIndex): boolean {
    const world = this.#world
    if (this.#cuts.length === 0) return true
    const key = `${s} ${this.#cuts.map(source => linkFault(world, source).sides[n + 1])}`
    const isLinked: NodeTest = m => m === n || !this.#cuts.some(cut => cuts(world, cut, n, m) || cuts(world, cut, m, n))
    if (!this.#reached.has(key)) this.#reached.set(key, this.#ifUp(s, isLinked) !== null)
    return this.#reached.get(key)!
  }

  /** Only nodes that pass `counts` are considered. */
  of(s: ServiceIndex, counts: NodeTest = () => true): Working {
    const { services } = this.#world.plan.scenario
    const isFit: NodeTest = n => counts(n) && this.#reachesNeeded(n, s)
    const ruling = services[s].readsFrom === 'primary' ? services[s].readsOf! : s
    const { redundancy, members, of } = services[ruling]
    if (of !== undefined) return this.#ofServices(ruling, of, isFit)
    if (members.length === 0) {
      // A service without nodes passes its callers on.
      const each = alwaysNeeded(services[s]).map(dependency => this.#ifUp(dependency, counts))
      return atLeast(each.length, each)
    }
    const hasDisks = needsDisks(services[s])
    const syncs: NodeTest = n => !hasDisks || this.#areOver(this.#world.state.nodes[n].stalls)
    if (isProtocol(redundancy)) return this.#leaders(ruling, isFit, syncs)
    return this.#ofPool(s, redundancy.needs, n => this.#serves(n) && syncs(n) && isFit(n))
  }

  /** Whether a member service can answer for the service of services `s`, with the other members that it needs. */
  answers(s: ServiceIndex, member: ServiceIndex, isFit: NodeTest = n => this.#reachesNeeded(n, s)): boolean {
    const service = this.#world.plan.scenario.services[s]
    const needs = coordinatorsOf(service).includes(member) ? membersNeeded(service) : 1
    const reachesEnough: NodeTest = n =>
      service.of!.filter(other => other === member || this.reaches(n, other)).length >= needs
    return this.#ifUp(member, n => isFit(n) && reachesEnough(n)) !== null
  }

  #reachesNeeded(n: NodeIndex, s: ServiceIndex): boolean {
    return alwaysNeeded(this.#world.plan.scenario.services[s]).every(dependency => this.reaches(n, dependency))
  }

  #ifUp(s: ServiceIndex, counts: NodeTest): Working {
    return this.#world.state.services[s].up ? this.of(s, counts) : null
  }

  #areOver(faults: readonly SourceIndex[]): boolean {
    return faults.every(source => this.#without.has(source))
  }

  #serves(n: NodeIndex): boolean {
    if (this.#world.state.nodes[n].serving) return true
    const faults = blockingFaults(this.#world, n)
    return faults.length > 0 && this.#areOver(faults)
  }

  #ofPool(s: ServiceIndex, needs: number, works: NodeTest): Working {
    const nodes = nodesOf(this.#world, s)
    const working = nodes.filter(works)
    const { sharding } = this.#world.plan.scenario.services[s]
    if (sharding === undefined) return working.length >= needs ? working : null
    const isWorking = new Set(working)
    const { members, shared } = placementOf(this.#world, s)
    for (let copyset = 0; copyset * sharding.replicas < members.length; copyset++) {
      const replicas = members.subarray(copyset * sharding.replicas, (copyset + 1) * sharding.replicas)
      const hasShards = shared?.shards[copyset] !== 0
      if (hasShards && replicas.filter(m => isWorking.has(nodes[m])).length < sharding.needs) return null
    }
    return working
  }

  /** No protocol sees a hindrance as a crash, so the leader stays. In a split brain, either one will do. */
  #leaders(s: ServiceIndex, isFit: NodeTest, syncs: NodeTest): Working {
    const world = this.#world
    const service = world.plan.scenario.services[s]
    const { quorum, nodeStandby } = world.state.services[s]
    const nodes = nodesOf(world, s)
    // Such a standby has no processes, and no hindrance on its nodes.
    if (nodeStandby !== undefined) return nodes
    const statuses = statusesOf(world, s, service)
    const view = viewOf(world, s, this.#without)
    const syncing = nodes.reduce((mask, n, m) => (syncs(n) ? mask | (1 << m) : mask), 0)
    const withDisks = { ...view, peers: view.peers.map(peers => peers & syncing) }
    const leaders = nodes.filter((n, m) => {
      const leads = hasBit(view.reachable, m) && (!hasLeader(service) || statuses[m]?.serving === true)
      return leads && isFit(n) && (needsQuorum(service) ? commits(withDisks, m, statuses, quorum) : syncs(n))
    })
    return leaders.length > 0 ? leaders : null
  }

  #ofServices(s: ServiceIndex, of: readonly ServiceIndex[], isFit: NodeTest): Working {
    const service = this.#world.plan.scenario.services[s]
    const { standby } = this.#world.state.services[s]
    if (standby !== undefined) return this.#ifUp(of[standby.active], isFit)
    const coordinators = coordinatorsOf(service)
    if (coordinators.length > 0 && !coordinators.some(member => this.answers(s, member, isFit))) return null
    const each = of.map(member => this.#ifUp(member, isFit))
    return atLeast(membersNeeded(service), each)
  }
}

const membersNeeded = ({ redundancy }: Service): number => (isProtocol(redundancy) ? 1 : redundancy.needs)

function atLeast(needs: number, each: readonly Working[]): Working {
  const working = each.filter(nodes => nodes !== null)
  return working.length >= needs ? working.flat() : null
}

const activeCuts = (world: World): SourceIndex[] =>
  world.state.networkFaults.filter(source => linkFault(world, source).loss === 1)

/** Most scenarios never need to look at links and disks. */
export const mayBeHindered = ({ plan, state }: World): boolean =>
  plan.hindrances !== undefined || state.networkFaults.length > 0

/**
 * The causes for which a service that has enough running members has too few that work; empty if it has enough. For
 * example, one of three members of Raft has crashed and the disk of another one hangs. The end of either fault allows a
 * commit, so each is a set of its own.
 */
export function hindrancesOf(world: World, s: ServiceIndex): ChargeSets {
  const isStalled = nodesOf(world, s).some(n => world.state.nodes[n].stalls.length > 0)
  if (!isStalled && world.state.networkFaults.length === 0) return []
  if (new WorkingMembers(world).of(s) !== null) return []
  const nodes = servicesBehind(world.plan.scenario.services, [s]).flatMap(one => nodesOf(world, one))
  const ofNodes = nodes.flatMap(n => [...world.state.nodes[n].stalls, ...blockingFaults(world, n)])
  const faults = ascending([...activeCuts(world), ...ofNodes])
  const works = (without: ReadonlySet<SourceIndex>): boolean => new WorkingMembers(world, without).of(s) !== null
  // If the end of no fault helps, a dependency is down, and has the blame.
  if (!works(new Set(faults))) return []
  return minimalSets(faults, works).map(set => set.map(source => chargeFor(world, source)))
}

/** The cuts without which something would work; empty if it does, or if they are not the reason. */
export function cutsPreventing(world: World, works: (members: WorkingMembers) => boolean): readonly SourceIndex[] {
  if (world.state.networkFaults.length === 0) return []
  const sets = minimalSets(ascending(activeCuts(world)), without => works(new WorkingMembers(world, without)))
  return ascending(sets.flat())
}

/** The dependencies that a service can be up without, and that some of its working members do not reach. */
export function unreachedBy(world: World, s: ServiceIndex, { dependsOn }: Service): ServiceState['unreached'] {
  if (world.state.networkFaults.length === 0) return undefined
  const members = new WorkingMembers(world)
  const working = members.of(s) ?? []
  const found = dependsOn.flatMap(dependency => {
    const { service } = dependency
    if (isAlwaysNeeded(dependency) || !world.state.services[service].up) return []
    const cutOff = working.filter(n => !members.reaches(n, service))
    if (cutOff.length === 0) return []
    const faults = cutsPreventing(world, others => others.reaches(cutOff[0], service))
    const causes = [faults.map(source => chargeFor(world, source))]
    return [{ service, part: cutOff.length / working.length, causes }]
  })
  return found.length > 0 ? found : undefined
}
