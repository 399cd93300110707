import { scaleLinear } from 'd3-scale'
import { log10 } from '../../../base/numerics/index.js'
import { DAY, HOUR, MINUTE, SECOND, YEAR } from '../../../base/units/index.js'
import { duration } from '../format/numbers.js'
import { timeTicks } from './time-ticks.js'

/** Maps values to percentages. Logarithms are our own, because a report must have the same bytes on every machine. */
export interface Scale {
  readonly at: (value: number) => number
  readonly ticks: readonly { readonly at: number; readonly label: string }[]
}

/** Every n-th item, so that at most `most` remain. */
export const thinned = <T>(all: readonly T[], most: number): T[] =>
  all.filter((_, i) => i % Math.ceil(all.length / most) === 0)

export function linear(values: readonly number[], label: (value: number) => string, reversed = false): Scale {
  const at = scaleLinear([Math.min(...values), Math.max(...values)], reversed ? [100, 0] : [0, 100]).nice(4)
  const ticks = at.ticks(4).map(value => ({ at: at(value), label: label(value) }))
  // On a phone, five labels of more than nine characters cover each other.
  return { at, ticks: thinned(ticks, ticks.some(tick => tick.label.length > 9) ? 3 : 5) }
}

/** Durations, with zero on the axis. */
export function durations(values: readonly number[]): Scale {
  const low = 1.08 * Math.min(0, ...values)
  const high = 1.08 * Math.max(1, ...values)
  const at = scaleLinear([low, high], [0, 100])
  return {
    at,
    ticks: timeTicks(low, high, 4).map(us => ({ at: at(us), label: (us < 0 ? '−' : '') + duration(Math.abs(us)) })),
  }
}

/** Percent of an axis before its first power of ten. */
const ZERO_GAP = 24

const ROUND_TIMES = [
  1,
  10,
  100,
  1e3,
  1e4,
  1e5,
  SECOND,
  10 * SECOND,
  MINUTE,
  10 * MINUTE,
  HOUR,
  6 * HOUR,
  DAY,
  7 * DAY,
  30 * DAY,
  YEAR,
  300 * YEAR,
]

export function logDurations(values: readonly number[]): Scale {
  const least = Math.min(...values)
  const most = Math.max(1, ...values)
  const ticks = ROUND_TIMES.filter(
    (_, i) => (ROUND_TIMES[i + 1] ?? Infinity) > least && (ROUND_TIMES[i - 1] ?? 0) <= most,
  )
  const scale = scaleLinear([ticks[0], ticks[ticks.length - 1]].map(log10), [0, 100])
  const at = (us: number): number => scale(log10(Math.max(1, us)))
  return { at, ticks: thinned(ticks, 6).map(us => ({ at: at(us), label: duration(us) })) }
}

/** Powers of ten, with a place of its own for zero before them. */
export function logFromZero(values: readonly number[], label: (value: number) => string): Scale {
  const powers = values.filter(value => value > 0).map(log10)
  const low = powers.length === 0 ? 0 : Math.floor(Math.min(...powers))
  const high = Math.max(low + 1, Math.ceil(Math.max(...powers)))
  const scale = scaleLinear([low, high], [ZERO_GAP, 96])
  const whole = Array.from({ length: high - low + 1 }, (_, i) => low + i)
  // On a phone, a number of more than six characters would not fit at the end of the axis.
  const short = (n: number): string => label(Number(`1e${n}`)).replace(/^[\d,.]{7,}$/, `1e${n}`)
  return {
    at: value => (value > 0 ? scale(log10(value)) : 4),
    ticks: [{ at: 4, label: '0' }, ...thinned(whole, 4).map(n => ({ at: scale(n), label: short(n) }))],
  }
}

/** Unavailabilities by their number of nines, with ticks in percent. Zero lies at the right end. */
export function ninesScale(values: readonly number[]): Scale {
  const nines = values.filter(u => u > 0).map(u => -log10(u))
  const low = Math.max(0, Math.ceil(Math.min(15, ...nines) - 1.05))
  const high = Math.floor(Math.min(16, Math.max(low, ...nines)) + (nines.length < values.length ? 1.5 : 1.05))
  const scale = scaleLinear([low, high], [0, 100]).clamp(true)
  const label = (n: number): string => ['0%', '90%', '99%'][n] ?? `99.${'9'.repeat(n - 2)}%`
  const whole = Array.from({ length: high - low + 1 }, (_, i) => low + i)
  return {
    at: u => (u > 0 ? scale(-log10(u)) : 100),
    ticks: thinned(whole, high > 6 ? 3 : 4).map(n => ({ at: scale(n), label: label(n) })),
  }
}
