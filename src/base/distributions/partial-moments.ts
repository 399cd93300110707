import { exp, expm1, gammaP, gammaQ, log, logGamma, normalCdf, pow } from '../numerics/index.js'
import type { Distribution } from './distribution.js'

/** 0: probability; 1 and 2: first and second moment. */
export type MomentOrder = 0 | 1 | 2

/**
 * E[X^order; X <= x]: the distribution function for order 0, the part of the mean below x for order 1, and so on. Mean,
 * variance, survival and residual life all follow from this function and `momentAbove`.
 *
 * @param strict use X < x instead, which differs only at atoms
 */
export function momentBelow(distribution: Distribution, order: MomentOrder, x: number, strict = false): number {
  switch (distribution.kind) {
    case 'constant':
      return (strict ? distribution.value < x : distribution.value <= x) ? power(distribution.value, order) : 0
    case 'uniform': {
      if (x >= distribution.high) return uniformMoment(distribution.low, distribution.high, order)
      if (x <= distribution.low) return 0
      return (
        ((x - distribution.low) / (distribution.high - distribution.low)) * uniformMoment(distribution.low, x, order)
      )
    }
    case 'exponential': {
      if (x <= 0) return 0
      if (order === 0) return -expm1(-x / distribution.mean)
      return power(distribution.mean, order) * order * gammaP(1 + order, x / distribution.mean)
    }
    case 'weibull': {
      if (x <= 0) return 0
      const y = pow(x / distribution.scale, distribution.shape)
      if (order === 0) return -expm1(-y)
      return weibullMoment(distribution.shape, distribution.scale, order) * gammaP(1 + order / distribution.shape, y)
    }
    case 'lognormal':
      return x <= 0
        ? 0
        : lognormalMoment(distribution.mu, distribution.sigma, order) *
            normalCdf(lognormalScore(distribution, order, x))
    case 'gamma':
      return x <= 0
        ? 0
        : gammaMoment(distribution.shape, distribution.scale, order) *
            gammaP(distribution.shape + order, x / distribution.scale)
    case 'pareto':
      return paretoBelow(distribution.minimum, distribution.shape, order, x)
    case 'mixture':
      return distribution.parts.reduce((sum, part) => sum + part.weight * momentBelow(part.law, order, x, strict), 0)
    case 'shifted': {
      const of = (k: MomentOrder) => momentBelow(distribution.law, k, x - distribution.by, strict)
      return shiftedMoment(distribution.by, order, of)
    }
    case 'truncated': {
      const mass = momentBetween(distribution.law, 0, distribution.low, distribution.high)
      if (x > distribution.high)
        return momentBetween(distribution.law, order, distribution.low, distribution.high) / mass
      if (x < distribution.low) return 0
      return momentBetween(distribution.law, order, distribution.low, x, { high: strict }) / mass
    }
    case 'empirical': {
      const count = countBelow(distribution.values, x, strict)
      return empiricalMoment(distribution.values, 0, count, order)
    }
  }
}

/**
 * E[X^order; X > x], accurate for small values too; Infinity if the moment does not exist.
 *
 * @param inclusive use X >= x instead, which differs only at atoms
 */
export function momentAbove(distribution: Distribution, order: MomentOrder, x: number, inclusive = false): number {
  switch (distribution.kind) {
    case 'constant':
      return (inclusive ? distribution.value >= x : distribution.value > x) ? power(distribution.value, order) : 0
    case 'uniform': {
      if (x >= distribution.high) return 0
      if (x <= distribution.low) return uniformMoment(distribution.low, distribution.high, order)
      return (
        ((distribution.high - x) / (distribution.high - distribution.low)) * uniformMoment(x, distribution.high, order)
      )
    }
    case 'exponential': {
      const t = Math.max(0, x / distribution.mean)
      if (order === 0) return exp(-t)
      return t === Infinity ? 0 : power(distribution.mean, order) * order * gammaQ(1 + order, t)
    }
    case 'weibull': {
      const y = x <= 0 ? 0 : pow(x / distribution.scale, distribution.shape)
      if (order === 0) return exp(-y)
      return y === Infinity
        ? 0
        : weibullMoment(distribution.shape, distribution.scale, order) * gammaQ(1 + order / distribution.shape, y)
    }
    case 'lognormal': {
      const whole = lognormalMoment(distribution.mu, distribution.sigma, order)
      return x <= 0 ? whole : whole * normalCdf(-lognormalScore(distribution, order, x))
    }
    case 'gamma': {
      const whole = gammaMoment(distribution.shape, distribution.scale, order)
      return x <= 0 ? whole : x === Infinity ? 0 : whole * gammaQ(distribution.shape + order, x / distribution.scale)
    }
    case 'pareto':
      return paretoAbove(distribution.minimum, distribution.shape, order, x)
    case 'mixture':
      return distribution.parts.reduce((sum, part) => sum + part.weight * momentAbove(part.law, order, x, inclusive), 0)
    case 'shifted': {
      const of = (k: MomentOrder) => momentAbove(distribution.law, k, x - distribution.by, inclusive)
      return shiftedMoment(distribution.by, order, of)
    }
    case 'truncated': {
      const mass = momentBetween(distribution.law, 0, distribution.low, distribution.high)
      if (x < distribution.low)
        return momentBetween(distribution.law, order, distribution.low, distribution.high) / mass
      if (x > distribution.high) return 0
      return momentBetween(distribution.law, order, x, distribution.high, { low: !inclusive }) / mass
    }
    case 'empirical': {
      const count = countBelow(distribution.values, x, inclusive)
      return empiricalMoment(distribution.values, count, distribution.values.length, order)
    }
  }
}

/**
 * E[X^order; low <= X <= high], computed from the end of the distribution that loses fewer digits.
 *
 * @param open the ends to leave out, which matters only at atoms
 */
export function momentBetween(
  distribution: Distribution,
  order: MomentOrder,
  low: number,
  high: number,
  open: { readonly low?: boolean; readonly high?: boolean } = {},
): number {
  const below = momentBelow(distribution, order, low, !open.low)
  const above = momentAbove(distribution, order, low, !open.low)
  const difference =
    below <= above
      ? momentBelow(distribution, order, high, open.high) - below
      : above - momentAbove(distribution, order, high, open.high)
  return Math.max(0, difference)
}

/** The moment of the whole distribution; Infinity if it does not exist. */
export function moment(distribution: Distribution, order: MomentOrder): number {
  return momentAbove(distribution, order, 0, true)
}

function power(x: number, order: MomentOrder): number {
  return order === 0 ? 1 : order === 1 ? x : x * x
}

function uniformMoment(low: number, high: number, order: MomentOrder): number {
  if (order === 0) return 1
  return order === 1 ? (low + high) / 2 : (low * low + low * high + high * high) / 3
}

function weibullMoment(shape: number, scale: number, order: MomentOrder): number {
  return power(scale, order) * exp(logGamma(1 + order / shape))
}

function lognormalMoment(mu: number, sigma: number, order: MomentOrder): number {
  return order === 0 ? 1 : exp(order * mu + (order * order * sigma * sigma) / 2)
}

/** Weighting a lognormal distribution with x^order shifts its `mu` by order * sigma^2. */
function lognormalScore(
  distribution: { readonly mu: number; readonly sigma: number },
  order: MomentOrder,
  x: number,
): number {
  return (log(x) - distribution.mu) / distribution.sigma - order * distribution.sigma
}

function gammaMoment(shape: number, scale: number, order: MomentOrder): number {
  if (order === 0) return 1
  return order === 1 ? shape * scale : shape * (shape + 1) * scale * scale
}

function paretoBelow(minimum: number, shape: number, order: MomentOrder, x: number): number {
  if (x <= minimum) return 0
  const excess = shape - order
  if (x === Infinity) return excess > 0 ? (shape / excess) * power(minimum, order) : Infinity
  const logRatio = log(x / minimum)
  const integral = excess === 0 ? logRatio : -expm1(-excess * logRatio) / excess
  return shape * power(minimum, order) * integral
}

function paretoAbove(minimum: number, shape: number, order: MomentOrder, x: number): number {
  const excess = shape - order
  if (excess <= 0) return Infinity
  if (x === Infinity) return 0
  const from = Math.max(x, minimum)
  return (shape / excess) * power(from, order) * pow(minimum / from, shape)
}

function shiftedMoment(by: number, order: MomentOrder, of: (order: MomentOrder) => number): number {
  if (order === 0) return of(0)
  if (order === 1) return by * of(0) + of(1)
  return by * by * of(0) + 2 * by * of(1) + of(2)
}

/** The number of ascending values up to x, or below x if `strict`. */
function countBelow(values: readonly number[], x: number, strict: boolean): number {
  let low = 0
  let high = values.length
  while (low < high) {
    const middle = (low + high) >>> 1
    if (strict ? values[middle] < x : values[middle] <= x) low = middle + 1
    else high = middle
  }
  return low
}

function empiricalMoment(values: readonly number[], from: number, to: number, order: MomentOrder): number {
  if (order === 0) return (to - from) / values.length
  let sum = 0
  for (let i = from; i < to; i++) sum += power(values[i], order)
  return sum / values.length
}
