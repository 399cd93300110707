import { isProtocol, type Service } from '../../../scenario/index.js'
import {
  type ChargeSets,
  chargeKey,
  conjunction,
  isOneCharge,
  observe,
  type ServiceCondition,
} from '../../tallies/index.js'
import type { ServiceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { type Conditions, chargeFor, type OwnCondition } from './charges.js'
import { componentCondition } from './component-service.js'
import { coordinatedCondition } from './coordinated-service.js'
import { markDirty } from './dirty.js'
import { updateDormancy } from './dormancy.js'
import { observeMaintenance } from './maintenance.js'
import { nestedCondition } from './nested-service.js'
import { failingShare, lacksSoftLink, mayFailPartly, partialOutageOf, withTotalErrors } from './partial-outages.js'
import { protocolCondition } from './protocol-service.js'
import { notePrimary, readsCondition } from './reads.js'
import { withStalls } from './replicated.js'
import type { ConditionWorld } from './service-world.js'
import { shardedCondition } from './sharded-service.js'
import { updateNodeStandby } from './standby/in-world.js'
import type { ServiceState } from './state.js'
import { hindrancesOf, mayBeHindered, unreachedBy } from './working-members.js'

/**
 * Updates the condition of every service that may have changed, dependencies first. A change also updates the services
 * that depend on it.
 */
export function settleServices(world: World): void {
  const { dirty, dirtyPlaces } = world.tools
  const { serviceOrder } = world.plan
  let place = dirtyPlaces.first
  dirtyPlaces.first = serviceOrder.length
  for (; place <= dirtyPlaces.last; place++) {
    const s = serviceOrder[place]
    if (!dirty[s]) continue
    dirty[s] = false
    refresh(world, s)
  }
  // A service that was marked after its turn waits for the next event.
  while (dirtyPlaces.first < place && !dirty[serviceOrder[dirtyPlaces.first]]) dirtyPlaces.first++
  if (dirtyPlaces.first < place) return
  dirtyPlaces.first = serviceOrder.length
  dirtyPlaces.last = -1
}

function refresh(world: World, s: ServiceIndex): void {
  const service = world.plan.scenario.services[s]
  const state = world.state.services[s]
  const own = ownCondition(world, s, service)
  state.ownUp = own.up
  if (service.dormancy !== undefined) updateDormancy(world, s)
  const ownSets = service.replication === undefined ? own.sets : withStalls(world, s, own.sets)
  if (service.replication !== undefined) notePrimary(world, s, own.up ? own.sets : ownSets)
  const ofMembers = world.plan.hindrances === undefined ? ownSets : withHindrances(world, s, ownSets)
  const ofData = state.restoring === undefined ? ofMembers : [[chargeFor(world, state.restoring)]]
  const condition = conditionWithOthers(world, s, ofData)
  const { up, partial } = condition
  if (service.replication !== undefined) {
    const errors = world.state.errorFaults > 0 ? withTotalErrors(world, s, []) : []
    const isBlocked =
      state.restoring !== undefined ||
      state.isHindered === true ||
      withDependencies(world.state.services, service, errors).length > 0
    world.hooks.replicationSettled?.(world, s, isBlocked ? 0 : 1 - (partial?.share ?? 0))
  }
  if (isSameCondition(state, condition)) return
  if (world.trace.story) traceOutage(world, s, up ? (partial?.share ?? 0) : 1)
  setCondition(state, condition)
  if (world.state.stage === 'measuring') observeNow(world, s)
  for (const dependent of world.plan.dependents[s]) markDirty(world, dependent)
}

/** Adds the rule for members that run and do not work. */
function withHindrances(world: World, s: ServiceIndex, own: ChargeSets): ChargeSets {
  const state = world.state.services[s]
  // Whether others reach it depends on which members serve, and not only on whether it is up.
  if (world.state.networkFaults.length > 0)
    for (const dependent of world.plan.dependents[s]) markDirty(world, dependent)
  delete state.isHindered
  delete state.unreached
  if (own.length > 0 || world.plan.hindrances![s].length === 0) return own
  const sets = hindrancesOf(world, s)
  if (sets.length > 0) state.isHindered = true
  const unreached = unreachedBy(world, s, world.plan.scenario.services[s])
  if (unreached !== undefined) state.unreached = unreached
  return sets
}

type WholeCondition = Pick<ServiceState, 'up' | 'degraded' | 'charges' | 'partial'>

/** The condition of a service with its errors and dependencies. `own` has the causes of its outage without those. */
export function conditionWithOthers(
  world: ConditionWorld & { readonly state: { readonly errorFaults: number } },
  s: ServiceIndex,
  own: ChargeSets,
): WholeCondition {
  const service = world.plan.scenario.services[s]
  const { services, errorFaults } = world.state
  const charges = withDependencies(services, service, errorFaults > 0 ? withTotalErrors(world, s, own) : own)
  const up = charges.length === 0
  const partial = up && mayFailPartly(world.plan, s, errorFaults) ? partialOutageOf(world, s) : undefined
  const isWithoutSoft = isDegraded(services, service) || lacksSoftLink(world, s)
  const degraded = partial === undefined ? up && isWithoutSoft : partial.degradedShare !== 0
  return { up, degraded, charges, partial }
}

/** The causes of an outage are not compared, so a service that is down always counts as changed. */
export const isSameCondition = (a: WholeCondition, b: WholeCondition): boolean =>
  a.up && b.up && a.degraded === b.degraded && a.partial === b.partial

export function setCondition(state: WholeCondition, { up, degraded, charges, partial }: WholeCondition): void {
  if (partial !== undefined) state.partial = partial
  else if (state.partial !== undefined) delete state.partial
  state.up = up
  state.degraded = degraded
  state.charges = charges
}

function ownCondition(world: World, s: ServiceIndex, service: Service): OwnCondition {
  if (service.readsFrom !== undefined) return readsCondition(world, s, service)
  const mayNeedPeers = mayBeHindered(world) || service.replication !== undefined
  const coordinated = mayNeedPeers ? coordinatedCondition(world, s, service) : null
  if (coordinated !== null) return coordinated
  if (service.sharding !== undefined) return shardedCondition(world, s, service, service.sharding)
  if (service.of !== undefined) return nestedCondition(world, s, service)
  if (world.state.services[s].nodeStandby !== undefined) return updateNodeStandby(world, s, service)
  return isProtocol(service.redundancy) ? protocolCondition(world, s, service) : componentCondition(world, s, service)
}

/**
 * Combines the causes of a service's own outage with those of its hard dependencies. When several of them are down,
 * each must be repaired.
 */
export function withDependencies(services: Conditions, service: Service, own: ChargeSets): ChargeSets {
  let sets = own
  // One cause often takes many dependencies down, as a zone or the start does. It needs only one conjunction.
  let seen: Set<number> | null = null
  for (const { service: d, kind, share } of service.dependsOn) {
    const needed = services[d]
    if (needed.up || kind === 'soft' || share !== undefined) continue
    if (sets.length > 0 && isOneCharge(needed.charges)) {
      const key = chargeKey(needed.charges[0][0])
      seen ??= new Set()
      if (seen.has(key)) continue
      seen.add(key)
    }
    sets = sets.length === 0 ? needed.charges : conjunction(sets, needed.charges)
  }
  return sets
}

/** Whether a soft dependency of a service is down. */
export const isDegraded = (services: Conditions, { dependsOn }: Service): boolean =>
  dependsOn.length > 0 && dependsOn.some(({ kind, service }) => kind === 'soft' && !services[service].up)

/** Records a change of the share of requests that fail. */
function traceOutage(world: World, s: ServiceIndex, share: number): void {
  if (share === failingShare(world, s)) return
  const { id } = world.plan.scenario.services[s]
  if (share > 0 && share < 1) world.trace.record(world.now, 'story', id, 'partial', { share })
  else world.trace.record(world.now, 'story', id, share === 0 ? 'up' : 'down')
}

/** Records the current condition of a service in its ledger. */
export function observeNow(world: World, s: ServiceIndex): void {
  const state = world.state.services[s]
  if (state.maintenance !== undefined) observeMaintenance(world, s)
  observe(state.ledger, world.now, conditionOf(state))
}

export function conditionOf(state: WholeCondition): ServiceCondition {
  const { up, degraded, charges: sets, partial } = state
  if (partial === undefined) return { up, degraded, sets }
  const { failing, degradedShare } = partial
  return failing === undefined ? { up, degraded, sets, degradedShare } : { up, degraded, sets, degradedShare, failing }
}
