import { describe, expect, it } from 'vitest'
import { SECOND } from '../../../src/base/units/index.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { compile, startWorld } from '../../../src/simulate/cluster/index.js'
import { forecast } from '../../../src/simulate/study/index.js'
import { recordTraffic } from '../../../src/simulate/study/traffic-over-time/record.js'
import { costly } from '../../support/costly.js'
import { scenarioOf } from '../../support/durability.js'
import { blamedIn, codesOf, runOf } from '../../support/request-runs.js'
import { snapshotsHold } from '../cluster/support/leap-promises.js'
import { runText } from './support/run-text.js'

const SMALL = 'traffic: { sampled: { requests: 30000 } }'

const tiers = (faults: string, { arrivals = '50/s', horizon = '30d', traffic = SMALL } = {}) => `
horizon: ${horizon}
nodes: { web: {}, data: {} }
services:
  db: { on: data, concurrency: 50 }
  shop: { on: web, concurrency: 200, calls: [{ to: db, share: 20%, service: { constant: 1ms }, timeout: 100ms }] }
workload: { users: { to: shop, arrivals: ${arrivals}, service: 20ms, timeout: 200ms } }
faults: [${faults}]
${traffic}`

const usersIn = async (text: string) => (await runText(text, { trials: 1 })).workloads[0]

describe('sampled requests', () => {
  it('fail as a sum by hand says, and are charged to the fault', async () => {
    const users = await usersIn(tiers('{ at: 3d, for: 1h, crash: data }', { traffic: 'traffic: sampled' }))
    expect(users.requests / (50 * 30 * 86_400)).toBeCloseTo(1, 4)
    const { low, high } = users.unavailability
    // One in five of an hour's requests.
    expect([low < 0.2 / 720, high > 0.2 / 720, high / low < 1.5]).toEqual([true, true, true])
    expect(users.charges).toHaveLength(1)
  })

  it('are charged to each cause of an outage by its downtime, although few outages are simulated', async () => {
    const { workloads, services } = await runText(
      `horizon: 30d
zones: { a: { mtbf: 30d, mttr: 2h }, b: { mtbf: 30d, mttr: 2h } }
nodes: { lb: { in: a, mtbf: 20d, mttr: 1h }, web: { count: 2, spread: zones } }
services:
  edge: { on: lb }
  payments: { availability: 99.9% }
  shop: { on: web, concurrency: 50, depends-on: [edge, payments], balancer: { health-check: haproxy } }
workload: { users: { to: shop, arrivals: 50/s, service: 20ms, timeout: 1s } }
${SMALL}`,
      { trials: 20 },
    )
    const [{ charges, failed }] = workloads
    const { causes } = services.find(({ id }) => id === 'shop')
    const downtime = causes.reduce((all, one) => all + one.downtime, 0)
    expect(causes.length).toBeGreaterThanOrEqual(3)
    for (const cause of causes) {
      const { requests = 0 } = charges.find(({ id }) => id === cause.id) ?? {}
      expect(Math.abs(requests / failed - cause.downtime / downtime), cause.id).toBeLessThan(0.02)
    }
  })

  it('allow for the elections of a scripted restart, which differ between trials', async () => {
    const restart = traffic => `horizon: 480s
nodes: { db: { count: 3 }, store: { count: 3 }, disk: {} }
services: { db: { on: db, protocol: { consul-lock: { store: store, resource: disk, fencing: false, ttl: 15s } } } }
workload: { users: { to: db, arrivals: { regular: 2/s }, service: 5ms, timeout: 400ms } }
operations: { patch: { at: 30s, service: db, restart: { down: 15s } } }
traffic: ${traffic}`
    const failedIn = async (traffic, trials) =>
      (await runText(restart(traffic), { trials, seed: 'one fault' })).workloads[0].unavailability
    const [{ low, high }, { value }] = [await failedIn('sampled', 3), await failedIn('full', 30)]
    expect([low < value, value < high]).toEqual([true, true])
  })

  it('follow the load: an outage at the peak costs ten times as much', async () => {
    const arrivals = '{ flash: { rate: 10/s, peak: 100/s, at: 2d, for: 1d } }'
    const calm = await usersIn(tiers('{ at: 1d, for: 1h, crash: web }', { arrivals }))
    const peak = await usersIn(tiers('{ at: 60h, for: 1h, crash: web }', { arrivals }))
    expect(calm.failed / 36_000).toBeCloseTo(1, 2)
    expect(peak.failed / 360_000).toBeCloseTo(1, 2)
    expect(peak.requests / (86_400 * (29 * 10 + 100))).toBeCloseTo(1, 4)
  })

  it('allow for an overload that outlasts its trigger', async () => {
    const text = `horizon: 10d
nodes: { web: {}, data: {} }
services:
  db: { on: data, concurrency: 1, queue: 100 }
  shop: { on: web, concurrency: 500, calls: [{ to: db, service: 20ms, timeout: 500ms, retries: 2 }] }
workload: { users: { to: shop, arrivals: 20/s, timeout: 2s } }
faults: [{ at: 6d, for: 20s, slow: data, factor: 5 }]
${SMALL}
expect: [request-availability(users) >= 90%]`
    const { verdict, workloads } = await runText(text, { trials: 1 })
    expect(verdict).not.toBe('pass')
    expect(workloads[0].unavailability.value).toBeCloseTo(0.4, 1.5)
    expect(workloads[0].unavailability.low).toBeLessThan(0.1)
    expect(workloads[0].unrecovered.failing).toBeGreaterThan(0.9)
  })

  it('leave the outages of services as they are with every request', async () => {
    const text = traffic =>
      tiers('{ mtbf: 10m, for: 1m, kill-process: data }', { horizon: '1h', arrivals: '2/s', traffic })
    const [sampled, full] = [await runText(text(SMALL)), await runText(text('traffic: full'))]
    expect(sampled.services[0].outages.count).toBeGreaterThan(10)
    expect(sampled.services[0].unavailability).toEqual(full.services[0].unavailability)
  })

  it('do not pass a target that is stricter than the sample can show', async () => {
    const busy = tiers('').replace('concurrency: 200', 'concurrency: 3')
    const { expectations, workloads } = await runText(`${busy}\nexpect: [request-availability(users) >= 99.99999%]`)
    expect([workloads[0].failed, expectations[0].verdict]).toEqual([0, 'unknown'])
  })

  it('do not pass a target that a fault could break which no trial saw', async () => {
    const run = (faults: string) =>
      runText(`${tiers(faults)}\nexpect: [request-availability(users) >= 99.5%]`, { trials: 2 })
    expect((await run('')).verdict).toBe('pass')
    const { workloads, verdict } = await run('{ mtbf: 10y, for: 300d, crash: web }')
    expect([workloads[0].failed, verdict]).toEqual([0, 'unknown'])
  })

  it('never pass workers whose queue takes minutes to fill', async () => {
    // By the waiting time of M/M/2 at a load of 95%, 1.9% of these jobs are late.
    const text = `horizon: 30d
nodes: { web: {} }
services: { shop: { on: web, concurrency: 2, queue: 1000 } }
workload: { users: { to: shop, arrivals: 38/s, service: { exponential: 50ms }, timeout: 2s } }
traffic: { sampled: { requests: 30000 } }
expect: [request-availability(users) >= 99.9%]`
    for (const seed of ['0', '1', '2', '3']) expect((await runText(text, { seed })).verdict).not.toBe('pass')
  })

  it('are drawn around the worst fault', () => {
    const scenario = scenarioOf(tiers('{ at: 1d, for: 30s, crash: data }, { at: 2d, for: 30s, crash: web }'))
    const subject = { scenario, workloads: [{ name: 'users', id: 'users' }] }
    const request = { seed: '0', trial: 1, worstFor: 'users', omitted: 0, events: 1 }
    const { extent, from, to, series } = recordTraffic([subject], request)
    const [start, end] = [from, to].map(time => time / SECOND - 2 * 86_400)
    expect([extent, start < 0, end > 30]).toEqual(['episode', true, true])
    const failed = series[0].failed.reduce((sum, count) => sum + count)
    expect(Math.abs(failed - 1500)).toBeLessThan(4 * Math.sqrt(1500))
  })

  costly('have the same bytes with one worker and with two', async () => {
    const text = tiers('{ mtbf: 5d, for: { exponential: 10m }, crash: data }')
    const [one, two] = [await runText(text), await runText(text, { workers: 2 })]
    expect(JSON.stringify(two)).toBe(JSON.stringify(one))
  })

  costly('let a log that is called skip its quiet time, and continue from any snapshot', () => {
    const scenario = scenarioOf(`
horizon: 1h
nodes: { web: {}, data: { count: 3 } }
services:
  db: { on: data, protocol: raft }
  shop: { on: web, calls: [{ to: db, share: 10% }], balancer: { health-check: haproxy } }
workload: { users: { to: shop, arrivals: 30/s } }
faults: [{ at: 20m, for: 1s, crash-leader: db }]
${SMALL}`)
    const world = startWorld(compile(scenario), '0', 1)
    while (world.run(undefined, 2000) === 'events') world.check()
    expect(world.state.groups[0].leapt / scenario.horizon).toBeGreaterThan(0.9)
    expect(snapshotsHold(scenario, 'sampled', 1)).toBe(1)
  })
})

describe.each(['full', 'sampled'])('with %s traffic', traffic => {
  const calling = (service: string, more = '') => `horizon: 20m
nodes: { web: {}, pg: { count: 2 } }
services: { shop: { on: web, concurrency: 100, calls: [{ to: other, timeout: 300ms }] }, other: { ${service} } }
workload: { users: { to: shop, arrivals: 20/s } }
traffic: ${traffic}
${more}`

  it('requests that meet a failover are charged to it', async () => {
    const text = calling(
      'on: pg, concurrency: 20, standby: { promotion: 30s }',
      'faults: [{ at: 5m, for: 10m, crash: pg-1 }]',
    )
    expect(blamedIn(await runText(text, { trials: 2 }))).toEqual(['other/failover'])
  })

  it('a provider fails the share of its `errors`', async () => {
    const result = await runText(calling('availability: 99.999999%, errors: 2%'), { trials: 4 })
    expect(result.workloads[0].unavailability.value / 0.02).toBeCloseTo(1, 0.6)
    expect(blamedIn(result)).toEqual([expect.stringMatching(/^other\b.*errors/)])
  })
})

describe('a cache in a sample', () => {
  const cached = (database: string) => `horizon: 30d
nodes: { web: {}, redis: {}, pg: {} }
services:
  shop: { on: web, concurrency: 5000, calls: [{ to: cache, service: 0.3ms, timeout: 50ms, fallback: { to: db, service: 20ms, timeout: 300ms } }] }
  cache: { on: redis, concurrency: 50, cache: { entries: 2000 } }
  db: { on: pg, ${database} }
workload: { users: { to: shop, arrivals: 200/s, service: 1ms, timeout: 3s, keys: { zipf: { keys: 2000 } } } }
faults: [{ at: 10d, for: 10s, crash: redis }]
traffic: { sampled: { requests: 100000 } }
expect: [request-availability(users) >= 99.9%]`

  it('passes if the database bears its loss', async () => {
    expect((await runText(cached('concurrency: 50'), { trials: 2 })).verdict).toBe('pass')
  })

  it('keeps the target open if it cannot fill again', async () => {
    // Every answer of the database comes after its timeout, so no key is ever stored.
    const { verdict, workloads } = await runText(cached('concurrency: 1, queue: 200'), { trials: 2 })
    expect(verdict).not.toBe('pass')
    expect(workloads[0].unavailability.high).toBeGreaterThan(0.6)
  })
})

describe('the choice of the method', () => {
  const samples = (text: string, trials: number) => codesOf(forecast(scenarioOf(text), { trials })).includes('R446')
  const day = tiers('', { horizon: '1d', traffic: '' })

  it('goes by the events of the whole run', () => {
    expect([samples(day, 1), samples(day, 100)]).toEqual([false, true])
  })

  it('keeps every request if the file says so, or needs what a sample lacks', () => {
    expect(samples(`${day}traffic: full`, 100)).toBe(false)
    expect(samples(`${day}expect: [imbalance(shop) <= 2]`.replace('200, calls', '200, balancer: {}, calls'), 100)).toBe(
      false,
    )
  })

  it('keeps the figures of a balancer in a run that samples unasked', async () => {
    const { services, sampled } = await runOf(`horizon: 30d
trials: 20
nodes: { web: { count: 2, mtbf: 10d, mttr: 1h } }
services: { shop: { on: web, concurrency: 50, balancer: { health-check: haproxy } } }
workload: { users: { to: shop, arrivals: 100/s } }`)
    const sent = services[0].traffic.members.map(member => member.attempts / sampled.represented)
    for (const share of sent) expect(share).toBeCloseTo(0.5, 1)
    expect(services[0].health).toBeDefined()
  })

  it('refuses a closed loop with its reason', () => {
    const text = tiers('', { arrivals: '{ clients: { count: 5 } }', traffic: '' })
    const { problems } = loadScenario(`version: 1\nname: x\n${text}\n${SMALL}`, 'test.yaml')
    const errors = problems.filter(({ severity }) => severity === 'error')
    expect(errors.map(({ code }) => code)).toEqual(['S230'])
    expect(JSON.stringify(errors[0].message)).toContain('wait for answers')
  })
})
