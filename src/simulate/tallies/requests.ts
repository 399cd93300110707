import { emptyHistogram, type Histogram, record } from '../../base/statistics/index.js'
import { type ChargeSets, chargeOfKey } from './charge.js'
import type { FailureRuns } from './failure-runs.js'
import { splitDowntime } from './split.js'

/** Requests of one workload by outcome, as plain data. */
export interface RequestTally extends ClassTally {
  /** Number of failed requests by reason. */
  readonly errors: { [kind: string]: number }
  /** Figures by class of request, if there are classes. */
  readonly classes: ClassTally[]
  /**
   * Failed requests by the cause they are charged to, with the remainder that the cause is owed; null if it is not
   * measured.
   */
  readonly charges: { [cause: number]: { count: number; credit: number } } | null
  /** Calls that the caller cancelled before their outcome. They count neither as answered nor as failed. */
  cancelled?: number
  /** Copies that `hedge` has sent. */
  hedged?: number
  /** Absent without a back-off, a retry budget, or retries against errors of members. */
  retrying?: RetryTally
  breaker?: BreakerTally
  /** Absent unless the scenario has a fallback, a circuit breaker or a cache with calls. */
  runs?: FailureRuns
}

/** The circuit breakers of all members that make a call. */
export interface BreakerTally {
  /** How often they opened, also after failed probes, and the attempts that they rejected. */
  opened: number
  rejected: number
  /** The attempts and openings that are charged to no fault. */
  readonly withoutFault: { attempts: number; failed: number; opened: number }
}

export interface RetryTally {
  /** Retries of the requests with an outcome. */
  retries: number
  /** Retries that the budget denied. Each failed its request. */
  denied: number
  /** Open requests when measuring began, and when it ended. */
  openBefore: number
  openAfter: number
}

export interface ClassTally {
  answered: number
  failed: number
  /** Time from a request to its answer in microseconds, retries included. */
  readonly latency: Histogram
}

export function openRequests(classes = 0, charged = false): RequestTally {
  return {
    answered: 0,
    failed: 0,
    latency: emptyHistogram(),
    errors: {},
    classes: Array.from({ length: classes }, openClass),
    charges: charged ? {} : null,
  }
}

const openClass = (): ClassTally => ({ answered: 0, failed: 0, latency: emptyHistogram() })

/** Counts a request that was answered in time. `of` is its class, or -1. */
export function countAnswered(tally: RequestTally, latency: number, of = -1): void {
  tally.answered++
  record(tally.latency, latency)
  if (of < 0) return
  tally.classes[of].answered++
  record(tally.classes[of].latency, latency)
}

/** Counts a request without a successful answer in time. `error` is the reason. */
export function countFailed(tally: RequestTally, error: string, of = -1): void {
  tally.failed++
  if (of >= 0) tally.classes[of].failed++
  tally.errors[error] = (Object.hasOwn(tally.errors, error) ? tally.errors[error] : 0) + 1
}

export function countCancelled(tally: RequestTally): void {
  tally.cancelled = (tally.cancelled ?? 0) + 1
}

/**
 * Charges a failed request to one cause. Sets, and the causes in them, have equal shares, as for downtime. The request
 * goes to the cause that is owed the most.
 */
export function chargeRequest({ charges }: RequestTally, sets: ChargeSets): void {
  if (charges === null || sets.length === 0) return
  for (const { key, downtime, credit } of splitDowntime(1, sets, of => charges[chargeOfKey(of).cause]?.credit ?? 0)) {
    const { cause } = chargeOfKey(key)
    charges[cause] = { count: (charges[cause]?.count ?? 0) + downtime, credit }
  }
}
