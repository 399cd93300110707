import { isMachineUp } from '../fleet/nodes.js'
import { FAULTS_FIRST, STRIKE } from '../world/events.js'
import type { DomainIndex, SourceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import type { Source } from './source.js'

/**
 * Starts or stops the ageing of an inactive fault source, according to its `aging` and the state of its node or domain.
 */
export function refreshAging(world: World, s: SourceIndex): void {
  const state = world.state.sources[s]
  const source = world.plan.sources[s]
  if (state.step >= 0 || source.lifetime === null) return
  const runs = source.aging === 'always' || partIsUp(world, source)
  if (runs && state.left >= 0) {
    state.due = world.now + state.left
    state.left = -1
    state.handle = world.scheduleWithin(state.due, STRIKE, s, FAULTS_FIRST)
  } else if (!runs && state.left < 0) {
    state.left = Math.max(0, state.due - world.now)
    if (state.handle >= 0) world.sim.cancel(state.handle)
    state.handle = -1
  }
}

function partIsUp(world: World, source: Source): boolean {
  if (world.state.stage === 'warm-up') return false
  if (source.node >= 0) return isMachineUp(world, source.node)
  if (world.state.domainFaults[source.domain].length > 0) return false
  return world.plan.domainsOfDomain[source.domain].every(d => powerFaults(world, d).length === 0)
}

/** Returns the active faults that cut the power of a domain. */
export function powerFaults(world: World, domain: DomainIndex): readonly number[] {
  const faults = world.state.domainFaults[domain]
  return faults.length === 0 ? faults : faults.filter(s => world.plan.sources[s].effect.kind === 'power')
}
