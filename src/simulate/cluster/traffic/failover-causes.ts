/** Requests that fail because a failover takes time are charged to it, as downtime is, and not to the fault that began it. */
import { hasLeader, isAlwaysNeeded } from '../../../scenario/index.js'
import type { ChargeSets } from '../../tallies/index.js'
import type { ServiceIndex } from '../world/indices.js'
import type { Plan } from '../world/plan.js'
import type { World } from '../world/world.js'
import { failoversAt, sharedBy } from './request-causes.js'

/** Maintenance and false suspicions stay causes of their own. */
const isUnplannedFault = ({ sources, plannedCauses }: Plan, cause: number): boolean =>
  cause >= 0 && cause < sources.length && !plannedCauses.has(cause)

/** The service whose failover keeps service `s` down: itself, or one that it needs. Null if it waits for a repair. */
function findFailingOver(world: World, s: ServiceIndex): ServiceIndex | null {
  const { up, failoverSince, charges } = world.state.services[s]
  if (up || !charges.every(set => set.every(({ cause }) => isUnplannedFault(world.plan, cause)))) return null
  const down = world.plan.scenario.services[s].dependsOn.find(
    d => isAlwaysNeeded(d) && !world.state.services[d.service].up,
  )
  if (failoverSince >= 0) return s
  return down !== undefined && world.state.services[s].ownUp ? findFailingOver(world, down.service) : null
}

/** The causes of the present outage of a service. */
export function causesOfOutage(world: World, s: ServiceIndex): ChargeSets {
  const failingOver = findFailingOver(world, s)
  return failingOver === null ? world.state.services[s].charges : sharedBy([failoversAt(world.plan, failingOver)])
}

/** The failover of service `s` that an attempt has met, which was sent at `sentAt`; null if there was none. */
export function causesOfFailover(world: World, s: ServiceIndex, sentAt: number): ChargeSets | null {
  const { failedOverAt, lastDisturbance } = world.state.services[s]
  const service = world.plan.scenario.services[s]
  const hasEnded = hasLeader(service) && sentAt < failedOverAt && isUnplannedFault(world.plan, lastDisturbance)
  return hasEnded || findFailingOver(world, s) === s ? sharedBy([failoversAt(world.plan, s)]) : null
}
