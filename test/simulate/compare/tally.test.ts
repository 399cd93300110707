import { expect, it } from 'vitest'
import { compile, runTrial } from '../../../src/simulate/cluster/index.js'
import { Tally } from '../../../src/simulate/compare/tally.js'
import { scenarioOf } from '../../support/durability.js'

it('bounds the failures that no window saw at the level of the comparison', () => {
  const scenario = scenarioOf(`horizon: 1d
nodes: { web: {} }
services: { shop: { on: web, calls: [db] }, db: { on: web } }
workload: { users: { to: shop, arrivals: 1/s } }
traffic: { sampled: { floor: 1% } }
expect: [request-availability(users) >= 99%]`)
  const plan = compile(scenario)
  const trial = runTrial(plan, '0', 1)
  const boundAt = level => {
    const evidence = { add() {} }
    new Tally({ measures: scenario.expectations, evidence: () => evidence }, plan, 2, true, () => level).add(
      trial,
      () => {},
    )
    return evidence.error
  }
  // A Poisson count of zero has a mean below -ln α.
  expect(boundAt(0.999) / boundAt(0.95)).toBeCloseTo(Math.log(0.0005) / Math.log(0.025), 6)
})
