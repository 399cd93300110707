import type { Plain, Reply } from '../../../algorithms/protocols/index.js'
import { followsReplication } from '../../../scenario/index.js'
import { nodeOf, nodesOf } from '../fleet/placement.js'
import { isCut } from '../network/cuts.js'
import { transmit } from '../network/sending.js'
import { nodeOfProcess } from '../processes/plan.js'
import { stepProcess } from '../processes/step.js'
import { traceClientArrival, traceClientSend } from '../processes/tracing.js'
import { ASK, REQUEST, RESPONSE } from '../world/events.js'
import type { MemberIndex, NodeIndex, ProcessIndex, RequestIndex, ServiceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { ERROR, errorOf, OF_PROCESS } from './answers.js'
import { noteLostAnswer } from './charging.js'
import { drawError } from './errors.js'
import { describeOrder, describeReply, type Order, openingOf } from './log-orders.js'
import { callerAt, callerOf, memberAt, placeOf } from './place.js'
import type { Job, RequestState, WorkloadState } from './state.js'

/**
 * The result of a message to a service with a log: the request is answered, has failed, is retried, or continues to
 * wait.
 */
export type AskOutcome =
  { readonly kind: 'done' } | { readonly kind: 'failed' | 'again'; readonly error: string } | { readonly kind: 'waits' }

const waits: AskOutcome = { kind: 'waits' }

/** Draws whether a new request reads or writes. A write takes a free session. */
export function drawOrder(world: World, request: RequestState): void {
  const w = request.workload
  const { orders } = world.plan.scenario.workloads[w]
  request.reads = orders !== undefined && orders.reads > 0 && world.tools.draws.orders(w).unit() < orders.reads
  const { sessions, opensSessionsUntil = 0 } = world.state.workloads[w]
  request.session = request.reads || world.now < opensSessionsUntil ? null : (sessions.pop() ?? null)
}

/** Sends a request to the member that the clients of this workload believe to be the leader. */
export function ask(world: World, r: RequestIndex, request: RequestState): void {
  const w = request.workload
  const workload = world.state.workloads[w]
  const { service: s } = world.plan.scenario.workloads[w]
  const members = nodesOf(world, s).length
  if (workload.leader < 0) workload.leader = Math.floor(world.tools.draws.picks(s).unit() * members)
  request.member = workload.leader
  request.ask = ++world.state.attempts
  const order = orderOf(world, request)
  const node = nodeOf(world, s, request.member)
  const caller = callerOf(world, request)
  const where = placeOf(caller, w, request.member)
  const at = transmit(world, s, caller, node, REQUEST, r, where, request.ask, order)
  request.lost = at < 0
  if (at >= 0) world.state.pools[s].asks++
  if (world.trace.detail) traceClientSend(world, s, caller, node, describeOrder(order, request.ask), at)
}

/** Returns the next message of a request. A write without a session opens one first. */
function orderOf(world: World, { workload, reads, session }: RequestState): Order {
  if (reads) return { kind: 'read' }
  if (session !== null) return { kind: 'write', session: { ...session } }
  const { service } = world.plan.scenario.workloads[workload]
  return openingOf(world.plan.scenario.services[service]) === null ? { kind: 'write' } : { kind: 'open' }
}

/** Passes a request to the member's process after the member has done its work. */
export function handOver(world: World, s: ServiceIndex, { request, serial, where }: Job, order: Order): void {
  const member = memberAt(where)
  const p = world.plan.firstProcess[s] + member
  const process = world.state.processes[p]
  if (process.state === null) return
  process.asked.push({ serial, request, asker: callerAt(world, where) })
  if (order.kind === 'read') {
    stepProcess(world, p, { kind: 'read', id: serial, query: null })
  } else if (order.kind === 'open') {
    const operation = openingOf(world.plan.scenario.services[s])
    stepProcess(world, p, { kind: 'operate', id: serial, operation })
  } else {
    stepProcess(world, p, { kind: 'request', id: serial, command: serial, session: order.session })
  }
}

/** Sends the reply of a process to the client. A reply that no client waits for is dropped. */
export function answerClient(world: World, p: ProcessIndex, serial: number, reply: Plain): void {
  const { service } = world.plan.processes[p]
  const node = nodeOfProcess(world, p)
  const { asked } = world.state.processes[p]
  const place = asked.findIndex(one => one.serial === serial)
  if (place < 0) return
  const [{ request, asker: caller }] = asked.splice(place, 1)
  const at = transmit(world, service, node, caller, RESPONSE, request, OF_PROCESS, serial, reply)
  if (at < 0) noteLostAnswer(world, request, serial)
  if (world.trace.detail) traceClientSend(world, service, node, caller, describeAnswer(world, service, reply), at)
}

export function traceAnswer(world: World, s: ServiceIndex, node: NodeIndex, caller: NodeIndex, reply: Plain): void {
  if (world.trace.detail) traceClientArrival(world, s, node, caller, describeAnswer(world, s, reply), 'receive')
}

function describeAnswer(world: World, s: ServiceIndex, reply: Plain): string {
  return describeReply(reply as unknown as Reply, member => world.endpointName(nodeOf(world, s, member)))
}

/** Handles the reply of a process at the client. The client follows a redirect, or retries after a pause. */
export function onReply(world: World, r: RequestIndex, request: RequestState, reply: Reply): AskOutcome {
  const workload = world.state.workloads[request.workload]
  const { service: s } = world.plan.scenario.workloads[request.workload]
  const members = nodesOf(world, s).length
  switch (reply.kind) {
    case 'done':
      if (request.reads || request.session !== null || !isOpening(world, request)) {
        // An attempt may have many messages, and only this one ends it. So its error is drawn here.
        if (!drawError(world, s, request.member, request)) return { kind: 'done' }
        markIndeterminate(request)
        return { kind: 'again', error: errorOf(ERROR) }
      }
      request.session = { client: reply.result as number, sequence: 1 }
      ask(world, r, request)
      return waits
    case 'redirect':
      request.why = 'no-leader'
      if (reply.redirect >= 0 && reply.redirect !== request.member && request.hops < members) {
        request.hops++
        workload.leader = reply.redirect
        ask(world, r, request)
        return waits
      }
      return pause(world, r, request, next(request.member, members))
    case 'busy':
      request.why = 'busy'
      return pause(world, r, request, request.member)
    case 'unknown':
      workload.leader = reply.redirect >= 0 ? reply.redirect : next(request.member, members)
      markIndeterminate(request)
      return { kind: 'again', error: 'unknown' }
    case 'refused': {
      const had = request.session !== null
      request.session = null
      // An expired session is opened again once. A write that may have been carried out under the old session is not
      // sent again under another one, because the two could not be recognised as the same (Ongaro's thesis, section
      // 6.3).
      if (!had || request.indeterminate || request.hops > members) return { kind: 'failed', error: 'refused' }
      request.hops = members + 1
      ask(world, r, request)
      return waits
    }
  }
}

/** Handles a connection that was refused or reset. After a reset the request may have been carried out. */
export function onClosed(world: World, r: RequestIndex, request: RequestState, wasReset: boolean): AskOutcome {
  const outcome = onReply(world, r, request, { kind: wasReset ? 'unknown' : 'redirect', redirect: -1 })
  return wasReset ? { kind: 'again', error: 'reset' } : outcome
}

function isOpening(world: World, { workload }: RequestState): boolean {
  const { service } = world.plan.scenario.workloads[workload]
  return openingOf(world.plan.scenario.services[service]) !== null
}

const next = (member: MemberIndex, members: number): number => (member + 1) % members

function pause(world: World, r: RequestIndex, request: RequestState, leader: number): AskOutcome {
  const { orders } = world.plan.scenario.workloads[request.workload]
  world.state.workloads[request.workload].leader = leader
  request.hops = 0
  world.sim.schedule(world.now + (orders?.pause ?? 0), ASK, r, 0, request.ask)
  return waits
}

/** Sends the next message after a pause, unless the attempt has ended. */
export function onAsk(world: World, r: RequestIndex, serial: number): void {
  const request = world.state.requests[r]
  if (request !== undefined && request.serial > 0 && request.ask === serial) ask(world, r, request)
}

function markIndeterminate(request: RequestState): void {
  if (!request.reads && request.session !== null) request.indeterminate = true
}

/** Handles a timeout: the next attempt goes to another member. Returns the name of the error. */
export function onSilence(world: World, request: RequestState): string {
  const { service } = world.plan.scenario.workloads[request.workload]
  const members = nodesOf(world, service)
  const workload = world.state.workloads[request.workload]
  if (workload.leader === request.member) workload.leader = next(request.member, members.length)
  request.ask = 0
  markIndeterminate(request)
  return request.why === '' ? 'timeout' : request.why
}

/** Releases the session of a finished request for the next one. Its sequence number advances. */
export function freeSession(workload: WorkloadState, { session }: RequestState): void {
  if (session !== null) workload.sessions.push({ client: session.client, sequence: session.sequence + 1 })
}

/** Whether the service has open requests or messages in flight from its clients. With `replication`, none counts. */
export function hasOpenRequests(world: World, s: ServiceIndex): boolean {
  const { workloads, services } = world.plan.scenario
  if (workloads.length === 0 || followsReplication(services[s])) return false
  const state = world.state.pools[s]
  if (state.asks > 0) return true
  for (const [w, { service }] of workloads.entries()) {
    if (service === s && world.state.workloads[w].open > 0) return true
  }
  return state.members.some(({ working, waiting }) => working.length > 0 || waiting.length > 0)
}

/** Records that a client's message arrived at its member, or was lost there. */
export function recordArrival(
  world: World,
  s: ServiceIndex,
  caller: NodeIndex,
  node: NodeIndex,
  order: Order,
  serial: number,
): void {
  const state = world.state.pools[s]
  // A duplicated message was counted once.
  state.asks = Math.max(0, state.asks - 1)
  if (!world.trace.detail) return
  const fate = !world.state.nodes[node].running ? 'down' : isCut(world, caller, node) ? 'cut' : 'receive'
  traceClientArrival(world, s, caller, node, describeOrder(order, serial), fate)
}
