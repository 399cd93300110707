/** Random faults that begin only within hours. Their lifetimes pass only within them. */
import { mean, quantile } from '../../base/distributions/index.js'
import { afterOpenTime, type Hours, openShare, openTimeUntil, WEEK } from '../../base/units/index.js'
import type { Fault } from '../scenario.js'

/** Numbers of starts and of lengths over which a mean is taken. */
const STARTS = 240
const LENGTHS = 64

/**
 * The time within the hours that stands for one unit of a lifetime, so that faults are as frequent as without hours.
 * That is about the share of the hours, and less because each fault uses some of them up. It is not above zero if the
 * hours cannot hold so many faults.
 */
export function paceOf({ when, duration, probability = 1, hits }: Fault): number {
  if (when.kind !== 'law' || when.hours === undefined || when.waits) return 1
  const { hours, law: distribution } = when
  // The time to the next shock counts from the beginning of the last.
  if (hits !== undefined) return openShare(hours)
  const lengths =
    duration.kind === 'constant'
      ? [duration.value]
      : Array.from({ length: LENGTHS }, (_, i) => quantile(duration, (i + 0.5) / LENGTHS))
  return openShare(hours) - (probability * meanOf(lengths.map(length => excessOf(hours, length)))) / mean(distribution)
}

/** By how much a fault that begins within the hours covers more of them than one that begins at any time. */
function excessOf(hours: Hours, length: number): number {
  const share = openShare(hours)
  const rest = Number.isFinite(length) ? length % WEEK : 0
  const covered = Array.from({ length: STARTS }, (_, i) => {
    const start = afterOpenTime(hours, 0, ((i + 0.5) / STARTS) * share * WEEK)
    return openTimeUntil(hours, start + rest) - openTimeUntil(hours, start)
  })
  return meanOf(covered) - share * rest
}

const meanOf = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length
