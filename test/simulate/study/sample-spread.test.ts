import fc from 'fast-check'
import { expect, it } from 'vitest'
import { spreadOfSample } from '../../../src/simulate/study/sampled/weigh.js'

const total = (values: number[]) => values.reduce((a, b) => a + b, 0)
const meanOf = (values: number[]) => total(values) / values.length
const varianceOf = (values: number[]) => total(values.map(x => (x - meanOf(values)) ** 2)) / (values.length - 1)

/** A class of `count` changes, of which some were simulated, with the failed requests of each simulation. */
const stratum = fc.record({
  count: fc.integer({ min: 10, max: 1000 }),
  failed: fc.oneof(...[0, 20].map(most => fc.array(fc.nat(most), { minLength: 2, maxLength: 10 }))),
})

it('the failures during changes are estimated as in a stratified sample', () => {
  fc.assert(
    fc.property(fc.array(stratum, { minLength: 1, maxLength: 4 }), strata => {
      const traffic = {}
      const classes = strata.map(({ count, failed }) => ({
        traffic,
        of: { count },
        outcomes: failed.map(n => ({ settled: [], parts: [{ failed: n }] })),
        moments: () => ({ variance: varianceOf(failed) }),
      }))
      const spread = spreadOfSample({ services: [traffic], classes, settled: [] }, 0, 0)
      const variances = strata.map(({ count, failed }) => (count ** 2 * varianceOf(failed)) / failed.length)
      expect(spread.failedChanges).toBeCloseTo(total(strata.map(({ count, failed }) => count * meanOf(failed))), 6)
      expect(spread.changes).toBeCloseTo(total(variances), 4)
      // The degrees of freedom of a sum lie between the least of its terms and their sum.
      const dofs = strata.flatMap(({ failed }, i) => (variances[i] > 0 ? failed.length - 1 : []))
      if (dofs.length > 0) {
        expect(spread.dof).toBeGreaterThan(Math.min(...dofs) - 1e-9)
        expect(spread.dof).toBeLessThan(total(dofs) + 1e-9)
      }
      // In a class without failures, one failure in one simulation would have added this much to the estimate.
      const unseen = strata.map(({ count, failed }) =>
        total(failed) === 0 ? count * meanOf([1, ...failed.slice(1)]) : 0,
      )
      expect(spread.unseen).toBeCloseTo(Math.max(...unseen), 9)
    }),
  )
})
