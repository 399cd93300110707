import { exp, expm1, gammaP, gammaQ, inverseGammaP, log1p, pow } from '../numerics/index.js'
import type { Distribution } from './distribution.js'
import { DistributionError } from './distribution-error.js'
import { cdf, mean, requireProbability, survival } from './functions.js'
import { momentAbove, momentBelow } from './partial-moments.js'
import { smallest } from './smallest.js'

// Residual life in equilibrium: the remaining life of a part at a random time, if the part has been renewed for a long
// time. Its density is survival(x) / mean (Cox, Renewal Theory, 1962, section 5.2).

/**
 * P(residual life <= x).
 *
 * @throws {DistributionError} if the distribution has no finite mean, and hence no equilibrium
 */
export function equilibriumCdf(distribution: Distribution, x: number): number {
  const whole = equilibriumMean(distribution)
  if (x < 0) return 0
  if (whole === 0) return 1
  return Math.min(1, areaBelow(distribution, x) / whole)
}

/**
 * P(residual life > x), with full precision where `1 - equilibriumCdf` would lose digits.
 *
 * @throws {DistributionError} if the distribution has no finite mean
 */
export function equilibriumSurvival(distribution: Distribution, x: number): number {
  const whole = equilibriumMean(distribution)
  if (x < 0) return 1
  if (whole === 0) return 0
  return Math.min(1, areaAbove(distribution, x) / whole)
}

/**
 * The smallest x with equilibriumCdf(x) >= p.
 *
 * @throws {DistributionError} if the distribution has no finite mean or p is not in [0, 1]
 */
export function equilibriumQuantile(distribution: Distribution, p: number): number {
  requireProbability(distribution, p)
  const whole = equilibriumMean(distribution)
  if (whole === 0 || p === 0) return 0
  const q = 1 - p
  switch (distribution.kind) {
    case 'constant':
      return p * distribution.value
    case 'exponential':
      return -distribution.mean * log1p(-p)
    case 'weibull':
      return distribution.scale * pow(inverseGammaP(1 / distribution.shape, p), 1 / distribution.shape)
    case 'pareto':
      if (p * whole <= distribution.minimum) return p * whole
      return (
        distribution.minimum *
        exp(-log1p(-(p * whole - distribution.minimum) / (whole - distribution.minimum)) / (distribution.shape - 1))
      )
  }
  if (q === 0) return supremum(distribution)
  const excess =
    p <= 0.5
      ? (x: number) => equilibriumCdf(distribution, x) - p
      : (x: number) => q - equilibriumSurvival(distribution, x)
  // Survival never exceeds one, so the residual life is at least p * mean.
  return smallest(excess, p * whole * (1 - 1e-15), 2 * whole)
}

/** @throws {DistributionError} unless the mean is finite. */
function equilibriumMean(distribution: Distribution): number {
  const whole = mean(distribution)
  if (whole === Infinity)
    throw new DistributionError(distribution.kind, 'mean', whole, 'finite for an equilibrium to exist')
  return whole
}

/** The area under the survival function over [0, x]. */
function areaBelow(distribution: Distribution, x: number): number {
  if (x === Infinity) return mean(distribution)
  switch (distribution.kind) {
    case 'exponential':
      return distribution.mean * cdf(distribution, x)
    case 'weibull':
      return mean(distribution) * gammaP(1 / distribution.shape, pow(x / distribution.scale, distribution.shape))
    case 'pareto': {
      const flat = Math.min(x, distribution.minimum)
      return (
        flat -
        (distribution.minimum * expm1(-(distribution.shape - 1) * log1p((x - flat) / distribution.minimum))) /
          (distribution.shape - 1)
      )
    }
    case 'mixture':
      return distribution.parts.reduce((sum, part) => sum + part.weight * areaBelow(part.law, x), 0)
    case 'shifted':
      return x <= distribution.by ? x : distribution.by + areaBelow(distribution.law, x - distribution.by)
    default:
      return momentBelow(distribution, 1, x) + x * survival(distribution, x)
  }
}

/** The area under the survival function beyond x. */
function areaAbove(distribution: Distribution, x: number): number {
  if (x === Infinity) return 0
  switch (distribution.kind) {
    case 'exponential':
      return distribution.mean * survival(distribution, x)
    case 'weibull':
      return mean(distribution) * gammaQ(1 / distribution.shape, pow(x / distribution.scale, distribution.shape))
    case 'pareto': {
      const from = Math.max(x, distribution.minimum)
      return from - x + (from * survival(distribution, from)) / (distribution.shape - 1)
    }
    case 'mixture':
      return distribution.parts.reduce((sum, part) => sum + part.weight * areaAbove(part.law, x), 0)
    case 'shifted':
      return x <= distribution.by
        ? distribution.by - x + mean(distribution.law)
        : areaAbove(distribution.law, x - distribution.by)
    default:
      return Math.max(0, momentAbove(distribution, 1, x) - x * survival(distribution, x))
  }
}

/** The maximum of the distribution. */
function supremum(distribution: Distribution): number {
  switch (distribution.kind) {
    case 'constant':
      return distribution.value
    case 'uniform':
      return distribution.high
    case 'mixture':
      return distribution.parts.reduce((most, part) => Math.max(most, supremum(part.law)), 0)
    case 'truncated':
      return Math.min(distribution.high, supremum(distribution.law))
    case 'shifted':
      return distribution.by + supremum(distribution.law)
    case 'empirical':
      return distribution.values[distribution.values.length - 1]
    default:
      return Infinity
  }
}
