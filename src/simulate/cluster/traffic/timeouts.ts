import { TIMEOUT } from '../world/events.js'
import type { RequestIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import type { Route } from './routes.js'
import type { RequestState, WorkloadState } from './state.js'

/**
 * The timeouts of attempts. Most are stopped long before they expire, so a distant one is dormant: it has no event yet.
 * Each arrival knows the time of the next one, and schedules the timeouts that could expire until then. A dormant
 * timeout has reserved its sequence number. Events therefore run in the same order as if it had been scheduled at once.
 */

/** Starts the timeout of an attempt. It expires at the deadline of the request if that is earlier. */
export function startTimer(
  { sim }: World,
  { workload, clients }: Route,
  r: RequestIndex,
  request: RequestState,
  length = workload.timeout,
): void {
  const until = sim.now + length
  const at = request.deadline < 0 ? until : Math.min(until, request.deadline)
  if (at <= clients.dormantAfter) {
    request.timeout = sim.schedule(at, TIMEOUT, r, 0, request.serial)
    return
  }
  request.expires = at
  request.sequence = sim.reserve()
  request.dormant = clients.dormant.length
  clients.dormant.push(r)
}

export const hasTimer = (request: RequestState): boolean => request.timeout >= 0 || request.dormant >= 0

export function stopTimer(world: World, request: RequestState): void {
  if (request.dormant >= 0) {
    unlist(world, world.state.workloads[request.workload], request)
  } else if (request.timeout >= 0) {
    world.sim.cancel(request.timeout)
    request.timeout = -1
  }
}

/**
 * Schedules the dormant timeouts that expire up to half a timeout after the next arrival. The margin limits how often a
 * timeout is visited.
 */
export function wakeTimers(world: World, { workload, clients }: Route, nextArrival: number): void {
  const { timeout, deadline = timeout } = workload
  clients.dormantAfter = nextArrival + Math.min(timeout, deadline) / 2
  for (let i = clients.dormant.length - 1; i >= 0; i--) {
    const r = clients.dormant[i]
    const request = world.state.requests[r]
    if (request.expires > clients.dormantAfter) continue
    unlist(world, clients, request)
    request.timeout = world.sim.scheduleReserved(request.sequence, request.expires, TIMEOUT, r, 0, request.serial)
  }
}

/** Removes a dormant timeout from its list. The last one takes its place. */
function unlist(world: World, { dormant }: WorkloadState, request: RequestState): void {
  const last = dormant[dormant.length - 1]
  dormant[request.dormant] = last
  world.state.requests[last].dormant = request.dormant
  dormant.pop()
  request.dormant = -1
}
