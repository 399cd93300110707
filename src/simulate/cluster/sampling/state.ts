import type { RequestTally } from '../../tallies/index.js'
import type { World } from '../world/world.js'
import type { SamplingPlan } from './plan.js'

declare module '../world/state.js' {
  interface WorldState {
    /** Absent unless requests arrive only in windows of time. */
    readonly sampling?: SamplingState
  }
}

/** Spans of time in which requests should fare alike. Those with requests stand for the others. */
export interface Stratum {
  readonly isChange: boolean
  /** The state of the cluster at its start. */
  readonly signature: string
  /** Whether it has the further parts of long changes. */
  readonly isContinued: boolean
  /** Whether a service with requests is down in it. */
  readonly isOutage: boolean
  /** Its occurrences so far, or its time if it is steady. */
  amount: number
  /** Number of its spans whose requests were counted. */
  counted: number
  /** Of a change: the sum of the request rates at its occurrences, and at those that were counted. */
  load: number
  countedLoad: number
  /** Whether its sample had no lead-in. It then serves only until there is one that had. */
  isLate: boolean
  /** Of the time before a change: its next occurrences that are simulated, because a rare outcome had no lead-in. */
  owed: number
  /** Whether it has led to an overload. The overload may outlast it, so it is simulated each time. */
  overloads: boolean
  /** Whether one of its requests has met trouble, so that it needs the full times. */
  isTroubled: boolean
  /** By workload; empty until a span is counted. */
  tallies: RequestTally[]
}

/** A part of the measured time. It lasts until the next span begins. */
export interface Span {
  readonly from: number
  readonly stratum: number
  readonly isCounted: boolean
  /** Of a change: its occurrences. Those that follow each other are one span. */
  changes?: number
}

/** Steady time under one load, and its windows. */
export interface SteadyPeriod {
  readonly to: number
  readonly stratum: number
  readonly isOverloaded: boolean
  /** Whether a window is due at its start, beside those at random times. */
  isOwed: boolean
  /** The random windows that remain, the start of the next one, and the time between two. */
  left: number
  next: number
  readonly spacing: number
}

export interface QueueState {
  /** Requests since the last change, or since arrivals were resumed. */
  arrivals: number
  /** For each queue, the value of `arrivals` when it was last seen empty. */
  readonly emptyAt: number[]
  /** The waiting requests at each look since a queue ceased to empty, and the failed requests at the last look. */
  backlogs: number[]
  failed: number
  isSettled: boolean
  /** Whether the queues have settled without emptying, and the requests that they held when arrivals were stopped. */
  isOverloaded: boolean
  held: number
}

export interface SamplingState {
  /** Whether requests arrive, and whether they count. */
  mode: 'off' | 'lead-in' | 'counted'
  /** When the mode was last set. */
  spanFrom: number
  /** The next decision, and the event for it. */
  until: number
  handle: number
  phase: 'steady' | 'approach' | 'before' | 'after'
  /** Whether the coming change, or the next part of a long one, is simulated. */
  isDrawn: boolean
  /** The stratum of the last change. */
  afterChange: number
  /** After a change: when the current part ends. */
  partEnd: number
  stretch: SteadyPeriod | null
  /** What has changed since the last decision: a fault or an outage, or only a node. */
  change: 'major' | 'minor' | null
  changedAt: number
  /** When a balancer was last found not to know the state of its members. */
  unsureAt: number
  /** When a request was last seen in a queue, and the latest start of a request that a fault has failed. */
  waitedAt: number
  failedFrom: number
  /** The time of the last decision. */
  decidedAt: number
  /** The kinds of the last cause of a change, and of the last order of an operator. */
  cause: string
  order: string
  /** Whether each service was up at the last change. */
  readonly up: boolean[]
  /** Arrivals cannot resume before this time, because heartbeats were skipped up to it. */
  skippedUntil: number
  /** The strata that an overload would be charged to. */
  recent: number[]
  readonly strata: Stratum[]
  readonly indices: { [key: string]: number }
  readonly spans: Span[]
  readonly queues: QueueState
  readonly counts: { simulated: number; windows: number; changes: number; simulatedChanges: number; cut: number }
  /** The events so far while requests arrived, and the number of all events at the last decision. */
  busyEvents: number
  seenEvents: number
  /** From this time on, all requests arrive and none counts. It serves for charts. */
  openFrom: number
}

export const firstSampling = (services: number): SamplingState => ({
  mode: 'off',
  spanFrom: 0,
  until: 0,
  handle: -1,
  phase: 'steady',
  isDrawn: false,
  afterChange: -1,
  partEnd: 0,
  stretch: null,
  change: null,
  changedAt: 0,
  unsureAt: 0,
  waitedAt: -1,
  failedFrom: -1,
  decidedAt: -1,
  cause: '',
  order: '',
  up: new Array<boolean>(services).fill(true),
  skippedUntil: 0,
  recent: [],
  strata: [],
  indices: {},
  spans: [],
  queues: { arrivals: 0, emptyAt: [], backlogs: [], failed: 0, isSettled: false, isOverloaded: false, held: 0 },
  counts: { simulated: 0, windows: 0, changes: 0, simulatedChanges: 0, cut: 0 },
  busyEvents: 0,
  seenEvents: 0,
  openFrom: Number.MAX_SAFE_INTEGER,
})

export const stateOf = (world: World): SamplingState => world.state.sampling!
export const planOf = (world: World): SamplingPlan => world.plan.sampling!
