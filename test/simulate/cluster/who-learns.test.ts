import { describe, expect, it } from 'vitest'
import { runStudy } from '../../../src/simulate/study/index.js'
import { between, figuresOf, scenarioFrom } from '../../support/scripted-figures.js'
import { codesOf, interruptedTrial } from '../../support/studies.js'
import { trialsOf } from '../../support/trials.js'

/** Each of three servers gets a third of ten requests a second, so 67 in the 20 s of a fault. */
const system = (balancer: string, clients: string, rest: string) => `horizon: 45s
trials: 4
nodes: { web: { count: 3, process: { shutdown: 1s } } }
services: { api: { on: web, concurrency: 100, balancer: ${balancer} } }
workload: { users: { to: api, arrivals: { regular: 10/s }, service: 20ms, ${clients} } }
${rest}`

const fault = (effect: string) => `faults: [{ at: 5s, for: 20s, ${effect} }]`
const HANG = fault('hang-process: web-1')
const deploy = (keys = '') => `operations: [{ at: 4s, service: api, restart: { down: 5s, pause: 6.7s${keys} } }]`
const checked = (keys = '') => `{ policy: haproxy, health-check: { haproxy: {}${keys} } }`
const held = (deadAfter: string, timeout = '1s') =>
  `timeout: ${timeout}, connections: { count: 12${deadAfter && `, dead-after: ${deadAfter}`} }`
const failed = (...parts: Parameters<typeof system>) => figuresOf(system(...parts)).failed

/** Why the target is inconclusive; empty if it is decided. */
async function whyOpen(body: string, target = 'request-availability(users) >= 97%') {
  const { expectations } = await runStudy(scenarioFrom(`${body}\nexpect: ['${target}']`), {
    workers: 1,
    file: 'x.yaml',
  })
  return expectations[0].withdrawn === undefined ? '' : expectations[0].why
}

describe('a gRPC channel', () => {
  const ROUND_ROBIN = '{ policy: { grpc: { policy: round_robin } } }'

  it.each(['grpc', ROUND_ROBIN])('avoids a process that has ended: %s', async balancer => {
    expect(failed(balancer, 'timeout: 1s', fault('kill-process: web-1'))).toBeLessThanOrEqual(1)
    expect(failed(balancer, 'timeout: 1s', deploy(', drain: false'))).toBeLessThanOrEqual(1)
    const busy = system(balancer, 'timeout: 1s', fault('kill-process: web-1')).replace('20ms', '500ms')
    expect(await whyOpen(busy)).not.toContain('R530')
  })

  it.each(['hang-process: web-1', 'crash: web-1', 'partition: [web-1]'])('does not notice %s', effect => {
    expect(failed(ROUND_ROBIN, 'timeout: 1s', fault(effect))).toSatisfy(between(62, 68))
  })
})

describe('a client that leaves', () => {
  it('is no failure of the server to a proxy, and a timeout of the proxy is one', () => {
    expect(failed('nginx', 'timeout: 60s, deadline: 1s', HANG)).toSatisfy(between(62, 68))
    expect(failed('nginx', 'timeout: 1s, deadline: 1s', HANG)).toBeLessThan(10)
  })

  it('is one to a policy in the client', () => {
    expect(failed('finagle', 'timeout: 60s, deadline: 1s', HANG)).toBe(failed('finagle', 'timeout: 1s', HANG))
  })
})

describe('dead-after', () => {
  const SILENCES = ['hang-process: web-1', 'pause: web-1', 'crash: web-1', 'partition: [web-1]']

  it.each(SILENCES)('`never` keeps the connections through %s', effect => {
    expect(failed(checked(), held('never'), fault(effect))).toSatisfy(between(62, 72))
  })

  // The check has taken the member out by then, so the connections open elsewhere.
  it.each(SILENCES)('12s fails the 40 requests of that time under %s', effect => {
    expect(failed(checked(), held('12s'), fault(effect))).toSatisfy(between(38, 43))
  })

  it('fails the requests in flight, which a patient client would have got', () => {
    expect(failed(checked(), held('never', '30s'), HANG)).toBe(0)
    expect(figuresOf(system(checked(), held('12s', '30s'), HANG))).toMatchObject({ failed: 40, errors: ['reset'] })
  })

  it('keeps the connections of a slow member, and of one that answers again in time', () => {
    expect(failed(checked(), held('2s'), fault('slow: web-1, factor: 100'))).toSatisfy(between(62, 68))
    expect(failed(checked(), held('21s', '30s'), HANG)).toBe(0)
  })

  it('`timeout` is the default', () => {
    expect(failed(checked(), held('timeout'), HANG)).toBe(failed(checked(), held(''), HANG))
  })

  it('survives snapshots', () => {
    const scenario = scenarioFrom(system(checked(), held('2s..12s', '5s'), HANG))
    expect(interruptedTrial(scenario, 97).workloads).toEqual(trialsOf(scenario, 1)[0].workloads)
  })
})

it('a check that only connects finds a killed process, and no hung one', () => {
  const only = checked(', connect-only: true')
  const kill = fault('kill-process: web-1')
  expect(failed(only, 'timeout: 1s', HANG)).toSatisfy(between(62, 68))
  expect(failed(only, 'timeout: 1s', kill)).toBe(failed(checked(), 'timeout: 1s', kill))
})

it('a restart without a drain fails the 20 requests of each absence', () => {
  expect(failed('round-robin', 'timeout: 1s', deploy(', drain: false'))).toSatisfy(between(58, 62))
  expect(failed('round-robin', 'timeout: 1s', deploy())).toBe(0)
})

it.each([
  ['S110', system(checked(', connect-only: true, work: 1ms'), 'timeout: 1s', HANG)],
  ['S359', system(checked(), 'timeout: 1s', deploy(', drain: false, endpoint-lag: 1s'))],
])('keys that contradict each other get %s', (code, body) => {
  expect(codesOf(body)).toContain(code)
})

describe('a default that can decide a target', () => {
  const CASES = [
    ['drain: false', 97, keys => system(checked(), 'timeout: 1s', deploy(keys)), [', drain: true', ', pre-stop: 0s']],
    ['`dead-after', 95, value => system('haproxy', held(value), HANG), ['timeout']],
    ['`connect-only', 90, keys => system(checked(keys), 'timeout: 1s', HANG), [', connect-only: false']],
  ]

  it.each(CASES)('is named by %s, until the file states it', async (key, percent, bodyWith, statements) => {
    const target = `request-availability(users) >= ${percent}%`
    expect(await whyOpen(bodyWith(''), target)).toContain(key)
    for (const stated of statements) expect(await whyOpen(bodyWith(stated), target)).toBe('')
  })

  it.each(CASES)('is not named where %s changes no verdict', async (_key, _percent, bodyWith) => {
    expect(await whyOpen(bodyWith(''), 'request-availability(users) >= 60%')).toBe('')
    expect(await whyOpen(bodyWith(''), 'availability(api) >= 60%')).toBe('')
  })

  it('is named for a called service', async () => {
    const front = 'services: { front: { on: web-3, calls: [{ to: api, service: 1ms }] }, '
    const body = system(checked(), 'timeout: 1s', deploy(', members: [web-1, web-2]'))
    expect(await whyOpen(body.replace('to: api', 'to: front').replace('services: { ', front))).toContain('`drain`')
  })
})
