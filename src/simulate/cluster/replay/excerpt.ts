/** Cuts some subsystems out of a scenario, as a scenario of their own. */
import type { Fault, Kubernetes, PodSet, RepairNeeds, Scenario, Service, Topology } from '../../../scenario/index.js'
import { ascending } from '../../tallies/index.js'
import { withoutEffect } from './eligibility.js'

/** Indices into the lists of a scenario. `clusters` has a 0 for its Kubernetes. */
export type Contents = {
  readonly [K in 'nodes' | 'services' | 'faults' | 'crews' | 'spares' | 'clusters']: readonly number[]
}

export interface Whole {
  readonly scenario: Scenario
  /** The services that stay together with their dependencies and errors, because some service reacts to those. */
  readonly watched: ReadonlySet<number>
  readonly domainFaults: readonly number[]
}

/** Gives the index in the excerpt for one in the whole. */
type Renumber = (index: number) => number

type Numbering = { readonly [K in 'node' | 'service' | 'crew' | 'spares']: Renumber }

function numberingOf(kept: readonly number[]): Renumber {
  const places = new Map(kept.map((index, place) => [index, place]))
  return index => places.get(index)!
}

/** A service that is always up. */
const emptyService = (id: string): Service => ({
  id,
  members: [],
  redundancy: { kind: 'k-of-n', needs: 0 },
  dependsOn: [],
  balancer: null,
  concurrency: 1,
  queue: 0,
})

/** No file can have a service of this name. It takes the errors of services that may not be in the excerpt. */
const TAKES_ERRORS = emptyService('')

export function excerptOf(whole: Whole, chosen: readonly Contents[]): Scenario {
  return {
    ...whole.scenario,
    ...Object.fromEntries(withoutEffect.map(key => [key, undefined])),
    name: '',
    description: '',
    seed: '',
    expectations: [],
    ...systemOf(whole, chosen),
  }
}

/** The keys in which excerpts differ. Everything keeps its name and its order, on which random streams and ties depend. */
export function systemOf({ scenario, watched, domainFaults }: Whole, chosen: readonly Contents[]): Partial<Scenario> {
  const kept = (kind: keyof Contents): readonly number[] => ascending(chosen.flatMap(contents => contents[kind]))
  const nodes = kept('nodes')
  const services = kept('services')
  const crews = kept('crews')
  const spares = kept('spares')
  const to: Numbering = {
    node: numberingOf(nodes),
    service: numberingOf(services),
    crew: numberingOf(crews),
    spares: numberingOf(spares),
  }
  const ofServices = <T extends { readonly service: number }>(all: readonly T[] = []): T[] | undefined =>
    unlessEmpty(
      all.flatMap(one => (services.includes(one.service) ? { ...one, service: to.service(one.service) } : [])),
    )
  const faultOf = (fault: Fault): Fault =>
    fault.effect.kind === 'errors' && !watched.has(fault.effect.service)
      ? { ...withNeeds(fault, to), effect: { kind: 'errors', service: services.length, share: 1 } }
      : renumberedFault(fault, to)
  return {
    nodes: nodes.map(n => {
      const { failures, pod, ...node } = scenario.nodes[n]
      const modes = failures.map(mode => withNeeds(mode, to))
      return { ...node, failures: modes, ...(pod && { pod: { ...pod, home: to.node(pod.home) } }) }
    }),
    services: [...services.map(s => renumberedService(scenario.services[s], watched.has(s), to)), TAKES_ERRORS],
    faults: ascending([...domainFaults, ...kept('faults')]).map(f => faultOf(scenario.faults[f])),
    operations: ofServices(scenario.operations),
    restarts: ofServices(scenario.restarts),
    crews: unlessEmpty(crews.map(crew => scenario.crews![crew])),
    spares: unlessEmpty(spares.map(stock => scenario.spares![stock])),
    kubernetes: kept('clusters').length === 0 ? undefined : renumberedCluster(scenario.kubernetes!, to.node),
  }
}

const unlessEmpty = <T>(list: T[]): T[] | undefined => (list.length === 0 ? undefined : list)

const withNeeds = <T extends RepairNeeds>(one: T, to: Numbering): T => ({
  ...one,
  ...(one.crew !== undefined && { crew: to.crew(one.crew) }),
  ...(one.spares !== undefined && { spares: to.spares(one.spares) }),
})

function renumberedService(service: Service, isWatched: boolean, to: Numbering): Service {
  const { id, members, of, dependsOn, manual, replication, readsOf } = service
  if (!isWatched && members.length === 0) return emptyService(id)
  const controllers = replication?.controllers
  return {
    ...service,
    members: members.map(to.node),
    dependsOn: isWatched ? dependsOn.map(one => ({ ...one, service: to.service(one.service) })) : [],
    ...(of && { of: of.map(to.service) }),
    ...(manual && { manual: withNeeds(manual, to) }),
    ...(readsOf !== undefined && { readsOf: to.service(readsOf) }),
    ...(controllers !== undefined && { replication: { ...replication!, controllers: to.service(controllers) } }),
  }
}

function renumberedFault(fault: Fault, to: Numbering): Fault {
  const { effect } = fault
  const indices = {
    ...('nodes' in effect && { nodes: effect.nodes.map(to.node) }),
    ...('service' in effect && { service: to.service(effect.service) }),
    ...('leaderOf' in effect && effect.leaderOf !== undefined && { leaderOf: to.service(effect.leaderOf) }),
  }
  return { ...withNeeds(fault, to), effect: { ...effect, ...indices } }
}

function renumberedCluster(cluster: Kubernetes, toNode: Renumber): Kubernetes {
  const withNodes = <T extends { readonly nodes: readonly number[] }>(one: T): T => ({
    ...one,
    nodes: one.nodes.map(toNode),
  })
  const withPlaces = <T extends Topology | undefined>(one: T): T =>
    one?.over === 'node' ? { ...one, places: one.places.map(toNode) } : one
  const setOf = ({ hosts, slots, apart, spread, volume, ...set }: PodSet): PodSet => ({
    ...set,
    hosts: hosts.map(toNode),
    slots: slots.map(toNode),
    apart: apart && { required: withPlaces(apart.required), preferred: withPlaces(apart.preferred) },
    spread: spread?.map(withPlaces),
    volume: withPlaces(volume),
  })
  return {
    ...cluster,
    controlPlane: cluster.controlPlane && withNodes(cluster.controlPlane),
    sets: cluster.sets.map(setOf),
    orders: cluster.orders.map(one => ('nodes' in one.order ? { ...one, order: withNodes(one.order) } : one)),
  }
}
