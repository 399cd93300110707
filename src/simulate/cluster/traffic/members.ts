import type { Plain } from '../../../algorithms/protocols/index.js'
import type { EventView } from '../../kernel/index.js'
import { hangsOf } from '../faults/effects.js'
import { defer, isPaused } from '../fleet/nodes.js'
import { memberOn, nodeOf, servicesOn } from '../fleet/placement.js'
import { isCut } from '../network/cuts.js'
import { transmitOn } from '../network/sending.js'
import { isShardDown } from '../services/sharded-service.js'
import { mayBeHindered } from '../services/working-members.js'
import { CANCEL, REQUEST, RESPONSE, SERVED } from '../world/events.js'
import type { NodeIndex, RequestIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { CLOSED, DEPENDENCY, ERROR, FULL, OK, REFUSED, RESET, SHARD } from './answers.js'
import { noteConnected, stopConnecting } from './attempts.js'
import { loseKeys } from './cache-keys.js'
import { cancelCalls, loseCalls, startCalls } from './calls.js'
import { noteLostAnswer } from './charging.js'
import { isClosed } from './closed-ports.js'
import { arriveOnConnection } from './connections.js'
import { areDependenciesUp } from './dependencies.js'
import { drawError } from './errors.js'
import { noteHealth } from './health-checks.js'
import { hindrancesOn } from './hindrances.js'
import { noteEnd, noteError } from './load-meter.js'
import { handOver, recordArrival } from './log-clients.js'
import type { Order } from './log-orders.js'
import { callerAt, memberAt, workloadAt } from './place.js'
import { beginRound } from './replicated/rounds.js'
import { refusalOf } from './roles.js'
import { type RouteTarget, targetAt } from './routes.js'
import { recycle, slotHolderOf, spareJob } from './spare-jobs.js'
import type { RequestTask } from './state.js'
import { accept, answer, free } from './work.js'
import { indexOfJob } from './working-jobs.js'

/** Handles an attempt that arrives at its member. */
export function onRequest(world: World, event: EventView): void {
  const { target: r, a: where, b: serial } = event
  const what = event.payload as Order | RequestTask | null
  const target = targetAt(world, where)
  const order = what !== null && what.kind !== 'task' ? what : null
  if ((order !== null || !isUndisturbed(world, target)) && !reaches(world, target, event, order)) return
  const { backend } = target
  const { s, service, connections } = target.route
  const request = world.state.requests[r]
  if (connections !== null && request.serial === serial && !arriveOnConnection(target, request)) {
    // A machine that has booted resets a connection from before. A pod has a new address, and the old one is silent.
    if (service.pods === undefined) answer(world, where, r, serial, RESET)
    return
  }
  if (order === null && drawError(world, s, target.member, request.serial === serial ? request : null)) {
    noteConnected(world, r, serial)
    noteError(world, backend)
    return answer(world, where, r, serial, ERROR)
  }
  if (backend.waiting.length >= service.queue && backend.working.length >= target.slots)
    return reject(world, target, event, order)
  const job = spareJob(world)
  job.request = r
  job.serial = serial
  job.where = where
  job.order = order
  job.task = what?.kind === 'task' ? what : null
  job.demand = job.handle = job.began = job.queuedAt = -1
  // The entry of an abandoned attempt may belong to another request by now.
  if (order === null && request.serial === serial) {
    request.connected = true
    request.arrivedAt = world.now
    if (request.connect >= 0) stopConnecting(world, request)
    job.demand = request.demand
    request.demand = -1
  }
  accept(world, target, job)
}

/** Whether no fault can keep an attempt from a member. */
const isUndisturbed = (world: World, { machine }: RouteTarget): boolean =>
  machine.running &&
  machine.closingBy < 0 &&
  machine.haltedBy < 0 &&
  machine.pauses.length === 0 &&
  world.state.networkFaults.length === 0

/** Returns whether an attempt reaches the process of its member now. Otherwise it is lost, refused or deferred. */
function reaches(
  world: World,
  { route: { s }, node, machine }: RouteTarget,
  event: EventView,
  order: Order | null,
): boolean {
  const { target: r, a: where, b: serial } = event
  const caller = callerAt(world, where)
  const there = machine.running && !isCut(world, caller, node)
  const waits = there && isPaused(world, node)
  if (order !== null && !waits) recordArrival(world, s, caller, node, order, serial)
  if (isClosed(world, s, node) && !isCut(world, caller, node)) {
    answer(world, where, r, serial, CLOSED)
    return false
  }
  if (!waits) return there
  if (order === null && hangsOf(world, node).length > 0) noteConnected(world, r, serial)
  defer(world, node, { kind: REQUEST, target: r, a: where, b: serial, payload: event.payload as Plain })
  return false
}

/** Answers an attempt that finds the queue full. */
function reject(
  world: World,
  { route }: RouteTarget,
  { target: r, a: where, b: serial }: EventView,
  order: Order | null,
): void {
  if (world.now >= world.plan.from) route.pool.overflows = (route.pool.overflows ?? 0) + 1
  const refuses = route.service.whenFull === 'refuse'
  if (!refuses && order === null) noteConnected(world, r, serial)
  answer(world, where, r, serial, refuses ? REFUSED : FULL)
}

/** Handles the end of a member's work on a request. */
export function onServed(world: World, { target: r, a: where, b: serial }: EventView): void {
  const target = targetAt(world, where)
  if (target.machine.pauses.length > 0)
    return defer(world, target.node, { kind: SERVED, target: r, a: where, b: serial, payload: null })
  const { backend } = target
  const { s, service, isReplicated } = target.route
  const done = indexOfJob(backend.working, serial, false)
  if (done < 0) return
  const job = backend.working[done]
  if (
    service.sharding !== undefined &&
    !isReplicated &&
    isShardDown(world, s, service.sharding, world.state.requests[r].key)
  ) {
    free(world, target, done)
    return answer(world, where, r, serial, SHARD)
  }
  const refusal = target.route.mayRefuse ? refusalOf(world, target, world.state.requests[r]) : OK
  if (refusal !== OK) {
    free(world, target, done)
    return answer(world, where, r, serial, refusal)
  }
  const hasData = service.backup === undefined || world.state.services[s].restoring === undefined
  const isHindered = mayBeHindered(world) && hindrancesOn(world, s, target.node, world.state.requests[r]).length > 0
  const isAble = hasData && !isHindered && (service.dependsOn.length === 0 || areDependenciesUp(world, s))
  if (isAble && service.calls !== undefined && job.called === undefined && job.held !== true) {
    if (service.calls.blocking) backend.working[done] = slotHolderOf(world, job)
    else free(world, target, done)
    return startCalls(world, s, target.member, job)
  }
  if (world.state.requests[r].serial === serial) world.state.requests[r].servedAt = world.now
  free(world, target, done)
  if (job.order !== null && isAble) handOver(world, s, job, job.order)
  else if (isReplicated && isAble) beginRound(world, r, serial, where)
  else if (!isAble || where !== target.where || target.route.host?.reports === true)
    answer(world, where, r, serial, isAble ? OK : DEPENDENCY)
  else if (transmitOn(world, target.outbound, RESPONSE, r, OK, serial, null) < 0) noteLostAnswer(world, r, serial)
  recycle(world, job)
}

/** Handles the notification that an attempt was abandoned. */
export function onCancel(world: World, r: RequestIndex, where: number, serial: number): void {
  const { service: s } = world.plan.scenario.workloads[workloadAt(where)]
  const member = memberAt(where)
  const node = nodeOf(world, s, member)
  if (!world.state.nodes[node].running || isCut(world, callerAt(world, where), node)) return
  if (isPaused(world, node)) return defer(world, node, { kind: CANCEL, target: r, a: where, b: serial, payload: null })
  const backend = world.state.pools[s].members[member]
  const waits = backend.waiting.findIndex(job => job.serial === serial)
  if (waits >= 0) backend.waiting.splice(waits, 1)
  if (world.state.callings !== undefined) cancelCalls(world, s, member, serial)
  const works = backend.working.findIndex(job => job.serial === serial)
  if (works < 0) return
  world.sim.cancel(backend.working[works].handle)
  free(world, targetAt(world, where), works)
}

/** Drops all requests at a crashed node. Clients are not notified. */
export function loseRequests(world: World, node: NodeIndex): void {
  for (const s of servicesOn(world, node)) {
    const member = memberOn(world, s, node)
    const backend = world.state.pools[s].members[member]
    if (backend === undefined) continue
    for (const job of backend.working) {
      world.sim.cancel(job.handle)
      noteEnd(world, backend, job)
    }
    // Setting a length is a slow call in V8, and most crashes find no request.
    if (backend.working.length > 0) backend.working.length = 0
    if (backend.waiting.length > 0) backend.waiting.length = 0
    if (backend.cache !== undefined) loseKeys(world, s, member)
  }
  if (world.state.callings !== undefined) loseCalls(world, node)
}

/** Begins the warm-up of all members on a node that started. */
export function beginWarmUp(world: World, node: NodeIndex): void {
  if (world.now === 0) return
  for (const s of servicesOn(world, node)) {
    if (world.plan.scenario.services[s].warmUp === undefined) continue
    world.state.pools[s].members[memberOn(world, s, node)].upSince = world.now
  }
}

/** Updates the tallies of health checks when a node began or ceased to serve. */
export function noteServing(world: World, node: NodeIndex): void {
  for (const s of servicesOn(world, node)) {
    if (world.state.pools[s].health !== undefined) noteHealth(world, s, memberOn(world, s, node))
  }
}
