import { describe, expect, it } from 'vitest'
import { codesOf, printedBy, runOf, verdictOf } from '../../support/request-runs.js'

describe('the default queue', () => {
  const pool = (keys, factor = 5) => `horizon: 20s\ntrials: 1
nodes: { web: {} }
services: { api: { on: web, concurrency: 2, ${keys} } }
faults: { hiccup: { at: 2s, for: 8s, slow: web, factor: ${factor} } }
workload: { users: { to: api, arrivals: 50/s, service: 20ms, timeout: 10s, retries: 5, back-off: 2s } }
expect: [request-availability(users) >= 70%]`

  it('is named once it has filled, although retries hide the rejections', async () => {
    const result = await runOf(pool('').replace(/expect.*/, ''))
    expect([result.workloads[0].failed, codesOf(result).includes('R549')]).toEqual([0, true])
  })

  it('is not named beside a target that holds with a longer one too', async () => {
    const result = await runOf(pool('').replace('70%', '20%'))
    expect([result.verdict, codesOf(result).includes('R549')]).toEqual(['pass', false])
  })

  it.each([pool('queue: 100'), pool('', 1.1)])('is not named if it is stated, or never fills (%#)', async text => {
    expect(codesOf(await runOf(text))).not.toContain('R549')
  })
})

describe('the advice for a missed target', () => {
  const pool = fault => `horizon: 20s\ntrials: 3
nodes: { web: { count: 4 } }
services: { api: { on: web, concurrency: 2, queue: 50 } }
faults: { trouble: { at: 2s, for: 15s, ${fault} } }
workload: { users: { to: api, arrivals: 40/s, service: 50ms, timeout: 1s } }
expect: [request-availability(users) >= 99.5%]`

  it.each([
    ['crash: web-1', 'retry the requests of users once', 'least-connections'],
    ['slow: web-1, factor: 10', 'least-connections', 'etry the requests'],
  ])('after a %s is %s', async (fault, advice, other) => {
    const printed = await printedBy('run a.yaml', pool(fault))
    expect(printed).toContain(advice)
    expect(printed).not.toContain(other)
  })
})

describe('a target on lost data', () => {
  const pair = (writers, fault) => `horizon: 3m\ntrials: 20
zones: { a: {}, b: {} }
nodes: { old: { in: a }, new: { in: b }, app: { in: a } }
services:
  db: { on: [old, new], standby: { detector: { timeout: 10s }, promotion: 20s }, replication: { acks: 1, lag: 1ms } }
  ${writers.includes('shop') ? 'shop: { on: app, calls: [db] }' : ''}
workload: { users: { ${writers}, arrivals: 1/s } }
faults: { cut: { at: 1m, for: 1m, ${fault} } }
expect: ['data-loss(db, max) <= 5s']`

  it.each([
    ['to: db, in: a', 'network: a', 'unknown'],
    ['to: shop', 'network: a', 'unknown'],
    ['to: db, in: b', 'network: a', 'pass'],
    ['to: db, in: a', 'power: a', 'pass'],
  ])('with writers { %s } and the fault { %s } is %s', async (writers, fault, verdict) => {
    expect(await verdictOf(pair(writers, fault))).toBe(verdict)
  })
})

it('the break-even of a promotion allows for patches that each strike the primary', async () => {
  // A year has 104 failovers of 4 s, and 3,154 s / 104 − 4 s = 26 s is left for each.
  const text = `trials: 3\nnodes: { db: { count: 2 } }
services: { shop: { on: db, standby: { heartbeat: 1s, detector: { timeout: 5s } } } }
faults:
  first: { at: Tue 02:00, every: 1w, for: 10m, crash: db-1 }
  second: { at: Tue 03:00, every: 1w, for: 10m, crash: db-2 }
expect: [availability(shop) >= 99.99%]`
  expect(await printedBy('run a.yaml', text)).toContain('over 26s could miss')
  // Formulas have only a range for the downtime, and take its upper end.
  expect(await printedBy('solve a.yaml', text)).toContain('over 17s could miss')
})
