// The cause of a failure is what it would not have happened without.
import { describe, expect, it } from 'vitest'
import { blamedIn, runOf } from '../../support/request-runs.js'

describe('a queue that fills while workers wait for a dead database', () => {
  const shop = (callee, work = '20ms') => `horizon: 1m\ntrials: 1
nodes: { web: {}, middle: {}, store: {} }
services:
  shop: { on: web, concurrency: 4, queue: 10, calls: [{ to: ${callee}, timeout: 3s }] }
  api: { on: middle, concurrency: 4, queue: 10, calls: [{ to: db, timeout: 2s }] }
  db: { on: store, concurrency: 10 }
workload: { users: { to: shop, arrivals: 20/s, service: ${work}, timeout: 5s } }
faults: { dead: { at: 20s, for: 20s, crash: store } }`

  it.each(['db', 'api'])('is charged to that fault, if the shop calls %s', async callee => {
    const result = await runOf(shop(callee))
    expect(result.workloads[0].errors.map(({ kind }) => kind)).toContain('queue-full')
    expect(blamedIn(result)).toEqual(['dead'])
  })

  it('leaves the overload of a shop that is too small anyway', async () => {
    expect(blamedIn(await runOf(shop('db', '400ms')))).toContain('load')
  })
})

describe('failed requests of a consensus group', () => {
  const group = (fault, work = '1ms') => `horizon: 30s\ntrials: 6
nodes: { db: { count: 5 } }
services: { store: { on: db, protocol: raft } }
workload: { users: { to: store, arrivals: 5/s, service: ${work} } }
faults: { ${fault && `trouble: { at: 5s, for: 20s, ${fault} }`} }`

  it.each([
    'partition: [[db-1, db-2, db-3], [db-4, db-5]]',
    'disk-stall: db',
    'loss: { between: [[db-1, db-2, db-3], [db-4, db-5]], probability: 90% }',
  ])('are charged to the %s', async fault => {
    const blamed = blamedIn(await runOf(group(fault)))
    expect(blamed.filter(id => id !== 'store/failover')).toEqual(['trouble'])
  })

  it('are charged to load if the leader has twice the work that it can do', async () => {
    expect(blamedIn(await runOf(group('', '400ms')))).toEqual(['load'])
  })
})

it('charges a storm that grows for long before its first failure to the fault that began it', async () => {
  const result = await runOf(`horizon: 3m\ntrials: 4
nodes: { web: { count: 2 } }
services: { shop: { on: web, concurrency: 1, balancer: round-robin } }
workload:
  users: { to: shop, arrivals: { regular: 10/s }, service: { constant: 102ms }, timeout: 2s, hedge: 200ms }
faults: { hiccup: { at: 10s, for: 500ms, pause: web } }`)
  expect(blamedIn(result)).toEqual(['hiccup'])
})

it('charges the load on the first member that an ALB takes back to the crash of both', async () => {
  const result = await runOf(`horizon: 5m\ntrials: 4
nodes: { web: { count: 2, boot: 40s } }
services: { shop: { on: web, concurrency: 3, queue: 15, balancer: { policy: least-connections, health-check: aws-alb } } }
workload: { users: { to: shop, arrivals: 22/s, service: { constant: 160ms }, timeout: 2s } }
faults: { dead: { at: 10s, for: 40s, crash: web } }`)
  expect(result.workloads[0].errors.map(({ kind }) => kind)).toContain('queue-full')
  expect(blamedIn(result)).toEqual(['dead'])
})
