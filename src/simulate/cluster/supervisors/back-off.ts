import type { Supervisor } from '../../../scenario/index.js'
import type { Life } from './state.js'

/** Returns the delay that follows delay `last`, which is -1 before the first. */
export function nextDelay({ firstAtOnce, delay, factor, maxDelay }: Supervisor, last: number): number {
  if (last < 0 && firstAtOnce) return 0
  return last <= 0 ? delay : Math.min(maxDelay, last * factor)
}

/** Counts a start. Returns false if it exceeds the limit. An interval begins with its first start. */
export function countStart({ startLimit }: Supervisor, life: Life, now: number): boolean {
  if (startLimit === null) return true
  if (now >= life.countedUntil) {
    life.countedUntil = now + startLimit.interval
    life.starts = 0
  }
  return ++life.starts <= startLimit.burst
}
