import { describe, expect, it } from 'vitest'
import { failedShareOf, runOf } from '../../support/request-runs.js'

describe('a cache begins warm', () => {
  // A miss needs the database for 50 ms, and that can do 40 of the 100 requests a second.
  const shop = entries => `horizon: 10s\ntrials: 2
nodes: { app: {}, store: {} }
services:
  web: { on: app, concurrency: 500, cache: { entries: ${entries} }, calls: [{ to: db, service: 50ms, timeout: 500ms }] }
  db: { on: store, concurrency: 2 }
workload: { users: { to: web, arrivals: 100/s, keys: 2000 } }`

  it('so a service that calls for its misses fails nothing', async () => {
    expect(failedShareOf(await runOf(shop(1800)))).toBe(0)
  })

  it('but holds no more keys than it has entries', async () => {
    expect(failedShareOf(await runOf(shop(200)))).toBeGreaterThan(0.5)
  })

  // Four members of 300 entries hold all 1,000 keys under a hash, and each holds 30% of them otherwise.
  it.each([
    ['round-robin', 11 + 0.7 * 96],
    ['rendezvous', 11],
  ])('with the keys that %s would have sent to it', async (policy, milliseconds) => {
    const { workloads } = await runOf(`horizon: 5s\ntrials: 2\nnodes: { n: { count: 4 } }
services: { s: { on: n, concurrency: 50, balancer: ${policy}, cache: { entries: 300, miss: 96ms } } }
workload: { users: { to: s, arrivals: 100/s, service: 10ms, keys: 1000 } }`)
    expect(workloads[0].latency.mean / 1000).toBeCloseTo(milliseconds, -1)
  })
})

describe('a database behind a cache that answers 90%', () => {
  const shop = dependency => `horizon: 40s\ntrials: 4
nodes: { app: {}, memory: {}, store: {} }
services:
  shop: { on: app, concurrency: 100, ${dependency} calls: [{ to: memo, timeout: 50ms, fallback: { to: db, timeout: 200ms } }] }
  memo: { on: memory, concurrency: 9, cache: { entries: 900 } }
  db: { on: store, concurrency: 9 }
workload: { users: { to: shop, arrivals: 50/s, keys: 1000 } }
faults: { outage: { at: 10s, for: 20s, crash: store } }
expect: [availability(shop) >= 90%]`

  it.each(['', 'depends-on: [{ db: 10% }],'])('fails 5% of the requests in half of the time: %s', async dependency => {
    expect(failedShareOf(await runOf(shop(dependency)))).toBeCloseTo(0.05, 1.7)
  })
})
