import { exp, log, logGamma, pow } from '../numerics/index.js'
import type { Distribution } from './distribution.js'
import { survival } from './functions.js'
import { momentBetween } from './partial-moments.js'

/** Whether no single value has a positive probability. */
export function hasDensity(distribution: Distribution): boolean {
  if (distribution.kind === 'mixture') return distribution.parts.every(part => hasDensity(part.law))
  if (distribution.kind === 'truncated' || distribution.kind === 'shifted') return hasDensity(distribution.law)
  if (distribution.kind === 'uniform') return distribution.low < distribution.high
  if (distribution.kind === 'lognormal') return distribution.sigma > 0
  return distribution.kind !== 'constant' && distribution.kind !== 'empirical'
}

/** The rate at which lives end that have lasted for `x` > 0. The distribution must have a density. */
export function hazard(distribution: Distribution, x: number): number {
  if (distribution.kind === 'exponential') return 1 / distribution.mean
  if (distribution.kind === 'weibull') return (distribution.shape / x) * pow(x / distribution.scale, distribution.shape)
  const left = survival(distribution, x)
  return left > 0 ? density(distribution, x) / left : 0
}

function density(distribution: Distribution, x: number): number {
  switch (distribution.kind) {
    case 'constant':
    case 'empirical':
      return 0
    case 'uniform':
      return x >= distribution.low && x <= distribution.high ? 1 / (distribution.high - distribution.low) : 0
    case 'exponential':
    case 'weibull':
      return hazard(distribution, x) * survival(distribution, x)
    case 'lognormal': {
      const z = (log(x) - distribution.mu) / distribution.sigma
      return exp((-z * z) / 2) / (x * distribution.sigma * Math.sqrt(2 * Math.PI))
    }
    case 'gamma':
      return (
        exp(distribution.shape * log(x / distribution.scale) - x / distribution.scale - logGamma(distribution.shape)) /
        x
      )
    case 'pareto':
      return x < distribution.minimum ? 0 : (distribution.shape / x) * survival(distribution, x)
    case 'mixture':
      return distribution.parts.reduce((all, part) => all + part.weight * density(part.law, x), 0)
    case 'truncated':
      return x < distribution.low || x > distribution.high
        ? 0
        : density(distribution.law, x) / momentBetween(distribution.law, 0, distribution.low, distribution.high)
    case 'shifted':
      return x > distribution.by ? density(distribution.law, x - distribution.by) : 0
  }
}
