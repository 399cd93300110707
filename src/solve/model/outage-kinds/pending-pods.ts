/**
 * Outages in which Kubernetes cannot replace a lost pod. The loss of a node may be seen often and cost minutes, while
 * these are too rare to be seen and cost hours.
 */
import { constant, type Law, quantile, shifted } from '../../../base/laws/index.js'
import { groupBy, sum } from '../../../base/numerics/index.js'
import { LONGEST_DURATION } from '../../../base/units/index.js'
import {
  constraintsOf,
  type FailureMode,
  type Fault,
  nodesStruck,
  repairSteps,
  type Scenario,
  type Service,
  timeToStart,
} from '../../../scenario/index.js'
import { layoutOf } from '../structure/layout.js'
import { type OutageKind, variantOf } from './outage-kind.js'
import { placesNeeded } from './uncontrolled.js'

/** The outages of the structure of the service in a changed scenario. */
type CutsIn = (changed: Scenario) => OutageKind[]

/** The loss of any one pod fails requests while it stays in the endpoints. */
export type PodHarm = 'downtime' | 'requests'

/** @param written service `s` with its pods as members */
export const pendingKinds = (
  scenario: Scenario,
  s: number,
  written: Service,
  harm: PodHarm,
  cutsIn: CutsIn,
): OutageKind[] => [
  ...constrainedKinds(scenario, s, written, cutsIn),
  ...uncontrolledKinds(scenario, s, written, harm, cutsIn),
  ...containerKinds(scenario, s, written, harm, cutsIn),
]

interface Part {
  readonly members: readonly number[]
  readonly needs: number
}

/** A scenario in which a service needs so many parts, each of which needs some of its nodes. */
function withParts(scenario: Scenario, s: number, parts: readonly Part[], needs: number): Scenario {
  const { services } = scenario
  const plain = (id: string, { members, needs }: Part): Service => ({
    ...{ id, members, redundancy: { kind: 'k-of-n', needs } },
    ...{ dependsOn: [], balancer: null, concurrency: 1, queue: 0 },
  })
  const whole = { ...plain(services[s].id, { members: [], needs }), of: parts.map((_, p) => services.length + p) }
  return {
    ...scenario,
    services: [...services.with(s, whole), ...parts.map((part, p) => plain(`${whole.id}/${p}`, part))],
  }
}

const homesOf = ({ nodes }: Scenario, { members }: Service): number[] =>
  members.flatMap(n => (nodes[n].pod?.vacant === false ? [nodes[n].pod.home] : []))

/**
 * The kinds in which all nodes are down that a constraint leaves to some pods. A pod is taken to be bound to the domain
 * of its first node.
 */
function constrainedKinds(scenario: Scenario, s: number, written: Service, cutsIn: CutsIn): OutageKind[] {
  const constraints = scenario
    .kubernetes!.sets.filter(({ slots }) => slots.some(n => written.members.includes(n)))
    .flatMap(set => constraintsOf(set).flatMap(({ over, places }) => (over === 'node' ? [] : [{ set, places }])))
  if (constraints.length === 0) return []
  const known = new Set(cutsIn(scenario).map(({ key }) => key))
  return constraints.flatMap(({ set, places }) => {
    const pods = groupBy(homesOf(scenario, written), home => places[set.hosts.indexOf(home)])
    const parts = [...pods.keys()].map(place => ({
      members: set.hosts.filter((_, h) => places[h] === place),
      needs: 1,
    }))
    const counts = [...pods.values()].map(({ length }) => length)
    const kinds = cutsIn(withParts(scenario, s, parts, placesNeeded(written, counts)))
    const others = kinds.filter(({ key }) => !known.has(key))
    for (const { key } of others) known.add(key)
    return others
  })
}

/**
 * The kinds in which the control plane is down, and nodes were lost before or since. A node that returns meanwhile gets
 * no pods, so its repair counts as longer by an outage of the control plane.
 */
function uncontrolledKinds(
  scenario: Scenario,
  s: number,
  written: Service,
  harm: PodHarm,
  cutsIn: CutsIn,
): OutageKind[] {
  const controlPlane = scenario.kubernetes!.controlPlane
  if (controlPlane === undefined) return []
  const pods = groupBy(homesOf(scenario, written), home => home)
  const members = [...pods.keys()]
  const counts = [...pods.values()].map(({ length }) => length)
  const parts = [
    { members: controlPlane.nodes, needs: controlPlane.needs },
    { members, needs: harm === 'requests' ? members.length : placesNeeded(written, counts) },
  ]
  const longer = withLongerRepairs(scenario, members, longOutageOf(scenario, controlPlane.nodes))
  return cutsIn(withParts(longer, s, parts, 1)).map(kind =>
    variantOf(kind, 'control-plane', ', while the control plane is down'),
  )
}

/**
 * The kinds with a fault of a container, which the structure lacks because it has the nodes in place of the pods. If a
 * probe kills most new containers, every lost pod stays lost, on average for half of a trial.
 */
function containerKinds(scenario: Scenario, s: number, written: Service, harm: PodHarm, cutsIn: CutsIn): OutageKind[] {
  const { nodes, faults, horizon } = scenario
  const pods = written.members.filter(n => nodes[n].pod?.vacant === false)
  const canFail = pods.some(n => nodes[n].failures.length > 0) || faults.some(strikingAny(scenario, pods))
  const isStuck = scenario.kubernetes!.sets.some(
    set =>
      set.slots.some(n => pods.includes(n)) && quantile(nodes[set.slots[0]].process!.start, 0.5) > timeToStart(set),
  )
  if (!canFail && !isStuck) return []
  const parts = pods.map(n => ({ members: [n, nodes[n].pod!.home], needs: 2 }))
  const needs =
    harm === 'requests'
      ? pods.length
      : placesNeeded(
          written,
          pods.map(() => 1),
        )
  const structure = canFail ? withParts(scenario, s, parts, needs) : scenario
  if (isStuck) {
    const longer = withLongerRepairs(
      structure,
      parts.flatMap(({ members }) => members),
      horizon / 2,
    )
    return cutsIn(longer).map(kind => variantOf(kind, 'probe', ', and a probe kills the new container'))
  }
  const known = new Set(cutsIn(scenario).map(({ key }) => key))
  return cutsIn(structure).filter(({ key }) => !known.has(key))
}

/** Three means of an exponential distribution. That covers the moments by which up to six lost nodes are weighted. */
const LONG = 0.95

/** A length that few of the faults of these nodes exceed. */
function longOutageOf(scenario: Scenario, nodes: readonly number[]): number {
  const { domainsOfNode } = layoutOf(scenario)
  const modes = nodes.flatMap(n => [scenario.nodes[n], ...domainsOfNode[n].map(d => scenario.domains[d])])
  const repairs: Law[][] = [
    ...modes.flatMap(({ failures }) => failures.map(({ repair }) => Object.values(repair))),
    ...scenario.faults.filter(strikingAny(scenario, nodes)).map(repairSteps),
  ]
  const lengths = repairs.map(steps => sum(steps.map(law => quantile(law, LONG))))
  return Math.min(
    LONGEST_DURATION,
    lengths.reduce((a, b) => Math.max(a, b), 0),
  )
}

function strikingAny(scenario: Scenario, nodes: readonly number[]): (fault: Fault) => boolean {
  const [among, { nodesOfDomain }] = [new Set(nodes), layoutOf(scenario)]
  return ({ effect }) => nodesStruck(scenario, effect, nodesOfDomain).some(n => among.has(n))
}

function withLongerRepairs(scenario: Scenario, nodes: readonly number[], by: number): Scenario {
  const { nodesOfDomain } = layoutOf(scenario)
  const [among, strikes] = [new Set(nodes), strikingAny(scenario, nodes)]
  const later = (law: Law): Law => (law.kind === 'constant' ? constant(law.value + by) : shifted(law, by))
  const longer = <T extends { readonly failures: readonly FailureMode[] }>(part: T): T => ({
    ...part,
    failures: part.failures.map(mode => ({ ...mode, repair: { ...mode.repair, restore: later(mode.repair.restore) } })),
  })
  const groups = new Set(nodes.map(n => scenario.nodes[n].group))
  return {
    ...scenario,
    // Equal nodes stay equal, so that their outages are one kind.
    nodes: scenario.nodes.map(node => (groups.has(node.group) ? longer(node) : node)),
    domains: scenario.domains.map((domain, d) => (nodesOfDomain[d].some(n => among.has(n)) ? longer(domain) : domain)),
    faults: scenario.faults.map(fault => {
      if (!strikes(fault)) return fault
      const { duration, repair } = fault
      return {
        ...fault,
        duration: later(duration),
        ...(repair && { repair: { ...repair, restore: later(repair.restore) } }),
      }
    }),
  }
}
