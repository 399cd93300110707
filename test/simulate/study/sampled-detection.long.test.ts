import { expect, it } from 'vitest'
import { compile } from '../../../src/simulate/cluster/index.js'
import { scenarioOf } from '../../support/durability.js'
import { runText } from './support/run-text.js'

const system = (balancer, { horizon = '4h', failures = 'mtbf: 10m, mttr: { constant: 5m }', rate = 2 } = {}) => `
horizon: ${horizon}
nodes: { frail: { ${failures} }, web: { count: 2 } }
services: { shop: { on: [frail, web], balancer: { ${balancer} } } }
workload: { users: { to: shop, arrivals: ${rate}/s } }
traffic: { sampled: { requests: 20000, precision: 10%, floor: 0.1% } }`

// A member falls silent just after a check, and the last request to it times out a second after the detection.
it.each([
  ['haproxy', 3 * (2 + 2)],
  ['{ haproxy: { timeout: 200ms } }', 3 * (2 + 2)],
  ['{ haproxy: { spread: 50% } }', 3 * (3 + 2)],
  ['{ haproxy: { fastinter: 500ms, fall: 2 } }', 2 + 2 + 0.5 + 2],
  ['{ envoy: { interval: 5s, jitter: 2s, timeout: 3s, unhealthy-threshold: 4 } }', 4 * (5 + 2 + 3)],
  ['kubernetes', 3 * 10 + 1],
  ['aws-alb', 2 * 30 + 5],
])('health checks run beyond the slowest detection of %s, which takes %d s', (check, seconds) => {
  const { detections } = compile(scenarioOf(system(`health-check: ${check}`))).sampling
  expect(detections[0] / 1e6).toBeGreaterThan(seconds + 1)
})

/** Both runs have the same faults. At these low rates a dead member fails too few requests to prolong a simulation. */
async function againstFull(text) {
  const full = await runText(text, { trials: 2, traffic: 'full' })
  const { workloads, notes } = await runText(text, { trials: 2 })
  return { ratio: workloads[0].failed / full.workloads[0].failed, codes: notes.map(({ code }) => code) }
}

it('a sample has all failures until HAProxy marks a member down', async () => {
  const { ratio } = await againstFull(system('health-check: haproxy'))
  expect(Math.abs(ratio - 1)).toBeLessThan(0.2)
})

it('a detector in a sample has learnt from the earlier heartbeats', async () => {
  const check = 'health-check: { heartbeat: 10s, detector: { phi: { threshold: 8 } } }'
  const { ratio } = await againstFull(system(check, { horizon: '1d', failures: 'mtbf: 1h, mttr: 5m', rate: 1 }))
  expect(Math.abs(ratio - 1)).toBeLessThan(0.5)
})

it('a sample has the first ejections, and says that it forgets them', async () => {
  const { ratio, codes } = await againstFull(system('policy: { envoy: { outliers: { max-ejected: 100% } } }'))
  expect(ratio).toBeGreaterThan(0.9)
  expect(codes).toContain('R451')
})

async function verdictsOf(text, thresholds, metric = 'request-availability(users) >=') {
  const targets = JSON.stringify(thresholds.map(threshold => `${metric} ${threshold}`))
  const { expectations } = await runText(`${text}\nexpect: ${targets}`, { trials: 6 })
  return expectations.map(({ verdict, why }) => (/balancer of shop remembers/.test(why) ? 'forgotten' : verdict))
}

// About 1% of these requests fail.
it.each([
  ['', ['pass', 'forgotten', 'forgotten', 'fail']],
  [', max-ejection: 30s', ['pass', 'pass', 'fail', 'fail']],
])('a verdict on a sample allows for the longest ejection%s', async (limit, verdicts) => {
  const text = system(`policy: { envoy: { outliers: { max-ejected: 100%${limit} } } }`)
  expect(await verdictsOf(text, ['50%', '93%', '99.6%', '99.99%'])).toEqual(verdicts)
})

it.each([
  ['goodput(users) >=', [1, 1.85, 3], ['pass', 'forgotten', 'fail']],
  // No minute of the sample is that bad.
  ['good-minutes(users, 60%) >=', ['50%'], ['forgotten']],
])('a verdict on %s allows for the longest ejection', async (metric, thresholds, verdicts) => {
  const text = system('policy: { envoy: { outliers: { max-ejected: 100% } } }')
  expect(await verdictsOf(text, thresholds, metric)).toEqual(verdicts)
})

it('a target on months stays open although no month of the sample is broken', async () => {
  const policy = 'policy: { envoy: { outliers: { max-ejected: 100% } } }'
  const text = system(policy, { horizon: '31d', failures: 'mtbf: 2d, mttr: { constant: 5m }' })
  const targets = 'expect: [request-availability(users) >= 99%, months-broken(users) <= 90%]'
  const { verdict, observed, why } = (await runText(`${text}\n${targets}`, { trials: 2 })).expectations[1]
  expect([verdict, observed.value, why]).toEqual(['unknown', 0, expect.stringContaining('balancer of shop remembers')])
})

// About 1% of these requests wait a second for their retry.
it.each([
  ['p50', 'pass'],
  ['p95', 'forgotten'],
  ['p99.8', 'forgotten'],
  ['p99.99', 'fail'],
])('a latency at %s allows for the longest ejection although retries hide the failures', async (quantile, verdict) => {
  const text = system('policy: { envoy: { outliers: { max-ejected: 100% } } }').replace('2/s', '2/s, retries: 9')
  expect(await verdictsOf(text, ['500ms'], `latency(users, ${quantile}) <=`)).toEqual([verdict])
})

it.each([
  'policy: { envoy: { outliers: {} } }',
  'policy: { grpc: { outliers: { failure-percentage: true } } }',
  'health-check: { heartbeat: 10s, detector: { phi: { threshold: 8 } } }',
])('a sample with rare bursts and %s finds a missed target', async balancer => {
  const text = system(balancer).replace('2/s', '{ mmpp: [{ rate: 1/s, for: 30m }, { rate: 3/s, for: 1m }] }')
  expect(await verdictsOf(text, ['99.999%'])).toEqual(['fail'])
})
