/** Requests to a service without nodes. It has no balancer, no queue and no place in the network. */

import { sample } from '../../../base/random/index.js'
import type { ChargeSets } from '../../tallies/index.js'
import { ANSWERED } from '../world/events.js'
import type { RequestIndex, ServiceIndex } from '../world/indices.js'
import { wholeTime } from '../world/whole-time.js'
import type { World } from '../world/world.js'
import { DEPENDENCY, ERROR, OK } from './answers.js'
import { areDependenciesUp } from './dependencies.js'
import { faultThatHits } from './errors.js'
import { causesOfOutage } from './failover-causes.js'
import { ownErrors, sharedBy } from './request-causes.js'
import type { Route } from './routes.js'
import type { RequestState } from './state.js'
import { startTimer } from './timeouts.js'

/** Makes an attempt. The state of the service now decides its answer, which comes after the service time, or at once for its `errors`. */
export function attemptWithoutNodes(world: World, route: Route, r: RequestIndex, request: RequestState): void {
  const { s, w, workload } = route
  const isRefused = drawOwnError(world, s)
  const sets = findFaults(world, s, request) ?? (isRefused ? sharedBy([ownErrors(world.plan, s)]) : null)
  request.failure = sets && { kind: 'failed-call', workload: w, late: false, sets }
  const answer = sets === null ? OK : areDependenciesUp(world, s) ? ERROR : DEPENDENCY
  const distribution = workload.classes?.[request.class]?.serviceTime ?? workload.serviceTime
  const work =
    request.work >= 0 ? request.work : request.demand >= 0 ? request.demand : sample(distribution, route.demands)
  const length = isRefused ? 0 : work
  request.demand = -1
  if (length <= world.plan.to - world.now)
    world.sim.schedule(wholeTime(world.now + length), ANSWERED, r, answer, request.serial)
  startTimer(world, route, r, request)
}

function drawOwnError({ plan, tools }: World, s: ServiceIndex): boolean {
  const [share = 0] = plan.scenario.services[s].errors ?? []
  return share > 0 && tools.draws.ofService(s).unit() < share
}

/** The causes of an outage, or of a partial one that hits the request; null without any. */
function findFaults(world: World, s: ServiceIndex, { seed }: RequestState): ChargeSets | null {
  if (!world.state.services[s].up) return causesOfOutage(world, s)
  const fault = faultThatHits(world, s, seed)
  return fault < 0 ? null : sharedBy([fault])
}
