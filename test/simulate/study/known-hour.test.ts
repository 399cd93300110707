import { beforeAll, describe, expect, it } from 'vitest'
import type { RunResult } from '../../../src/results/index.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { runStudy } from '../../../src/simulate/study/index.js'

// Four hours with a request a second and one crash of ten minutes: every count can be worked out by hand.
const text = `
version: 1
name: a known hour
horizon: 1h
trials: 4
network: { default: { latency: 5ms } }
nodes: { web: { count: 2 } }
services:
  shop: { on: web, balancer: { policy: round-robin } }
  store: { on: web, concurrency: 2, balancer: { policy: round-robin } }
workload:
  hasty: { to: shop, arrivals: { regular: 1/s }, service: 10ms, timeout: 300ms }
  patient: { to: store, arrivals: { regular: 1/s }, service: 10ms, timeout: 300ms, retries: 1 }
faults: { crash: { at: 20m, for: 10m, crash: [web-2] } }
`

let result: RunResult
beforeAll(async () => {
  const { scenario, problems } = loadScenario(text, 'x.yaml')
  if (scenario === null) throw new Error(JSON.stringify(problems))
  result = await runStudy(scenario, { workers: 1, file: 'x.yaml' })
})

describe('requests of a known hour', () => {
  it('fail at every other turn while one of two members is down', () => {
    const [{ requests, failed, errors, charges, unavailability, latency }] = result.workloads
    expect({ requests, failed, errors }).toEqual({
      requests: 4 * 3600,
      failed: 4 * 300,
      errors: [{ kind: 'timeout', count: 4 * 300 }],
    })
    expect(unavailability.value).toBeCloseTo(300 / 3600, 12)
    expect(charges).toEqual([{ id: 'crash', label: 'crash', requests: 4 * 300 }])
    // 5 ms there, 10 ms of work, 5 ms back.
    expect([latency?.count, latency?.min, latency?.max]).toEqual([4 * 3300, 20_000, 20_000])
  })

  it('all succeed with one retry, which takes a time-out longer', () => {
    const [, { requests, failed, latency, charges, goodput }] = result.workloads
    expect([requests, failed, charges]).toEqual([4 * 3600, 0, []])
    expect([latency?.min, latency?.max]).toEqual([20_000, 320_000])
    expect(goodput?.value).toBeCloseTo(1, 12)
    // The first request after the crash goes to web-1. Each of the other 599 finds web-2 first, because the retry before it went to web-1.
    expect(latency?.mean).toBeCloseTo(20_000 + (300_000 * 599) / 3600, 3)
    expect(result.services[1].traffic?.members.map(m => [m.id, m.attempts, m.failed])).toEqual([
      ['web-1', 4 * (1500 + 600), 0],
      ['web-2', 4 * (1500 + 599), 4 * 599],
    ])
  })

  it('keep the members busy for their work', () => {
    const { traffic } = result.services[0]
    expect(traffic).toMatchObject({ attempts: 4 * 3600, refused: 0, repeated: 0, waits: null })
    expect(traffic?.members.map(m => [m.id, m.attempts, m.failed, m.utilization])).toEqual([
      ['web-1', 4 * 1800, 0, expect.closeTo((1800 * 0.01) / 3600, 12)],
      ['web-2', 4 * 1800, 4 * 300, expect.closeTo((1500 * 0.01) / 3600, 12)],
    ])
    // A member that could do two requests at once is half as busy with the same work.
    expect(result.services[1].traffic?.members[0].utilization).toBeCloseTo((2100 * 0.01) / 3600 / 2, 12)
    // The busiest member worked 18 s where the mean is 16.5 s.
    expect(traffic?.imbalance.attempts).toBe(1)
    expect(traffic?.imbalance.work).toBeCloseTo(18 / 16.5, 12)
  })
})
