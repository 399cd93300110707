import { cdf, type Distribution } from '../../distributions/index.js'
import { exp, log, lowerBound, normalQuantile, sum } from '../../numerics/index.js'
import { SECOND } from '../../units/index.js'
import { poissonRateInterval } from '../poisson.js'
import { endedShares, type LifeTable, lifeTableOf, type Observations } from './life-table.js'
import { type Maximum, maximise, smallestExtremeValue, standardNormal } from './likelihood.js'

export interface FittedDistribution {
  readonly law: Extract<Distribution, { readonly kind: 'exponential' | 'weibull' | 'lognormal' }>
  /** The 95% confidence interval of the exponential's mean, the Weibull's shape or the lognormal's sigma. */
  readonly interval: readonly [low: number, high: number]
  /** For times in seconds, as is the next one. */
  readonly logLikelihood: number
  readonly aic: number
  /** The largest difference between its distribution function and that of the data. */
  readonly distance: number
}

export interface FittedSample {
  readonly ended: number
  readonly censored: number
  /** Times of zero, which are left out. */
  readonly zeros: number
  /** The sum of all times. */
  readonly total: number
  /** The share of the data that has ended by a time, from the first end to the longest time. */
  readonly curve: readonly { readonly time: number; readonly share: number }[]
  /** Of the data; null where too few have ended. */
  readonly median: number | null
  readonly p99: number | null
  /** The best comes first. Only the exponential if the data cannot determine a shape, and none without an end. */
  readonly fits: readonly FittedDistribution[]
}

/** Below this, the estimate of a shape is mostly bias and noise. */
export const FEWEST_FOR_SHAPE = 5

/** At least one for each column of a drawing. */
const CURVE_POINTS = 72

/** Fits the exponential, Weibull and lognormal distributions by maximum likelihood, and ranks them by AIC. */
export function fitSample(observations: Observations): FittedSample {
  const table = lifeTableOf(observations)
  const shares = endedShares(table)
  const ended = sum(table.ended)
  const total = sum(table.times.map((time, i) => time * (table.ended[i] + table.censored[i])))
  const hasShape = ended >= FEWEST_FOR_SHAPE && table.ended.filter(count => count > 0).length > 1
  const found = ended === 0 ? [] : [exponentialFit(ended, total), ...(hasShape ? shapedFits(table) : [])]
  const fits = found.map(({ law: distribution, interval, logLikelihood: inMicroseconds }) => {
    const logLikelihood = inMicroseconds + ended * log(SECOND)
    const aic = 2 * (distribution.kind === 'exponential' ? 1 : 2) - 2 * logLikelihood
    return { law: distribution, interval, logLikelihood, aic, distance: distanceOf(distribution, table, shares) }
  })
  const quantile = (p: number): number | null => table.times[shares.findIndex(share => share >= p - 1e-9)] ?? null
  return {
    ended,
    censored: sum(table.censored),
    zeros: observations.ended.length - ended,
    total,
    curve: curveOf(table, shares),
    median: quantile(0.5),
    p99: ended < 100 ? null : quantile(0.99),
    fits: fits.sort((a, b) => a.aic - b.aic),
  }
}

type Found = Pick<FittedDistribution, 'law' | 'interval' | 'logLikelihood'>

function exponentialFit(ended: number, total: number): Found {
  const mean = total / ended
  const { low, high } = poissonRateInterval(ended, total)
  return { law: { kind: 'exponential', mean }, interval: [1 / high, 1 / low], logLikelihood: -ended * (log(mean) + 1) }
}

function shapedFits(table: LifeTable): Found[] {
  const around = (value: number, { scaleError, logLikelihood }: Maximum): Omit<Found, 'law'> => {
    const factor = exp(normalQuantile(0.975) * scaleError)
    return { interval: [value / factor, value * factor], logLikelihood }
  }
  const weibull = maximise(smallestExtremeValue, table)
  const normal = maximise(standardNormal, table)
  const shape = 1 / weibull.scale
  return [
    { law: { kind: 'weibull', shape, scale: exp(weibull.location) }, ...around(shape, weibull) },
    { law: { kind: 'lognormal', mu: normal.location, sigma: normal.scale }, ...around(normal.scale, normal) },
  ]
}

/** The statistic of Kolmogorov and Smirnov. */
function distanceOf(distribution: Distribution, { times }: LifeTable, shares: readonly number[]): number {
  return times.reduce((most, time, i) => {
    const fitted = cdf(distribution, time)
    return Math.max(most, shares[i] - fitted, fitted - (shares[i - 1] ?? 0))
  }, 0)
}

/** The times are evenly spaced on a logarithmic scale. */
function curveOf({ times, ended }: LifeTable, shares: readonly number[]): FittedSample['curve'] {
  const first = times[ended.findIndex(count => count > 0)]
  const last = times[times.length - 1]
  if (first === undefined || first === last) return []
  return Array.from({ length: CURVE_POINTS }, (_, i) => {
    const time = i === CURVE_POINTS - 1 ? last : first * exp((log(last / first) * i) / (CURVE_POINTS - 1))
    const next = lowerBound(times, time)
    return { time, share: shares[times[next] === time ? next : next - 1] }
  })
}
