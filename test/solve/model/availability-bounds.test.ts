import { describe, expect, it } from 'vitest'
import { HOUR, YEAR } from '../../../src/base/units/index.js'
import { bareTargetOf, boundsOf, expectEnds, expectTruth, targetOf } from './bounded.js'

/**
 * By the renewal theorem a new part fails t / mean + (cv² − 1) / 2 times. With cv² = 2 that is 10.5 times in ten mean
 * lives, so the first year has 1.05 times the downtime U of the long run.
 */
const YOUNG = 'mtbf: { gamma: { shape: 0.5, mean: 876h } }, mttr: 1s'
const U = 1 / (876 * 3600 + 1)
const young = `nodes: { n: { ${YOUNG} } }\nservices: { s: { on: n } }`

describe('the bounds of a service', () => {
  it('are half and twice the time of its failovers', () => {
    // Each crash costs 4.5 s to notice it, 20 s for the promotion and 20 s for the failback.
    const found = boundsOf(`nodes: { db: { count: 2 } }
services: { db: { on: db, standby: { promotion: 20s, failback: true } } }
faults: { f: { mtbf: 999900s, for: 100s, crash: db-1 } }`)
    expectEnds(found, [44.5e-6 / 2, 44.5e-6 * 2], 3)
  })

  it('are half and twice the time in which a member fails over while the other one is down', () => {
    // The same failovers, of which a hundredth meet an outage of the other member.
    const found = boundsOf(`nodes: { db: { count: 2 }, away: { mtbf: 99h, mttr: 1h } }
services: { site: { of: [db, other] }, db: { on: db, standby: { promotion: 20s, failback: true } }, other: { on: away } }
faults: { f: { mtbf: 999900s, for: 100s, crash: db-1 } }`)
    expectEnds(found, [44.5e-8 / 2, 44.5e-8 * 2], 3)
  })

  it('allow twice for a hand-over within a member, and again for a failback', () => {
    // A hand-over of 5 s every 30 d is too short for the site to notice. Each of the two may take twice as long.
    const { high } = boundsOf(`nodes:
  a: { count: 2, mtbf: 30d, mttr: { constant: 1m }, warning: { share: 100%, lead: 10m } }
  b: {}
services:
  site: { of: [east, west], standby: { detector: { timeout: 10m }, failback: true } }
  east: { on: a, standby: { hand-over: 5s } }
  west: { on: b }`)
    expect((high * 30 * 86_400) / 5).toBeCloseTo(4, 1)
  })

  it('allow for one more and one less boot where two nodes start together', () => {
    // The truth has the longer of two boots, 1 h + 45 m. The estimate has one boot, 1 h + 30 m.
    const found = boundsOf(`zones: { z: { mtbf: 9999h, mttr: 1h } }
nodes: { n: { count: 2, in: z, boot: { exponential: 30m } } }\nservices: { s: { on: n, needs: all } }`)
    expectEnds(found, [1e-4, 2e-4], 3)
  })

  it('allow for a node that does not age while its zone is down', () => {
    // It ages for 0.9 of the time, so it is down for u = 1 / (1 + 99 / 0.9). The ends take 0.9 u and u / 0.9.
    const u = 1 / 111
    const text = 'zones: { z: { mtbf: 9h, mttr: 1h } }\nnodes: { n: { in: z, mtbf: 99h, mttr: 1h } }'
    expectEnds(boundsOf(`${text}\nservices: { s: { on: n } }`), [0.1 + 0.9 * 0.9 * u, 0.1 + u], 2)
  })

  it('have the early failures of a new part in the upper end alone', () => {
    expectEnds(boundsOf(young), [U, 1.05 * U], 3)
    expectEnds(boundsOf(`start: steady\n${young}`), [U, U])
  })
})

describe('the bounds of a part', () => {
  const zones = (keys, faults = '') => `zones: { a: { ${keys} }, b: { ${keys} } }
nodes: { m: { in: a }, n: { in: b } }\nservices: { s: { on: [m, n] } }\nfaults: { ${faults} }`
  const of = (text, part) => bareTargetOf(text, `availability(${part}) >= 99%`)

  it.each(['a', 'm'])('have the early failures of the zone of %s', part =>
    expectEnds(of(zones(YOUNG), part), [U, 1.05 * U], 3),
  )

  it('have no upper end only where a fault at a given time strikes', () => {
    const text = zones('mtbf: 999h, mttr: 1h', 'f: { at: 1h, for: 1h, power: a }')
    expect([of(text, 'a').high, of(text, 'm').high]).toEqual([null, null])
    for (const part of ['b', 'n']) expectEnds(of(text, part), [1e-3, 1e-3])
  })

  it('stay exact if a fault at a given time only slows a node', () =>
    expectEnds(of(zones('mtbf: 999h, mttr: 1h', 'f: { at: 1h, for: 1h, slow: m, factor: 2 }'), 'm'), [1e-3, 1e-3]))

  it('allow for periodic faults of a zone that always meet', () => {
    // By chance they take 1 − 0.9 × 0.8 of the time. The lower end drops the share of the shorter one.
    const text = zones('', 'f: { every: 9h, for: 1h, power: a }, g: { every: 8h, for: 2h, power: a }')
    expect(of(text, 'a').low).toBeCloseTo(0.28 - 0.1, 9)
  })
})

describe('a target', () => {
  const [CYCLE, nines] = [876 * HOUR, u => -Math.log10(u)]

  it.each([
    ['nines(s) >= 3', nines(1.05 * U), nines(U)],
    ['downtime(s) <= 1h', U * YEAR, 1.05 * U * YEAR],
    ['outages(s) <= 99', 10, 10.5],
    ['mean-up(s) >= 1h', CYCLE / 1.05, CYCLE],
    ['mean-outage(s) <= 1h', 1e6, 1.05e6],
  ])('%s has the bounds of the unavailability in its own unit', (target, ...ends) =>
    expectEnds(targetOf(young, target), ends, 3),
  )

  // An outage ends with the errors or with the node, so after 1 / (1/1 h + 1/9 h) = 0.9 h, which is 54 minutes.
  it('on the mean outage allows for errors of a member that is down', () => {
    const text = `nodes: { m: { mtbf: 9h, mttr: 1h }, n: {} }
services: { s: { of: [a, b] }, a: { on: m }, b: { on: n } }
faults: { f: { mtbf: 9h, for: 1h, errors: { service: a, share: 50% } } }`
    const found = targetOf(text, 'mean-outage(s) >= 54.5m')
    expectTruth(found, 0.9 * HOUR, false)
    expect(found.verdict).toBe('unknown')
  })

  it('on being degraded has the bounds of the soft dependency', () => {
    const text = `nodes: { m: {}, n: { ${YOUNG} } }
services: { top: { on: m, depends-on: [{ service: s, soft: true }] }, s: { on: n } }`
    expectEnds(targetOf(text, 'degraded(top) <= 1%'), [U, 1.05 * U], 3)
  })

  it.each([
    ['<= 9.9s', 'fail'],
    ['<= 10.1s', 'unknown'],
    ['<= 10.4s', 'unknown'],
    ['<= 10.6s', 'pass'],
    ['>= 9.9s', 'pass'],
    ['>= 10.1s', 'unknown'],
    ['>= 10.6s', 'fail'],
  ])('of %s for a downtime of 10 s to 10.5 s is %s', (limit, verdict) =>
    expect(bareTargetOf(young, `downtime(s) ${limit}`).verdict).toBe(verdict),
  )
})
