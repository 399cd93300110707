import type { Arrivals } from '../../../scenario/index.js'
import type { EventView } from '../../kernel/index.js'
import { ARRIVAL } from '../world/events.js'
import type { RequestIndex, WorkloadIndex } from '../world/indices.js'
import { wholeTime } from '../world/whole-time.js'
import type { World } from '../world/world.js'
import { nextArrival, restartArrivals, startArrivals } from './arrival-times.js'
import { scheduleNextRequest } from './closed-loop.js'
import { drawKey } from './keys.js'
import { begin, newRequest } from './request-start.js'
import { type Route, routeOf } from './routes.js'
import { wakeTimers } from './timeouts.js'

/** Starts all workloads at time 0, so that queues have filled when measuring begins. */
export function startWorkloads(world: World): void {
  for (const [w, { arrivals, caller }] of world.plan.scenario.workloads.entries()) {
    if (caller !== undefined) continue
    startArrivals(world, w)
    if (arrivals?.kind !== 'clients') schedule(world, routeOf(world, w))
    else for (let client = 0; client < arrivals.count; client++) startClient(world, w, client)
  }
}

/** Lets the requests of a workload arrive from now on. */
export function resumeArrivals(world: World, w: WorkloadIndex): void {
  const route = routeOf(world, w)
  route.clients.dormantAfter = 0
  restartArrivals(world, w)
  schedule(world, route)
}

/** Ends the arrivals of a workload. Its open requests run to their end. */
export function stopArrivals(world: World, w: WorkloadIndex): void {
  const route = routeOf(world, w)
  route.clients.due = Number.MAX_SAFE_INTEGER
  wakeTimers(world, route, route.clients.due)
}

/** Schedules the next request of a workload. Rounding errors do not accumulate, because the exact time is kept. */
function schedule(world: World, route: Route): void {
  const due = Math.min(nextArrival(world, route), Number.MAX_SAFE_INTEGER)
  route.clients.due = due
  const { sim } = world
  const at = Math.max(sim.now, wholeTime(due))
  if (at <= world.plan.to) sim.schedule(at, ARRIVAL, route.w)
  if (at > route.clients.dormantAfter) wakeTimers(world, route, at)
}

/** Schedules the first request of a client in a closed loop, after a random share of its think time. */
function startClient(world: World, w: WorkloadIndex, client: number): void {
  scheduleNextRequest(world, w, client, world.tools.draws.start(w).unit())
}

/** Creates a request of a client. */
export function onArrival(world: World, event: EventView): void {
  const route = routeOf(world, event.target)
  // The event remains in the queue when arrivals are stopped.
  if (route.clients.due === Number.MAX_SAFE_INTEGER) return
  const { arrivals } = route.workload
  if (arrivals?.kind === 'replay') return replayLine(world, route, arrivals)
  const r = newRequest(world, route)
  if (arrivals?.kind === 'clients') world.state.requests[r].client = event.a | 0
  else schedule(world, route)
  send(world, route, r)
}

/** Draws the key and the class of a new request, and begins it. */
function send(world: World, route: Route, r: RequestIndex): void {
  const { keys, classes } = route.workload
  const request = world.state.requests[r]
  if (route.keys !== null) request.key = keys === undefined ? route.keys.uint32() : drawKey(world, route.w)
  if (classes !== undefined) request.class = classOf(world, route.w)
  begin(world, route, r, request)
}

/** Creates the request of the current line in a file of arrivals. */
function replayLine(world: World, route: Route, { keys, work, classes }: Extract<Arrivals, { kind: 'replay' }>): void {
  const line = route.clients.next - 1
  schedule(world, route)
  const r = newRequest(world, route)
  const request = world.state.requests[r]
  request.key = keys === null ? drawKey(world, route.w) : keys[line]
  request.work = work === null ? -1 : work[line]
  request.class = classes?.[line] ?? classOf(world, route.w)
  begin(world, route, r, request)
}

/** Draws the class of a request by the shares of the classes. Returns -1 when there are none. */
function classOf(world: World, w: WorkloadIndex): number {
  const { classes } = world.plan.scenario.workloads[w]
  if (classes === undefined) return -1
  let left = world.tools.draws.classes(w).unit()
  for (const [c, { share }] of classes.entries()) {
    left -= share
    if (left < 0) return c
  }
  return classes.length - 1
}
