import { simulatedOnlyKeys } from '../../../scenario/index.js'
import type { SourceIndex } from '../world/indices.js'
import { invert } from '../world/invert.js'
import { merged } from '../world/merged.js'
import type { Plan } from '../world/plan.js'
import { groupsOf, type LeapGroup, sourcesOn } from './group.js'
import type { GroupState } from './state.js'

declare module '../world/plan.js' {
  interface Plan extends Groups {}
}

interface Groups {
  /** All groups of processes that exchange heartbeats. */
  readonly groups: readonly LeapGroup[]
  /** The group of each service, or -1 when it runs no protocol, and the group of each watch. */
  readonly groupOfService: readonly number[]
  readonly groupOfWatch: readonly number[]
  /** For each node, the fault sources that affect it. Faults of links reach a pod only through its host. */
  readonly sourcesOfNode: readonly (readonly SourceIndex[])[]
  /** The hosts, slots and control plane of Kubernetes, and the fault sources that affect any of them. */
  readonly managed: Pick<LeapGroup, 'nodes' | 'sources'>
}

export function leapPlan(plan: Plan): Groups {
  const [key] = simulatedOnlyKeys(plan.scenario)
  const declined = key === undefined ? [] : [{ treatment: 'simulated', why: key.reason, neglected: 0 } as const]
  // Spreads give each group a hidden class of its own, and many of those overflow V8's caches.
  const groups = groupsOf(plan).map(group => merged<LeapGroup>([group, ...declined]))
  const { sets = [], controlPlane } = plan.scenario.kubernetes ?? {}
  const nodes = [
    ...new Set([...sets.flatMap(({ hosts, slots }) => [...hosts, ...slots]), ...(controlPlane?.nodes ?? [])]),
  ]
  return {
    groups,
    sourcesOfNode: invert(
      plan.sources.map(({ nodes, link }) => (link === null ? nodes : nodes.filter(n => !plan.scenario.nodes[n].pod))),
      plan.scenario.nodes.length,
    ),
    managed: { nodes, sources: sourcesOn(plan.sources, nodes) },
    groupOfService: plan.scenario.services.map((_, s) => groups.findIndex(g => g.kind === 'service' && g.index === s)),
    groupOfWatch: plan.watches.map((_, w) => groups.findIndex(g => g.kind === 'watch' && g.index === w)),
  }
}

/** A standby without messages stays a group, all of whose time is skipped. */
export const hasMessages = ({ standbys }: Plan, { kind, index }: LeapGroup): boolean =>
  kind !== 'service' || !standbys?.[index]

export function firstGroup(plan: Plan, group: LeapGroup): GroupState {
  const pairs = plan.scenario.fidelity === 'leap' && group.treatment !== 'simulated' ? pairsOf(plan, group) : 0
  const none = (length: number) => new Array<number>(length).fill(0)
  const drawn = group.treatment === 'drawn' ? pairs : 0
  return {
    steady: 0,
    leapt: hasMessages(plan, group) ? 0 : plan.to,
    leaps: 0,
    resumesAt: 0,
    stranded: 0,
    strandedSince: 0,
    run: none(drawn),
    left: none(drawn),
    firstGoodAt: none(pairs),
    lastArrival: 0,
    changedUntil: 0,
  }
}

/** Returns the number of directed pairs of a group. */
function pairsOf(plan: Plan, { kind, index }: LeapGroup): number {
  if (kind === 'watch') return plan.watches[index].observers.length * plan.watches[index].members.length
  const { members } = plan.scenario.services[index]
  return members.length * members.length
}
