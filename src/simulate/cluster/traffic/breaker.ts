/** The rules of a circuit breaker, on plain data. */
import type { CircuitBreaker } from '../../../scenario/index.js'

export interface BreakerState {
  /** Null while it is closed. From this time on it is half open, and admits its probes. */
  openUntil: number | null
  /** Rises whenever it opens or closes. An attempt counts only in the period that admitted it. */
  period: number
  /** The probes that it has admitted in this period. */
  probes: number
  /** The finished attempts in its window, the oldest first. Probes have no window. */
  readonly buckets: { readonly position: number; attempts: number; failed: number }[]
  /** The sums over the buckets, or over the probes. */
  attempts: number
  failed: number
}

/** A window of time moves in this many steps, so that its memory does not grow with the load. */
const TIME_BUCKETS = 100

export const closedBreaker = (): BreakerState => ({
  openUntil: null,
  period: 0,
  probes: 0,
  buckets: [],
  attempts: 0,
  failed: 0,
})

/** Returns whether an attempt may be made now, and counts it if it is a probe. */
export function admit(breaker: BreakerState, { probes }: CircuitBreaker, now: number): boolean {
  if (breaker.openUntil === null) return true
  if (now < breaker.openUntil || breaker.probes >= probes) return false
  breaker.probes++
  return true
}

/** Counts a finished attempt, and returns whether the breaker opens because of it. */
export function recordAttempt(
  breaker: BreakerState,
  settings: CircuitBreaker,
  now: number,
  hasFailed: boolean,
): boolean {
  const isProbe = breaker.openUntil !== null
  breaker.attempts++
  if (hasFailed) breaker.failed++
  if (!isProbe) moveWindow(breaker, settings, now, hasFailed)
  if (breaker.attempts < (isProbe ? settings.probes : settings.minimum)) return false
  const opens = breaker.failed / breaker.attempts >= settings.failures
  if (opens || isProbe) {
    Object.assign(breaker, closedBreaker(), {
      period: breaker.period + 1,
      openUntil: opens ? now + settings.openFor : null,
    })
  }
  return opens
}

/** Adds an attempt to the newest bucket, and drops those that have left the window. */
function moveWindow(breaker: BreakerState, { window }: CircuitBreaker, now: number, hasFailed: boolean): void {
  const { buckets } = breaker
  const last = buckets.at(-1)?.position ?? -1
  const position = window.kind === 'time' ? Math.floor((now / window.size) * TIME_BUCKETS) : last + 1
  if (position > last) buckets.push({ position, attempts: 0, failed: 0 })
  const newest = buckets[buckets.length - 1]
  newest.attempts++
  if (hasFailed) newest.failed++
  const length = window.kind === 'time' ? TIME_BUCKETS : window.size
  while (buckets[0].position <= position - length) {
    const { attempts, failed } = buckets.shift()!
    breaker.attempts -= attempts
    breaker.failed -= failed
  }
}
