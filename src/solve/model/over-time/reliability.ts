/** The chance of a time without an outage, with bounds, and the mean time that follows from it. */

import { exp, pow } from '../../../base/numerics/index.js'
import { SECOND } from '../../../base/units/index.js'

export interface Range {
  readonly low: number
  readonly value: number
  readonly high: number
}

/** The chance that the first outage comes after a time. */
export type Reliability = (time: number) => Range

export const UNKNOWN: Range = { low: 0, value: 1, high: 1 }

export const certain = (value: number): Range => ({ low: value, value, high: value })

/** Of outages at a constant rate. */
export const atRates =
  (most: number, usual: number, least: number): Reliability =>
  time => ({ low: exp(-most * time), value: exp(-usual * time), high: exp(-least * time) })

/** Of independent systems that must all be up. */
export const inSeries =
  (all: readonly Reliability[]): Reliability =>
  time =>
    all.reduce(({ low, value, high }, next) => {
      const own = next(time)
      return { low: low * own.low, value: value * own.value, high: high * own.high }
    }, certain(1))

/** The estimate of the first within the bounds of all. */
export const tightest =
  (all: readonly Reliability[]): Reliability =>
  time => {
    const found = all.map(one => one(time))
    const high = Math.min(...found.map(one => one.high))
    const low = Math.min(high, Math.max(...found.map(one => one.low)))
    return { low, value: Math.min(high, Math.max(low, found[0].value)), high }
  }

/** Of a system that is any of these with equal chances, or with other chances. */
export const anyOf =
  (all: readonly Reliability[]): Reliability =>
  time => {
    const found = all.map(one => one(time))
    const value = found.reduce((total, one) => total + one.value, 0) / found.length
    return { low: Math.min(...found.map(one => one.low)), value, high: Math.max(...found.map(one => one.high)) }
  }

/** A smaller relative difference is an error of rounding or of integration. */
export const SAME = 1e-7
const STEPS = { first: 0.5, last: 1 / 16 }
/** The integral runs over these values of u. */
const FROM = -3.5
const TO = 45
const NEGLIGIBLE = 1e-13
const LONGEST = 1e250

/** The search for the median begins with small steps, and takes large ones beyond three million years. */
const growthOf = (scale: number): number => (scale < 1e20 ? 4 : 1e4)

/** The integral of the reliability; infinite where that does not fall. */
export function meanTimeOf(reliability: Reliability): Range {
  let scale = SECOND
  while (scale < LONGEST && reliability(scale).value > 0.5) scale *= growthOf(scale)
  if (scale >= LONGEST) return { low: meanOfLow(reliability), value: Infinity, high: Infinity }
  const known = new Map<number, Range>()
  const limited = withoutPlateau(reliability, scale)
  const at = (time: number): Range => known.get(time) ?? known.set(time, limited(time)).get(time)!
  const [low, value, high] = (['low', 'value', 'high'] as const).map(end => integralOf(time => at(time)[end], scale))
  const most = high.value + high.error
  return { low: Math.max(0, low.value - low.error), value: Math.min(most, value.value), high: most }
}

function meanOfLow(reliability: Reliability): number {
  if (reliability(LONGEST).low > 0.5) return Infinity
  return meanTimeOf(time => certain(reliability(time).low)).low
}

/** The upper bound of this share or less is taken to repeat. */
const UNLIKELY = 1e-3

/** The end of the reliability is looked for up to this many times its median. */
const MOST_MEDIANS = 1e6

/**
 * An upper bound that knows only the first life of each part stays at the chance that a repair came in time. A system
 * that was so lucky needs the same luck again.
 */
function withoutPlateau(reliability: Reliability, scale: number): Reliability {
  let end = scale
  while (end < MOST_MEDIANS * scale && reliability(end).value > NEGLIGIBLE) end *= 2
  const last = reliability(end)
  if (last.high > UNLIKELY || last.high <= last.value) return reliability
  return time => {
    const found = reliability(time)
    return time <= end
      ? found
      : { ...found, high: Math.max(found.value, Math.min(found.high, pow(last.high, time / end))) }
  }
}

/** The trapezoidal rule after the substitution t = scale × exp(u − exp(−u)), which suits a smooth decay. */
function integralOf(f: (time: number) => number, scale: number): { readonly value: number; readonly error: number } {
  const withStep = (step: number): number => {
    let total = 0
    for (let u = FROM; u <= TO; u += step) {
      const time = scale * exp(u - exp(-u))
      const term = f(time) * time * (1 + exp(-u))
      total += term
      if (u > 0 && term <= NEGLIGIBLE * total) return step * total
    }
    return Infinity
  }
  let value = withStep(STEPS.first)
  let error = Infinity
  for (let step = STEPS.first / 2; step >= STEPS.last && value < Infinity && error > 0; step /= 2) {
    const finer = withStep(step)
    error = Math.abs(finer - value) <= SAME * finer ? 0 : 2 * Math.abs(finer - value)
    value = finer
  }
  return { value, error: value === Infinity ? 0 : error }
}
