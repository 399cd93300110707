/** The links between nodes that a service needs because of its dependencies and its member services. */
import { type Hits, messagesHit, natureOf } from '../faults/fault-kinds.js'
import type { Fault, FaultEffect, Scenario, Service } from '../scenario.js'
import { needsAll } from './nesting.js'

/** The faults that name their links. A domain that loses its network is also cut off from the clients, like a crashed one. */
export const linkFaultKinds = ['partition', 'one-way', 'loss', 'delay'] as const

export const isOfLinks = ({ kind }: FaultEffect): boolean => linkFaultKinds.some(one => one === kind)

export const hasLinkFaults = ({ faults }: Pick<Scenario, 'faults'>): boolean =>
  faults.some(({ effect }) => isOfLinks(effect))

/** Whether no message passes in some direction. */
export const isCutting = (effect: FaultEffect): boolean =>
  natureOf(effect.kind) === 'cut' || (effect.kind === 'loss' && effect.loss === 1)

/** The machines on which a service or its member services may run. */
export function machinesRunning(scenario: Scenario, s: number): readonly number[] {
  const { members, of, pods } = scenario.services[s]
  if (of !== undefined) return [...new Set(of.flatMap(member => machinesRunning(scenario, member)))]
  return pods === undefined ? members : [...members, ...scenario.kubernetes!.sets[pods.set].hosts]
}

/** The machines that the callers of a service talk to. A service without nodes passes them on to its dependencies. */
function entriesOf(scenario: Scenario, s: number): readonly number[] {
  const passed = new Set([s])
  for (const one of passed) {
    const { members, of, dependsOn } = scenario.services[one]
    if (members.length > 0) continue
    for (const next of of ?? dependsOn.flatMap(({ service, kind }) => (kind === 'hard' ? service : [])))
      passed.add(next)
  }
  return [...new Set([...passed].flatMap(one => (scenario.services[one].of ? [] : machinesRunning(scenario, one))))]
}

export interface NeededLinks {
  readonly from: readonly number[]
  /** The service at the other end, and its machines. */
  readonly service: number
  readonly to: readonly number[]
  readonly kind: 'hard' | 'soft'
}

/** The member services that talk to the others: each member of a majority, and the first if all are needed. */
export function coordinatorsOf(service: Service): readonly number[] {
  const { of = [], needsMajority } = service
  return needsMajority ? of : needsAll(service) ? of.slice(0, 1) : []
}

/** The links of a service to its dependencies, and those among its member services. */
export function neededLinksOf(scenario: Scenario, s: number): NeededLinks[] {
  const service = scenario.services[s]
  const { of = [], dependsOn } = service
  const links = (from: number, to: number, kind: NeededLinks['kind']): NeededLinks => ({
    from: machinesRunning(scenario, from),
    service: to,
    to: entriesOf(scenario, to),
    kind,
  })
  return [
    ...dependsOn.map(({ service: to, kind }) => links(s, to, kind)),
    ...coordinatorsOf(service).flatMap(from => of.filter(to => to !== from).map(to => links(from, to, 'hard'))),
  ]
}

/** Whether a fault of links comes between two of these nodes. One that it cuts off from the clients is down anyway. */
export function comesBetween(effect: FaultEffect, from: readonly number[], to: readonly number[]): boolean {
  const hits = messagesHit(effect, [])!
  const separates: Hits = (a, b) => a !== b && (hits(a, b) || hits(b, a))
  const stillServes = (n: number): boolean => !isCutting(effect) || !separates(-1, n)
  const others = to.filter(stillServes)
  return from.filter(stillServes).some(a => others.some(b => separates(a, b)))
}

/** Each service asks, and a scenario may have a fault for each of thousands of providers. */
const knownCuts = new WeakMap<Scenario['faults'], readonly Fault[]>()

/** The faults that cut such links of a service, to a dependency of this kind. */
export function cutsOfNeededLinks(scenario: Scenario, s: number, kind: NeededLinks['kind']): Fault[] {
  const { faults } = scenario
  const cuts = knownCuts.get(faults) ?? faults.filter(({ effect }) => isOfLinks(effect) && isCutting(effect))
  knownCuts.set(faults, cuts)
  if (cuts.length === 0) return []
  const links = neededLinksOf(scenario, s).filter(one => one.kind === kind)
  return cuts.filter(({ effect }) => links.some(({ from, to }) => comesBetween(effect, from, to)))
}
