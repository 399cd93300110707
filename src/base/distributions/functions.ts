import { exp, inverseGammaP, inverseGammaQ, log, log1p, logGamma, normalQuantile, pow } from '../numerics/index.js'
import type { Distribution } from './distribution.js'
import { DistributionError } from './distribution-error.js'
import { moment, momentAbove, momentBelow, momentBetween } from './partial-moments.js'
import { smallest } from './smallest.js'

/** Infinity if the mean does not exist (Pareto with a shape up to one). */
export function mean(distribution: Distribution): number {
  return moment(distribution, 1)
}

/** In squared units. Infinity if the variance does not exist (Pareto with a shape up to two). */
export function variance(distribution: Distribution): number {
  switch (distribution.kind) {
    case 'constant':
      return 0
    case 'uniform':
      return ((distribution.high - distribution.low) * (distribution.high - distribution.low)) / 12
    case 'exponential':
      return distribution.mean * distribution.mean
    case 'weibull': {
      const first = exp(logGamma(1 + 1 / distribution.shape))
      if (first === Infinity) return Infinity
      return distribution.scale * distribution.scale * (exp(logGamma(1 + 2 / distribution.shape)) - first * first)
    }
    case 'lognormal': {
      const spread = exp(distribution.sigma * distribution.sigma)
      return (spread - 1) * spread * exp(2 * distribution.mu)
    }
    case 'gamma':
      return distribution.shape * distribution.scale * distribution.scale
    case 'pareto': {
      const { minimum, shape } = distribution
      return shape > 2 ? (minimum * minimum * shape) / ((shape - 1) * (shape - 1) * (shape - 2)) : Infinity
    }
    case 'mixture':
    case 'empirical':
      return varianceOfParts(distribution)
    case 'shifted':
      return variance(distribution.law)
    case 'truncated': {
      const first = moment(distribution, 1)
      return Math.max(0, moment(distribution, 2) - first * first)
    }
  }
}

function varianceOfParts(distribution: Extract<Distribution, { kind: 'mixture' | 'empirical' }>): number {
  const centre = mean(distribution)
  if (centre === Infinity) return Infinity
  let sum = 0
  if (distribution.kind === 'empirical') {
    for (const value of distribution.values) sum += (value - centre) * (value - centre)
    return sum / distribution.values.length
  }
  for (const part of distribution.parts) {
    const offset = mean(part.law) - centre
    sum += part.weight * (variance(part.law) + offset * offset)
  }
  return sum
}

/** Standard deviation divided by mean; 0 for a distribution that is always zero. */
export function coefficientOfVariation(distribution: Distribution): number {
  const deviation = Math.sqrt(variance(distribution))
  return deviation === 0 ? 0 : deviation / mean(distribution)
}

/** P(X <= x). */
export function cdf(distribution: Distribution, x: number): number {
  return momentBelow(distribution, 0, x)
}

/** P(X > x), with full precision where `1 - cdf` would lose digits. */
export function survival(distribution: Distribution, x: number): number {
  return momentAbove(distribution, 0, x)
}

/**
 * The smallest x with cdf(x) >= p. For p = 0 and 1 the result is the end of the distribution.
 *
 * @throws {DistributionError} if p is not in [0, 1]
 */
export function quantile(distribution: Distribution, p: number): number {
  requireProbability(distribution, p)
  return quantileOf(distribution, p, 1 - p)
}

/**
 * The smallest x with survival(x) <= q, for the far tail where `1 - q` would be rounded.
 *
 * @throws {DistributionError} if q is not in [0, 1]
 */
export function survivalQuantile(distribution: Distribution, q: number): number {
  requireProbability(distribution, q)
  return quantileOf(distribution, 1 - q, q)
}

export function requireProbability(distribution: Distribution, p: number): void {
  if (!(p >= 0 && p <= 1)) throw new DistributionError(distribution.kind, 'probability', p, 'from 0 to 1')
}

/** p + q = 1, and the smaller of the two is exact. */
function quantileOf(distribution: Distribution, p: number, q: number): number {
  switch (distribution.kind) {
    case 'constant':
      return distribution.value
    case 'uniform':
      return p <= q
        ? distribution.low + p * (distribution.high - distribution.low)
        : distribution.high - q * (distribution.high - distribution.low)
    case 'exponential':
      return distribution.mean * unitExponential(p, q)
    case 'weibull':
      return distribution.scale * pow(unitExponential(p, q), 1 / distribution.shape)
    case 'lognormal':
      if (p === 0) return 0
      if (q === 0) return Infinity
      return exp(distribution.mu + distribution.sigma * (p <= q ? normalQuantile(p) : -normalQuantile(q)))
    case 'gamma':
      return distribution.scale * (p <= q ? inverseGammaP(distribution.shape, p) : inverseGammaQ(distribution.shape, q))
    case 'pareto':
      return q === 0 ? Infinity : distribution.minimum * exp(unitExponential(p, q) / distribution.shape)
    case 'mixture':
      return mixtureQuantile(distribution, p, q)
    case 'shifted':
      return distribution.by + quantileOf(distribution.law, p, q)
    case 'truncated': {
      const mass = momentBetween(distribution.law, 0, distribution.low, distribution.high)
      const below = momentBelow(distribution.law, 0, distribution.low, true)
      const above = momentAbove(distribution.law, 0, distribution.high)
      const x = quantileOf(distribution.law, Math.min(1, below + p * mass), Math.min(1, above + q * mass))
      return Math.min(distribution.high, Math.max(distribution.low, x))
    }
    case 'empirical': {
      const n = distribution.values.length
      let rank = Math.max(1, Math.ceil(p * n))
      // p * n may have been rounded up past the whole number that it stands for.
      if (rank > 1 && (rank - 1) / n >= p) rank--
      return distribution.values[rank - 1]
    }
  }
}

/** Quantile of the exponential distribution with mean one. */
function unitExponential(p: number, q: number): number {
  if (q === 0) return Infinity
  return p <= q ? -log1p(-p) : -log(q)
}

function mixtureQuantile(distribution: Extract<Distribution, { kind: 'mixture' }>, p: number, q: number): number {
  let low = Infinity
  let high = 0
  for (const part of distribution.parts) {
    const x = quantileOf(part.law, p, q)
    low = Math.min(low, x)
    high = Math.max(high, x)
  }
  if (p === 0 || low === high) return low
  if (q === 0) return high
  return smallest(p <= q ? x => cdf(distribution, x) - p : x => q - survival(distribution, x), low, high)
}
