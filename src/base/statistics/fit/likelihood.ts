/**
 * Maximum likelihood for distributions whose logarithm has a location and a scale. With z = slope × log t − offset, the
 * log-likelihood is concave in slope and offset. So Newton's method with halved steps finds its one maximum.
 */
import { exp, log, normalCdf, sum } from '../../numerics/index.js'
import type { LifeTable } from './life-table.js'

/** A value with its first and second derivative. */
type Derivatives = readonly [value: number, first: number, second: number]

/** The logarithms of the density and of the survival function of z. */
export interface StandardForm {
  readonly density: (z: number) => Derivatives
  readonly survival: (z: number) => Derivatives
}

export const smallestExtremeValue: StandardForm = {
  density: z => {
    const hazard = exp(z)
    return [z - hazard, 1 - hazard, -hazard]
  },
  survival: z => {
    const hazard = exp(z)
    return [-hazard, -hazard, -hazard]
  },
}

const LOG_SQRT_TWO_PI = 0.9189385332046728

export const standardNormal: StandardForm = {
  density: z => [-LOG_SQRT_TWO_PI - (z * z) / 2, -z, -1],
  survival: z => {
    const logDensity = -LOG_SQRT_TWO_PI - (z * z) / 2
    // The tail underflows near 38. Laplace's continued fraction gives the hazard beyond 30 to thirteen digits.
    const logTail = z < 30 ? log(normalCdf(-z)) : logDensity - log(z + 1 / (z + 2 / (z + 3 / (z + 4 / z))))
    const hazard = exp(logDensity - logTail)
    return [logTail, -hazard, hazard * (z - hazard)]
  },
}

export interface Maximum {
  /** Of the logarithm of the time. */
  readonly location: number
  readonly scale: number
  /** Standard error of the logarithm of the scale, from the observed information. */
  readonly scaleError: number
  readonly logLikelihood: number
}

interface Point {
  readonly slope: number
  readonly offset: number
  readonly value: number
  readonly step: readonly [slope: number, offset: number]
  /** Twice the gain that the step promises. */
  readonly gain: number
  readonly slopeVariance: number
}

const MOST_STEPS = 500

/** The table must have ends at two different times. Otherwise the likelihood may have no maximum. */
export function maximise(form: StandardForm, table: LifeTable): Maximum {
  const logs = table.times.map(log)
  const ends = sum(table.ended)
  const endedLogs = sum(logs.map((y, i) => y * table.ended[i]))
  const centre = endedLogs / ends
  const centred = logs.map(y => y - centre)
  const at = (slope: number, offset: number): Point => pointAt(form, table, centred, slope, offset)
  // Every z of the first point is within ±2, so nothing overflows.
  let best = at(2 / (logs[logs.length - 1] - logs[0]), 0)
  for (let steps = 0; steps < MOST_STEPS && best.gain > 1e-18 * ends; steps++) {
    let next: Point | null = null
    for (let length = 1; next === null && length > 1e-12; length /= 2) {
      const slope = best.slope + length * best.step[0]
      const tried = slope > 0 ? at(slope, best.offset + length * best.step[1]) : null
      // Near the maximum, the gain is below the rounding error of the value.
      if (tried !== null && (tried.value > best.value || (best.gain < 1e-6 && tried.gain < best.gain))) next = tried
    }
    if (next === null) break
    best = next
  }
  return {
    location: centre + best.offset / best.slope,
    scale: 1 / best.slope,
    scaleError: Math.sqrt(best.slopeVariance) / best.slope,
    logLikelihood: best.value - endedLogs,
  }
}

function pointAt(form: StandardForm, table: LifeTable, logs: readonly number[], slope: number, offset: number): Point {
  let value = 0
  let bySlope = 0
  let byOffset = 0
  let slopes = 0
  let mixed = 0
  let offsets = 0
  const add = (count: number, y: number, terms: Derivatives): void => {
    value += count * terms[0]
    bySlope += count * terms[1] * y
    byOffset -= count * terms[1]
    slopes -= count * terms[2] * y * y
    mixed += count * terms[2] * y
    offsets -= count * terms[2]
  }
  for (let i = 0; i < logs.length; i++) {
    const z = slope * logs[i] - offset
    if (table.ended[i] > 0) add(table.ended[i], logs[i], form.density(z))
    if (table.censored[i] > 0) add(table.censored[i], logs[i], form.survival(z))
  }
  const ends = sum(table.ended)
  value += ends * log(slope)
  bySlope += ends / slope
  slopes += ends / (slope * slope)
  const determinant = slopes * offsets - mixed * mixed
  const step = [
    (offsets * bySlope - mixed * byOffset) / determinant,
    (slopes * byOffset - mixed * bySlope) / determinant,
  ] as const
  const gain = step[0] * bySlope + step[1] * byOffset
  return { slope, offset, value, step, gain, slopeVariance: offsets / determinant }
}
