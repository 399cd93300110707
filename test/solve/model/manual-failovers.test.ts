import { describe, expect, it } from 'vitest'
import { Model, serviceBounds } from '../../../src/solve/model/index.js'
import { written } from '../../support/common-causes.js'

const OFFICE = 'Mon-Fri 09:00-17:00'

/** Half of the failovers wait for office hours, and then take 45 minutes. */
function boundsOf(node, repairHours = OFFICE, faults = '', fails = '50%') {
  const scenario = written(`horizon: 1y
crews: { call: { count: 3, hours: ${OFFICE}, response: 15m }, ops: { count: 3, hours: ${repairHours} } }
nodes: { db: { count: 3, ${node} } }
services: { s: { on: db, standby: { promotion: 30s, manual: 30m, fails: ${fails}, crew: call } } }
${faults}`)
  return serviceBounds(new Model(scenario), 0)
}

function expectWithin({ low, high }, truth) {
  expect(low).toBeLessThan(truth)
  expect(high).toBeGreaterThan(truth)
}

describe('a failover that waits for office hours', () => {
  it('is not ended by a repair that waits for the same opening', () => {
    // Four nights of 16 hours and a weekend of 64, each met in proportion to its length and half over.
    const wait = (4 * 16 * 8 + 64 * 32) / 168
    const truth = (0.5 * (wait + 0.75)) / 4800
    const bounds = boundsOf('mtbf: 200d, mttr: { constant: 2h }, crew: ops')
    expectWithin(bounds, truth)
    expect(bounds.observed / truth).toBeCloseTo(1, 1)
  })

  it('is ended by a repair at the weekend', () => {
    // Office hours, four nights, Friday evening, the weekend, and Monday morning.
    const hours = (40 * 0.75 + 64 * 8.75 + 7 * 4 + 48 * 0.5 + 9 * 5.25) / 168
    expectWithin(boundsOf('mtbf: 200d, mttr: { constant: 30m }, crew: ops', 'weekends'), (0.5 * hours) / 4800)
  })

  it.each([
    ['at: Sat 02:00, every: 4w', 55.75],
    ['mtbf: 10d, hours: Sat 00:00-04:00', 55.75],
    ['mtbf: 10d, hours: Mon-Fri 10:00-12:00', 0.75],
  ])('has the wait of the hour of its fault: %s', (when, hours) => {
    // db-1 leads until its first crash, and never again.
    const fault = `faults: { f: { ${when}, for: 3d, crash: db-1 } }`
    expectWithin(boundsOf('mtbf: 1000y, mttr: 1h', OFFICE, fault), (0.5 * hours) / 8760)
  })

  it('may find the same primary every time', () => {
    // The repair ends on Saturday at 05:00, before a person comes, so every fault costs 11 hours.
    const fault = 'faults: { f: { at: Fri 18:00, every: 4w, for: 5h, crash: db-1, crew: ops } }'
    expect(boundsOf('mtbf: 1000y, mttr: 1h', 'weekends', fault, '100%').high).toBeGreaterThan(11 / (4 * 168))
  })
})
