/** The time between the faults of a source: a lifetime that passes, or the wait for a scheduled time. */

import { isMachineUp } from '../fleet/nodes.js'
import { FAULTS_FIRST, STRIKE } from '../world/events.js'
import type { DomainIndex, NodeIndex, SourceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { endWithin } from './hours.js'

declare module '../world/part.js' {
  interface Hooks {
    /** The lifetime of fault source `source` has a new end, or no longer passes. */
    ageingChanged(world: World, source: SourceIndex): void
  }
}

/** Returns how fast the lifetime of a source passes. One that ages `while-up` needs its node or domain to be up. */
export function ageingRate(world: World, s: SourceIndex): number {
  const { aging, node, domain } = world.plan.sources[s]
  if (aging === 'always') return 1
  if (world.state.stage === 'warm-up') return 0
  return (node >= 0 ? isMachineUp(world, node) : isDomainUp(world, domain)) ? speedOf(world, s) : 0
}

/** The speed at which a lifetime passes while it does. It is below 1 on a dormant member of a standby. */
export function speedOf({ plan, state: { ageingSpeeds, sources } }: World, s: SourceIndex): number {
  if (ageingSpeeds === undefined) return 1
  const { aging, node } = plan.sources[s]
  return aging === 'while-up' && node >= 0 ? (sources[s].keptSpeed ?? ageingSpeeds[node]) : 1
}

/** Changes the speed of the `while-up` lifetimes of a node. What has passed of them stays. */
export function setAgeingSpeed(world: World, n: NodeIndex, speed: number): void {
  const speeds = world.state.ageingSpeeds!
  if (speeds[n] === speed) return
  const sources = world.plan.nodeSources[n].filter(s => world.plan.sources[s].aging === 'while-up')
  for (const s of sources) if (world.state.sources[s].stage === 'ageing') suspendAgeing(world, s)
  speeds[n] = speed
  for (const s of sources) refreshAgeing(world, s)
}

function isDomainUp(world: World, domain: DomainIndex): boolean {
  if (world.state.domainFaults[domain].length > 0) return false
  return world.plan.domainsOfDomain[domain].every(d => powerFaults(world, d).length === 0)
}

/** Returns the active faults that cut the power of a domain. */
export function powerFaults(world: World, domain: DomainIndex): readonly number[] {
  const faults = world.state.domainFaults[domain]
  return faults.length === 0 ? faults : faults.filter(s => world.plan.sources[s].effect.kind === 'power')
}

/** Gives a source a lifetime, which does not pass before the next `refreshAgeing`. */
export function setLifetime(world: World, s: SourceIndex, length: number): void {
  const state = world.state.sources[s]
  state.stage = 'suspended'
  const { begins } = world.plan.sources[s]
  const start = world.now - world.plan.from
  // A source with hours always ages, so its end is known.
  state.left = begins === undefined ? length : endWithin(begins, start, length) - start
}

/** Resumes or suspends the ageing of a source. Call it after each change that `ageingRate` depends on. */
export function refreshAgeing(world: World, s: SourceIndex): void {
  const state = world.state.sources[s]
  if (state.stage === 'suspended' && ageingRate(world, s) > 0) {
    state.stage = 'ageing'
    state.due = world.now + state.left / speedOf(world, s)
    state.handle = world.scheduleWithin(state.due, STRIKE, s, FAULTS_FIRST)
    world.hooks.ageingChanged?.(world, s)
  } else if (state.stage === 'ageing' && ageingRate(world, s) === 0) {
    suspendAgeing(world, s)
  }
}

function suspendAgeing(world: World, s: SourceIndex): void {
  const state = world.state.sources[s]
  state.left = lifeLeft(world, s)
  state.stage = 'suspended'
  if (state.handle >= 0) world.sim.cancel(state.handle)
  state.handle = -1
  world.hooks.ageingChanged?.(world, s)
}

/** What remains of the lifetime of a source that ages or is suspended, at full speed. */
export function lifeLeft(world: World, s: SourceIndex): number {
  const { stage, due, left } = world.state.sources[s]
  return stage === 'ageing' ? Math.max(0, due - world.now) * speedOf(world, s) : left
}

/** Schedules the next of a source's `times`. That event is never cancelled, so its handle is not kept. */
export function scheduleNextTime(world: World, s: SourceIndex): void {
  const state = world.state.sources[s]
  const { times } = world.plan.sources[s]
  if (state.next < times.length) world.scheduleWithin(world.plan.from + times[state.next++], STRIKE, s, FAULTS_FIRST)
}
