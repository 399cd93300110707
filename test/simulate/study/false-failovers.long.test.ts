// Lost or late heartbeats start a failover without any fault, and too seldom for a short run to have one.
import { expect, it } from 'vitest'
import { loadScenario, runStudy } from '../../../src/index.js'
import { sized } from '../../support/effort.js'

const standby = detector => `standby: { heartbeat: 1s, detector: ${detector}, promotion: 30s }`
const TIMEOUT = standby('{ timeout: 2500ms }')
const LATE = 'latency: { mixture: [{ weight: 99.99%, law: 1ms }, { weight: 0.01%, law: 2s }] }'

const ofRequests = (link, service) => `horizon: 2m
traffic: full
network: { default: { ${link} }, clients: { loss: 0%, latency: 1ms } }
nodes: { db: { count: 2 } }
services: { db: { on: db, concurrency: 9, ${service} } }
workload: { users: { to: db, arrivals: 20/s, timeout: 1s, service: 14ms } }
expect: ["request-availability(users) >= 99.95%"]`

/** The short outages of the dependency give a narrow interval. */
const ofTime = link => `horizon: 2h
network: { default: { ${link} } }
nodes: { db: { count: 2 }, login: { mtbf: 10m, mttr: 100ms } }
services: { login: { on: login }, db: { on: db, depends-on: login, standby: { heartbeat: 1s, detector: { timeout: 2500ms }, promotion: 10m } } }
expect: ["availability(db) >= 99.95%"]`

async function run(system, trials, seed) {
  const { scenario } = loadScenario(`version: 1\nname: x\ntrials: ${trials}\n${system}`, 'a.yaml')
  return (await runStudy(scenario, { workers: 1, seed })).expectations[0]
}

async function verdictsOf(system) {
  const all = new Set()
  for (let seed = 1; seed <= sized(2, 8); seed++) all.add((await run(system, 10, `${seed}`)).verdict)
  return all
}

it.each([
  ['requests, if heartbeats are lost', ofRequests('loss: 0.8%', TIMEOUT)],
  ['requests, if heartbeats are late', ofRequests(LATE, TIMEOUT)],
  ['requests, if an accrual detector misses one', ofRequests('loss: 0.01%', standby('phi'))],
  ['time, beside frequent outages of another kind', ofTime('loss: 0.12%')],
])('does not pass a missed target on %s', async (_, system) => {
  expect(await verdictsOf(system)).not.toContain('pass')
  if (!sized(false, true)) return
  expect((await run(system, 1000, 'truth')).observed.value).toBeGreaterThan(0.0005)
})

it.each([
  ['it takes five losses in a row', ofRequests('loss: 0.8%', standby('{ timeout: 5500ms }'))],
  ['an accrual detector has only a little jitter', ofRequests('latency: 1ms..3ms', standby('phi'))],
  ['losses are rare', ofTime('loss: 0.001%')],
])('passes if %s', async (_, system) => {
  expect(await verdictsOf(system)).toEqual(new Set(['pass']))
})
