/**
 * Estimates a number of events per year: the events of all trials over their measured years (the exposure). With many
 * trials the interval is a jackknife over trials, on the log of that ratio. With few, it is Garwood's exact interval
 * for a Poisson rate. Without an event it is the one-sided bound -ln(1 - level) / exposure.
 */
import { sum } from '../../../base/numerics/index.js'
import { poissonRateBound, poissonRateInterval, ratioInterval } from '../../../base/statistics/index.js'
import type { Estimate } from '../../../results/index.js'
import { manyTrials } from './trials.js'

/** Events that occur in bursts. */
export interface Bursts {
  /** Expected number of such events in all trials, by the rates in the scenario. */
  readonly expected: number
  /** Number of events in the largest burst. */
  readonly size: number
}

/**
 * Events per year, from their number in each trial. With few trials their variance says little: two trials with one
 * event each would give an interval of zero width. Events are then assumed to be a Poisson process, and bursts one of
 * fewer events. Without events the result is a bound.
 *
 * @param measured the time of each trial
 */
export function perYear(
  counts: readonly number[],
  measured: readonly number[],
  year: number,
  level: number,
  bursts: Bursts = { expected: 0, size: 1 },
): Estimate {
  const exposure = sum(measured) / year
  const total = sum(counts)
  if (total === 0) {
    const high = poissonRateBound(0, exposure, level)
    return { value: 0, low: 0, high, level, method: 'exact Poisson bound, none seen' }
  }
  if (counts.length < manyTrials) return poisson(total, exposure, level, bursts)
  const shares = counts.map((count, t) => ({ numerator: count, denominator: measured[t] / year }))
  return ratioInterval(shares, level) ?? poisson(total, exposure, level, bursts)
}

/**
 * Garwood's interval, allowing for bursts. The events that are expected in bursts, at most `total`, are counted as
 * bursts of `size`, and the rest as single events. Each count gets its own interval, and the ends are added, those of
 * the bursts times `size`. For example, 23 events of which 20 are expected in bursts of 10 count as 2 bursts and 3
 * single events.
 */
function poisson(total: number, exposure: number, level: number, { expected, size }: Bursts): Estimate {
  const bursts = Math.round(Math.min(total, expected) / size)
  if (size <= 1 || bursts === 0) return poissonRateInterval(total, exposure, level)
  const alone = poissonRateInterval(Math.max(0, Math.round(total - bursts * size)), exposure, level)
  const { low, high } = poissonRateInterval(bursts, exposure, level)
  return {
    value: total / exposure,
    low: alone.low + size * low,
    high: alone.high + size * high,
    level,
    method: `Garwood, ${total} events, of them ${bursts} times ${Number(size.toPrecision(2))} at once`,
  }
}
