/** Requests to a service without nodes. It has no balancer, no queue and no place in the network. */

import { sample } from '../../../base/random/index.js'
import type { ChargeSets } from '../../tallies/index.js'
import { ANSWERED } from '../world/events.js'
import type { RequestIndex } from '../world/indices.js'
import { wholeTime } from '../world/whole-time.js'
import type { World } from '../world/world.js'
import { DEPENDENCY, ERROR, OK } from './answers.js'
import { areDependenciesUp } from './dependencies.js'
import { faultThatHits } from './errors.js'
import type { Route } from './routes.js'
import type { RequestState } from './state.js'
import { startTimer } from './timeouts.js'

/** Makes an attempt. The state of the service now decides its answer, which comes after the service time. */
export function attemptWithoutNodes(world: World, route: Route, r: RequestIndex, request: RequestState): void {
  const { s, w, service, workload } = route
  const { up, charges } = world.state.services[s]
  const fault = up ? faultThatHits(world, s, request.seed) : -1
  const sets: ChargeSets | null = fault >= 0 ? [[{ cause: fault, phase: 'repair' }]] : up ? null : charges
  request.failure = sets && { kind: 'failed-call', workload: w, late: false, sets }
  const answer = sets === null ? OK : areDependenciesUp(world, service) ? ERROR : DEPENDENCY
  const distribution = workload.classes?.[request.class]?.serviceTime ?? workload.serviceTime
  const length =
    request.work >= 0 ? request.work : request.demand >= 0 ? request.demand : sample(distribution, route.demands)
  request.demand = -1
  if (length <= world.plan.to - world.now)
    world.sim.schedule(wholeTime(world.now + length), ANSWERED, r, answer, request.serial)
  startTimer(world, route, r, request)
}
