import type { Plain, Session } from '../../../algorithms/protocols/index.js'
import type { BalancerTally, ByProbe, ChargeSets, RequestTally, SlotTally } from '../../tallies/index.js'
import type { BreakerState } from './breaker.js'
import type { HealthState } from './check-state.js'
import type { ConnectionTable } from './connection-state.js'
import type { Cookies } from './cookie-state.js'
import type { Order } from './log-orders.js'
import type { MemberCache } from './member-cache.js'
import type { Access } from './replicated/state.js'

declare module '../world/state.js' {
  interface WorldState {
    /** For each service, the state of its balancer and the requests at its members. */
    readonly pools: PoolState[]
    readonly workloads: WorkloadState[]
    readonly requests: RequestState[]
    readonly freeRequests: number[]
    /** Number of attempts so far, from which each attempt gets its own number. */
    attempts: number
    /** Calls between services; absent when there are none. */
    readonly callings?: Callings
  }
}

/** The state of a service's balancer and members. */
export interface PoolState {
  /** State of the balancing policy. */
  balancer: Plain
  readonly balancing: Balancing
  /** Measured attempts by member, or null without a balancer. */
  attempts: BalancerTally | null
  readonly members: MemberState[]
  /** State of health checks, if the balancer has any. */
  readonly health?: HealthState
  /** Number of messages in flight from clients to a service with a log. */
  asks: number
  /** Absent until a probe that shared a queue would have failed. */
  probeWaits?: ByProbe
  /** The causes that emptied a cache last, until the members hold as many keys as before. */
  keyLoss?: { readonly causes: readonly number[]; readonly heldBefore: number }
  /** The faults that last sent this service a request in place of another service or a cache. */
  shiftedLoad?: LastingCauses
  /** The faults that last made one of its workers wait for the timeout of a call. */
  heldWorkers?: LastingCauses
  /** The faults that last failed one of its requests. */
  aftermath?: LastingCauses
  /** How often each symptom, such as overload, has occurred without a fault that explains it. */
  symptoms?: { [cause: number]: number }
  /** Measured attempts that found the queue of a member full. Absent until there is one. */
  overflows?: number
}

/** Causes that explain failures until a time. */
export interface LastingCauses {
  readonly sets: ChargeSets
  readonly until: number
}

/** State that the host of a policy keeps. */
export interface Balancing {
  /** The ejections of the warm-up, and once measuring ends those of the measured time. Absent without outlier detection. */
  ejections?: number
  /** The same for the choices that the policy made in panic. Absent until there is one. */
  panics?: number
  /** Requests that wait at the balancer, by the number that the policy uses for them. */
  readonly waiting: { [id: number]: number }
  /** Standing event of the next call that the policy asked for, and its time. */
  handle: number
  due: number
}

/** The state of one member. */
export interface MemberState {
  /** Whether health checks mark the member as up; of a pod, whether it is in the endpoints. */
  eligible: boolean
  /** When the slot of a pod left the endpoints, or -1 while it is in them. Absent until it first leaves. */
  removedAt?: number
  /** Under a sticky balancer: when the pod in this slot was created. */
  createdAt?: number
  /** Number of requests that the balancer has sent and that have not ended. */
  inFlight: number
  readonly working: Job[]
  readonly waiting: Job[]
  /** When a job last had to wait while the queue was empty. Absent until one waits. */
  backlogSince?: number
  readonly meter: LoadMeter
  /** Start of the warm-up, or -1. */
  upSince: number
  /** With a warm-up: the causes of its last stop. */
  stoppedBy?: readonly number[]
  /** The faults that last kept it from answering a health check. */
  failedChecksBy?: readonly number[]
  /** The faults for which the balancer last stopped using it. */
  ejectedBy?: readonly number[]
  /** The cache, if the service has one. */
  cache?: MemberCache
  /**
   * The operators' orders that drained the member or set its weight to 0, or -1. Absent before the first such order.
   */
  drainedBy?: number
  weightlessBy?: number
  /** When a wait first exceeded the timeout of each probe, since the member last had a free slot. */
  probesLateSince?: ByProbe
}

export interface Job {
  request: number
  serial: number
  /** Caller, workload and member, encoded by `placeOf`. */
  where: number
  /** The message for the member's process, or null when there is none. */
  order: Order | null
  task: RequestTask | null
  /** The service time that the request drew, or -1. */
  demand: number
  /**
   * The event that ends the work, and when it began; -1 while the job waits. A job that keeps its slot during its calls
   * has no event.
   */
  handle: number
  began: number
  /** When it last joined the queue, or -1. */
  queuedAt: number
  /** Whether the key was in the cache. Absent without a cache. */
  held?: boolean
  /** Set after the calls of the job, when only the work after them remains. */
  readonly called?: true
}

/** Jobs that are calling other services. The list contains unused entries. */
export interface Callings {
  readonly all: Calling[]
  /** Indices of unused entries. */
  readonly free: number[]
  /** Last number given to a stage. */
  last: number
}

/** A job that has done its work and waits for its calls to other services. */
export interface Calling {
  /** Unique number of the current stage, or 0 when the calls are over. */
  serial: number
  readonly service: number
  readonly member: number
  readonly job: Job
  /** Index of the current stage. */
  stage: number
  joins: Join[]
  /** Whether an event that continues the job is already scheduled. */
  woken: boolean
  /** The call that made the job fail, or null. */
  failure: CallFailure | null
  /** Set when an optional call has failed, so that the answer is not cached. */
  isIncomplete?: true
}

/** The requests of one call, or of the fallback that has taken its place. */
export interface Join {
  /** Workload of the requests. */
  readonly workload: number
  /** Number of answers that are still needed, and number of requests that are still open. */
  needed: number
  open: number
  readonly optional: boolean
  /** Whether the call has succeeded or failed. */
  over: boolean
  readonly requests: number[]
  /** Absent until a call has ended that has a fallback. */
  chain?: CallChain
}

/** What a call and its fallbacks have met so far. */
export interface CallChain {
  /** Whether the next fallback has yet to be made. */
  readonly isDue: boolean
  readonly key: number | string
  /** The causes of its failures and misses. */
  readonly sets: ChargeSets
  readonly misses: readonly CacheMiss[]
}

export interface CacheMiss {
  readonly service: number
  readonly member: number
  readonly key: number | string
}

export interface CallBreaker extends BreakerState {
  /** The causes of the last failure that it counted. */
  causes: ChargeSets
}

/** A failed call: its workload, whether it timed out, and the causes that it is charged to. */
export interface CallFailure {
  readonly kind: 'failed-call'
  readonly workload: number
  readonly late: boolean
  readonly sets: ChargeSets
}

/** The call that a request belongs to. */
export interface CallOf {
  readonly calling: number
  /** Number of the stage, and index of the call within it. */
  readonly serial: number
  readonly join: number
  /** Node of the caller. */
  readonly node: number
  /** The fixed member of the request, or -1 when the balancer chooses. */
  readonly pinned: number
}

export interface WorkloadState {
  /** Unrounded time of the next arrival. It is beyond any trial while sampled requests do not arrive. */
  due: number
  /** The current phase and its end. For a file of arrivals: the next line, and the start of the current repetition. */
  next: number
  until: number
  /** Keys of the active visitors, and the number of visitors that have arrived since the start. */
  readonly visitors: number[]
  lastVisitor: number
  /** Absent until a request reaches a sticky balancer. */
  cookies?: Cookies
  tally: RequestTally
  /** Requests by the time at which they began; absent unless a target counts months or minutes. */
  slots?: SlotTally
  /** Number of open requests. */
  open: number
  /** Number of retries that its clients have sent since the start. */
  retried: number
  /** The member that the clients believe to be the leader, or the member whose turn it was; -1 at first. */
  leader: number
  /** Free sessions. The one used last is at the end. */
  readonly sessions: Session[]
  /** In a replay: up to this time, every write opens a new session. */
  opensSessionsUntil?: number
  /** The requests whose timeouts have no event yet. */
  readonly dormant: number[]
  /** Timeouts after this time are dormant. It is not before the next arrival. */
  dormantAfter: number
  /** What the retry budget lacks to be full, in parts of a token. Absent without a budget. */
  spent?: number
  /** Absent if the balancer picks a member for each request. */
  readonly connections?: ConnectionTable
  /** With a `circuit-breaker`: that of each node which has made the call since it started. */
  readonly breakers?: { [node: number]: CallBreaker }
}

/** A request. The object is used again for a later request with the same index. */
export interface RequestState {
  workload: number
  started: number
  key: number | string
  /** Index of its class, its service time if known in advance, and its client in a closed loop; -1 for none. */
  class: number
  work: number
  client: number
  /**
   * The service time of its first job, or -1 when that job exists. It is drawn with the request, so that the request is
   * equally long behind every balancer. Further attempts draw at their members.
   */
  demand: number
  /** Time at which the caller abandons the request, or -1. */
  deadline: number
  retries: number
  /** Number of the current attempt, or 0 when the request is over. */
  serial: number
  /** The balancer's number for the request, or 0 before it was asked, and the members tried under this number. */
  id: number
  readonly tried: number[]
  /** Whether the request waits at the balancer. */
  queued: boolean
  /** Whether the connection of the attempt is established. */
  connected: boolean
  sentAt: number
  /** When an attempt last reached its member, got a slot and was served. Times before `sentAt` are of earlier ones. */
  arrivedAt: number
  beganAt: number
  servedAt: number
  member: number
  /** The member that the request was last sent to, or -1, and whether the network lost that message or its answer. */
  last: number
  lost: boolean
  /** Event of the timeout, or -1. */
  timeout: number
  /** For a dormant timeout: its index in the workload's list, otherwise -1; its time; its reserved sequence number. */
  dormant: number
  expires: number
  sequence: number
  /** Event of the connect timeout, or -1. */
  connect: number
  /** For a service with a log: whether the request only reads, and the session of a write, once it has one. */
  reads: boolean
  session: Session | null
  /** Whether an earlier attempt of a write got no answer. The write may have been carried out, or may still be. */
  indeterminate: boolean
  /** Number of the last message to a process, and the number of redirects in a row in the current attempt. */
  ask: number
  hops: number
  /** Reason of the last rejection in the current attempt, or in a back-off the last error; otherwise empty. */
  why: string
  /** The call that the request belongs to; null for requests of clients. */
  call: CallOf | null
  /** For a request whose member calls other services: the index of these calls or -1, and the call that failed. */
  calling: number
  failure: CallFailure | null
  /** With services of services: the request for its last attempt, and the one that it is an attempt of, or -1. */
  child?: number
  parent?: number
  /** With `hedge`: whether it is the copy of another request, and the other one while both are open, or -1. */
  isCopy?: boolean
  twin?: number
  /** Whether its own attempts have failed, with the error in `why`, while its copy is open. */
  awaitsCopy?: boolean
  /** With `connections`: the index of the connection of its last attempt, and the `lostBy` of that connection. */
  connection?: number
  lostBy?: number
  /** With a `circuit-breaker`: the period of the breaker that awaits the outcome of this attempt, or -1. */
  admittedIn?: number
  /** With a `fallback`: the miss of its last attempt, or null. */
  miss?: CacheMiss | null
  /** Decides which faults with `errors` hit the request. Absent without such faults. */
  seed?: number
  /** For the last answer that was an error: the fault with `errors` behind it, or -1 for the member's own. */
  failedBy?: number
  /** Of a request to a service with `replication`. It remains when the object is used for another. */
  access?: Access
}

/** What a balancer picks a member for: a request or a connection. */
export type Routed = Readonly<Pick<RequestState, 'id' | 'tried' | 'key' | 'workload' | 'call'>>

/**
 * The work of a member since measuring began, and in the current and the last interval. Times are microseconds summed
 * over its slots.
 */
export interface LoadMeter {
  /** Busy time of its slots since measuring began. */
  busy: number
  since: number
  work: number
  done: number
  /** Attempts answered with an error; absent before the first. */
  errors?: number
  last: { readonly length: number; readonly work: number; readonly done: number; readonly errors?: number }
}

/** Data that a request carries to its member. */
export interface RequestTask {
  readonly kind: 'task'
  readonly class: number
  readonly work: number
  /** Absolute time at which the request is abandoned and the member drops it, or -1. */
  readonly deadline: number
  /** Data for calls to other services, if the service makes any. */
  readonly context?: CallContext
  /** Key of the request, if the service has a cache. */
  readonly key?: number | string
}

/**
 * Data that a request passes to the calls made for it: its key, and the absolute time at which it is abandoned, or -1.
 */
export interface CallContext {
  readonly key: number | string
  readonly deadline: number
}
