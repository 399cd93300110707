import { expect, it } from 'vitest'
import { failedShareOf, runOf } from '../../support/request-runs.js'

const FULL = 'horizon: 5m\ntrials: 2'

it.each([
  ['haproxy', '100%', FULL, 0],
  ['haproxy', '100%', 'horizon: 30d\ntrials: 2\ntraffic: sampled', 0],
  ['{ haproxy: {}, connect-only: true }', '100%', FULL, 0.25],
  ['haproxy', '80%', FULL, 0.2],
])('with the health check %s, one of four members with %s errors', async (check, errors, top, share) => {
  const result = await runOf(`${top}
nodes: { web: { count: 4 } }
services: { shop: { on: web, errors: { web-1: ${errors} }, balancer: { health-check: ${check} } } }
workload: { users: { to: shop, arrivals: 10/s } }`)
  expect(failedShareOf(result)).toBeCloseTo(share, 1)
})
