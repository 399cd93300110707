import {
  cdf,
  constant,
  type Distribution,
  mean,
  shifted,
  survival,
  survivalQuantile,
} from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import { YEAR } from '../../../base/units/index.js'
import { type Scenario, standbyOf, timeOnly } from '../../../scenario/index.js'
import { compile } from '../compile.js'
import type { Source } from '../faults/source.js'
import type { NodeIndex, SourceIndex } from '../world/indices.js'
import { invert } from '../world/invert.js'
import { merged } from '../world/merged.js'
import type { Plan } from '../world/plan.js'
import { type Failover, failoversBy } from './failovers.js'
import { GRID } from './grid.js'
import { type ForcedEvent, type Gate, gatesOf, servicesBehind, sourcesOf, takesNodes, treeOf } from './top-event.js'

/**
 * Something of which the guide counts how many are out: equal nodes that are down, the faults of one source that has
 * several nodes or none, the open orders of a stock, or the jobs of a crew. More than `size` make no difference.
 */
export interface Unit {
  readonly kind: 'nodes' | 'fault' | 'stock' | 'crew'
  readonly size: number
  /** Of nodes: one of them. */
  readonly node?: NodeIndex
  /** Of a fault. */
  readonly source?: SourceIndex
  /** Of a stock or a crew: its index. */
  readonly index?: number
}

/** How long faults last: their mean, and by the grid the share of their downtime that lies within a time of their start. */
export interface Lengths {
  readonly mean: number
  readonly within: readonly number[]
}

/** Fault sources that can stand in for each other. */
export interface SourceClass {
  readonly sources: readonly SourceIndex[]
  /** Faults of one source in a microsecond. */
  readonly rate: number
  /** The units that a fault adds to, or -1. */
  readonly unit: number
  readonly crew: number
  readonly stock: number
  /** With a spare on the shelf, and without one. */
  readonly quick: Lengths
  readonly slow: Lengths
  readonly failovers: readonly Failover[]
}

export interface ForcingPlan {
  /** The world of the side runs. */
  readonly plan: Plan
  readonly topEvent: ForcedEvent
  /** The end of the horizon. After a steady start, side runs go on beyond it. */
  readonly end: number
  /** Inputs first. */
  readonly gates: readonly Gate[]
  readonly units: readonly Unit[]
  /** For each node of the fault tree, its unit. */
  readonly unitOfNode: readonly number[]
  readonly classes: readonly SourceClass[]
  /** The sources of all classes, and for every source its class or -1. */
  readonly forced: readonly SourceIndex[]
  readonly classOf: readonly number[]
  /** How long after the last repair a failback or an election may still follow from it. */
  readonly aftermath: number
}

/** So long a side run may go on beyond the horizon. Times end at 2^53 µs. */
const OVERTIME = 100 * YEAR
/** A side run counts on from the events of its trial. */
const LIMITS = { eventsPerTrial: 1_000_000, outagesKept: 1 }

/** @param scenario one for which `obstacleToForcing` is null */
export function forcingPlanOf(scenario: Scenario, topEvent: ForcedEvent): ForcingPlan {
  const quiet = { ...scenario, expectations: [], compared: [], detectors: [], traffic: undefined }
  const compiled = compile(timeOnly({ ...quiet, fidelity: 'leap', limits: LIMITS }))
  const hasOvertime = topEvent.first?.hasOvertime ?? scenario.start !== 'new'
  const to = hasOvertime ? Math.min(Number.MAX_SAFE_INTEGER, compiled.to + OVERTIME) : compiled.to
  const plan = merged<Plan>([compiled, { to, windows: [] }])
  const gates = gatesOf(treeOf(plan, topEvent))
  const forced = sourcesOf(plan, topEvent, gates)
  const { units, unitOfNode, unitOf } = unitsOf(plan, topEvent, gates, forced)
  const unitFor = (kind: 'crew' | 'stock', index: number | undefined): number => {
    if (index === undefined) return -1
    const known = units.findIndex(unit => unit.kind === kind && unit.index === index)
    const size = (kind === 'crew' ? scenario.crews! : scenario.spares!)[index].count
    return known >= 0 ? known : units.push({ kind, size, index }) - 1
  }
  const classes = [...Map.groupBy(forced, s => `${unitOf(s)} ${keyOf(plan.sources[s])}`).values()].map(sources => {
    const source = plan.sources[sources[0]]
    const steps = stepsOf(plan, source)
    const quick = lengthsOf(steps)
    const slow = source.spares === undefined ? quick : lengthsOf([...steps, scenario.spares![source.spares].restock])
    const crew = unitFor('crew', source.crew)
    const stock = unitFor('stock', source.spares)
    const rate = rateOf(scenario, source.lifetime!)
    const failovers = failoversBy(plan, topEvent, source)
    return { sources, rate, failovers, unit: unitOf(sources[0]), crew, stock, quick, slow }
  })
  const classOf = plan.sources.map(() => -1)
  for (const [c, { sources }] of classes.entries()) for (const s of sources) classOf[s] = c
  const aftermath = aftermathOf(plan, topEvent)
  return { plan, topEvent, end: compiled.to, gates, units, unitOfNode, classes, forced, classOf, aftermath }
}

const keyOf = ({ lifetime, repair, crew, spares, aging }: Source): string =>
  JSON.stringify([lifetime, repair, crew, spares, aging])

/** Nodes are one unit if they have equal faults of their own, and the same gates and other faults. */
function unitsOf(plan: Plan, topEvent: ForcedEvent, gates: readonly Gate[], forced: readonly SourceIndex[]) {
  const { sources, scenario } = plan
  const gatesOfNode = invert(
    gates.map(gate => gate.nodes),
    scenario.nodes.length,
  )
  const errors = new Set(gates.flatMap(gate => gate.errors))
  const struck = sources.map(source =>
    takesNodes(topEvent, source) ? source.nodes.filter(n => gatesOfNode[n].length > 0) : [],
  )
  const sourcesOfNode = invert(struck, scenario.nodes.length)
  const isOwn = (s: SourceIndex): boolean => struck[s].length === 1
  const equal = Map.groupBy(new Set(gates.flatMap(gate => gate.nodes)), n =>
    JSON.stringify([
      gatesOfNode[n],
      scenario.nodes[n].boot,
      sourcesOfNode[n].map(s => (isOwn(s) ? keyOf(sources[s]) : s)),
    ]),
  )
  const units: Unit[] = []
  const unitOfNode = scenario.nodes.map(() => -1)
  for (const nodes of equal.values()) {
    for (const n of nodes) unitOfNode[n] = units.length
    units.push({ kind: 'nodes', size: nodes.length, node: nodes[0] })
  }
  const shared = new Map<SourceIndex, number>()
  for (const source of forced) {
    if (struck[source].length > 1 || errors.has(source))
      shared.set(source, units.push({ kind: 'fault', size: 1, source }) - 1)
  }
  const unitOf = (s: SourceIndex): number => (isOwn(s) ? unitOfNode[struck[s][0]] : (shared.get(s) ?? -1))
  return { units, unitOfNode, unitOf }
}

/** All times from a fault until its nodes are back, without queues. */
function stepsOf({ scenario }: Plan, { repair, crew, nodes, effect }: Source): Distribution[] {
  const response = crew === undefined ? undefined : scenario.crews![crew].response
  const boots = effect.kind === 'crash' || effect.kind === 'power'
  const boot = boots && nodes.length > 0 ? scenario.nodes[nodes[0]].boot : undefined
  return [
    ...repair.map(({ law: distribution }) => distribution),
    ...[response, boot].filter(distribution => distribution !== undefined),
  ]
}

/** The longest step keeps its distribution, and the others count with their means. */
function lengthsOf(steps: readonly Distribution[]): Lengths {
  const means = steps.map(distribution => Math.min(GRID.at(-1)!, mean(distribution)))
  const longest = Math.max(...means)
  const distribution =
    longest < 1 ? constant(1) : shifted(steps[means.indexOf(longest)], Math.max(0, sum(means) - longest))
  let total = 0
  const within = GRID.map((time, g) =>
    g === 0 ? 0 : (total += (time - GRID[g - 1]) * survival(distribution, GRID[g - 1])),
  )
  return { mean: total, within: within.map(part => part / total) }
}

/** New parts that wear out fail far less often in a trial than their mean life says. */
function rateOf({ start, horizon }: Scenario, lifetime: Distribution): number {
  const inTrial = cdf(lifetime, horizon)
  return start === 'new' && inTrial < 0.5 ? Math.max(inTrial / horizon, 1e-6 / mean(lifetime)) : 1 / mean(lifetime)
}

function aftermathOf(plan: Plan, { service, of }: ForcedEvent): number {
  const times = (of === 'losses' ? [] : servicesBehind(plan, service)).map(s => {
    const standby = standbyOf(plan.scenario.services[s])
    return plan.settle[s] + (standby?.failback === true ? survivalQuantile(standby.resync, 1e-4) + 1 : 0)
  })
  return Math.ceil(times.reduce((most, time) => Math.max(most, time), 0))
}
