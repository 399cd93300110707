import {
  type Choice,
  type PlainState,
  type PolicyEvent,
  type Release,
  withoutTried,
} from '../../../algorithms/balancers/index.js'
import { routesByShard } from '../../../scenario/index.js'
import { countSent, countWait } from '../../tallies/index.js'
import { transmit, transmitOn } from '../network/sending.js'
import { CONNECT, REQUEST, RETRY } from '../world/events.js'
import type { MemberIndex, RequestIndex, ServiceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { askBreaker, tellBreaker } from './call-breakers.js'
import { nextAble } from './choosing.js'
import { backOff, claimRetry } from './client-retries.js'
import { takeConnection } from './connections.js'
import { followCookie } from './cookies.js'
import { counts, finish } from './finishing.js'
import { ask } from './log-clients.js'
import { placeOf } from './place.js'
import { choose, hostOf, type PolicyHost, plainRuleFor, servePolicy } from './policy-host.js'
import { memberFor } from './replicated/access.js'
import { leaderFor } from './roles.js'
import { type Route, routeOf, targetOf } from './routes.js'
import { pickReplica } from './shard-routing.js'
import type { RequestState } from './state.js'
import { taskOf } from './task.js'
import { hasTimer, startTimer, stopTimer } from './timeouts.js'
import { attemptWithoutNodes } from './without-nodes.js'

declare module '../world/part.js' {
  interface Hooks {
    /** Makes an attempt of a request to a service of services. It begins another request, which makes attempts itself. */
    forward(world: World, route: Route, r: RequestIndex, request: RequestState): void
  }
}

/** Attempts of requests: routing by the balancer, waiting and sending. */

/** @param isRepeated whether the balancer makes the attempt, and not the client */
export function attempt(world: World, route: Route, r: RequestIndex, request: RequestState, isRepeated = false): void {
  request.serial = ++world.state.attempts
  if (route.workload.breaker !== undefined && !isRepeated && !askBreaker(world, request)) {
    if (request.id !== 0) leave(world, route.s, request)
    return failAtOnce(world, route, r, request, 'circuit-open')
  }
  if (route.host === null) {
    if (route.workload.forwards !== undefined) return world.hooks.forward?.(world, route, r, request)
    if (route.service.members.length === 0) return attemptWithoutNodes(world, route, r, request)
    if (route.isReplicated) {
      startTimer(world, route, r, request)
      return send(world, route, r, request, memberFor(world, route.s, request))
    }
    if (route.goesToLeader) {
      startTimer(world, route, r, request)
      return send(world, route, r, request, leaderFor(world, route, request))
    }
    request.hops = 0
    request.why = ''
    startTimer(world, route, r, request)
    return ask(world, r, request)
  }
  if (route.connections !== null) return attemptOnConnection(world, route, r, request, isRepeated)
  if (request.id === 0) request.id = request.serial
  let server = request.call === null ? -1 : request.call.pinned
  if (server < 0) {
    const { picks } = route.host
    const plain = plainRuleFor(route.host, request.id)
    if (plain === null) return balance(world, route, route.host, r, request)
    server =
      route.byLatency === null
        ? plain.rule.pick(plain.own, plain.backends, 0, picks)
        : nextAble(world, route, request, m => plain.backends[m].eligible)
    if (server < 0) return refuse(world, route, r, request)
    plain.backends[server].inFlight++
  }
  startTimer(world, route, r, request)
  send(world, route, r, request, server)
}

/** The policy knows only the connection, so the request gets no number of its own. */
function attemptOnConnection(
  world: World,
  route: Route,
  r: RequestIndex,
  request: RequestState,
  isRepeated: boolean,
): void {
  const { stage, member, repeatsAt } = takeConnection(world, route, request, isRepeated)
  if (stage === 'closed') return refuse(world, route, r, request)
  startTimer(world, route, r, request)
  if (member < 0) {
    world.sim.schedule(repeatsAt, RETRY, r, 0, request.serial)
    return
  }
  send(world, route, r, request, member)
  if (stage !== 'opening') noteConnected(world, r, request.serial)
}

/** Asks the balancer for a server. The request is then sent, waits at the balancer, or fails. */
function balance(world: World, route: Route, host: PolicyHost, r: RequestIndex, request: RequestState): void {
  const { server, wait, isUnaccepted } = pickMember(world, route, host, request)
  if (server < 0 && !wait) return refuse(world, route, r, request)
  if (wait && !isUnaccepted && route.workload.queueTimeout !== undefined) {
    stopTimer(world, request)
    startTimer(world, route, r, request, route.workload.queueTimeout)
  }
  if (!hasTimer(request)) startTimer(world, route, r, request)
  if (wait) {
    request.queued = true
    request.sentAt = world.now
    route.pool.balancing.waiting[request.id] = r
    return
  }
  notifyPolicy(world, host, { kind: 'sent', server, id: request.id, now: world.now })
  send(world, route, r, request, server)
}

/** A retry that remembers where the request has been does not follow the cookie. */
function pickMember(world: World, route: Route, host: PolicyHost, request: RequestState): Choice {
  if (routesByShard(route.service)) return pickReplica(world, route, host, request)
  const kept = host.isSticky && request.tried.length === 0 ? followCookie(world, route, request) : null
  if (kept !== null) return kept
  if (route.byLatency === null) return choose(world, host, request)
  const offered = withoutTried((host.state as PlainState).backends, request.tried)
  return { server: nextAble(world, route, request, m => offered[m].eligible), wait: false }
}

function refuse(world: World, route: Route, r: RequestIndex, request: RequestState): void {
  const { s, pool } = route
  stopTimer(world, request)
  leave(world, s, request)
  if (pool.attempts !== null && counts(world, request)) pool.attempts.refused++
  tellBreaker(world, request, 'no-backend')
  failAtOnce(world, route, r, request, 'no-backend')
}

/** Ends an attempt that was not sent. A retry without a back-off would fail in the same way. */
function failAtOnce(world: World, { workload }: Route, r: RequestIndex, request: RequestState, error: string): void {
  const wait = workload.backOff === undefined ? -1 : claimRetry(world, request)
  if (wait < 0) finish(world, r, request, error)
  else backOff(world, r, request, wait, error)
}

/** Handles a request that the balancer releases from waiting. It is sent, or routed again. */
function sendReleased(world: World, host: PolicyHost, { id, server }: Release): void {
  const { s } = host
  const { waiting } = world.state.pools[s].balancing
  const r = waiting[id]
  const request = world.state.requests[r]
  delete waiting[id]
  request.queued = false
  const { attempts } = world.state.pools[s]
  if (attempts !== null && counts(world, request)) countWait(attempts, world.now - request.sentAt)
  const route = routeOf(world, request.workload)
  if (route.workload.queueTimeout !== undefined) {
    // The wait had a limit of its own, so the attempt gets its whole timeout.
    stopTimer(world, request)
    startTimer(world, route, r, request)
  }
  if (server < 0) balance(world, route, host, r, request)
  else send(world, route, r, request, server)
}

export function send(world: World, route: Route, r: RequestIndex, request: RequestState, server: MemberIndex): void {
  const { now } = world
  const target = targetOf(world, route, server)
  target.backend.inFlight++
  request.member = server
  request.last = server
  if (route.host?.remembersTried) request.tried.push(server)
  const { attempts, health } = route.pool
  if (attempts !== null && counts(world, request)) attempts.members[server].sent++
  if (health !== undefined) countSent(health.tally, health.members[server].watch, now)
  request.sentAt = now
  request.connected = false
  const { serial, call } = request
  const connectTimeout = route.service.balancer?.connectTimeout
  if (connectTimeout !== undefined) request.connect = world.sim.schedule(now + connectTimeout, CONNECT, r, 0, serial)
  const task = route.hasTasks ? taskOf(route.workload, route.service, request) : null
  const at =
    call === null
      ? transmitOn(world, target.inbound, REQUEST, r, target.where, serial, task)
      : transmit(world, route.s, call.node, target.node, REQUEST, r, placeOf(call.node, route.w, server), serial, task)
  request.lost = at < 0
}

/** Notifies the balancing policy, and sends the requests that it releases, in its order. */
export function notifyPolicy(world: World, host: PolicyHost, event: PolicyEvent): void {
  const releases = host.policy.tell(host.config, host.state, event)
  for (let i = 0; i < releases.length; i++) sendReleased(world, host, releases[i])
  if (host.active) servePolicy(world, host)
}

export function notifyBalancer(world: World, s: ServiceIndex, event: PolicyEvent): void {
  notifyPolicy(world, hostOf(world, s), event)
}

/** Notifies the balancer that a waiting or rejected request will not return. */
export function leave(world: World, s: ServiceIndex, request: RequestState): void {
  notifyBalancer(world, s, { kind: 'gone', id: request.id, now: world.now })
  request.id = 0
  request.tried.length = 0
}

export function stopConnecting(world: World, request: RequestState): void {
  if (request.connect >= 0) world.sim.cancel(request.connect)
  request.connect = -1
}

/** Records that a member has accepted the connection of an attempt. */
export function noteConnected(world: World, r: RequestIndex, serial: number): void {
  const request = world.state.requests[r]
  if (request === undefined || request.serial !== serial) return
  request.connected = true
  stopConnecting(world, request)
}
