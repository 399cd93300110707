import { expect, it } from 'vitest'
import { studyOf } from '../../support/studies.js'

const PODS = `nodes: { worker: {} }
kubernetes: { stateful-sets: { app: { on: worker, replicas: 1, start: 100s, readiness-probe: {}, pre-stop: 5s } } }
services: { shop: { on: app, concurrency: 50 } }
operations: { deploy: { at: 3d, every: 7d, rollout: app } }`
const MACHINE = `nodes: { app: { process: { start: 100s } } }
services: { shop: { on: app, concurrency: 50 } }
operations: { deploy: { at: 3d, every: 7d, service: shop, restart: {} } }`
const USERS = 'workload: { users: { to: shop, arrivals: 50/s, service: 10ms, timeout: 3s } }\ntraffic: sampled'

// A deploy takes the shop down for about 101 s. Four of them in 30 days leave 99.9844%, and one a week 99.9833%.
it.each([
  ['rollouts', 'availability(shop)', PODS],
  ['rollouts', 'request-availability(users)', `${PODS}\n${USERS}`],
  ['restarts', 'availability(shop)', MACHINE],
  ['restarts', 'request-availability(users)', `${MACHINE}\n${USERS}`],
])('30 days with four weekly %s pass only the %s that the long run has', async (_, metric, system) => {
  const targets = `expect: ['${metric} >= 99.9838%', '${metric} >= 99.98%']`
  const { expectations } = await studyOf(`horizon: 30d\ntrials: 10\n${system}\n${targets}`)
  expect(expectations[0].verdict).not.toBe('pass')
  expect(expectations[1].verdict).toBe('pass')
})
