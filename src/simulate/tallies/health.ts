import { emptyHistogram, type Histogram, record } from '../../base/statistics/index.js'
import { type DetectionTally, observePair, openDetection, openPair, type PairTally } from './detection.js'

/** The reactions of a balancer's health checks to failures of its members, as plain data. Times are in microseconds. */
export interface HealthTally {
  /** Time from a failure until the checks mark the member as down, and false suspicions of members that serve. */
  readonly detection: DetectionTally
  /** Time from a failure to the last request sent to the member while it was down. */
  readonly lastRequest: Histogram
  /** Failures during which no request was sent to the member. */
  spared: number
  /** Requests sent to members that were down. */
  sent: number
}

/** One member with health checks. It fails when it stops, is paused, or is cut off from the balancer. */
export interface HealthWatch {
  readonly pair: PairTally
  /** When it failed, or -1 while it serves; and when the last request since then was sent, or -1. */
  failedAt: number
  lastSent: number
}

export function openHealth(): HealthTally {
  return { detection: openDetection(), lastRequest: emptyHistogram(), spared: 0, sent: 0 }
}

export function openHealthWatch(): HealthWatch {
  return { pair: openPair(), failedAt: -1, lastSent: -1 }
}

/**
 * Records the state of a member from `now` on. The first call starts the observation; earlier failures do not count.
 */
export function observeHealth(
  tally: HealthTally,
  watch: HealthWatch,
  now: number,
  { serving, held }: { readonly serving: boolean; readonly held: boolean },
): void {
  const { watching, alive } = watch.pair
  if (watching && alive && !serving) watch.failedAt = now
  else if (serving) settle(tally, watch)
  observePair(tally.detection, watch.pair, now, { watching: true, alive: serving, suspected: !held })
}

/** Counts a request to the member. */
export function countSent(tally: HealthTally, watch: HealthWatch, now: number): void {
  if (watch.failedAt < 0) return
  watch.lastSent = now
  tally.sent++
}

/** Ends measuring. The last request of an open failure counts only if the checks have detected the failure. */
export function closeHealth(tally: HealthTally, watch: HealthWatch, now: number): void {
  if (watch.pair.suspected) settle(tally, watch)
  const { alive } = watch.pair
  observePair(tally.detection, watch.pair, now, { watching: false, alive, suspected: false })
}

function settle(tally: HealthTally, watch: HealthWatch): void {
  if (watch.failedAt < 0) return
  if (watch.lastSent < 0) tally.spared++
  else record(tally.lastRequest, watch.lastSent - watch.failedAt)
  watch.failedAt = -1
  watch.lastSent = -1
}
