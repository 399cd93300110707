import { describe, expect, it } from 'vitest'
import { adviceRemark } from '../../../src/results/report/run/advice.js'
import { mainCauses } from '../../../src/results/report/run/ranking.js'
import { load, servicesOf } from './taking-advice.js'

/** A provider, and a release that takes the service down for 0.1% of the time. */
const solved = (sla, targets) =>
  servicesOf(
    load(`version: 1\nname: x\nhorizon: 1y
services: { cdn: { availability: ${sla} }, s: { depends-on: cdn } }
faults: { release: { mtbf: 999h, for: 1h, errors: { service: s, share: 100% } } }
expect: [${targets}]`),
  )[1]

describe('what advice says of itself', () => {
  it('promises only what its steps reach', () => {
    const { advice } = solved('99.99%', 'availability(s) >= 99.9999%')
    expect(adviceRemark(advice)).toContain(
      'none of these changes reaches 99.9999%; after all steps you can promise 99.95%',
    )
    // A quarter of the release's 0.1% is left, and a second provider leaves next to nothing of its 0.01%.
    expect(advice.steps.at(-1).unavailability).toBeCloseTo(0.00025, 6)
  })

  it('names a target that formulas do not check', () => {
    const { advice } = solved('99.999%', 'availability(s) >= 99.95%, outages(s) <= 100, nines(s) >= 3')
    expect(adviceRemark(advice)).toBe(
      'by formulas; only a run can confirm 99.95%; the changes were not checked against outages(s)',
    )
  })
})

it('solve adds its causes up by kind', () => {
  const [releases, providers] = solved('99.975%', 'availability(s) >= 99%').kinds
  expect([releases.kind, providers.kind]).toEqual(['releases', 'providers'])
  expect(releases.share).toBeCloseTo(0.8, 2)
})

it('a cause with a tenth of the downtime is not among the others', () => {
  const causes = [50, 30, 11, 5, 4].map((downtime, i) => ({ id: `c${i}`, label: `c${i}`, downtime, outages: 1 }))
  expect(mainCauses({ causes }, 2).map(({ label }) => label)).toEqual(['c0', 'c1', 'c2', '2 others'])
})
