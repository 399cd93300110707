import { expect, it } from 'vitest'
import * as distributions from '../../../src/base/distributions/index.js'

const { constant, exponential, hasDensity, hazard, mixture, survival } = distributions

it.each([
  exponential(3),
  distributions.uniform(1, 9),
  distributions.weibull({ shape: 0.7, scale: 5 }),
  distributions.lognormal({ mu: 1, sigma: 1.4 }),
  distributions.gamma({ shape: 2.5, mean: 5 }),
  distributions.pareto({ minimum: 2, shape: 3 }),
  distributions.truncated(exponential(3), 1, 8),
  distributions.shifted(distributions.weibull({ shape: 2, scale: 3 }), 2),
  distributions.hyperexponential([1, 9].map(mean => ({ weight: 0.5, mean }))),
])('the hazard of $kind is the slope of the logarithm of its survival', distribution => {
  expect(hasDensity(distribution)).toBe(true)
  for (const x of [0.5, 2.5, 7])
    expect(hazard(distribution, x)).toBeCloseTo(
      Math.log(survival(distribution, x - 1e-5) / survival(distribution, x + 1e-5)) / 2e-5,
      6,
    )
})

it('a distribution with a fixed value has no density', () => {
  const parts = [constant(1), exponential(1)].map(distribution => ({ weight: 0.5, law: distribution }))
  expect([constant(1), distributions.empirical([1, 2]), mixture(parts)].map(hasDensity)).toEqual([false, false, false])
})
