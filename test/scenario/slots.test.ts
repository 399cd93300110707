import { expect, it } from 'vitest'
import { highestUtilization, keepsUpWith, stormOf } from '../../src/scenario/index.js'
import { scenarioOf } from '../support/durability.js'

/** Two members of ten slots, whose requests need three slots in all. */
const behind = policy =>
  scenarioOf(`nodes: { web: { count: 2 } }
services: { shop: { on: web, concurrency: 10, queue: 5, balancer: { policy: { ${policy} } } } }
workload: { users: { to: shop, arrivals: 30/s, service: 100ms, timeout: 2s, retries: 2 } }`)

it.each([
  ['haproxy: {}', 3 / 20, false],
  ['haproxy: { servers: { web: { maxconn: 16 } } }', 3 / 20, false],
  ['haproxy: { servers: { web: { maxconn: 2 } } }', 3 / 4, true],
  ['haproxy: { servers: { web-1: { minconn: 2 } } }', 3 / 4, true],
  ['envoy: { breakers: { connections: 4 } }', 3 / 4, true],
  // nginx has no queue, so no attempt waits until its timeout.
  ['nginx: { servers: { web: { max-conns: 2 } } }', 3 / 4, false],
])('the capacity behind %s is that which the proxy lets through', (policy, utilization, mayStorm) => {
  const scenario = behind(policy)
  expect(highestUtilization(scenario, 0)).toBeCloseTo(utilization, 9)
  expect(keepsUpWith(scenario, 0, 1)).toBe(utilization < 0.5)
  expect(stormOf(scenario, 0) !== undefined).toBe(mayStorm)
})

it.each([
  ['no second attempt', 'service: 100ms', '', false],
  ['a hedge', 'service: 100ms, hedge: 200ms', '', true],
  ['retries', 'service: 100ms, retries: 1', '', true],
  ['retries and a blocking call', 'retries: 1', 'calls: [{ to: db, service: 100ms }]', true],
  [
    'retries and a call that holds no slot',
    'retries: 1',
    'calls: [{ to: db, service: 100ms }], calling: asynchronous',
    false,
  ],
])('a service that needs three of five slots, with %s', (_, ofUsers, ofShop, mayStorm) => {
  const scenario = scenarioOf(`nodes: { web: { count: 5 }, store: {} }
services: { shop: { on: web, concurrency: 1, ${ofShop} }, db: { on: store, concurrency: 100 } }
workload: { users: { to: shop, arrivals: 30/s, timeout: 2s, ${ofUsers} } }`)
  expect(stormOf(scenario, 0)?.id).toBe(mayStorm ? 'shop' : undefined)
})
