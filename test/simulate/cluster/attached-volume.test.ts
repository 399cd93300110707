import { expect, it } from 'vitest'
import { MINUTE } from '../../../src/base/units/index.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { runStudy } from '../../../src/simulate/study/index.js'

const run = (keys: string, cluster = '', fault = 'crash: worker-1') =>
  runStudy(
    loadScenario(
      `version: 1
name: x
horizon: 3h
trials: 4
zones: { a: {} }
nodes: { worker: { count: 3, in: a } }
kubernetes: { ${cluster} deployments: { web: { on: worker, ${keys} } } }
services: { shop: { on: web } }
faults: { lost: { at: 1h, for: 1h, ${fault} } }
expect: [longest-outage(shop) <= 10m]`,
      'x.yaml',
    ).scenario,
    { workers: 1 },
  )

it.each([
  ['access: ReadWriteMany', '', 6],
  ['access: ReadWriteOnce', '', 60],
  ['access: ReadWriteOnce, replicas: 3', '', 60],
  // The node is not ready after about a minute, and its pods are removed about a minute after its deletion.
  ['access: ReadWriteOnce, replicas: 3', 'delete-lost-node: 20m,', 22],
])('with `%s` and `%s` a lost node costs %i minutes', async (keys, cluster, minutes) => {
  const { observed } = (await run(keys, cluster)).expectations[0]
  expect(Math.round(observed.value / MINUTE)).toBe(minutes)
})

it.each([
  ['volume: zonal', 'unknown'],
  ['volume: zonal, access: ReadWriteMany', 'pass'],
  ['volume: zonal, access: ReadWriteOnce', 'fail'],
])('`%s` gives %s', async (keys, verdict) => {
  expect((await run(keys)).verdict).toBe(verdict)
})

it.each([
  ['', 'unknown'],
  [', needs: all', 'fail'],
])('a server that is down is no spare%s', async (needs, verdict) => {
  const { scenario } = loadScenario(
    `version: 1
name: x
horizon: 1y
nodes: { blue: { mtbf: 10d, mttr: 1h }, green: {} }
services: { app: { on: [blue, green], balancer: { policy: { nginx: { servers: { green: { down: true } } } } }${needs} } }
workload: { users: { to: app, arrivals: 100/s } }
expect: [availability(app) >= 99.9%]`,
    'x.yaml',
  )
  expect((await runStudy(scenario, { workers: 1 })).verdict).toBe(verdict)
})
