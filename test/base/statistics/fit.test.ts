import { describe, expect, it } from 'vitest'
import { fitSample } from '../../../src/base/statistics/fit/index.js'

const seconds = (times: number[]) => times.map(time => time * 1e6)

/** Nelson's 70 generator fans, as `genfan` of R's package `survival` has them. */
const fans = {
  ended: seconds([450, 1150, 1150, 1600, 2070, 2070, 2080, 3100, 3450, 4600, 6100, 8750]),
  censored: seconds([
    460, 1560, 1660, 1850, 1850, 1850, 1850, 1850, 2030, 2030, 2030, 2200, 3000, 3000, 3000, 3000, 3200, 3750, 3750,
    4150, 4150, 4150, 4150, 4300, 4300, 4300, 4300, 4850, 4850, 4850, 4850, 5000, 5000, 5000, 6100, 6100, 6100, 6300,
    6450, 6450, 6700, 7450, 7800, 7800, 8100, 8100, 8200, 8500, 8500, 8500, 8750, 8750, 9400, 9900, 10100, 10100, 10100,
    11500,
  ]),
}

describe('fitSample', () => {
  it('agrees with survreg of R on censored data', () => {
    const { fits } = fitSample(fans)
    expect(fits.map(({ law: distribution }) => distribution.kind)).toEqual(['exponential', 'lognormal', 'weibull'])
    const [exponential, lognormal, weibull] = fits
    const error = ({ interval }) => Math.log(interval[1] / interval[0]) / 2 / 1.959963984540054
    const pairs = [
      [Math.log(exponential.law.mean / 1e6), 10.264768539],
      [exponential.logLikelihood, -135.1772224683],
      [Math.log(weibull.law.scale / 1e6), 10.1772042556],
      [1 / weibull.law.shape, 0.9447814454],
      [weibull.logLikelihood, -135.1527199434],
      [error(weibull), 0.2534385351],
      [lognormal.law.mu - Math.log(1e6), 10.1432390946],
      [lognormal.law.sigma, 1.6795926143],
      [lognormal.logLikelihood, -134.549648222],
      [error(lognormal), 0.2317568398],
    ]
    for (const [ours, theirs] of pairs) expect(ours / theirs).toBeCloseTo(1, 7)
  })

  it.each([
    ['twelve orders of magnitude', [1, 1e3, 1e6, 1e9, 1e12, 5e12]],
    ['times that hardly differ', [1e9, 1e9 + 1, 1e9 + 2, 1e9 + 4, 1e9 + 9]],
    ['one far outlier', [...Array.from({ length: 2000 }, (_, i) => 1e6 + i), 1e14]],
  ])('finds the moments of the logarithms for %s', (_, ended) => {
    const logs = ended.map(time => Math.log(time / ended[0]))
    const centre = logs.reduce((a, b) => a + b) / logs.length
    const sigma = Math.sqrt(logs.reduce((sum, y) => sum + (y - centre) ** 2, 0) / logs.length)
    const { fits } = fitSample({ ended, censored: [] })
    const [lognormal, weibull] = ['lognormal', 'weibull'].map(kind => fits.find(fit => fit.law.kind === kind)?.law)
    expect(lognormal.sigma / sigma).toBeCloseTo(1, 5)
    // At the maximum, the cumulative hazards add up to the number of failures.
    expect(ended.reduce((sum, time) => sum + (time / weibull.scale) ** weibull.shape, 0) / ended.length).toBeCloseTo(
      1,
      4,
    )
  })

  it('estimates the median as Kaplan and Meier do', () => {
    // Survival: 5/6 at 1, 5/6 × 2/3 at 4, 5/18 at 5.
    expect(fitSample({ ended: [1, 4, 5, 6], censored: [2, 3] }).median).toBe(5)
  })

  it('fits no shape to few or equal times, and nothing without a failure', () => {
    expect(fitSample({ ended: [0, 2, 4], censored: [6] })).toMatchObject({ zeros: 1, fits: [{ law: { mean: 6 } }] })
    expect(fitSample({ ended: [5, 5, 5, 5, 5, 5], censored: [] }).fits).toHaveLength(1)
    expect(fitSample({ ended: [], censored: [6] }).fits).toEqual([])
  })
})
