import { exp, log, log1p, logGamma, normalQuantile } from '../numerics/index.js'
import type { Distribution } from './distribution.js'
import { DistributionError, requireNonNegative, requirePositive } from './distribution-error.js'
import { momentBetween } from './partial-moments.js'

// Every function here throws a `DistributionError` that names the field if a parameter is not allowed.

export function constant(value: number): Distribution {
  requireNonNegative('constant', 'value', value)
  return { kind: 'constant', value }
}

/** Uniform on [low, high]; a constant if both are equal. */
export function uniform(low: number, high: number): Distribution {
  requireNonNegative('uniform', 'low', low)
  requireNonNegative('uniform', 'high', high)
  if (high < low) throw new DistributionError('uniform', 'high', high, `at least low, ${low}`)
  return low === high ? constant(low) : { kind: 'uniform', low, high }
}

export function exponential(mean: number): Distribution {
  requirePositive('exponential', 'mean', mean)
  return { kind: 'exponential', mean }
}

/** A shape below one means early failures, a shape above one wear-out. */
export function weibull(
  parameters: { readonly shape: number; readonly scale: number } | { readonly shape: number; readonly mean: number },
): Distribution {
  const { shape } = parameters
  requirePositive('weibull', 'shape', shape)
  if ('scale' in parameters) {
    requirePositive('weibull', 'scale', parameters.scale)
    return { kind: 'weibull', shape, scale: parameters.scale }
  }
  requirePositive('weibull', 'mean', parameters.mean)
  const scale = parameters.mean / exp(logGamma(1 + 1 / shape))
  if (!(scale > 0)) throw new DistributionError('weibull', 'shape', shape, 'large enough for a finite mean')
  return { kind: 'weibull', shape, scale }
}

/** `cv` is the coefficient of variation: standard deviation divided by mean. */
export function lognormal(
  parameters:
    | { readonly median: number; readonly p99: number }
    | { readonly mean: number; readonly cv: number }
    | { readonly mu: number; readonly sigma: number },
): Distribution {
  if ('median' in parameters) {
    const { median, p99 } = parameters
    requirePositive('lognormal', 'median', median)
    requirePositive('lognormal', 'p99', p99)
    if (p99 <= median) throw new DistributionError('lognormal', 'p99', p99, `greater than the median, ${median}`)
    return { kind: 'lognormal', mu: log(median), sigma: log(p99 / median) / normalQuantile(0.99) }
  }
  if ('mean' in parameters) {
    const { mean, cv } = parameters
    requirePositive('lognormal', 'mean', mean)
    requirePositive('lognormal', 'cv', cv)
    const sigmaSquared = log1p(cv * cv)
    if (sigmaSquared === Infinity)
      throw new DistributionError('lognormal', 'cv', cv, 'small enough to have a finite square')
    return { kind: 'lognormal', mu: log(mean) - sigmaSquared / 2, sigma: Math.sqrt(sigmaSquared) }
  }
  const { mu, sigma } = parameters
  if (!Number.isFinite(mu)) throw new DistributionError('lognormal', 'mu', mu, 'finite')
  requirePositive('lognormal', 'sigma', sigma)
  return { kind: 'lognormal', mu, sigma }
}

export function gamma(parameters: { readonly shape: number; readonly mean: number }): Distribution {
  requirePositive('gamma', 'shape', parameters.shape)
  requirePositive('gamma', 'mean', parameters.mean)
  const scale = parameters.mean / parameters.shape
  if (scale === Infinity)
    throw new DistributionError('gamma', 'shape', parameters.shape, 'large enough for a finite scale')
  return { kind: 'gamma', shape: parameters.shape, scale }
}

/** The sum of `stages` exponentials with the given total mean. */
export function erlang(parameters: { readonly stages: number; readonly mean: number }): Distribution {
  const { stages, mean } = parameters
  if (!(Number.isInteger(stages) && stages >= 1))
    throw new DistributionError('erlang', 'stages', stages, 'a whole number from 1')
  return gamma({ shape: stages, mean })
}

/** Survival (minimum/x)^shape. The mean is infinite for shapes up to one, and the variance for shapes up to two. */
export function pareto(parameters: { readonly minimum: number; readonly shape: number }): Distribution {
  requirePositive('pareto', 'minimum', parameters.minimum)
  requirePositive('pareto', 'shape', parameters.shape)
  return { kind: 'pareto', minimum: parameters.minimum, shape: parameters.shape }
}

/** Tolerated distance of the sum of the weights from one, for weights such as three times 0.3333. */
const WEIGHT_SLACK = 1e-3

/** The weights must sum to one except for rounding, and are scaled to do so. Parts of weight zero are removed. */
export function mixture(parts: readonly { readonly weight: number; readonly law: Distribution }[]): Distribution {
  let total = 0
  for (const part of parts) {
    requireNonNegative('mixture', 'weight', part.weight)
    total += part.weight
  }
  if (!(Math.abs(total - 1) <= WEIGHT_SLACK)) throw new DistributionError('mixture', 'weight', total, 'one in total')
  const kept = parts.filter(part => part.weight > 0).map(part => ({ weight: part.weight / total, law: part.law }))
  return kept.length === 1 ? kept[0].law : { kind: 'mixture', parts: kept }
}

export function hyperexponential(parts: readonly { readonly weight: number; readonly mean: number }[]): Distribution {
  return mixture(parts.map(part => ({ weight: part.weight, law: exponential(part.mean) })))
}

/**
 * The distribution under the condition that it is in [low, high]; `high` may be Infinity. Truncation is moved inside mixtures,
 * shifts and other truncations, so that only distributions with their own quantile function are inverted.
 *
 * @throws {DistributionError} also if the distribution never falls into the interval
 */
export function truncated(distribution: Distribution, low: number, high: number): Distribution {
  requireNonNegative('truncated', 'low', low)
  if (!(high > low)) throw new DistributionError('truncated', 'high', high, `greater than low, ${low}`)
  const mass = momentBetween(distribution, 0, low, high)
  if (!(mass > 0))
    throw new DistributionError('truncated', 'low', low, 'such that the distribution can fall between low and high')
  switch (distribution.kind) {
    case 'constant':
      return distribution
    case 'empirical':
      return empirical(distribution.values.filter(value => value >= low && value <= high))
    case 'shifted':
      return shifted(
        truncated(distribution.law, Math.max(0, low - distribution.by), high - distribution.by),
        distribution.by,
      )
    case 'truncated':
      return truncated(distribution.law, Math.max(low, distribution.low), Math.min(high, distribution.high))
    case 'mixture': {
      const weighed = distribution.parts.map(part => ({
        part,
        weight: part.weight * momentBetween(part.law, 0, low, high),
      }))
      return mixture(
        weighed
          .filter(({ weight }) => weight > 0)
          .map(({ part, weight }) => ({ weight: weight / mass, law: truncated(part.law, low, high) })),
      )
    }
    default:
      return { kind: 'truncated', law: distribution, low, high }
  }
}

export function shifted(distribution: Distribution, by: number): Distribution {
  requireNonNegative('shifted', 'by', by)
  return by === 0 ? distribution : { kind: 'shifted', law: distribution, by }
}

/** One of these values with equal probability. They may be in any order, and repeated values count. */
export function empirical(values: readonly number[]): Distribution {
  if (values.length === 0) throw new DistributionError('empirical', 'values', 0, 'a list with at least one value')
  for (const value of values) requireNonNegative('empirical', 'values', value)
  return { kind: 'empirical', values: [...values].sort((a, b) => a - b) }
}
