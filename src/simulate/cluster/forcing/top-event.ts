/** What side runs look for, and the faults that can bring it about. */
import { mayBeDown } from '../../../algorithms/quorum/index.js'
import {
  dependenciesOf,
  fatalLosses,
  firstQuorums,
  natureOf,
  type Scenario,
  type Service,
  type Sharding,
  servicesNeeded,
  shapeOf,
  storedDataOf,
} from '../../../scenario/index.js'
import type { Source } from '../faults/source.js'
import type { NodeIndex, ServiceIndex, SourceIndex } from '../world/indices.js'
import type { Plan } from '../world/plan.js'

/** The outages of a service, or the losses of its data. */
export interface ForcedEvent {
  readonly service: ServiceIndex
  readonly of: 'outages' | 'losses'
  /**
   * Present if only the first of them counts, in a period from all new. With overtime it counts if the faults that lead
   * to it begin in the period.
   */
  readonly first?: { readonly period: number; readonly hasOvertime: boolean }
}

/** The scenario that is simulated for a top event. */
export const scenarioFor = (scenario: Scenario, { first }: ForcedEvent): Scenario =>
  first === undefined ? scenario : { ...scenario, start: 'new', horizon: first.period }

/** A gate of a fault tree. It is down while `fatal` of its inputs are, or while one of its `errors` is active. */
export interface Gate {
  readonly fatal: number
  readonly nodes: readonly NodeIndex[]
  readonly gates: readonly Gate[]
  readonly errors: readonly SourceIndex[]
}

const ofNodes = (fatal: number, nodes: readonly NodeIndex[]): Gate => ({ fatal, nodes, gates: [], errors: [] })
const ofGates = (fatal: number, gates: readonly Gate[]): Gate => ({ fatal, nodes: [], gates, errors: [] })

/** The fault tree of a top event. It only steers the side runs, so it may be rough: the world decides what is down. */
export function treeOf(plan: Plan, { service, of }: ForcedEvent): Gate {
  const { services } = plan.scenario
  if (of === 'losses') {
    const data = storedDataOf(services[service])
    return data === null || data.members.length === 0 ? ofNodes(1, []) : ofShards(data.members, data.sharding)
  }
  const known = new Map<ServiceIndex, Gate>()
  const gateOf = (s: ServiceIndex): Gate => {
    const own = ofMembers(services[s], once)
    const needed = dependenciesOf(services[s], 'hard').map(once)
    return { ...ofGates(1, [own, ...needed]), errors: plan.errorSources[s] ?? [] }
  }
  const once = (s: ServiceIndex): Gate => known.get(s) ?? known.set(s, gateOf(s)).get(s)!
  return once(service)
}

function ofMembers(service: Service, gateOf: (s: ServiceIndex) => Gate): Gate {
  const { members } = service
  const shape = shapeOf(service)
  switch (shape.kind) {
    case 'no-nodes':
    case 'pool':
      return ofNodes(members.length - shape.needs + 1, members)
    case 'shards':
      return ofShards(members, shape.sharding)
    case 'services':
    case 'standby-of-services':
      return ofGates(shape.of.length - shape.needs + 1, shape.of.map(gateOf))
    case 'protocol': {
      const quorums = firstQuorums(service)
      return ofNodes(quorums === null ? members.length : mayBeDown(quorums.commit) + 1, members)
    }
  }
}

function ofShards(members: readonly NodeIndex[], sharding: Sharding): Gate {
  const sets = sharding.copysets?.map(copyset => copyset.members.map(m => members[m])) ?? [members]
  return ofGates(
    1,
    sets.map(nodes => ofNodes(fatalLosses(sharding), nodes)),
  )
}

/** The gates of a tree, each once, inputs first. */
export function gatesOf(top: Gate): Gate[] {
  const found = new Set<Gate>()
  const visit = (gate: Gate): void => {
    if (found.has(gate)) return
    for (const input of gate.gates) visit(input)
    found.add(gate)
  }
  visit(top)
  return [...found]
}

/** A service, and all that it needs. */
export function servicesBehind({ scenario }: Plan, s: ServiceIndex): ServiceIndex[] {
  const found = new Set([s])
  for (const one of found) for (const next of servicesNeeded(scenario.services[one])) found.add(next)
  return [...found]
}

/** Whether the nodes of a fault count as down in the fault tree of a top event. */
export const takesNodes = ({ of }: ForcedEvent, { effect, erases }: Source): boolean =>
  of === 'losses' ? erases === true : ['stop', 'pause', 'cut'].includes(natureOf(effect.kind))

/** The sources in the fault tree of a top event, and those that compete with them for a crew or for spares. */
export function sourcesOf(plan: Plan, topEvent: ForcedEvent, gates: readonly Gate[]): SourceIndex[] {
  const nodes = new Set(gates.flatMap(gate => gate.nodes))
  const errors = new Set(gates.flatMap(gate => gate.errors))
  const direct = plan.sources.map(
    (source, s) => errors.has(s) || (takesNodes(topEvent, source) && source.nodes.some(n => nodes.has(n))),
  )
  const inTree = plan.sources.filter((_, s) => direct[s])
  const manual = servicesBehind(plan, topEvent.service).map(s => plan.scenario.services[s].manual?.crew)
  const crews = new Set([...inTree.map(({ crew }) => crew), ...manual].filter(crew => crew !== undefined))
  const stocks = new Set(inTree.map(({ spares }) => spares).filter(stock => stock !== undefined))
  return plan.sources.flatMap(({ crew = -1, spares = -1 }, s) =>
    direct[s] || crews.has(crew) || stocks.has(spares) ? [s] : [],
  )
}
