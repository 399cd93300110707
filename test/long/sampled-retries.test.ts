import { describe, expect, it } from 'vitest'
import { loadScenario } from '../../src/scenario/index.js'
import { runStudy } from '../../src/simulate/study/index.js'
import { sized } from '../support/effort.js'

const textOf = (service: string, users: string, more: string) => `
version: 1
name: sampled retries
horizon: 30m
trials: ${sized(3, 6)}
nodes: { web: { count: 3, mtbf: 5m, mttr: 10s } }
services: { shop: { on: web, concurrency: 10, queue: 20, ${service} }, ${more} }
workload: { users: { to: shop, arrivals: 20/s, service: 10ms, timeout: 200ms, ${users} } }`

/** With one seed, chance alone makes the two runs differ by up to 15%. */
const SEEDS = Array.from({ length: sized(3, 10) }, (_, i) => `${i + 1}`)

async function failedShare(text: string): Promise<number> {
  const { scenario } = loadScenario(text, 'test.yaml')
  let sum = 0
  for (const seed of SEEDS) sum += (await runStudy(scenario!, { workers: 1, seed })).workloads[0].unavailability.value
  return sum / SEEDS.length
}

// Both runs have the same faults, so they differ by less than their intervals suggest.
describe('sampled traffic gives the failed share of all requests', () => {
  it.each([
    ['errors of one member', 'errors: { web-2: 30% }, balancer: { policy: random }', 'retries: 1', ''],
    ['a back-off', 'balancer: { policy: random }', 'retries: 2, back-off: { delay: 2s, jitter: equal }', ''],
    ['a budget', 'errors: 5%', 'retries: 2, back-off: 100ms, retry-budget: { share: 10%, burst: 30 }', ''],
    [
      'calls',
      'calls: [{ to: pay, timeout: 50ms, retries: 2, back-off: 20ms, retry-budget: 20% }]',
      'retries: 1, back-off: 1s',
      'pay: { on: web, concurrency: 10, errors: 15% }',
    ],
  ])('with %s', { timeout: 120_000 }, async (_, service, users, more) => {
    const text = textOf(service, users, more)
    const full = await failedShare(text)
    const sampled = await failedShare(`${text}\ntraffic: { sampled: { precision: 5%, floor: 0.01% } }`)
    expect(Math.abs(sampled / full - 1)).toBeLessThan(0.15)
  })
})
