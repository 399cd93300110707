import { describe, expect, it } from 'vitest'
import { SECOND } from '../../../src/base/units/index.js'
import { parseResult, writeResult } from '../../../src/results/json/index.js'
import { attemptsFigure } from '../../../src/results/report/html/traffic-attempts.js'
import { renderText } from '../../../src/results/report/index.js'
import { loadScenario, type Scenario, unsampled } from '../../../src/scenario/index.js'
import { compile, restoreWorld, runTrial, startWorld, summarise } from '../../../src/simulate/cluster/index.js'
import { runStudy, trafficOfRun } from '../../../src/simulate/study/index.js'
import { solveScenario } from '../../../src/solve/result/index.js'
import { costly } from '../../support/costly.js'

interface Parts {
  service?: string
  users?: string
  top?: string
  horizon?: string
  count?: number
}

const textOf = ({ service = '', users = '', top = '', horizon = '100s', count = 1 }: Parts) => `
version: 1
name: retries
horizon: ${horizon}
nodes: { api: { count: ${count} }, front: {} }
network: { default: { latency: 0s } }
workload:
  users: { ${users.includes('to:') ? '' : 'to: pay,'} ${users.includes('arrivals') ? '' : 'arrivals: { regular: 20/s },'} ${users} }
services:
  pay: { on: api, concurrency: 100, ${service} }
${top}`

const load = (parts: Parts) => loadScenario(textOf(parts), 'test.yaml')

function scenarioOf(parts: Parts): Scenario {
  const { scenario, problems } = load(parts)
  if (scenario === null) throw new Error(JSON.stringify(problems.map(({ message }) => message)))
  return scenario
}

const trialOf = (parts: Parts) => runTrial(compile(scenarioOf(parts)), 'retries', 1)
const usersOf = (parts: Parts) => trialOf(parts).workloads[0]
const studyOf = (parts: Parts) => runStudy({ ...scenarioOf(parts), trials: 3 }, { workers: 1, file: 'test.yaml' })

/** Within four standard deviations of a binomial count. */
const expectBinomial = (count: number, n: number, p: number) =>
  expect(Math.abs(count - n * p)).toBeLessThan(4 * Math.sqrt(n * p * (1 - p)))

const outage = 'faults: { restart: { at: 50s, for: 10s, kill-process: api } }'

describe('errors of members', () => {
  it.each([0, 1, 2])('fail p^(n+1) of the requests with %i retries', retries => {
    const { requests, failed, errors } = usersOf({ service: 'errors: 40%', users: `retries: ${retries}` })
    expectBinomial(failed, requests, 0.4 ** (retries + 1))
    expect(errors).toEqual([{ kind: 'error', count: failed }])
  })

  it('are charged to a member that has more than the others', async () => {
    const { workloads } = await studyOf({ count: 2, horizon: '10s', service: 'errors: { api: 10%, api-2: 90% }' })
    expect(workloads[0].charges!.map(({ label }) => label)).toEqual(['errors of pay on api-2', 'errors of pay'])
  })

  it('attract traffic under least connections', () => {
    const failed = (policy: string) =>
      usersOf({
        ...{ count: 3, horizon: '20s', users: 'arrivals: 50/s, service: 100ms' },
        service: `errors: { api-1: 100% }, balancer: { policy: ${policy} }`,
      }).failed / 1000
    expect(failed('round-robin')).toBeCloseTo(1 / 3, 1)
    expect(failed('least-connections')).toBeGreaterThan(0.5)
  })

  it.each([
    ['nginx', 1 / 3],
    ['{ nginx: { next-on: [error, timeout, 503] } }', 0],
    ['haproxy', 1 / 3],
    ['{ haproxy: { retry-on: [503], redispatch: 1 } }', 0],
    ['{ envoy: { policy: round-robin, outliers: { max-ejected: 50% } } }', 5 / 400],
  ])('are a 503 to %s', (policy, share) => {
    const service = `errors: { api-1: 100% }, balancer: { policy: ${policy} }`
    const { failed, requests } = usersOf({ count: 3, horizon: '20s', service })
    expect(failed / requests).toBeCloseTo(share, 2)
  })

  it('are drawn once for each attempt at a replicated log', () => {
    const service = 'errors: 40%, protocol: { raft: {} }'
    const { failed, requests } = usersOf({ count: 3, horizon: '30s', service, users: 'retries: 1, back-off: 100ms' })
    expectBinomial(failed, requests, 0.16)
  })
})

describe('a back-off', () => {
  // Attempts are refused at once, so a request fails if all its waits end within the 10 s.
  it.each([
    ['{ delay: 1s, factor: 2 }', 10 - 7],
    ['1s', 10 - 7],
    ['{ delay: 1s, factor: 1 }', 10 - 3],
    ['{ delay: 1s, max: 2s }', 10 - 5],
    ['1s, deadline: 5s', 10 - 3],
  ])('of %s fails the requests of %i s of an outage', (backOff, seconds) => {
    const { failed } = usersOf({ users: `retries: 3, back-off: ${backOff}`, top: outage })
    expect(Math.abs(failed - 20 * seconds)).toBeLessThanOrEqual(1)
  })

  // One wait W, uniform from (1 - jitter) × 16 s to 16 s, loses the requests of E max(0, 10 s - W).
  it.each([
    ['full', 10 ** 2 / 2 / 16],
    ['true', 10 ** 2 / 2 / 16],
    ['75%', 6 ** 2 / 2 / 12],
    ['equal', 2 ** 2 / 2 / 8],
  ])('with jitter %s loses what the integral says', (jitter, seconds) => {
    const users = `arrivals: { regular: 100/s }, retries: 1, back-off: { delay: 16s, jitter: ${jitter} }`
    const top = `warmup: 0s\n${outage.replace('50s', '1s')}`
    expectBinomial(usersOf({ users, top, horizon: '12s' }).failed, 1000, seconds / 10)
  })

  it('counts in the latency', () => {
    const { latency } = usersOf({ users: 'service: 0s, retries: 3, back-off: 1s', top: outage })
    expect(latency.max).toBe(7 * SECOND)
  })

  it('retries while the balancer has no member', () => {
    const service = 'balancer: { health-check: { heartbeat: 100ms, detector: { timeout: 300ms } } }'
    expect(usersOf({ service, users: 'retries: 4, back-off: 1s', top: outage }).failed).toBe(0)
  })

  it('holds a client of a closed loop', () => {
    const users = 'arrivals: { clients: { count: 2, think: 1s } }, retries: 2, back-off: 1s'
    expect(usersOf({ service: 'errors: 100%', users }).failed).toBe((2 * 100) / 4)
  })

  it('keeps the slot of a blocking caller', () => {
    const top = '  shop: { on: front, concurrency: 10, calls: [{ to: pay, retries: 1, back-off: 100ms }] }'
    const { services } = trialOf({ service: 'errors: 100%', users: 'to: shop, service: 0s', top })
    expect(services[1].attempts!.members[0].busy / (100 * SECOND)).toBeCloseTo(20 * 0.1, 2)
  })

  it('does not lose the failures that are open at the end', () => {
    const { failed, requests } = usersOf({ service: 'errors: 50%', users: 'retries: 1, back-off: 40s' })
    expectBinomial(failed, requests, 0.25)
  })

  it('keeps a target open that the waiting requests could miss', async () => {
    const top = 'expect: ["request-availability(users) >= 99%"]'
    const result = await studyOf({ service: 'errors: 20%', users: 'retries: 1, back-off: 1h', horizon: '30s', top })
    expect(result.workloads[0].failed).toBe(0)
    expect(result.expectations[0]).toMatchObject({ verdict: 'unknown', why: expect.stringContaining('still waited') })
  })
})

describe('a retry budget', () => {
  it('allows its share of the requests and its burst', () => {
    const { requests, retrying } = usersOf({ service: 'errors: 100%', users: 'retries: 3, retry-budget: 10%' })
    expect(Math.abs(retrying!.retries - (requests / 10 + 10))).toBeLessThanOrEqual(1)
  })

  it('denies nothing well below its share', () => {
    expect(usersOf({ service: 'errors: 2%', users: 'retries: 3, retry-budget: 10%' }).retrying!.denied).toBe(0)
  })

  it('is reported with the attempts, their cause and what availability leaves out', async () => {
    const top = 'expect: ["request-availability(users) >= 99%", "availability(pay) >= 99%"]'
    const users = 'retries: 1, retry-budget: { share: 10%, burst: 1 }'
    const result = await studyOf({ service: 'errors: 100%', users, horizon: '20s', top })
    expect(parseResult(writeResult(result))).toMatchObject({ ok: true })
    const text = renderText(result, { color: false })
    expect(text).toContain('1.10 attempts per request; the budget denied 360 retries in a trial')
    expect(text).toContain('errors of pay')
    expect(result.notes).toContainEqual(expect.objectContaining({ code: 'R460', severity: 'note' }))
  })
})

costly('continues from any snapshot to the same trial, with cancelled calls, pauses and crashes', () => {
  const retries = 'retries: 3, back-off: { delay: 100ms, jitter: full }, retry-budget: 50%, cancel: true'
  const plan = compile(
    scenarioOf({
      ...{ count: 3, horizon: '6s', service: 'errors: 40%, balancer: { policy: haproxy }' },
      users: `to: shop, arrivals: 30/s, timeout: 300ms, deadline: 1s, ${retries}`,
      top: `  log: { on: api, errors: 30%, protocol: { raft: {} } }
  shop: { on: front, concurrency: 50, calls: [[{ to: pay, ${retries} }, { to: log, ${retries} }]] }
faults:
  - { at: 1s, for: 1500ms, pause: front }
  - { at: 3s, for: 500ms, crash: front }
  - { at: 4s, for: 1s, kill-process: api }`,
    }),
  )
  let world = startWorld(plan, 'retries', 1)
  for (let at = plan.from; at < plan.to; at += SECOND / 2) {
    world.run(at)
    world.check()
    world = restoreWorld(plan, 'retries', JSON.parse(JSON.stringify(world.snapshot())))
  }
  world.run(plan.to)
  expect(summarise(world).workloads).toEqual(runTrial(plan, 'retries', 1).workloads)
})

it('draws a retry storm that outlasts its fault', async () => {
  const scenario = {
    ...scenarioOf({
      ...{ horizon: '20s', service: 'queue: 50', users: 'service: 40ms, timeout: 500ms, retries: 2' },
      top: 'faults: [{ at: 5s, for: 3s, slow: api, factor: 3 }]',
    }),
    trials: 1,
  }
  const one = { ...scenario, services: [{ ...scenario.services[0], concurrency: 1 }] }
  const result = await runStudy(one, { workers: 1, file: 'test.yaml' })
  const traffic = trafficOfRun(one, result)!
  expect(traffic.series[0].retrying!.begun.at(-2)).toBe(20)
  expect(JSON.stringify(attemptsFigure(traffic))).toContain('A retry storm outlasts the last fault by at least 12s')
  expect(renderText(result, { color: false })).toMatch(/2\.\d\d attempts per request/)
})

it('retries at a service of services, whose members answer with errors', () => {
  const top = '  west: { on: front, concurrency: 100, errors: 40% }\n  site: { of: [pay, west] }'
  const { failed, requests, retrying } = usersOf({ service: 'errors: 40%', users: 'to: site, retries: 1', top })
  expectBinomial(failed, requests, 0.16)
  expectBinomial(retrying!.retries, requests, 0.4)
})

it('does not sample a storm that retries of clients cause at a service behind calls', () => {
  const top = '  shop: { on: front, concurrency: 1000, calls: [{ to: pay, service: 800ms }] }'
  const refusals = (retries: string) =>
    unsampled(scenarioOf({ users: `to: shop, arrivals: 70/s, retries: 3, ${retries}`, top })).map(({ why }) => why)
  expect(refusals('back-off: 1s').join()).toContain('retries can keep pay overloaded')
  expect(refusals('retry-budget: 10%').join()).not.toContain('overloaded')
})

it('says that formulas do not check retries', () => {
  const scenario = scenarioOf({ service: 'errors: 1%', users: 'retries: 1, back-off: 1s' })
  const { notes } = solveScenario(scenario, { file: 'test.yaml', cutSets: null, reproduce: '' })
  expect(notes.map(({ code }) => code)).toEqual(expect.arrayContaining(['R460', 'R461']))
})

describe('bad input', () => {
  const sampled = 'traffic: sampled'
  it.each<[string, Parts]>([
    ['S262', { users: 'back-off: 1s' }],
    ['S262', { users: 'retry-budget: 10%' }],
    ['S262', { top: '  shop: { on: front, calls: [{ to: pay, back-off: 1s }] }' }],
    ['S107', { users: 'retries: 1, back-off: { delay: 1s, factor: 0.5 }' }],
    ['S263', { users: 'retries: 1, back-off: { delay: 1s, max: 500ms }' }],
    ['S106', { users: 'retries: 1, back-off: { delay: 1s, jitter: 120% }' }],
    ['S108', { users: 'retries: 1, back-off: { delay: 1s, jitter: ful }' }],
    ['S106', { users: 'retries: 1, retry-budget: 120%' }],
    ['S106', { service: 'errors: 120%' }],
    ['S216', { service: 'errors: { front: 10% }' }],
    ['S230', { users: 'retries: 20, back-off: 1s', top: sampled }],
    ['S230', { users: 'retries: 1, retry-budget: 0%', top: sampled }],
    ['S230', { users: 'arrivals: 70/s, service: 800ms, retries: 3, back-off: 1s', top: sampled }],
  ])('is refused with %s: %j', (code, parts) => {
    const errors = load(parts).problems.filter(({ severity }) => severity === 'error')
    expect(errors.map(error => error.code)).toEqual([code])
  })
})
