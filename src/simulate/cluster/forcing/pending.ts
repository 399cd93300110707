/** What the guide may know of a world. That is the repairs under way, and never the end of a lifetime. */
import { mean } from '../../../base/distributions/index.js'
import { earliestArrival } from '../crews/crews.js'
import { UNKNOWN_END, waitOf } from '../faults/waits.js'
import type { RepairTime } from '../world/bias.js'
import type { SourceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import type { Pending, Prolonged } from './guide.js'
import type { ForcingPlan } from './plan.js'

/** The faults of these sources, the boots after them, and the orders for spares. */
export function pendingIn(world: World, forcing: ForcingPlan, sources: readonly SourceIndex[]): Pending[] {
  const { now, state } = world
  const pending: Pending[] = sources.map(s => {
    const { unit, crew } = forcing.classes[forcing.classOf[s]]
    return state.sources[s].stage === 'repairing'
      ? { units: [unit, crew], left: repairLeft(world, s) + bootOf(world, s) }
      : { units: [unit], left: bootsLeft(world, s) }
  })
  for (const [u, { kind, index }] of forcing.units.entries()) {
    if (kind === 'stock')
      for (const at of state.workshop!.stocks[index!].deliveries) pending.push({ units: [u], left: at - now })
  }
  return pending
}

/** What a time of the repair of source `s` prolongs, and what is pending beside that. */
export function aroundDraw(
  world: World,
  forcing: ForcingPlan,
  sources: readonly SourceIndex[],
  { s, of }: { readonly s: SourceIndex; readonly of: RepairTime },
): readonly [Pending[], Prolonged] {
  const { unit, crew, stock, failovers } = forcing.classes[forcing.classOf[s]]
  const { workshop } = world.state
  const source = world.plan.sources[s]
  const limit = world.plan.to - world.now
  if (of === 'restock') {
    const units = workshop!.stocks[source.spares!].onShelf > 0 ? [stock] : [stock, unit]
    const others = sources.filter(other => other !== s)
    return [pendingIn(world, forcing, others), { units, rest: 0, limit, mayBlock: false, failovers: [] }]
  }
  const step = of === 'response' ? world.state.sources[s].step : of
  const isAtWork = crew >= 0 && source.repair[step].phase !== 'detect'
  const isAlone = isAtWork && forcing.units[crew].size === 1
  const behind = isAlone ? sources.filter(other => other !== s && waitsFor(world, other, source.crew!)) : []
  const others = sources.filter(other => other !== s && !behind.includes(other))
  const units = [unit, isAtWork ? crew : -1, ...behind.map(other => forcing.classes[forcing.classOf[other]].unit)]
  const rest = meanAfter(world, s, step) + bootOf(world, s)
  const isNew = world.state.sources[s].since === world.now
  const prolonged = { units, rest, limit, mayBlock: isAtWork && !isAlone, failovers: isNew ? failovers : [] }
  return [pendingIn(world, forcing, others), prolonged]
}

const waitsFor = (world: World, s: SourceIndex, crew: number): boolean =>
  world.plan.sources[s].crew === crew && waitOf(world, s, -1) === 'crew'

function meanAfter({ plan }: World, s: SourceIndex, step: number): number {
  return plan.sources[s].repair.reduce(
    (all, { law: distribution }, i) => (i > step ? all + mean(distribution) : all),
    0,
  )
}

function repairLeft(world: World, s: SourceIndex): number {
  const { step, due } = world.state.sources[s]
  return meanAfter(world, s, step) + (due === UNKNOWN_END ? waitLeft(world, s) : due - world.now)
}

function waitLeft(world: World, s: SourceIndex): number {
  const { now, plan, state } = world
  const { crew, spares } = plan.sources[s]
  const isOwn = ({ source }: { readonly source: SourceIndex }): boolean => source === s
  if (waitOf(world, s, -1) === 'spare') {
    const { queue, deliveries } = state.workshop!.stocks[spares!]
    return (deliveries[queue.findIndex(isOwn)] ?? now) - now
  }
  if (crew === undefined) return 0
  const { queue, taken } = state.workshop!.crews[crew]
  const own = taken.find(isOwn)
  if (own !== undefined) return Math.max(0, own.arrivesAt - now)
  const { count } = plan.scenario.crews![crew]
  const ends = taken.map(({ source }) => (source < 0 ? 0 : repairLeft(world, source)))
  const free = Math.max(taken.length < count ? 0 : Math.min(...ends), earliestArrival(world, crew) - now)
  const ahead = Math.max(0, queue.findIndex(isOwn))
  return Math.min(plan.to, free + (ahead * meanAfter(world, s, -1)) / count)
}

function bootOf({ plan }: World, s: SourceIndex): number {
  const { effect, nodes } = plan.sources[s]
  return (effect.kind === 'crash' || effect.kind === 'power') && nodes.length > 0
    ? mean(plan.scenario.nodes[nodes[0]].boot)
    : 0
}

/** The time until the nodes have booted that a fault has stopped; -1 if none is booting. */
export function bootsLeft({ plan, state, now }: World, s: SourceIndex): number {
  let left = -1
  for (const n of plan.sources[s].nodes)
    if (state.nodes[n].bootingAfter === s) left = Math.max(left, state.nodes[n].bootAt - now)
  return left
}
