import { sample } from '../../../base/random/index.js'
import { isOpen } from '../../../base/units/index.js'
import { mayWait } from '../../../scenario/index.js'
import { bootWithin, stopNode } from '../fleet/nodes.js'
import type { NodeIndex, SourceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { refreshAgeing, scheduleNextTime, setLifetime } from './ageing.js'
import { drawSteady, type GroupStart, startsBySource } from './equilibrium/steady-start.js'
import { beginFault } from './repair.js'
import { addVictims } from './shocks.js'
import type { Victim } from './state.js'
import { lifeStream } from './streams.js'
import { UNKNOWN_END } from './waits.js'

declare module '../world/state.js' {
  interface WorldState {
    /** Absent without a run-in. */
    readonly inherited?: Inherited
  }
}

/** The state in which a run-in has left fault sources and nodes. Times count from the start of measuring. */
export interface Inherited {
  /** Null for a source that the run-in has left out. `rest` is that of the repair step, or with step -1 of the lifetime. */
  readonly sources: readonly ({
    readonly step: number
    readonly rest: number
    readonly victims: readonly Victim[]
  } | null)[]
  readonly boots: readonly { readonly node: NodeIndex; readonly after: SourceIndex; readonly rest: number }[]
}

/** Starts every fault source when measuring begins, either new or in equilibrium, as the scenario says. */
export function startSources(world: World): void {
  const { inherited } = world.state
  const starts = drawSteady(world)
  const steady = startsBySource(starts)
  for (const [s, source] of world.plan.sources.entries()) {
    const found = steady[s]
    const past = inherited?.sources[s]
    if (past) {
      resumeSource(world, s, past)
    } else if (source.lifetime === null) {
      scheduleNextTime(world, s)
    } else if (found === undefined) {
      startLifetime(world, s, sample(source.lifetime, lifeStream(world, s)))
    } else {
      // Faults begin one after the other, so that each is charged for the outages it begins.
      world.currentSource = s
      const { initial, m } = found
      // The equilibrium knows no hours, so a fault that it finds may not have been able to begin.
      // Nor does it know queues, so a run-in begins with empty ones.
      const mayBeActive = !mayWait(source) && (source.begins === undefined || isOpen(source.begins.hours, -1))
      if (initial.active !== m) startLifetime(world, s, initial.left[m])
      else if (mayBeActive) beginFault(world, s, initial.step, initial.rest)
      else startLifetime(world, s, sample(source.lifetime, lifeStream(world, s)))
      if (source.hits !== undefined && mayBeActive) addVictims(world, s, victimsOf(world, s, starts))
      world.settle()
    }
  }
  const drawn = starts.flatMap(({ group: { node }, initial: { after, boot } }) =>
    boot === 0 ? [] : [{ node, after, rest: boot }],
  )
  for (const { node, after, rest } of inherited?.boots ?? drawn) {
    world.currentSource = after
    stopNode(world, node)
    bootWithin(world, node, after, rest)
    world.settle()
  }
}

function resumeSource(
  world: World,
  s: SourceIndex,
  { step, rest, victims }: NonNullable<Inherited['sources'][number]>,
): void {
  const state = world.state.sources[s]
  world.currentSource = s
  if (world.plan.sources[s].lifetime === null) {
    scheduleNextTime(world, s)
  } else if (step < 0) {
    // The run-in has applied the hours of the source already.
    state.stage = 'suspended'
    state.left = rest
    refreshAgeing(world, s)
  }
  if (step >= 0) beginFault(world, s, step, rest)
  addVictims(
    world,
    s,
    victims.map(victim => ({ ...victim, due: Math.min(UNKNOWN_END, world.now + victim.due) })),
  )
  world.settle()
}

function victimsOf({ now }: World, s: SourceIndex, starts: readonly GroupStart[]): Victim[] {
  return starts.flatMap(({ hits }) =>
    hits.flatMap(({ source, victim }) =>
      source === s && victim !== null ? [{ ...victim, due: now + victim.due }] : [],
    ),
  )
}

function startLifetime(world: World, s: SourceIndex, length: number): void {
  setLifetime(world, s, length)
  refreshAgeing(world, s)
}
