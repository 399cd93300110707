/**
 * Divides a scenario into subsystems that share no node, cluster, crew or stock of spares. Random streams are named
 * after what they belong to, so each subsystem has the same history alone as in the whole.
 *
 * A dependency does not join two subsystems. It changes when a service counts as down, but not what its nodes do.
 */
import { groupBy } from '../../../base/numerics/index.js'
import { type Scenario, type Service, servicesUsed } from '../../../scenario/index.js'
import { isDivisible, isOfDomain } from './eligibility.js'
import { type Contents, excerptOf, systemOf, type Whole } from './excerpt.js'

export interface Subsystem extends Contents {
  /** Everything that its history depends on, as text. Subsystems with equal keys have equal histories. */
  readonly key: string
}

export interface Division extends Whole {
  readonly subsystems: readonly Subsystem[]
  /** The same for what all subsystems have in common, such as the failure domains. */
  readonly key: string
}

/** Null if the scenario has a key whose effect on other subsystems is not known. */
export function divisionOf(scenario: Scenario): Division | null {
  if (!isDivisible(scenario)) return null
  const whole = {
    scenario,
    watched: watchedServicesOf(scenario),
    domainFaults: [...scenario.faults.keys()].filter(f => isOfDomain(scenario.faults[f])),
  }
  // A limit on events ends a trial, but does not change it.
  const { limits, ...common } = excerptOf(whole, [])
  const key = JSON.stringify([common, limits.outagesKept])
  const subsystems = contentsOf(whole).map(one => ({ ...one, key: JSON.stringify(systemOf(whole, [one])) + key }))
  return { ...whole, subsystems, key }
}

/** A standby between services fails over when a member is down for any reason, and only requests that get through write data. */
const watchesOthers = ({ standby, replication, readsOf }: Service): boolean =>
  (standby ?? replication ?? readsOf) !== undefined

function linkedServicesOf(service: Service): number[] {
  const further = [service.readsOf, service.replication?.controllers].filter(s => s !== undefined)
  return [...servicesUsed(service), ...further]
}

/** Such services, and all that they use. */
function watchedServicesOf({ services }: Scenario): ReadonlySet<number> {
  const watched = new Set([...services.keys()].filter(s => watchesOthers(services[s])))
  for (const s of watched) for (const used of linkedServicesOf(services[s])) watched.add(used)
  return watched
}

type Kind = keyof Contents

/** The connected components of the graph of what acts on what, by union–find. */
function contentsOf(whole: Whole): Contents[] {
  const { nodes, services, faults, crews = [], spares = [], kubernetes } = whole.scenario
  const lists = { nodes, services, faults, crews, spares, clusters: kubernetes === undefined ? [] : [kubernetes] }
  const items = (Object.keys(lists) as Kind[]).flatMap(kind => lists[kind].map((_, index) => ({ kind, index })))
  const firsts = new Map(items.flatMap(({ kind, index }, i) => (index === 0 ? [[kind, i] as const] : [])))
  const parents = items.map((_, i) => i)
  const rootOf = (i: number): number => {
    while (parents[i] !== i) i = parents[i] = parents[parents[i]]
    return i
  }
  for (const [i, { kind, index }] of items.entries()) {
    for (const [other, linked] of Object.entries(linksOf(whole, kind, index)))
      for (const one of linked) if (one !== undefined) parents[rootOf(firsts.get(other as Kind)! + one)] = rootOf(i)
  }
  const own = [...items.keys()].filter(i => items[i].kind !== 'faults' || !isOfDomain(faults[items[i].index]))
  return [...groupBy(own, rootOf).values()].map(members => {
    const contents: Record<Kind, number[]> = {
      nodes: [],
      services: [],
      faults: [],
      crews: [],
      spares: [],
      clusters: [],
    }
    for (const i of members) contents[items[i].kind].push(items[i].index)
    return contents
  })
}

/** What one item of a scenario acts on, or waits for. Operations and restarts go with their service. */
function linksOf(
  { scenario, watched }: Whole,
  kind: Kind,
  index: number,
): { readonly [K in Kind]?: readonly (number | undefined)[] } {
  switch (kind) {
    case 'nodes': {
      const { failures } = scenario.nodes[index]
      return { crews: failures.map(({ crew }) => crew), spares: failures.map(({ spares }) => spares) }
    }
    case 'services': {
      const service = scenario.services[index]
      const services = watched.has(index) ? linkedServicesOf(service) : []
      return { nodes: service.members, services, crews: [service.manual?.crew] }
    }
    case 'faults': {
      const { effect, crew } = scenario.faults[index]
      const struck = effect.kind === 'errors' && watched.has(effect.service) ? effect.service : undefined
      const services = [struck, 'leaderOf' in effect ? effect.leaderOf : undefined]
      return { nodes: 'nodes' in effect ? effect.nodes : [], services, crews: [crew] }
    }
    case 'clusters': {
      const { sets, controlPlane, orders } = scenario.kubernetes!
      const ordered = orders.flatMap(({ order }) => ('nodes' in order ? order.nodes : []))
      const pods = sets.flatMap(({ hosts, slots }) => [...hosts, ...slots])
      return { nodes: [...pods, ...(controlPlane?.nodes ?? []), ...ordered] }
    }
    default:
      return {}
  }
}
