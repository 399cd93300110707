import { describe, expect, it } from 'vitest'
import { printedBy, runOf } from '../support/request-runs.js'

describe('errors that are too rare for the rough trials of advice', () => {
  // With one retry 0.005² = 0.0025% of the requests fail, whatever the nodes and the check do.
  const erring = check => `horizon: 30d
trials: 100
nodes: { vm: { count: 4, mtbf: 30d, mttr: 30m } }
services:
  api:
    on: vm
    concurrency: 8
    errors: 0.5%
    balancer: { policy: round-robin, health-check: ${check} }
workload:
  users: { to: api, arrivals: 100/s, service: { exponential: 20ms }, timeout: 2s, retries: 1 }
expect: ['request-availability(users) >= 99.999%']`

  it('give no figure below that share to a change without retries', async () => {
    const text = erring('{ heartbeat: 10s, detector: { timeout: 30s } }')
    const { steps, alternatives } = (await runOf(text, '--seed 1')).expectations[0].advice
    const all = [...steps, ...alternatives]
    expect(all.map(({ instruction }) => instruction)).toContain('Retry the requests of users twice')
    expect(all.filter(one => !one.instruction.startsWith('Retry') && one.unavailability < 0.005 ** 2 / 2)).toEqual([])
  })

  it('still get their remedy where nothing else fails', async () => {
    const printed = await printedBy('run a.yaml --seed 7', erring('{ heartbeat: 500ms, detector: { timeout: 1.5s } }'))
    expect(printed).toContain('would help Retry the requests of users twice')
  })
})

describe('a latency that the service time alone misses', () => {
  it('is not blamed on crashes, and advice says what it does not try', async () => {
    // The p99 of an exponential time is ln 100 = 4.6 times its mean, so 576 ms. 24/s of 125 ms occupy 3 of 4 slots.
    const printed = await printedBy(
      'run a.yaml',
      `horizon: 30d
nodes: { vm: { mtbf: 90d, mttr: 30m } }
services: { search: { on: vm, concurrency: 4 } }
workload: { users: { to: search, arrivals: 24/s, service: { exponential: 125ms }, timeout: 10s } }
expect: ['latency(users, p99) <= 500ms', 'request-availability(users) >= 99%']`,
    )
    expect(printed).toMatch(/caused by slow answers; the busiest service is search, at 7[456]% failed by vm crashes/)
    expect(printed).toContain('the target may need shorter service times')
  })
})

describe('a lower limit on a latency', () => {
  it('is not missed by slow answers', async () => {
    const printed = await printedBy(
      'run a.yaml',
      `horizon: 10s
nodes: { vm: {} }
services: { search: { on: vm, concurrency: 4 } }
workload: { users: { to: search, arrivals: 24/s, service: 10ms } }
expect: ['latency(users, p50) >= 500ms']`,
    )
    expect(printed).toContain('FAIL')
    expect(printed).not.toContain('slow answers')
  })
})

describe('the causes of the failures of a sample', () => {
  it('are marked as rough where the verdict needed few requests', async () => {
    const printed = await printedBy(
      'run a.yaml',
      `horizon: 30d
nodes: { vm: { count: 4, mtbf: 30d, mttr: 30m } }
services:
  db: { availability: 99.99% }
  api: { on: vm, concurrency: 8, errors: 0.5%, calls: db, balancer: { health-check: haproxy } }
workload:
  users: { to: api, arrivals: 100/s, service: 20ms, timeout: 2s, retries: 1 }
expect: ['request-availability(users) >= 99.9%']`,
    )
    expect(printed).toContain('these shares are rough')
  })

  it.each([
    ['0.012%', true],
    ['0%', false],
  ])('with `errors: %s` beside a larger cause are marked: %s', async (errors, isMarked) => {
    const printed = await printedBy(
      'run a.yaml --traffic sampled',
      `horizon: 1y
nodes: { web: { count: 3, mtbf: 60d, mttr: 30m }, db: { mtbf: 60d, mttr: 40m } }
services:
  store: { on: db }
  shop: { on: web, concurrency: 20, errors: ${errors}, depends-on: store, balancer: { health-check: haproxy } }
workload: { users: { to: shop, arrivals: 50/s, service: 20ms, timeout: 1s } }
expect: ['request-availability(users) >= 99.5%']`,
    )
    expect(printed.includes('these shares are rough')).toBe(isMarked)
  })
})
