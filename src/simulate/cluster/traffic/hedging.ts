/**
 * Hedged requests. The copy is a request of its own with one attempt, which goes to its member past the balancer. Only
 * the original is counted. It ends with the first good answer, or with its own error once both have failed.
 */

import { routesByShard } from '../../../scenario/index.js'
import { isPaused } from '../fleet/nodes.js'
import type { RequestIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { endAttemptOf } from './attempt-end.js'
import { send } from './attempts.js'
import { isBreakerClosed } from './call-breakers.js'
import { isOffered, nextAble } from './choosing.js'
import { close, counts, finish, hasTwin } from './finishing.js'
import { childOf } from './forwarded.js'
import { forwardTo } from './forwarding.js'
import { callerOf } from './place.js'
import { openEntry } from './request-start.js'
import { type Route, routeOf } from './routes.js'
import { replicasByKey } from './shard-routing.js'
import type { RequestState } from './state.js'
import { startTimer } from './timeouts.js'

export function onHedge(world: World, r: RequestIndex): void {
  const request = world.state.requests[r]
  const route = routeOf(world, request.workload)
  // The entry may belong to a later request by now.
  if (request.serial === 0 || hasTwin(request) || request.started + (route.workload.hedge ?? -1) !== world.now) return
  if (route.workload.breaker !== undefined && !isBreakerClosed(world, request)) return
  const caller = callerOf(world, request)
  const member = caller >= 0 && isPaused(world, caller) ? -1 : otherMember(world, route, request)
  if (member < 0) return
  if (counts(world, request)) {
    const tally = world.state.workloads[request.workload].tally
    tally.hedged = (tally.hedged ?? 0) + 1
  }
  request.awaitsCopy = false
  request.twin = openEntry(world, route)
  const copy = world.state.requests[request.twin]
  const { started, key, work, deadline, call, seed } = request
  Object.assign(copy, { started, key, class: request.class, work, deadline, call }, seed !== undefined && { seed })
  Object.assign(copy, { isCopy: true, twin: r, retries: 0, demand: -1, serial: ++world.state.attempts })
  if (route.workload.forwards !== undefined) return forwardTo(world, route, request.twin, copy, member)
  startTimer(world, route, request.twin, copy)
  send(world, route, request.twin, copy, member)
}

/** A healthy member other than the one that has the request; -1 if there is none. */
function otherMember(world: World, route: Route, request: RequestState): number {
  const { workload, service, pool } = route
  if (workload.forwards !== undefined) {
    const asked = childOf(world, request)?.workload
    return nextAble(
      world,
      route,
      request,
      m => workload.forwards![m] !== asked && world.state.services[service.of![m]].up,
    )
  }
  const holders = routesByShard(service) ? replicasByKey(world, route.s, request.key) : null
  const isAble = (m: number): boolean => m !== request.last && isOffered(pool.members[m])
  return holders === null ? nextAble(world, route, request, isAble) : (holders.find(isAble) ?? -1)
}

export function endTwin(world: World, r: RequestIndex, request: RequestState, error: string): void {
  const t = request.twin!
  const twin = world.state.requests[request.twin!]
  if (error !== '' && request.isCopy !== true) {
    // The original waits for its copy. No event has its new number, and no balancer knows it any more.
    Object.assign(request, { serial: ++world.state.attempts, id: 0, awaitsCopy: true, why: error })
    return
  }
  request.twin = twin.twin = -1
  if (error === '') endAttemptOf(world, t, twin, true)
  if (request.isCopy !== true) {
    close(world, t, twin)
    return finish(world, r, request, '')
  }
  if (error === '' && (request.miss || twin.miss)) twin.miss = request.miss ?? null
  close(world, r, request)
  if (error === '' || twin.awaitsCopy) finish(world, t, twin, error === '' ? '' : twin.why)
}
