/**
 * Faults with `hits`. A shock takes no time for its source, so the next may come while victims are down. All victims
 * belong to the one source, which is therefore the cause of their downtime.
 */
import { log1p } from '../../../base/numerics/index.js'
import { type Stream, sample } from '../../../base/random/index.js'
import type { Victims } from '../../../scenario/index.js'
import { FAULTS_FIRST, STEP } from '../world/events.js'
import type { NodeIndex, SourceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { changeVictims } from './effects.js'
import type { Source } from './source.js'
import type { Victim } from './state.js'
import { chanceStream, repairStream } from './streams.js'
import { beginWait, lastWaitOf, UNKNOWN_END } from './waits.js'

/** Draws the victims of one shock among `nodes`, in their order. It takes one draw for each victim, not for each node. */
export function drawVictims(hits: Victims, nodes: readonly NodeIndex[], stream: Stream): NodeIndex[] {
  if (hits.kind === 'each') {
    const gap = (): number => Math.floor(stream.exponential() / -log1p(-hits.probability))
    const found: NodeIndex[] = []
    for (let at = gap(); at < nodes.length; at += 1 + gap()) found.push(nodes[at])
    return found
  }
  // Floyd's sampling without replacement.
  const places = new Set<number>()
  for (let last = Math.max(0, nodes.length - hits.count); last < nodes.length; last++) {
    const place = stream.below(last + 1)
    places.add(places.has(place) ? last : place)
  }
  return [...places].sort((a, b) => a - b).map(place => nodes[place])
}

/** Whether a crash by this source keeps the crash of a shock away. They exclude each other, as a node's failures do. */
export const excludesShocks = ({ effect, node, hits }: Source): boolean =>
  effect.kind === 'crash' && (node >= 0 || hits !== undefined)

/**
 * Strikes the victims of one shock. A node that the same source still keeps down begins its repair again, but waits for
 * nothing twice.
 */
export function beginShock(world: World, s: SourceIndex, hits: Victims): void {
  const { sources, scenario } = world.plan
  const { effect, repair } = sources[s]
  const { nodes } = world.state
  const exists = (n: NodeIndex): boolean => scenario.nodes[n].pod === undefined || nodes[n].host >= 0
  const named = 'nodes' in effect ? effect.nodes : []
  const isSpared = (n: NodeIndex): boolean =>
    effect.kind === 'crash' && nodes[n].crashes.some(other => other !== s && excludesShocks(sources[other]))
  const candidates = scenario.kubernetes === undefined ? named : named.filter(exists)
  const struck = drawVictims(hits, candidates, chanceStream(world, s)).filter(n => !isSpared(n))
  const afterWaits = lastWaitOf(sources[s]) + 1
  const steps = new Map(afterWaits === 0 ? [] : world.state.sources[s].shock!.repairs.map(one => [one.node, one.step]))
  const added = struck.flatMap((node): Victim[] => {
    const before = steps.get(node)
    if (before !== undefined && before < afterWaits) return []
    if (before === undefined && afterWaits > 0) world.hooks.repairBegan?.(world, { source: s, victim: node })
    const step = before === undefined ? 0 : afterWaits
    return [{ node, step, due: world.now + sample(repair[step].law, repairStream(world, s)) }]
  })
  addVictims(world, s, added)
}

/** A trace counts the victims of a larger shock. */
const MOST_NAMED = 4

export function addVictims(world: World, s: SourceIndex, added: readonly Victim[]): void {
  if (added.length === 0) return
  const state = world.state.sources[s]
  const { label, repair } = world.plan.sources[s]
  const nodes = added.map(({ node }) => node)
  if (world.trace.story) {
    const victims =
      nodes.length > MOST_NAMED ? `${nodes.length} nodes` : nodes.map(n => world.endpointName(n)).join(', ')
    world.trace.record(world.now, 'story', label, 'fault', { step: repair[added[0].step].name, victims })
  }
  if (state.victims.length === 0) state.since = world.now
  const before = new Set(state.victims)
  const again = new Set(nodes)
  setVictims(world, s, [...state.shock!.repairs.filter(({ node }) => !again.has(node)), ...added])
  changeVictims(
    world,
    s,
    nodes.filter(n => !before.has(n)),
    true,
  )
  advanceVictims(world, s)
}

/** Ends the repair steps that are due, lets the victims return that have none left, and waits for the next. */
export function advanceVictims(world: World, s: SourceIndex): void {
  const shock = world.state.sources[s].shock!
  const { label, repair } = world.plan.sources[s]
  for (const victim of shock.repairs) {
    while (Math.round(victim.due) <= world.now && ++victim.step < repair.length) {
      const { law: distribution, waits } = repair[victim.step]
      if (waits === undefined) victim.due += sample(distribution, repairStream(world, s))
      else if (beginWait(world, s, victim.node, waits)) victim.due = UNKNOWN_END
    }
  }
  const back = shock.repairs.flatMap(({ node, step }) => (step < repair.length ? [] : [node]))
  const left = shock.repairs.filter(({ step }) => step < repair.length)
  setVictims(world, s, left)
  if (shock.handle >= 0) world.sim.cancel(shock.handle)
  shock.due = left.reduce((first, { due }) => Math.min(first, due), Number.MAX_SAFE_INTEGER)
  shock.handle = world.scheduleWithin(shock.due, STEP, s, FAULTS_FIRST)
  if (world.trace.story && left.length === 0) world.trace.record(world.now, 'story', label, 'repaired')
  if (back.length > 0) changeVictims(world, s, back, false)
  else world.hooks.repairStep?.(world, s)
}

/** Downtime counts to the phase of the victim whose repair is furthest, because that one returns first. */
function setVictims(world: World, s: SourceIndex, repairs: Victim[]): void {
  const state = world.state.sources[s]
  state.shock!.repairs = repairs
  state.victims = repairs.map(({ node }) => node)
  state.step = repairs.reduce((furthest, { step }) => Math.max(furthest, step), -1)
}
