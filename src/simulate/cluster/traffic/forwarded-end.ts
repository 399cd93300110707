import { needsAll } from '../../../scenario/index.js'
import type { ChargeSets } from '../../tallies/index.js'
import { cutsPreventing } from '../services/working-members.js'
import { FORWARDED } from '../world/events.js'
import type { ServiceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { findUnansweredCache } from './cache-keys.js'
import { explainFailure } from './charging.js'
import { areDependenciesUp } from './dependencies.js'
import { faultThatHits } from './errors.js'
import { isLate } from './joins.js'
import type { RequestState } from './state.js'

/**
 * Passes the outcome of a request to the one that it was an attempt of. An event continues that request, so that none
 * begins while another one is ending.
 */
export function noteForwardedOver(world: World, child: RequestState, error: string): void {
  const request = world.state.requests[child.parent!]
  const { service: s } = world.plan.scenario.workloads[request.workload]
  const miss = error === '' ? child.miss : findUnansweredCache(world, child, error)
  if (miss || request.miss) request.miss = miss ?? null
  const { up, charges } = world.state.services[s]
  const { service: member } = world.plan.scenario.workloads[child.workload]
  const mayBeCutOff = error === '' && world.plan.hindrances !== undefined
  const cuts = mayBeCutOff ? cutsPreventing(world, members => members.answers(s, member)) : []
  const own = cuts.length > 0 ? 'dependency' : error === '' ? errorOfService(world, s) : ''
  const fault = error || own ? -1 : faultThatHits(world, s, request.seed, member)
  request.why = fault < 0 ? error || own : 'error'
  if (request.why !== '') {
    const causes = fault >= 0 ? [fault] : cuts
    const sets: ChargeSets =
      causes.length > 0
        ? [causes.map(cause => ({ cause, phase: 'repair' }))]
        : up
          ? explainFailure(world, child, error)
          : charges
    request.failure = { kind: 'failed-call', workload: child.workload, late: isLate(child, error), sets }
  }
  const waits = request.why === '' && world.plan.scenario.services[s].replication !== undefined
  world.sim.schedule(world.now, FORWARDED, child.parent!, waits ? child.workload + 1 : 0, request.serial)
}

/** The error of a request that a member has answered; empty if the answer counts. */
function errorOfService(world: World, s: ServiceIndex): string {
  const service = world.plan.scenario.services[s]
  const { up, ownUp, standby } = world.state.services[s]
  if (up) return ''
  if (service.replication !== undefined) return areDependenciesUp(world, s) ? '' : 'dependency'
  if (standby?.promoting === true) return 'failover'
  if (!ownUp && service.needsMajority === true) return 'no-quorum'
  // Members that are too few still answer, as the nodes of a service do.
  const lacksMembers = !ownUp && !needsAll(service)
  return lacksMembers && areDependenciesUp(world, s) ? '' : 'dependency'
}
