import { expect, it } from 'vitest'
import { cached, figuresOf } from '../../support/overload.js'

// The 190 queries that begin in the outage end after it.
it.each([
  ['directly', 'redis', ''],
  ['through a service of services', 'pool', 'pool: { of: [redis] }'],
])('the fallback of a failed call fills a cache that is called %s', async (_, to, services) => {
  const { callsTo } = await figuresOf(
    cached({
      call: `to: ${to}, timeout: 20ms, fallback: { to: db, service: 2s, timeout: 3s }`,
      db: 'concurrency: 1000',
      services,
      users: 'arrivals: { regular: 100/s }, keys: 20',
      faults: 'lost: { at: 2s, for: 1.9s, crash: memory }',
    }),
  )
  // A miss is fetched after 2 s, so 200 requests would miss after the outage. Now the keys return from 0.1 s on.
  expect(callsTo('db')).toBeGreaterThan(190)
  expect(callsTo('db')).toBeLessThan(260)
})
