import { describe, expect, it } from 'vitest'
import { SECOND } from '../../../src/base/units/index.js'
import { loadScenario, samplesWindows } from '../../../src/scenario/index.js'
import { compile, runTrial } from '../../../src/simulate/cluster/index.js'
import { runStudy } from '../../../src/simulate/study/index.js'
import { recordTraffic } from '../../../src/simulate/study/traffic-over-time/record.js'
import { costly } from '../../support/costly.js'

const SMALL = 'traffic: { sampled: { requests: 10000 } }'
const loaded = (text: string) => loadScenario(`version: 1\nname: x\n${text}`, 'test.yaml')

function scenarioOf(text: string) {
  const { scenario, problems } = loaded(text)
  if (scenario === null) throw new Error(JSON.stringify(problems))
  return scenario
}

const tiers = (faults: string, { arrivals = '50/s' } = {}) => `
horizon: 30d
nodes: { web: {}, data: {} }
services:
  db: { on: data, concurrency: 50 }
  shop: { on: web, concurrency: 200, calls: [{ to: db, share: 20%, timeout: 100ms }] }
workload: { users: { to: shop, arrivals: ${arrivals}, service: 20ms, timeout: 200ms } }
faults: [${faults}]
${SMALL}`

const trialOf = (text: string) => runTrial(compile(scenarioOf(text)), 'windows', 1)
const study = (text: string, trials: number) => runStudy(scenarioOf(text), { workers: 1, file: 'test.yaml', trials })

describe('requests in windows', () => {
  it('fail as a sum by hand says, and are charged to the fault', () => {
    const [users, calls] = trialOf(tiers('{ at: 3d, for: 1h, crash: data }')).workloads
    const { simulated, changes } = users.sample!
    expect(users.requests / (50 * 30 * 86_400)).toBeCloseTo(1, 4)
    // One in five of an hour's requests. Two windows of 1,000 know that share to ± 9% at 95%.
    expect(Math.abs(users.failed / (0.2 * 50 * 3600) - 1)).toBeLessThan(0.15)
    expect(users.charges).toEqual([{ cause: 0, count: users.failed }])
    expect(users.latency.count).toBe(users.requests - users.failed)
    expect(calls.failed / calls.requests).toBeCloseTo(1 / 720, 3)
    expect(changes).toBe(3)
    expect(simulated).toBeLessThan(10_000)
  })

  costly('follow the load: an outage at the peak costs ten times as much', () => {
    const arrivals = '{ flash: { rate: 10/s, peak: 100/s, at: 2d, for: 1d } }'
    const [calm, peak] = ['1d', '60h'].map(
      at => trialOf(tiers(`{ at: ${at}, for: 1h, crash: web }`, { arrivals })).workloads[0],
    )
    expect(calm.failed / 36_000).toBeCloseTo(1, 2)
    expect(peak.failed / 360_000).toBeCloseTo(1, 2)
    expect(peak.requests / (86_400 * (29 * 10 + 100))).toBeCloseTo(1, 4)
  })

  costly('keep up an overload that outlasts its trigger', () => {
    const [users] = trialOf(`
horizon: 10d
nodes: { web: {}, data: {} }
services:
  db: { on: data, concurrency: 1, queue: 100 }
  shop: { on: web, concurrency: 500, calls: [{ to: db, service: 20ms, timeout: 500ms, retries: 2 }] }
workload: { users: { to: shop, arrivals: 20/s, timeout: 2s } }
faults: [{ at: 6d, for: 20s, slow: data, factor: 5 }]
${SMALL}`).workloads
    expect(users.failed / users.requests).toBeCloseTo(0.4, 2)
  })

  it('leave the outages of services as they are without requests', () => {
    const text = tiers('{ mtbf: 5d, for: 1h, kill-process: data }')
    const { services } = trialOf(text)
    const { workloads: _, traffic: __, ...rest } = scenarioOf(text)
    const plain = rest.services.map(({ calls: ___, ...service }) => ({ ...service, balancer: null }))
    const without = runTrial(compile({ ...rest, services: plain, workloads: [] }), 'windows', 1)
    expect(services[0].outages).toBeGreaterThan(1)
    expect(services).toEqual(without.services)
  })

  it('do not pass a target that is stricter than the sample can show', async () => {
    const { expectations, workloads } = await study(`${tiers('')}\nexpect: [request-availability(users) >= 99.999%]`, 2)
    expect(workloads[0].failed).toBe(0)
    expect(expectations[0].verdict).toBe('unknown')
  })

  it('do not pass a target that a fault could break which no trial saw', async () => {
    const text = (faults: string) => `${tiers(faults)}\nexpect: [request-availability(users) >= 99.5%]`
    expect((await study(text(''), 2)).verdict).toBe('pass')
    const { workloads, verdict } = await study(text('{ mtbf: 10y, for: 300d, crash: web }'), 2)
    expect([workloads[0].failed, verdict]).toEqual([0, 'unknown'])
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
})

describe('the choice of a method', () => {
  it('keeps configurations where they are enough', () => {
    expect(samplesWindows(scenarioOf(tiers('')))).toBe(true)
    expect(samplesWindows(scenarioOf(tiers('').replace(/, calls: .*]/, '')))).toBe(false)
  })

  it.each([
    ['a cache', tiers('').replace('concurrency: 50', 'cache: { entries: 9 }'), 'have a cache'],
    [
      'rare bursts',
      tiers('', { arrivals: '{ mmpp: [{ rate: 5/s, for: 1d }, { rate: 500/s, for: 1m }] }' }),
      'a phase of its arrivals',
    ],
    [
      'an autoscaler',
      `horizon: 1h
nodes: { worker: {} }
kubernetes: { deployments: { web: { on: worker, autoscaler: { max-replicas: 3 } } } }
services: { shop: { on: web } }
workload: { users: { to: shop, arrivals: 5/s } }
${SMALL}`,
      'autoscaler',
    ],
  ])('refuses %s with its reason', (_, text, reason) => {
    const errors = loaded(text).problems.filter(({ severity }) => severity === 'error')
    expect(errors.map(({ code }) => code)).toEqual(['S230'])
    expect(JSON.stringify(errors[0].message)).toContain(reason)
  })
})
