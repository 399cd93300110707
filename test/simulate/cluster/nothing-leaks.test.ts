import { expect, it } from 'vitest'
import { policies } from '../../../src/algorithms/balancers/index.js'
import { failedShareOf, runOf } from '../../support/request-runs.js'
import { nothingLeaks } from '../../support/whole-language/invariants/nothing-leaks.js'
import { LIMITED_POLICIES } from '../../support/whole-language/loaded-systems.js'
import { NINES } from '../../support/whole-language/subject.js'

const behind = (policy, instances) => ({
  version: 1,
  name: 'x',
  nodes: { web: { count: 3 } },
  services: { shop: { on: 'web', concurrency: 2, queue: 2, balancer: { policy, instances } } },
  workload: { users: { to: 'shop', arrivals: '3/s', service: '160ms', keys: 100, timeout: '2s', retries: 1 } },
})

it.each([...policies.map(({ description }) => description.name), ...LIMITED_POLICIES])(
  'no counter of %j is left when all requests have ended',
  policy => {
    for (const instances of [1, 3])
      expect(nothingLeaks({ product: NINES, file: {} }, { scripted: behind(policy, instances) })).toEqual([])
  },
)

it('HAProxy sends a restarted server its requests again', async () => {
  // Each of three servers gets a third of the requests for the 4 to 6 s until its check fails, which is 4 to 6 s of 100 s in all.
  const result = await runOf(`horizon: 100s\ntrials: 1\nnodes: { web: { count: 3 } }
services: { app: { on: web, concurrency: 32, balancer: { policy: { haproxy: { servers: { web: { maxconn: 32 } } } }, health-check: haproxy } } }
workload: { users: { to: app, arrivals: { regular: 50/s }, service: 20ms, timeout: 30s, deadline: 2s } }
operations: { deploy: { at: 10s, service: app, restart: { drain: false, down: 10s, pause: 10s } } }`)
  expect(failedShareOf(result)).toBeCloseTo(0.05, 1.5)
})

it.each([
  ['crash', false],
  ['hang-process', true],
])('nginx sends a POST to the next server only if it has not sent it: %s', async (fault, fails) => {
  const result = await runOf(`horizon: 20s\ntrials: 1\nnodes: { web: { count: 2 } }
services: { app: { on: web, concurrency: 100, balancer: { policy: { nginx: { idempotent: false } }, connect-timeout: 2s } } }
workload: { users: { to: app, arrivals: { regular: 10/s }, service: 20ms, timeout: 3s, deadline: 8s } }
faults: { trouble: { at: 5s, for: 10s, ${fault}: web-1 } }`)
  expect(failedShareOf(result) > 0).toBe(fails)
})

it.each(['random', 'random-two', 'ip-hash', 'hash', 'hash-consistent'])(
  'nginx with %s uses its backup if no primary has a weight',
  async method => {
    for (const primary of ['weight: 0', 'backup: true']) {
      const result = await runOf(`horizon: 5s\ntrials: 1\nnodes: { web: { count: 2 }, spare: {} }
services: { app: { on: [web, spare], balancer: { policy: { nginx: { method: ${method}, servers: { web: { ${primary} }, spare: { backup: true } } } } } } }
workload: { users: { to: app, arrivals: 10/s } }`)
      expect(failedShareOf(result)).toBe(0)
    }
  },
)
