import { describe, expect, it } from 'vitest'
import { solveScenario } from '../../../src/solve/result/index.js'
import { scenarioOf } from '../../support/durability.js'
import { runText } from './support/run-text.js'

const solved = (text: string) =>
  solveScenario(scenarioOf(text), { file: 'x.yaml', cutSets: null, reproduce: '', searches: false }).expectations

const verdictsOf = expectations => expectations.map(({ verdict }) => verdict)

const shop = (fault: string, targets: string, dependency = 'store', top = 'horizon: 1y') => `${top}
zones: { a: {}, b: {} }
nodes: { web: { count: 2, in: a, mtbf: 1y, mttr: 30m }, db: { in: b, mtbf: 1y, mttr: 30m } }
services: { shop: { on: web, depends-on: ${dependency} }, store: { on: db } }
faults: { f: { ${fault} } }
expect: [${targets}]`

const SPLIT = 'partition: [[a], [b]]'
const STALL = 'disk-stall: db'

describe.each([SPLIT, STALL])('a shop whose store is lost by %s', effect => {
  it('is down for four hours in 30 days, which formulas leave open', async () => {
    const text = shop(`mtbf: 30d, for: 4h, ${effect}`, 'availability(shop) >= 99.9%')
    const { services, expectations } = await runText(text, { trials: 300 })
    expect(services[0].unavailability.value / (4 / 724 + 0.5 / 8760)).toBeCloseTo(1, 1)
    expect(verdictsOf([...expectations, ...solved(text)])).toEqual(['fail', 'unknown'])
  })

  it('does not pass if no trial meets the fault', async () => {
    // 100 days in 200 years are 0.14%.
    const text = shop(`mtbf: 200y, for: 100d, ${effect}`, 'availability(shop) >= 99.9%', 'store', 'horizon: 1d')
    const { expectations } = await runText(text, { trials: 100 })
    expect(verdictsOf([...expectations, ...solved(text)])).toEqual(['unknown', 'unknown'])
  })

  it('passes if the fault is small', async () => {
    const text = shop(`mtbf: 1y, for: 10m, ${effect}`, 'availability(shop) >= 99.9%')
    expect(verdictsOf((await runText(text, { trials: 100 })).expectations)).toEqual(['pass'])
  })

  it('fails sampled requests for as long', async () => {
    const top = 'horizon: 30d\ntraffic: sampled\nworkload: { users: { to: shop, arrivals: 5/s } }'
    const text = shop(`at: 1d, for: 3d, ${effect}`, 'request-availability(users) >= 99%', 'store', top)
    const { workloads, expectations } = await runText(text, { trials: 10 })
    expect(workloads[0].unavailability.value).toBeCloseTo(0.1, 2)
    expect(verdictsOf(expectations)).toEqual(['fail'])
  })

  it('does not pass on requests if no trial meets the fault', async () => {
    const top = 'horizon: 1h\nworkload: { users: { to: shop, arrivals: 1/s } }'
    const text = shop(`mtbf: 1y, for: 30d, ${effect}`, 'request-availability(users) >= 95%', 'store', top)
    expect(verdictsOf((await runText(text, { trials: 30 })).expectations)).toEqual(['unknown'])
  })
})

it('leaves only the degraded time open if a rare cut concerns a soft dependency', async () => {
  const targets = 'availability(shop) >= 99.9%, availability(store) >= 99.9%, degraded(shop) <= 0.05%'
  const text = shop(`mtbf: 250y, for: 100d, ${SPLIT}`, targets, '{ store: soft }').replace('count: 2', 'count: 1')
  expect(verdictsOf((await runText(text, { trials: 30 })).expectations)).toEqual(['pass', 'pass', 'unknown'])
  expect(verdictsOf(solved(text)).map(verdict => verdict === 'pass')).toEqual([true, true, false])
})

it.each(['disk-stall: db', 'partition: [db-1, db-2, db-3]'])(
  'does not pass shards that %s rarely takes',
  async effect => {
    const text = `horizon: 1d
nodes: { db: { count: 3, mtbf: 1y, mttr: 1m } }
services: { store: { on: db, shards: 6, replicas: 3, needs: 2 } }
faults: { f: { mtbf: 20y, for: 1y, ${effect} } }
expect: ["shards-down(store) <= 1%"]`
    const { expectations } = await runText(text, { trials: 30 })
    expect(verdictsOf([...expectations, ...solved(text)])).not.toContain('pass')
  },
)

describe('Raft with a disk that stalls', () => {
  const raft = (faults: string, target: string) => `horizon: 1d
nodes: { db: { count: 3 } }
services: { store: { on: db, protocol: raft } }
faults: { ${faults} }
expect: ["${target}"]`

  it('is down for the hour in which another member has crashed', async () => {
    const faults = 'stall: { at: 61m, for: 1h, disk-stall: db-2 }, lost: { at: 1h, for: 2h, crash: db-1 }'
    const text = raft(faults, 'availability(store) >= 99%')
    const { services, expectations } = await runText(text, { trials: 30 })
    expect(services[0].unavailability.value).toBeCloseTo(1 / 24, 4)
    expect(verdictsOf([...expectations, ...solved(text)])).toEqual(['fail', 'unknown'])
  })

  // One trial in 120 has a stall during the crash.
  it.each([1, 2, 3, 4, 5])('does not pass a longest outage that an overlap would exceed, with seed %i', async seed => {
    const faults = 'stall: { mtbf: 2h, for: 5s, disk-stall: db-2 }, lost: { at: 1h, for: 1m, crash: db-1 }'
    const { expectations } = await runText(raft(faults, 'longest-outage(store) <= 1s'), { trials: 30, seed: `${seed}` })
    expect(verdictsOf(expectations)).not.toContain('pass')
  })

  // A member is away for 5% of the time, and a disk stalls for 0.8% of that, which makes 0.04%.
  it('does not pass on harmless stalls if no trial meets the crash', async () => {
    const faults = 'stall: { mtbf: 10m, for: 5s, disk-stall: db-2 }, lost: { mtbf: 19y, for: 1y, crash: db-1 }'
    const { expectations } = await runText(raft(faults, 'availability(store) >= 99.97%'), { trials: 30 })
    expect(verdictsOf(expectations)).toEqual(['unknown'])
  })
})
