import type { Service } from '../../../scenario/index.js'
import { type ChargeSets, conjunction, observe } from '../../tallies/index.js'
import type { ServiceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { componentCondition } from './component-service.js'
import { markDirty } from './dirty.js'
import { protocolCondition } from './protocol-service.js'
import type { ServiceState } from './state.js'

/**
 * Updates the condition of every service that may have changed, dependencies first. A change also updates the services
 * that depend on it.
 */
export function settleServices(world: World): void {
  const { dirty } = world.tools
  for (const s of world.plan.serviceOrder) {
    if (!dirty[s]) continue
    dirty[s] = false
    refresh(world, s)
  }
}

function refresh(world: World, s: ServiceIndex): void {
  const service = world.plan.scenario.services[s]
  const state = world.state.services[s]
  const own =
    service.redundancy.kind === 'k-of-n' ? componentCondition(world, s, service) : protocolCondition(world, s, service)
  state.ownUp = own.up
  const sets = withDependencies(world, service, own.sets)
  const up = sets.length === 0
  const degraded = up && service.dependsOn.some(d => d.kind === 'soft' && !world.state.services[d.service].up)
  if (up && state.up && degraded === state.degraded) return
  if (up !== state.up) traceOutage(world, service, up)
  state.up = up
  state.degraded = degraded
  state.charges = sets
  if (world.state.stage === 'measuring') observe(state.ledger, world.now, { up, degraded, sets })
  for (const dependent of world.plan.dependents[s]) markDirty(world, dependent)
}

/**
 * Combines the causes of a service's own outage with those of its hard dependencies. When several of them are down,
 * each must be repaired.
 */
function withDependencies(world: World, service: Service, own: ChargeSets): ChargeSets {
  let sets = own
  for (const { service: d, kind } of service.dependsOn) {
    const needed = world.state.services[d]
    if (kind === 'soft' || needed.up) continue
    sets = sets.length === 0 ? needed.charges : conjunction(sets, needed.charges)
  }
  return sets
}

function traceOutage(world: World, service: Service, up: boolean): void {
  if (world.trace.story) world.trace.record(world.now, 'story', service.id, up ? 'up' : 'down')
}

/** Records the current condition of a service in its ledger. */
export function observeNow(world: World, state: ServiceState): void {
  const { up, degraded, charges } = state
  observe(state.ledger, world.now, { up, degraded, sets: charges })
}
