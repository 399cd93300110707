import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { sum } from '../../../src/base/numerics/index.js'
import { compile } from '../../../src/simulate/cluster/index.js'
import { addUpErrors, boundUnseen } from '../../../src/simulate/study/sampled/errors.js'
import { ChangeStratum } from '../../../src/simulate/study/sampled/stratum.js'
import { scenarioOf } from '../../support/durability.js'

const plan = compile(scenarioOf('nodes: { web: { mtbf: 1d, mttr: 1m } }\nservices: { shop: { on: web } }'))
const meanOf = (values: number[]) => sum(values) / values.length
const varianceOf = (values: number[]) => sum(values.map(x => (x - meanOf(values)) ** 2)) / (values.length - 1)

/** `count` changes of size 1 that can fail 100 requests each, and the failures in some simulations of them. */
function stratumWith({ count, failed }) {
  const stratum = new ChangeStratum('key', 'label', [1], false)
  for (let i = 0; i < count; i++) stratum.add(0, { change: { suspects: [] } }, 1, 100, Infinity)
  for (const n of failed) stratum.draws.push({ task: {}, size: 1, counted: { parts: [{ failed: n, requests: 100 }] } })
  return stratum
}

function errorIn(kinds) {
  const changes = new Map(kinds.map((kind, i) => [i, stratumWith(kind)]))
  return addUpErrors({ plan, states: [], changes, courses: [[]], sent: [1e6] }, { workload: 0 })
}

it('failures are estimated as in a stratified sample, with no less than its variance (Cochran, section 5.3)', async () => {
  const kind = fc.record({
    count: fc.integer({ min: 10, max: 200 }),
    failed: fc.array(fc.nat(20), { minLength: 2, maxLength: 10 }),
  })
  await fc.assert(
    fc.property(fc.array(kind, { minLength: 1, maxLength: 4 }), kinds => {
      const error = errorIn(kinds)
      expect(error.failed).toBeCloseTo(sum(kinds.map(({ count, failed }) => count * meanOf(failed))), 6)
      const textbook = sum(kinds.map(({ count, failed }) => (count ** 2 * varianceOf(failed)) / failed.length))
      expect(error.variance).toBeGreaterThanOrEqual(textbook * (1 - 1e-9))
    }),
  )
})

it('a single simulation has a standard error of 100%', () => {
  const { failed, variance } = errorIn([{ count: 30, failed: [50] }])
  expect([failed, Math.sqrt(variance)]).toEqual([1500, 1500])
})

it('simulations without a failure allow for a Poisson count whose mean is -ln α', () => {
  const { parts } = errorIn([{ count: 40, failed: [0, 0, 0, 0] }])
  expect(boundUnseen(parts, 0.95)).toBeCloseTo(-Math.log(0.025) * 10, 9)
  expect(boundUnseen(parts, 0.999)).toBeCloseTo(-Math.log(0.0005) * 10, 9)
})

it('all requests of a stratum without a simulation may fail', () => {
  expect(errorIn([{ count: 50, failed: [] }]).unknown).toBe(5000 / 1e6)
})

it('places are drawn in proportion to their sizes, from all trials', () => {
  const stratum = new ChangeStratum('key', 'label', [1], false)
  for (const [trial, size] of [1, 6, 3].entries())
    stratum.add(trial, { trial, change: { suspects: [] } }, size, 0, Infinity)
  const counts = [0, 0, 0]
  for (let k = 0; k < 100; k++) counts[stratum.placeOfDraw(k, 0.3).place.trial]++
  for (const [trial, expected] of [10, 60, 30].entries()) expect(Math.abs(counts[trial] - expected)).toBeLessThan(3)
})
