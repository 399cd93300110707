import type { Distribution } from '../distributions/index.js'
import { DistributionError, equilibriumQuantile, mean, quantile } from '../distributions/index.js'
import { exp, log, pow } from '../numerics/index.js'
import type { Stream } from './stream.js'

/** A draw of the distribution, in the distribution's own unit and not rounded. */
export function sample(distribution: Distribution, stream: Stream): number {
  switch (distribution.kind) {
    case 'constant':
      return distribution.value
    case 'uniform':
      return distribution.low + (distribution.high - distribution.low) * stream.unit()
    case 'exponential':
      return distribution.mean * stream.exponential()
    case 'weibull':
      return distribution.scale * pow(stream.exponential(), 1 / distribution.shape)
    case 'lognormal':
      return exp(distribution.mu + distribution.sigma * stream.normal())
    case 'gamma':
      return distribution.scale * standardGamma(distribution.shape, stream)
    case 'pareto':
      return distribution.minimum * exp(stream.exponential() / distribution.shape)
    case 'mixture': {
      let rest = stream.unit()
      for (const part of distribution.parts) {
        rest -= part.weight
        if (rest < 0) return sample(part.law, stream)
      }
      return sample(distribution.parts[distribution.parts.length - 1].law, stream)
    }
    case 'truncated':
      return truncatedDraw(distribution, stream)
    case 'shifted':
      return distribution.by + sample(distribution.law, stream)
    case 'empirical':
      return distribution.values[stream.below(distribution.values.length)]
  }
}

/**
 * A draw of the residual life in equilibrium. If the distribution allows, a life is drawn in proportion to its length, because a
 * random moment is more likely to be in a long life. It is then cut at a uniform place.
 *
 * @throws {DistributionError} if the distribution has no finite mean, and hence no equilibrium
 */
export function sampleEquilibrium(distribution: Distribution, stream: Stream): number {
  const whole = distribution.kind === 'exponential' ? distribution.mean : mean(distribution)
  if (whole === Infinity)
    throw new DistributionError(distribution.kind, 'mean', whole, 'finite for an equilibrium to exist')
  if (whole === 0) return 0
  switch (distribution.kind) {
    case 'constant':
      return distribution.value * stream.unit()
    case 'uniform': {
      const life = Math.sqrt(
        distribution.low * distribution.low +
          (distribution.high - distribution.low) * (distribution.high + distribution.low) * stream.unit(),
      )
      return life * stream.unit()
    }
    case 'exponential':
      return sample(distribution, stream)
    case 'weibull': {
      const life = distribution.scale * pow(standardGamma(1 + 1 / distribution.shape, stream), 1 / distribution.shape)
      return life * stream.unit()
    }
    case 'lognormal': {
      const life = exp(distribution.mu + distribution.sigma * (distribution.sigma + stream.normal()))
      return life * stream.unit()
    }
    case 'gamma':
      return distribution.scale * standardGamma(distribution.shape + 1, stream) * stream.unit()
    case 'mixture': {
      let rest = stream.unit() * whole
      for (const part of distribution.parts) {
        rest -= part.weight * mean(part.law)
        if (rest < 0) return sampleEquilibrium(part.law, stream)
      }
      return sampleEquilibrium(distribution.parts[distribution.parts.length - 1].law, stream)
    }
    case 'shifted': {
      const place = stream.unit() * whole
      return place < distribution.by ? place : distribution.by + sampleEquilibrium(distribution.law, stream)
    }
    case 'empirical': {
      let rest = stream.unit() * whole * distribution.values.length
      for (const value of distribution.values) {
        rest -= value
        if (rest < 0) return value * stream.unit()
      }
      return distribution.values[distribution.values.length - 1] * stream.unit()
    }
    case 'pareto':
    case 'truncated':
      return equilibriumQuantile(distribution, stream.openUnit())
  }
}

const TRIES = 4

/**
 * Tries a few plain draws first, because most truncations cut off little. Then it uses inversion, which costs more but
 * always succeeds. Both have the same distribution, so the result does too.
 */
function truncatedDraw(distribution: Extract<Distribution, { kind: 'truncated' }>, stream: Stream): number {
  for (let tries = 0; tries < TRIES; tries++) {
    const x = sample(distribution.law, stream)
    if (x >= distribution.low && x <= distribution.high) return x
  }
  return quantile(distribution, stream.openUnit())
}

/** Marsaglia and Tsang, A simple method for generating gamma variables, 2000; scale one. */
function standardGamma(shape: number, stream: Stream): number {
  if (shape === 1) return stream.exponential()
  if (shape < 1) return standardGamma(shape + 1, stream) * exp(-stream.exponential() / shape)
  const d = shape - 1 / 3
  const c = 1 / Math.sqrt(9 * d)
  for (;;) {
    const z = stream.normal()
    const root = 1 + c * z
    if (root <= 0) continue
    const v = root * root * root
    const u = stream.openUnit()
    const square = z * z
    if (u < 1 - 0.0331 * square * square) return d * v
    if (log(u) < square / 2 + d * (1 - v + log(v))) return d * v
  }
}
