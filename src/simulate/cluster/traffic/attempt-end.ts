import type { Ending, LoadReport, Retry } from '../../../algorithms/balancers/index.js'
import type { Plain, Reply } from '../../../algorithms/protocols/index.js'
import type { EventView } from '../../kernel/index.js'
import { countAttemptEnd, countCancelled } from '../../tallies/index.js'
import { defer, isPaused } from '../fleet/nodes.js'
import { nodeOf } from '../fleet/placement.js'
import { isCut } from '../network/cuts.js'
import { transmit } from '../network/sending.js'
import { ANSWERED, CANCEL, RESPONSE, RETRY, TIMEOUT } from '../world/events.js'
import type { RequestIndex, ServiceIndex, WorkloadIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import {
  CALL_FAILED,
  CLOSED,
  cancelled,
  endingOf,
  errorOf,
  isOfKernel,
  OF_PROCESS,
  OK,
  REPLICATED,
  RESET,
  silenceOf,
} from './answers.js'
import { attempt, leave, notifyBalancer, notifyPolicy, stopConnecting } from './attempts.js'
import { awaitAnswer, endAwaited } from './awaited.js'
import { reportLoad } from './balancer-events.js'
import { tellBreaker } from './call-breakers.js'
import { backOff, claimRetry } from './client-retries.js'
import { closeConnection, connectionUnder, endOnConnection, leaveConnection } from './connections.js'
import { setCookie } from './cookies.js'
import { close, counts, finish, hasTwin } from './finishing.js'
import { childOf, isForwarded } from './forwarded.js'
import { observeAttempt } from './health-checks.js'
import { errorOfCall } from './joins.js'
import { type AskOutcome, onClosed, onReply, onSilence, traceAnswer } from './log-clients.js'
import { callerOf, isPinned, placeOf } from './place.js'
import { balancersRetry, plainRuleFor } from './policy-host.js'
import { countAccess } from './replicated/access.js'
import { afterAttempt, type RetryDecision } from './retrying.js'
import { routeOf } from './routes.js'
import type { CallFailure, RequestState } from './state.js'
import { hasTimer, startTimer, stopTimer } from './timeouts.js'

/** The end of an attempt: an answer, a timeout, or a failed connection. */

/** Handles an answer that reaches the caller. Answers to abandoned attempts are dropped. */
export function onResponse(world: World, { target: r, a: what, b: serial, payload }: EventView): void {
  const request = world.state.requests[r]
  if (request === undefined || request.serial === 0 || (request.serial !== serial && request.ask !== serial))
    return endAwaited(world, serial)
  // The network may duplicate an answer. The first copy has ended the attempt, and the balancer is about to make
  // another.
  if (request.member < 0) return
  const { pool, host, connections } = routeOf(world, request.workload)
  if (what !== OK || payload !== null || host === null || world.state.networkFaults.length > 0)
    return receive(world, r, request, what, serial, payload as Plain)
  const { call } = request
  const isUnusualCall = call !== null && (call.pinned >= 0 || isPaused(world, call.node))
  if (isUnusualCall || isForwarded(request) || hasTwin(request) || connections !== null || host.isSticky)
    return receive(world, r, request, what, serial, null)
  // The common case of `receive`: a good answer comes through a balancer, so there is no retry to decide.
  const { member: server, id } = request
  const { now } = world
  const latency = now - request.sentAt
  stopTimer(world, request)
  if (request.connect >= 0) stopConnecting(world, request)
  pool.members[server].inFlight--
  request.member = -1
  if (pool.attempts !== null && counts(world, request)) countAttemptEnd(pool.attempts, server, true, latency)
  if (pool.health !== undefined) observeAttempt(world, host.s, server, endingOf(OK, latency))
  if (host.plain !== null) plainRuleFor(host, id)!.backends[server].inFlight--
  else notifyPolicy(world, host, { kind: 'ended', server, id, now, ending: endingOf(OK, latency), again: false })
  finish(world, r, request, '')
}

function receive(
  world: World,
  r: RequestIndex,
  request: RequestState,
  what: number,
  serial: number,
  reply: Plain,
): void {
  const { service: s } = world.plan.scenario.workloads[request.workload]
  const caller = callerOf(world, request)
  const node = nodeOf(world, s, request.member)
  if (isCut(world, node, caller)) return
  if (caller >= 0 && isPaused(world, caller))
    return defer(world, caller, { kind: RESPONSE, target: r, a: what, b: serial, payload: reply })
  if (request.ask > 0) {
    if (isOfKernel(what)) return continueAfterAsk(world, r, request, onClosed(world, r, request, what === RESET))
    if (what === OF_PROCESS) traceAnswer(world, s, node, caller, reply)
    const outcome =
      what === OF_PROCESS
        ? onReply(world, r, request, reply as unknown as Reply)
        : { kind: 'again', error: errorOf(what) }
    return continueAfterAsk(world, r, request, outcome as AskOutcome)
  }
  const ending = endingOf(what, world.now - request.sentAt, world.plan.scenario.services[s].errorStatus)
  if (what >= CALL_FAILED && what < CLOSED) {
    request.failure = reply as unknown as CallFailure
    stopTimer(world, request)
    return endAttempt(world, s, r, request, ending, errorOfCall(world, request.failure))
  }
  if (reply !== null && reply !== undefined) reportLoad(world, s, request, reply as unknown as LoadReport)
  if (what === REPLICATED) countAccess(world, request)
  stopTimer(world, request)
  endAttempt(world, s, r, request, ending, errorOf(what))
}

/** Continues a request to a service with a log, which has no balancer to notify. */
function continueAfterAsk(world: World, r: RequestIndex, request: RequestState, outcome: AskOutcome): void {
  if (outcome.kind === 'waits') return
  stopTimer(world, request)
  if (outcome.kind === 'done') finish(world, r, request, '')
  else if (outcome.kind === 'failed') finish(world, r, request, outcome.error)
  else retryAtClient(world, r, request, outcome.error)
}

/** Handles the timeout of an attempt. `held` is 1 when a pause of the caller delayed it. */
export function onTimeout(world: World, r: RequestIndex, held: number, serial: number): void {
  const request = world.state.requests[r]
  if (request === undefined || request.serial !== serial) return endAwaited(world, serial)
  if (held === 1 && hasTimer(request)) return
  const route = routeOf(world, request.workload)
  const { s } = route
  request.timeout = -1
  const caller = callerOf(world, request)
  if (caller >= 0 && isPaused(world, caller))
    return defer(world, caller, { kind: TIMEOUT, target: r, a: 1, b: serial, payload: null })
  if (request.ask > 0) return retryAtClient(world, r, request, onSilence(world, request))
  if (request.queued) {
    delete world.state.pools[s].balancing.waiting[request.id]
    request.queued = false
    leave(world, s, request)
    return retryAtClient(world, r, request, 'queue-timeout')
  }
  // The balancer is waiting before its next attempt, or the service has no nodes.
  if (request.member < 0) {
    if (route.connections !== null) leaveConnection(world, route, request)
    else if (route.service.members.length > 0) leave(world, s, request)
    return retryAtClient(world, r, request, 'timeout')
  }
  abandon(world, s, r, request)
  const waited = world.now - request.sentAt
  // The deadline is the client's and the timeout is the proxy's. A proxy whose client leaves has seen no server fail.
  const hasLeftProxy = isLate(world, request) && waited < route.workload.timeout && route.host?.runsInClient === false
  if (hasLeftProxy && route.connections !== null) leaveConnection(world, route, request)
  endAttempt(world, s, r, request, hasLeftProxy ? cancelled(waited) : silenceOf(request.connected, waited), 'timeout')
}

/** A client gives up on a connection whose member does not answer its pings. The attempts on it fail with it. */
export function onConnectionDead(world: World, w: WorkloadIndex, index: number): void {
  const route = routeOf(world, w)
  const connection = route.connections!.all[index]
  const { member } = connection
  const isOnIt = (request: RequestState): boolean =>
    request.serial > 0 &&
    request.workload === w &&
    request.member === member &&
    connectionUnder(route, request) === connection
  const { requests } = world.state
  const open = route.pool.members[member].inFlight === 0 ? [] : [...requests.keys()].filter(r => isOnIt(requests[r]))
  connection.giveUp = -1
  closeConnection(world, route, connection)
  for (const r of open) {
    stopTimer(world, requests[r])
    endAttempt(world, route.s, r, requests[r], endingOf(RESET, world.now - requests[r].sentAt), errorOf(RESET))
  }
}

/** Handles the connect timeout of an attempt. */
export function onConnect(world: World, r: RequestIndex, serial: number): void {
  const request = world.state.requests[r]
  if (request === undefined || request.serial !== serial || request.member < 0) return
  const { service: s } = world.plan.scenario.workloads[request.workload]
  request.connect = -1
  stopTimer(world, request)
  endAttempt(world, s, r, request, silenceOf(false, world.now - request.sentAt), 'connect-timeout')
}

/** Repeats a failed attempt after the balancer's delay. */
export function onRetry(world: World, r: RequestIndex, serial: number): void {
  const request = world.state.requests[r]
  if (request === undefined || request.serial !== serial) return
  stopTimer(world, request)
  attempt(world, routeOf(world, request.workload), r, request, true)
}

/** Makes the next attempt after the client's back-off. */
export function onBackedOff(world: World, r: RequestIndex, serial: number): void {
  const request = world.state.requests[r]
  if (request.serial !== serial) return
  const caller = callerOf(world, request)
  if (caller >= 0 && isPaused(world, caller))
    return defer(world, caller, { kind: RETRY, target: r, a: 1, b: serial, payload: null })
  const route = routeOf(world, request.workload)
  if (isLate(world, request)) {
    if (request.id !== 0) leave(world, route.s, request)
    return finish(world, r, request, request.why)
  }
  request.why = ''
  route.clients.retried++
  attempt(world, route, r, request)
}

/** Continues a request to a service of services after a member has ended its attempt. */
export function onForwarded(world: World, r: RequestIndex, serial: number): void {
  const request = world.state.requests[r]
  if (request.serial === serial) retryAtClient(world, r, request, request.why)
}

/** Handles the answer of a service without nodes. */
export function onAnswered(world: World, r: RequestIndex, what: number, serial: number): void {
  const request = world.state.requests[r]
  if (request.serial !== serial) return
  const caller = callerOf(world, request)
  if (caller >= 0 && isPaused(world, caller))
    return defer(world, caller, { kind: ANSWERED, target: r, a: what, b: serial, payload: null })
  stopTimer(world, request)
  retryAtClient(world, r, request, errorOf(what))
}

/** Ends an attempt and notifies the balancer. The balancer or the client retries, or the request is over. */
function endAttempt(
  world: World,
  s: ServiceIndex,
  r: RequestIndex,
  request: RequestState,
  ending: Ending,
  error: string,
): void {
  const { member: server, id } = request
  const { now } = world
  world.state.pools[s].members[server].inFlight--
  request.member = -1
  stopConnecting(world, request)
  const { attempts } = world.state.pools[s]
  const measured = attempts !== null && counts(world, request) ? attempts : null
  if (measured !== null) countAttemptEnd(measured, server, error === '', ending.latency)
  observeAttempt(world, s, server, ending)
  if (!isBalanced(world, request)) {
    const route = routeOf(world, request.workload)
    const retry = route.connections === null ? null : endOnConnection(world, route, request, ending)
    const next = decideNext(world, request, error, retry)
    if (next.kind === 'balancer-repeats' && measured !== null) measured.repeated++
    return proceed(world, r, request, next, error)
  }
  const balancer = error === '' ? null : balancersRetry(world, s, request, ending)
  const next = decideNext(world, request, error, balancer)
  const again = next.kind === 'balancer-repeats' || (balancer === null && next.kind === 'client-retries')
  const route = routeOf(world, request.workload)
  const hasClientLeft = ending.outcome === 'ok' && error === 'timeout'
  if (route.host!.isSticky && ending.outcome === 'ok' && !hasClientLeft && next.kind !== 'balancer-repeats')
    setCookie(world, route, request.key, server)
  if (hasClientLeft && route.host!.outlastsClients && route.workload.cancel !== true) {
    awaitAnswer(world, route, r, request)
    notifyBalancer(world, s, { kind: 'ended', server, id, now, ending, again, isAwaited: true })
  } else {
    notifyBalancer(world, s, { kind: 'ended', server, id, now, ending, again })
  }
  if (next.kind === 'balancer-repeats') {
    if (measured !== null) measured.repeated++
  } else if (balancer !== null) {
    // After the balancer has abandoned a request, a retry by the client is a different request to it.
    request.id = 0
    request.tried.length = 0
  }
  proceed(world, r, request, next, error)
}

/** Whether a policy picked the member for this very attempt. */
function isBalanced(world: World, request: RequestState): boolean {
  const { host, connections } = routeOf(world, request.workload)
  return host !== null && connections === null && !isPinned(request)
}

/** The next step, with the wait before a retry of the client. */
type NextStep = RetryDecision & { readonly wait?: number }

function decideNext(world: World, request: RequestState, error: string, balancer: Retry | null): NextStep {
  const next = afterAttempt({
    answered: error === '',
    late: isLate(world, request),
    retries: request.retries,
    balancer,
  })
  if (next.kind !== 'client-retries') return next
  const wait = claimRetry(world, request)
  return wait < 0 ? { kind: 'over' } : wait > 0 ? { ...next, wait } : next
}

function proceed(world: World, r: RequestIndex, request: RequestState, next: NextStep, error: string): void {
  if (next.kind !== 'balancer-repeats') tellBreaker(world, request, error)
  if (next.kind === 'over') return finish(world, r, request, error)
  if (next.wait !== undefined) return backOff(world, r, request, next.wait, error)
  if (next.kind === 'client-retries') world.state.workloads[request.workload].retried++
  if (next.kind === 'balancer-repeats' && next.delay > 0) {
    startTimer(world, routeOf(world, request.workload), r, request)
    world.sim.schedule(world.now + next.delay, RETRY, r, 0, request.serial)
    return
  }
  attempt(world, routeOf(world, request.workload), r, request, next.kind === 'balancer-repeats')
}

function retryAtClient(world: World, r: RequestIndex, request: RequestState, error: string): void {
  proceed(world, r, request, decideNext(world, request, error, null), error)
}

/** Abandons a request. With `notifyMember`, its member is notified and can stop working on it. */
export function drop(world: World, r: RequestIndex, request: RequestState, notifyMember: boolean): void {
  if (hasTwin(request)) {
    const t = request.twin!
    const twin = world.state.requests[request.twin!]
    request.twin = twin.twin = -1
    endAttemptOf(world, t, twin, notifyMember)
    close(world, t, twin)
  }
  endAttemptOf(world, r, request, notifyMember)
  if (counts(world, request)) countCancelled(world.state.workloads[request.workload].tally)
  close(world, r, request)
}

/** Gives up what a request waits for. */
export function endAttemptOf(world: World, r: RequestIndex, request: RequestState, notifyMember: boolean): void {
  const { service: s } = world.plan.scenario.workloads[request.workload]
  const { member: server, id, ask: asked } = request
  const child = childOf(world, request)
  if (child !== null) drop(world, request.child!, child, notifyMember)
  stopTimer(world, request)
  stopConnecting(world, request)
  if (request.queued) delete world.state.pools[s].balancing.waiting[id]
  if (asked === 0 && server >= 0) {
    if (notifyMember) abandon(world, s, r, request)
    world.state.pools[s].members[server].inFlight--
    const ending = cancelled(world.now - request.sentAt)
    if (isBalanced(world, request))
      notifyBalancer(world, s, { kind: 'ended', server, id, now: world.now, ending, again: false })
  } else if (asked === 0 && id !== 0) {
    leave(world, s, request)
  }
}

/** The caller abandons an attempt. Its member continues to work, unless it is notified. */
function abandon(world: World, s: ServiceIndex, r: RequestIndex, request: RequestState): void {
  const { workload, member, serial } = request
  if (world.plan.scenario.workloads[workload].cancel !== true) return
  const caller = callerOf(world, request)
  const node = nodeOf(world, s, member)
  transmit(world, s, caller, node, CANCEL, r, placeOf(caller, workload, member), serial)
}

const isLate = (world: World, { deadline }: RequestState): boolean => deadline >= 0 && world.now >= deadline
