import { KernelLimitError } from '../../kernel/index.js'
import { sample } from '../../random/index.js'
import type { WorkloadIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { attempt } from './attempts.js'
import { orderFor } from './log-clients.js'
import type { CallOf, RequestState } from './state.js'

/** Maximum number of open requests. A system that exceeds it is hopelessly overloaded. */
const maxRequests = 1_000_000

/** The properties that the caller gives to a request. */
export interface Opening {
  readonly key: number | string
  /** Index of its class, or -1. */
  readonly class: number
  /** Its service time in microseconds, or -1 when it is drawn. */
  readonly work: number
  /** The client in a closed loop, or -1. */
  readonly client: number
}

/** Creates a request of a client. */
export function begin(world: World, w: WorkloadIndex, opening: Opening): void {
  const { deadline } = world.plan.scenario.workloads[w]
  open(world, newRequest(world, w, opening, deadline === undefined ? -1 : world.now + deadline))
}

/**
 * Creates a request from one service to another and returns its index. The request is abandoned at `deadline`, unless
 * that is -1.
 */
export function beginCall(
  world: World,
  w: WorkloadIndex,
  key: number | string,
  deadline: number,
  call: CallOf,
): number {
  const { deadline: own } = world.plan.scenario.workloads[w]
  const until = own === undefined ? deadline : deadline < 0 ? world.now + own : Math.min(deadline, world.now + own)
  const request = newRequest(world, w, { key, class: -1, work: -1, client: -1 }, until)
  request.call = call
  return open(world, request)
}

/**
 * Creates the state of a request. The fields are listed individually, because spreading objects takes several times as
 * long.
 */
function newRequest(world: World, w: WorkloadIndex, opening: Opening, deadline: number): RequestState {
  const { now } = world
  const { serviceTime, classes } = world.plan.scenario.workloads[w]
  const law = classes?.[opening.class]?.serviceTime ?? serviceTime
  const { reads, session } = orderFor(world, w)
  return {
    workload: w,
    started: now,
    key: opening.key,
    class: opening.class,
    work: opening.work,
    client: opening.client,
    demand: sample(law, world.tools.draws.demands(w)),
    deadline,
    retries: world.plan.scenario.workloads[w].retries,
    serial: 0,
    id: 0,
    tried: [],
    queued: false,
    connected: false,
    sentAt: now,
    member: -1,
    last: -1,
    lost: false,
    timeout: -1,
    connect: -1,
    reads,
    session,
    ask: 0,
    doubtful: false,
    hops: 0,
    why: '',
  }
}

function open(world: World, request: RequestState): number {
  const { requests, freeRequests } = world.state
  const r = freeRequests.length > 0 ? freeRequests.pop()! : requests.length
  if (r >= maxRequests) {
    const message = `more than ${maxRequests} requests of ${world.plan.scenario.workloads[request.workload].id} are open at the same time`
    throw new KernelLimitError('max-pending', message, { maxPending: maxRequests, time: world.now })
  }
  requests[r] = request
  world.state.workloads[request.workload].open++
  attempt(world, r, request)
  return r
}
