import type { Distribution } from '../../base/distributions/index.js'
import { exp, log, normalQuantile } from '../../base/numerics/index.js'
import { type Stream, sample } from '../../base/random/index.js'
import type { NumericOperation } from './operation.js'

const gammaDistribution = (shape: number, scale: number): Distribution => ({ kind: 'gamma', shape, scale })

/**
 * The normal distribution behind a lognormal, which is given by its mean and error factor at a level, or by mu and
 * sigma.
 */
function lognormal(args: readonly number[]): { mu: number; sigma: number } {
  if (args.length === 2) return { mu: args[0], sigma: args[1] }
  const sigma = log(args[1]) / normalQuantile(args[2])
  return { mu: log(args[0]) - (sigma * sigma) / 2, sigma }
}

function lognormalFault(args: readonly number[]): string | null {
  if (args.length === 2) return args[1] > 0 ? null : 'sigma is not above 0'
  if (!(args[0] > 0)) return 'the mean is not above 0'
  if (!(args[1] > 1)) return 'the error factor is not above 1'
  return args[2] > 0.5 && args[2] < 1 ? null : 'the level of the error factor is not between 0.5 and 1'
}

/**
 * A histogram: the lower bound of the first bin, then the upper bound and value of each bin. The width of a bin
 * determines its probability (section "Random deviates" of the standard). SCRAM reads a weight in place of the value,
 * and draws between the bounds.
 */
function histogramFault(args: readonly number[]): string | null {
  if (args.length % 2 === 0) return 'a bin lacks its value'
  const bounds = [args[0], ...args.filter((_, i) => i % 2 === 1)]
  return bounds.every((bound, i) => i === 0 || bound > bounds[i - 1]) ? null : 'the bounds of its bins do not ascend'
}

function histogramMean(args: readonly number[]): number {
  let moment = 0
  for (let i = 1; i < args.length; i += 2) moment += (args[i] - lowerBound(args, i)) * args[i + 1]
  return moment / (args[args.length - 2] - args[0])
}

function histogramDraw(args: readonly number[], stream: Stream): number {
  const at = args[0] + (args[args.length - 2] - args[0]) * stream.unit()
  let bin = 1
  while (bin < args.length - 2 && at > args[bin]) bin += 2
  return args[bin + 1]
}

const lowerBound = (args: readonly number[], bin: number): number => (bin === 1 ? args[0] : args[bin - 2])

/** Uncertain values: the mean is used where a single value is needed, and a draw in Monte Carlo trials. */
export const DEVIATES: Readonly<Record<string, NumericOperation>> = {
  'uniform-deviate': {
    least: 2,
    most: 2,
    fault: ([low, high]) => (low < high ? null : 'its lower bound is not below the upper one'),
    compute: ([low, high]) => (low + high) / 2,
    draw: ([low, high], stream) => low + (high - low) * stream.unit(),
  },
  'normal-deviate': {
    least: 2,
    most: 2,
    fault: ([, sigma]) => (sigma > 0 ? null : 'sigma is not above 0'),
    compute: ([mean]) => mean,
    draw: ([mean, sigma], stream) => mean + sigma * stream.normal(),
  },
  'lognormal-deviate': {
    least: 2,
    most: 3,
    fault: lognormalFault,
    compute: args => {
      const { mu, sigma } = lognormal(args)
      return exp(mu + (sigma * sigma) / 2)
    },
    draw: (args, stream) => {
      const { mu, sigma } = lognormal(args)
      return exp(mu + sigma * stream.normal())
    },
  },
  'gamma-deviate': {
    least: 2,
    most: 2,
    fault: ([shape, scale]) => (shape > 0 && scale > 0 ? null : 'shape or scale is not above 0'),
    compute: ([shape, scale]) => shape * scale,
    draw: ([shape, scale], stream) => sample(gammaDistribution(shape, scale), stream),
  },
  'beta-deviate': {
    least: 2,
    most: 2,
    fault: ([alpha, beta]) => (alpha > 0 && beta > 0 ? null : 'alpha or beta is not above 0'),
    compute: ([alpha, beta]) => alpha / (alpha + beta),
    draw: ([alpha, beta], stream) => {
      const a = sample(gammaDistribution(alpha, 1), stream)
      return a / (a + sample(gammaDistribution(beta, 1), stream))
    },
  },
  histogram: {
    least: 3,
    most: Number.POSITIVE_INFINITY,
    fault: histogramFault,
    compute: histogramMean,
    draw: histogramDraw,
  },
}
