import { expect, it } from 'vitest'
import { runText } from './support/run-text.js'

const sentinels = (latency: string, target: string): string => `horizon: 1y
network: { default: { latency: ${latency} } }
nodes: { redis: { count: 3, mtbf: 2y, mttr: 1h } }
services: { cache: { on: redis, protocol: { redis-sentinel: { down-after: 1s } } } }
expect: ["${target}"]`

// At 30 ms about 5% of the votes split, which gives 0.5 × 5% × 6 min = 9 s a year.
it.each(['downtime(cache) <= 7s', 'failover(cache, max) <= 1m'])(
  'trials without a split vote do not pass %s between sites',
  async target => {
    const { expectations, services } = await runText(sentinels('30ms', target), { trials: 40, seed: '19' })
    expect(services[0].outages.lengths!.max).toBeLessThan(10e6)
    expect(expectations[0]).toMatchObject({ verdict: 'unknown', why: expect.stringContaining('a split vote') })
  },
)

it('the same trials pass in one data centre', async () => {
  const { expectations } = await runText(sentinels('2ms', 'downtime(cache) <= 7s'), { trials: 40, seed: '19' })
  expect(expectations[0].verdict).toBe('pass')
})

it('a split vote is named where retries have hidden every failover so far', async () => {
  const text = `horizon: 60s
nodes: { redis: { count: 3 } }
services: { cache: { on: redis, protocol: { redis-sentinel: { down-after: 1s } } } }
workload: { users: { to: cache, arrivals: 5/s, retries: 5, back-off: 1s } }
faults: { f: { at: 10s, for: 50s, kill-process: redis-1 } }
expect: ["request-availability(users) >= 99.9%"]`
  const { expectations, workloads } = await runText(text, { trials: 3 })
  expect(workloads[0].failed).toBe(0)
  expect(expectations[0]).toMatchObject({ verdict: 'unknown', why: expect.stringContaining('a split vote') })
})
