import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { Distribution } from '../../../src/base/distributions/index.js'
import {
  cdf,
  constant,
  empirical,
  equilibriumCdf,
  equilibriumQuantile,
  exponential,
  gamma,
  lognormal,
  mean,
  mixture,
  pareto,
  quantile,
  shifted,
  survival,
  survivalQuantile,
  truncated,
  uniform,
  variance,
  weibull,
} from '../../../src/base/distributions/index.js'
import { costly } from '../../support/costly.js'
import { sized } from '../../support/effort.js'

const between = (min: number, max: number) => fc.double({ min, max, noNaN: true })
const size = between(1, 1e9)

const leaf: fc.Arbitrary<Distribution> = fc.oneof(
  size.map(constant),
  fc.tuple(size, size).map(([a, b]) => uniform(Math.min(a, b), Math.max(a, b))),
  size.map(exponential),
  fc.record({ shape: between(0.3, 8), scale: size }).map(weibull),
  fc.record({ mean: size, cv: between(0.05, 10) }).map(lognormal),
  fc.record({ shape: between(0.2, 40), mean: size }).map(gamma),
  fc.record({ minimum: size, shape: between(2.1, 20) }).map(pareto),
  fc.array(size, { minLength: 1, maxLength: 12 }).map(empirical),
)

const compound: fc.Arbitrary<Distribution> = fc.oneof(
  leaf,
  fc.tuple(leaf, leaf, between(0.01, 0.99)).map(([a, b, weight]) =>
    mixture([
      { weight, law: a },
      { weight: 1 - weight, law: b },
    ]),
  ),
  fc.tuple(leaf, size).map(([distribution, by]) => shifted(distribution, by)),
)

/** Cut somewhere between two of its own quantiles, so that the cut leaves something. */
const cut: fc.Arbitrary<Distribution> = fc
  .tuple(compound, between(0, 0.45), between(0.55, 1))
  .filter(([distribution, from, to]) => quantile(distribution, from) < quantile(distribution, to))
  .map(([distribution, from, to]) => truncated(distribution, quantile(distribution, from), quantile(distribution, to)))

const distribution = fc.oneof(compound, cut)
const probability = between(1e-9, 1 - 1e-9)

// One seed for ever: the suite answers the same on every run.
const settings = { seed: 20240229, numRuns: 400, endOnFailure: true }

describe('every distribution', () => {
  it('splits probability between distribution and survival function', async () => {
    await fc.assert(
      fc.property(distribution, probability, (distribution, p) => {
        const x = quantile(distribution, p)
        expect(cdf(distribution, x) + survival(distribution, x)).toBeCloseTo(1, 11)
      }),
      settings,
    )
  })

  it('has quantiles that are the smallest of their kind', async () => {
    await fc.assert(
      fc.property(distribution, probability, (distribution, p) => {
        const x = quantile(distribution, p)
        expect(cdf(distribution, x * (1 + 1e-9))).toBeGreaterThanOrEqual(p * (1 - 1e-9))
        expect(cdf(distribution, x * (1 - 1e-9))).toBeLessThanOrEqual(p * (1 + 1e-6) + 1e-9)
      }),
      settings,
    )
  })

  it('has the same quantiles counted from above', async () => {
    await fc.assert(
      fc.property(distribution, between(0.001, 0.999), (distribution, q) => {
        const x = survivalQuantile(distribution, q)
        expect(survival(distribution, x * (1 + 1e-9))).toBeLessThanOrEqual(q * (1 + 1e-9))
        expect(survival(distribution, x * (1 - 1e-9))).toBeGreaterThanOrEqual(q * (1 - 1e-6))
      }),
      settings,
    )
  })

  it('has a mean and a variance that an average over its quantiles approaches', async () => {
    await fc.assert(
      fc.property(cut, distribution => {
        const n = 2000
        let sum = 0
        let squares = 0
        for (let i = 0; i < n; i++) {
          const x = quantile(distribution, (i + 0.5) / n)
          sum += x
          squares += (x - mean(distribution)) * (x - mean(distribution))
        }
        const deviation = Math.sqrt(variance(distribution))
        const slack = 1e-6 * mean(distribution)
        expect(Math.abs(sum / n - mean(distribution))).toBeLessThanOrEqual(0.02 * deviation + slack)
        expect(Math.abs(Math.sqrt(squares / n) - deviation)).toBeLessThanOrEqual(0.1 * deviation + slack)
      }),
      { ...settings, numRuns: sized(10, 30) },
    )
  })

  costly('has a residual life in equilibrium of mean E[X^2] / 2 E[X]', async () => {
    await fc.assert(
      fc.property(distribution, distribution => {
        const n = 200
        const whole = mean(distribution)
        let sum = 0
        for (let i = 0; i < n; i++) sum += equilibriumQuantile(distribution, (i + 0.5) / n)
        const expected = (variance(distribution) + whole * whole) / (2 * whole)
        // The midpoint rule only ever cuts the tail short, so that heavy tails come out low.
        expect(sum / n).toBeLessThanOrEqual(expected * (1 + 1e-3))
        if (variance(distribution) < whole * whole) expect(sum / n).toBeGreaterThanOrEqual(expected * 0.98)
      }),
      { ...settings, numRuns: 60 },
    )
  })

  it('has residual quantiles that its residual distribution function undoes', async () => {
    await fc.assert(
      fc.property(distribution, probability, (distribution, p) => {
        expect(equilibriumCdf(distribution, equilibriumQuantile(distribution, p))).toBeCloseTo(p, 9)
      }),
      settings,
    )
  })
})
