import { describe, expect, it } from 'vitest'
import type { Distribution } from '../../../src/base/distributions/index.js'
import {
  cdf,
  constant,
  DistributionError,
  empirical,
  equilibriumCdf,
  erlang,
  exponential,
  gamma,
  hyperexponential,
  lognormal,
  mean,
  mixture,
  pareto,
  shifted,
  truncated,
  uniform,
  variance,
  weibull,
} from '../../../src/base/distributions/index.js'
import { normalCdf } from '../../../src/base/numerics/index.js'
import { SeedTree, sample, sampleEquilibrium } from '../../../src/base/random/index.js'
import { costly } from '../../support/costly.js'
import { sized } from '../../support/effort.js'
import { ksOneSample } from '../../support/ks.js'

/** Level of each Kolmogorov–Smirnov test and, two-sided, of each z-test: |z| below 3.891. Seeds were chosen once. */
const ALPHA = 1e-4
const Z = 3.891
const N = 30_000

const tree = new SeedTree('sampling')
const draws = (n: number, draw: () => number) => Array.from({ length: n }, draw)

describe('ziggurats', () => {
  it('exponential: Kolmogorov–Smirnov, and the exact share of draws beyond the base', () => {
    const stream = tree.stream('exponential')
    const sampled = draws(400_000, () => stream.exponential())
    const { distance, critical } = ksOneSample(sampled, x => cdf(exponential(1), x), ALPHA)
    expect(distance).toBeLessThan(critical)
    expectShare(sampled, x => x > 7.69711747013105, Math.exp(-7.69711747013105))
    expectShare(sampled, x => x > 10, Math.exp(-10))
  })

  costly('normal: Kolmogorov–Smirnov, both tails, and a sign that is a coin', () => {
    const stream = tree.stream('normal')
    const sampled = draws(400_000, () => stream.normal())
    const { distance, critical } = ksOneSample(sampled, normalCdf, ALPHA)
    expect(distance).toBeLessThan(critical)
    expectShare(sampled, x => x > 3.6541528853610088, normalCdf(-3.6541528853610088))
    expectShare(sampled, x => x < -3.6541528853610088, normalCdf(-3.6541528853610088))
    expectShare(sampled, x => Math.abs(x) > 4, 2 * normalCdf(-4))
    expectShare(sampled, x => x > 0, 1 / 2)
  })

  it('tails follow their distribution, given that they were reached', () => {
    const stream = tree.stream('tails')
    const exponentialTail: number[] = []
    const normalTail: number[] = []
    for (let i = 0; i < 2_000_000; i++) {
      const x = stream.exponential()
      if (x > 7.69711747013105) exponentialTail.push(x - 7.69711747013105)
      const z = stream.normal()
      if (z > 3.5) normalTail.push(z)
    }
    const one = ksOneSample(exponentialTail, x => cdf(exponential(1), x), ALPHA)
    expect(one.distance).toBeLessThan(one.critical)
    const other = ksOneSample(normalTail, z => 1 - normalCdf(-z) / normalCdf(-3.5), ALPHA)
    expect(other.distance).toBeLessThan(other.critical)
  })
})

const retry = mixture([
  { weight: 0.25, law: constant(10) },
  { weight: 0.75, law: exponential(40) },
])

const distributions: [string, Distribution][] = [
  ['uniform', uniform(150, 300)],
  ['exponential', exponential(60)],
  ['Weibull, infant mortality', weibull({ shape: 0.7, mean: 90 })],
  ['Weibull, wear-out', weibull({ shape: 3.5, mean: 90 })],
  ['lognormal by median and p99', lognormal({ median: 250, p99: 2000 })],
  ['lognormal by mean and cv', lognormal({ mean: 100, cv: 0.3 })],
  ['gamma, shape below one', gamma({ shape: 0.3, mean: 5 })],
  ['gamma, shape one', gamma({ shape: 1, mean: 5 })],
  ['gamma', gamma({ shape: 2.5, mean: 5 })],
  ['Erlang', erlang({ stages: 40, mean: 100 })],
  ['Pareto', pareto({ minimum: 100, shape: 4.5 })],
  [
    'hyperexponential',
    hyperexponential([
      { weight: 0.9, mean: 5 },
      { weight: 0.1, mean: 100 },
    ]),
  ],
  ['mixture with an atom', retry],
  ['truncated lognormal', truncated(lognormal({ median: 250, p99: 2000 }), 100, 900)],
  ['truncated far out', truncated(exponential(1), 30, Infinity)],
  ['truncated gamma', truncated(gamma({ shape: 2.5, mean: 5 }), 1, 8)],
  ['truncated mixture', truncated(retry, 10, 90)],
  ['truncated Pareto without a mean of its own', truncated(pareto({ minimum: 10, shape: 0.8 }), 0, 1000)],
  ['shifted', shifted(exponential(20), 100)],
  ['empirical', empirical([1, 1, 2, 3, 5, 8, 13, 21])],
]

describe.each(distributions)('%s', (name, distribution) => {
  it('sampler against distribution function and moments', () => {
    const stream = tree.stream('law', name)
    const sampled = draws(N, () => sample(distribution, stream))
    const below = (x: number) => cdf(distribution, x * (1 - 1e-12))
    const hasAtoms = name.includes('mixture') || distribution.kind === 'empirical'
    const { distance, critical } = ksOneSample(sampled, x => cdf(distribution, x), ALPHA, hasAtoms ? below : undefined)
    expect(distance).toBeLessThan(critical)
    expectMoments(sampled, mean(distribution), variance(distribution))
  })

  it('residual life in equilibrium', () => {
    const stream = tree.stream('equilibrium', name)
    const sampled = draws(N / sized(24, 6), () => sampleEquilibrium(distribution, stream))
    const { distance, critical } = ksOneSample(sampled, x => equilibriumCdf(distribution, x), ALPHA)
    expect(distance).toBeLessThan(critical)
  })
})

describe('residual life', () => {
  costly('is what an inspector sees who comes at random: Monte Carlo of a renewal process', () => {
    const distribution = weibull({ shape: 0.7, mean: 90 })
    const stream = tree.stream('inspector')
    const seen = draws(5000, () => {
      const visit = 20_000 + 1000 * stream.unit()
      let renewal = 0
      while (renewal <= visit) renewal += sample(distribution, stream)
      return renewal - visit
    })
    const { distance, critical } = ksOneSample(seen, x => equilibriumCdf(distribution, x), ALPHA)
    expect(distance).toBeLessThan(critical)
  })

  it('of a constant is uniform, of nothing nothing', () => {
    const stream = tree.stream('constants')
    const { distance, critical } = ksOneSample(
      draws(N, () => sampleEquilibrium(constant(8), stream)),
      x => x / 8,
      ALPHA,
    )
    expect(distance).toBeLessThan(critical)
    expect(sampleEquilibrium(constant(0), stream)).toBe(0)
    expect(sample(constant(8), stream)).toBe(8)
  })

  it('does not exist without a mean', () => {
    expect(() => sampleEquilibrium(pareto({ minimum: 1, shape: 1 }), tree.stream('x'))).toThrow(DistributionError)
  })
})

describe('golden draws', () => {
  it('never change', () => {
    const stream = new SeedTree('golden').stream('laws')
    expect(distributions.map(([, distribution]) => sample(distribution, stream))).toEqual(GOLDEN)
  })
})

/** The share of draws with some property: a z-test on a binomial count. */
function expectShare(sampled: readonly number[], has: (x: number) => boolean, p: number): void {
  const count = sampled.filter(has).length
  const n = sampled.length
  expect(Math.abs(count - n * p) / Math.sqrt(n * p * (1 - p))).toBeLessThan(Z)
}

/** z-tests on the mean, with the distribution's own variance, and on the second moment, with the sample's fourth. */
function expectMoments(sampled: readonly number[], expectedMean: number, expectedVariance: number): void {
  const n = sampled.length
  const first = sampled.reduce((sum, x) => sum + x, 0) / n
  expect(Math.abs(first - expectedMean) / Math.sqrt(expectedVariance / n)).toBeLessThan(Z)
  const squares = sampled.map(x => (x - expectedMean) * (x - expectedMean))
  const second = squares.reduce((sum, x) => sum + x, 0) / n
  const spread = Math.sqrt(squares.reduce((sum, x) => sum + (x - second) * (x - second), 0) / (n - 1))
  expect(Math.abs(second - expectedVariance) / (spread / Math.sqrt(n))).toBeLessThan(Z)
}

const GOLDEN = [
  178.7568449134148, 84.52017021450035, 89.86571063008657, 83.0975397422308, 284.2778882683035, 70.33530802023758,
  0.10160527987486248, 0.39144842963829585, 2.8721236747935643, 133.09256058780642, 159.6086762620217,
  15.438144153955925, 1.9048713635299084, 751.2761499963378, 30.318423903886423, 3.364610673178973, 47.61506549145189,
  21.329338753436616, 103.8049242950905, 3,
]
