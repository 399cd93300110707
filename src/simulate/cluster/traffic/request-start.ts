import { sample } from '../../../base/random/index.js'
import { KernelLimitError } from '../../kernel/index.js'
import { noteRequestBegun } from '../../tallies/index.js'
import { HEDGE } from '../world/events.js'
import type { RequestIndex, WorkloadIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { attempt } from './attempts.js'
import { earnTokens } from './client-retries.js'
import { drawOrder } from './log-clients.js'
import { beginAccess } from './replicated/access.js'
import { type Route, routeOf } from './routes.js'
import { unset } from './spare-jobs.js'
import type { CallOf, RequestState } from './state.js'

/** Maximum number of open requests. A system that exceeds it is hopelessly overloaded. */
const maxRequests = 1_000_000

/** Draws the service time of a new request and makes its first attempt. */
export function begin(world: World, route: Route, r: RequestIndex, request: RequestState): void {
  const { serviceTime, classes } = route.workload
  const distribution = classes?.[request.class]?.serviceTime ?? serviceTime
  // `sample` also draws latencies, and its choice of the distribution would be mispredicted.
  request.demand =
    distribution.kind === 'exponential'
      ? distribution.mean * route.demands.exponential()
      : sample(distribution, route.demands)
  if (route.isReplicated) beginAccess(world, request)
  else if (route.host === null && !route.goesToLeader && route.service.members.length > 0) drawOrder(world, request)
  if (route.workload.hedge !== undefined) world.scheduleWithin(world.now + route.workload.hedge, HEDGE, r)
  attempt(world, route, r, request)
}

/**
 * Creates a request from one service to another and returns its index. The request is abandoned at `deadline`, unless
 * that is -1. Without a `seed` it draws its own.
 */
export function beginCall(
  world: World,
  w: WorkloadIndex,
  key: number | string,
  deadline: number,
  call: CallOf,
  seed: number | undefined,
): number {
  const route = routeOf(world, w)
  const r = newRequest(world, route)
  const request = world.state.requests[r]
  if (deadline >= 0 && (request.deadline < 0 || deadline < request.deadline)) request.deadline = deadline
  request.key = key
  request.call = call
  if (seed !== undefined) request.seed = seed
  begin(world, route, r, request)
  return r
}

/**
 * Opens a request and returns its index. The caller sets its key and calls `begin`. The object of an earlier request is
 * used again, because V8 allocates each time and handle of a new object separately.
 */
export function newRequest(world: World, route: Route): RequestIndex {
  const { retryBudget } = route.workload
  if (route.clients.slots !== undefined) noteRequestBegun(route.clients.slots, world.now)
  if (retryBudget !== undefined) earnTokens(route.clients, retryBudget)
  return openEntry(world, route)
}

/** The same for a copy, which no measure of the workload counts as a request. */
export function openEntry(world: World, route: Route): RequestIndex {
  const { now, state } = world
  const { deadline, retries } = route.workload
  const r = state.freeRequests.pop() ?? addEntry(world, route)
  const request = state.requests[r]
  route.clients.open++
  request.workload = route.w
  request.started = request.sentAt = now
  request.deadline = deadline === undefined ? -1 : now + deadline
  request.retries = retries
  request.class = request.work = request.client = request.calling = -1
  request.member = request.last = request.timeout = request.connect = -1
  request.id = request.ask = request.hops = 0
  request.queued = request.connected = request.lost = request.reads = request.indeterminate = false
  request.session = request.call = request.failure = null
  request.why = ''
  if (request.miss !== undefined) request.miss = null
  if (world.plan.errorSources.length > 0) request.seed = world.tools.draws.seeds(route.w).uint32() | 0
  // Setting the length would free the storage of the array.
  while (request.tried.length > 0) request.tried.pop()
  return r
}

function addEntry(world: World, { workload }: Route): RequestIndex {
  const { requests } = world.state
  if (requests.length >= maxRequests) {
    const message = `more than ${maxRequests} requests of ${workload.id} are open at the same time`
    throw new KernelLimitError('max-pending', message, { maxPending: maxRequests, time: world.now })
  }
  requests.push({
    workload: 0,
    started: unset,
    key: 0,
    class: -1,
    work: -1,
    client: -1,
    demand: unset,
    deadline: unset,
    retries: 0,
    serial: 0,
    id: 0,
    tried: [],
    queued: false,
    connected: false,
    sentAt: unset,
    arrivedAt: unset,
    beganAt: unset,
    servedAt: unset,
    member: -1,
    last: -1,
    lost: false,
    timeout: unset,
    dormant: -1,
    expires: unset,
    sequence: unset,
    connect: unset,
    reads: false,
    session: null,
    ask: 0,
    indeterminate: false,
    hops: 0,
    why: '',
    call: null,
    calling: -1,
    failure: null,
  })
  return requests.length - 1
}
