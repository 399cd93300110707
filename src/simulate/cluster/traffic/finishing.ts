import { countAnswered, countFailed, noteRequestEnded, type RequestTally } from '../../tallies/index.js'
import type { RequestIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { tellBreaker, withdrawFromBreaker } from './call-breakers.js'
import { chargeFailure } from './charging.js'
import { scheduleNextRequest } from './closed-loop.js'
import { isForwarded } from './forwarded.js'
import { noteForwardedOver } from './forwarded-end.js'
import { noteCallOver } from './joins.js'
import { freeSession } from './log-clients.js'
import type { RequestState } from './state.js'

declare module '../world/part.js' {
  interface Hooks {
    /** A request or its copy has its outcome while both are open. */
    twinEnded(world: World, r: RequestIndex, request: RequestState, error: string): void
  }
}

export const hasTwin = ({ twin = -1 }: RequestState): boolean => twin >= 0

/**
 * Ends a request and counts its outcome. Requests from before measuring, and those without an outcome at its end, are
 * not counted.
 */
export function finish(world: World, r: RequestIndex, request: RequestState, error: string): void {
  if (hasTwin(request)) return world.hooks.twinEnded?.(world, r, request, error)
  tellBreaker(world, request, error)
  if (counts(world, request)) {
    const tally = world.state.workloads[request.workload].tally
    countRetries(world, tally, request)
    if (error === '') {
      countAnswered(tally, world.now - request.started, request.class)
    } else {
      countFailed(tally, error, request.class)
      chargeFailure(world, request, error)
    }
  }
  if (isForwarded(request)) noteForwardedOver(world, request, error)
  else if (request.call !== null) noteCallOver(world, request, request.call, error)
  close(world, r, request, error !== '')
  if (request.client >= 0) scheduleNextRequest(world, request.workload, request.client)
}

/** @param failed null for a request without an outcome */
export function close(world: World, r: RequestIndex, request: RequestState, failed: boolean | null = null): void {
  const workload = world.state.workloads[request.workload]
  workload.open--
  if (workload.breakers !== undefined) withdrawFromBreaker(world, request)
  if (request.isCopy === true) request.isCopy = false
  else if (workload.slots !== undefined) noteRequestEnded(workload.slots, request.started, failed)
  if (request.session !== null) freeSession(workload, request)
  if (isForwarded(request)) request.parent = -1
  request.serial = 0
  world.state.freeRequests.push(r)
}

function countRetries(world: World, { retrying }: RequestTally, { workload, retries }: RequestState): void {
  if (retrying !== undefined) retrying.retries += world.plan.scenario.workloads[workload].retries - retries
}

/**
 * Whether a request is counted in the measurements. With a back-off, failing requests take much longer than others, so
 * more of them are still open at the end. Those that were open at the beginning count in their place.
 */
export const counts = ({ plan, sim }: World, { started, workload }: RequestState): boolean =>
  started >= plan.from || (sim.now >= plan.from && plan.scenario.workloads[workload].backOff !== undefined)
