// Cookies, the place of a retry, and the limits and statuses of proxies. The right figures follow from arithmetic or from recordings.

import { describe, expect, it } from 'vitest'
import { policies } from '../../../src/algorithms/balancers/index.js'
import { costly } from '../../support/costly.js'
import { codesOf, failedShareOf, printedBy, runOf, withFile } from '../../support/request-runs.js'

const failedInTrial = ({ workloads: [{ failed }], trials }) => failed / trials.done
const sharesOf = ({ services: [{ traffic }] }) => traffic.members.map(({ attempts }) => attempts / traffic.attempts)
const PRODUCTS = ['haproxy', 'nginx', 'envoy', 'grpc', 'finagle', 'linkerd']
const ALL = policies.map(({ description }) => description.name)
const QUICK_CHECK = 'health-check: { heartbeat: 100ms, detector: { missed: 2 } }'

const shop = (
  balancer,
  { users = '', more = '', service = '', horizon = '10s' } = {},
) => `horizon: ${horizon}\ntrials: 2
nodes: { web: { count: 3 } }
services: { api: { on: web, concurrency: 50, balancer: { ${balancer} }${service} } }
workload: { users: { to: api, arrivals: 150/s, service: 10ms${users} } }\n${more}`

describe('sticky sessions', () => {
  const outage = 'faults: { gone: { at: 0s, for: 2s, kill-process: web-1 } }'

  it.each([...ALL, 'nearest'])('under %s, a member that returns gets no user back', async policy => {
    const options = { users: ', keys: { uniform: 12 }', more: outage, horizon: '6s' }
    const result = await runOf(shop(`policy: ${policy}, sticky: true, ${QUICK_CHECK}`, options))
    // Its third of the users can reach it only in the 0.3 s before the check finds it, where HAProxy tries four times.
    expect(sharesOf(result)[0]).toBeLessThan(0.1)
  })

  // By default gRPC takes the first server.
  it.each(ALL.filter(name => name !== 'grpc'))('under %s, users begin on all members', async policy => {
    const result = await runOf(shop(`policy: ${policy}, sticky: true`, { horizon: '4s' }))
    for (const share of sharesOf(result)) expect(Math.abs(share - 1 / 3)).toBeLessThan(0.1)
  })

  it('begin spread by the weights', async () => {
    const result = await runOf(shop('policy: { round-robin: { servers: { web-1: { weight: 2 } } } }, sticky: true'))
    expect(sharesOf(result)[0]).toBeCloseTo(0.5, 1)
  })

  it('keep one user with one member, through all instances', async () => {
    const text = shop('sticky: true, instances: 20', { users: ', keys: { uniform: 1 }' })
    expect(sharesOf(await runOf(text.replace('trials: 2', 'trials: 1'))).sort()).toEqual([0, 0, 1])
  })

  it('give a member that returns its share of new visitors', async () => {
    const options = { users: ', keys: { sessions: { active: 12, requests: 5 } }', more: outage }
    expect(sharesOf(await runOf(shop(`sticky: true, ${QUICK_CHECK}`, options)))[0]).toBeCloseTo(0.8 / 3, 1)
  })

  it('send a third of the requests to a hung member, which least connections would avoid', async () => {
    const options = { users: ', timeout: 2s', more: 'faults: { hang: { at: 0s, for: 20s, hang-process: web-1 } }' }
    const [free, sticky] = await Promise.all(
      [false, true].map(value => runOf(shop(`policy: least-connections, sticky: ${value}`, options))),
    )
    expect(failedShareOf(free)).toBeLessThan(0.02)
    expect(failedShareOf(sticky)).toBeGreaterThan(0.26)
  })

  it.each([
    ['haproxy', 'drain', 1 / 3],
    ['haproxy', 'maintenance', 0],
    ['round-robin', 'drain', 0],
  ])('under %s, %s leaves a member the share %d', async (policy, order, share) => {
    const more = `operations: { away: { at: 0s, service: api, ${order}: web-1 } }`
    expect(sharesOf(await runOf(shop(`policy: ${policy}, sticky: true`, { more })))[0]).toBeCloseTo(share, 1)
  })

  it('lose only the open requests to a rolling restart with a drain', async () => {
    const more = 'operations: { deploy: { at: 1s, service: api, restart: { down: 1s } } }'
    expect(failedInTrial(await runOf(shop('policy: haproxy, sticky: true', { more })))).toBeLessThan(3)
  })

  it('divide the keys among the caches from the start', async () => {
    const options = { users: ', keys: { uniform: 300 }', service: ', cache: { entries: 100, miss: 100ms }' }
    expect((await runOf(shop('sticky: true', options))).workloads[0].latency.p99).toBeLessThan(20_000)
  })

  const monthly = (service = 'concurrency: 50', nodes = '') => `horizon: 30d\ntrials: 10\ntraffic: sampled
nodes: { web: { count: 3, mtbf: 2d, mttr: 1h }${nodes} }
services: { api: { on: [web${nodes && ', old'}], ${service}, balancer: { sticky: true, health-check: { heartbeat: 1s, detector: { timeout: 5s } } } } }
workload: { users: { to: api, arrivals: 30/s, service: 20ms } }`

  it('are sampled where every member is as good for a user', async () => {
    // A user's member fails every 49 hours, and is found after 4.5 s on average.
    const { value } = (await runOf(monthly())).workloads[0].unavailability
    expect(Math.abs(value / (4.5 / (49 * 3600)) - 1)).toBeLessThan(0.2)
  })

  it.each([
    ['db: {}', 'web: 5', true],
    ['db: { count: 2 }', 'web: 5', false],
    ['db: { count: 2 }', 'web: 99', true],
  ])('with calls to `%s` and the slots `%s`, are sampled: %s', async (db, slots, isSampled) => {
    const text = monthly(`concurrency: { ${slots} }, calls: [{ to: db, service: 5ms }]`)
      .replace('mttr: 1h }', `mttr: 1h }, ${db}`)
      .replace('services: {', 'services: { db: { on: db },')
    expect((await printedBy('validate a.yaml', text)).includes('S230')).toBe(!isSampled)
  })

  it.each([
    ['one member may not serve them all', monthly('concurrency: 1')],
    ['its members do not all fail at random and equally often', monthly(undefined, ', old: { mtbf: 1d, mttr: 1h }')],
    ['not only a health check moves them', monthly().replace('sticky: true', 'sticky: true, policy: nginx')],
  ])('are not sampled where %s', async (reason, text) => {
    expect(await printedBy('validate a.yaml', text)).toContain(reason)
  })

  it('pass no target that users could break once rare faults have moved them', async () => {
    const text = `horizon: 1m\ntrials: 5
nodes: { web: { count: 2, mtbf: 30d, mttr: 1s } }
services: { api: { on: web, balancer: { sticky: true, ${QUICK_CHECK} } } }
workload: { users: { to: api, arrivals: 120/s, service: 10ms } }
expect: [request-availability(users) >= 99%]`
    // After the first failure one member has all users for good, and 120% of its capacity.
    expect((await runOf(text)).expectations[0].verdict).toBe('unknown')
    expect((await runOf(text.replace('sticky: true', 'sticky: false'))).expectations[0].verdict).toBe('pass')
  })

  it.each([
    ['sticky: often', {}, 'often'],
    ['sticky: true', { users: ', connections: 5' }, 'has `connections`'],
    ['retry-elsewhere: true', { service: ', standby: {}' }, 'has one active member'],
    ['session-affinity: true', {}, '`sticky`'],
    ['policy: { haproxy: { total-maxconn: -1 } }', {}, 'total-maxconn'],
    ['policy: nginx', { service: ', error-status: 200' }, '400'],
    ['policy: nginx, retry-elsewhere: true', {}, 'has its own rule'],
  ])('%s gets a diagnostic with %j', async (balancer, options, words) => {
    expect(await printedBy('validate a.yaml', shop(balancer, options))).toContain(words)
  })
})

describe('the place of a retry', () => {
  const broken = { users: ', retries: 1', service: ', errors: { web-1: 100% }', horizon: '3s' }

  it.each([...ALL.filter(name => !PRODUCTS.includes(name)), 'nearest'])(
    'under %s, `retry-elsewhere` saves every request from one broken member',
    async policy => {
      expect(failedInTrial(await runOf(shop(`policy: ${policy}, retry-elsewhere: true`, broken)))).toBe(0)
    },
  )

  it.each([
    ['random', 1 / 9],
    ['weighted-random', 0],
    ['weighted-random, retry-elsewhere: false', 1 / 9],
    ['rendezvous', 1 / 3],
    ['round-robin, sticky: true', 1 / 3],
    ['round-robin, sticky: true, retry-elsewhere: true', 0],
  ])('under %s, the share %d fails', async (policy, share) => {
    expect(failedShareOf(await runOf(shop(`policy: ${policy}`, broken)))).toBeCloseTo(share, 1)
  })

  it.each([
    ['random,weighted-random', broken, true],
    ['random,nginx', broken, true],
    ['random,envoy', broken, false],
    ['random,ring', broken, false],
    ['random,weighted-random', { ...broken, service: '' }, false],
  ])('a comparison of %s with %j warns of different rules: %s', async (names, options, warns) => {
    const result = await withFile(shop('policy: random', options)).json(
      `compare a.yaml --balancers ${names} --trials 2`,
    )
    expect(codesOf(result).includes('R556')).toBe(warns)
  })
})

describe('proxies before a server that hangs for 20 s', () => {
  const hang = (policy, servers, users) => `horizon: 60s\ntrials: 2
nodes: { web: { count: ${servers} } }
services: { api: { on: web, concurrency: 1000, queue: 1000, balancer: { policy: ${policy} } } }
workload: { users: { to: api, arrivals: { regular: 20/s }, service: 20ms, deadline: 8s, ${users} } }
faults: { hang: { at: 5s, for: 20s, hang-process: web-1 } }`

  // HAProxy 2.6.12 with a listen queue that does not overflow, and nginx 1.22.1.
  it.each([
    ['{ haproxy: { total-maxconn: 50 } }', 3, 'timeout: 50s', 142],
    ['{ nginx: { stream: true } }', 2, 'timeout: 2s', 187],
  ])('%s loses the requests that were recorded', async (policy, servers, users, recorded) => {
    expect(Math.abs(failedInTrial(await runOf(hang(policy, servers, users))) / recorded - 1)).toBeLessThan(0.05)
  })

  it('frees a place when the client leaves, if that cancels the request', async () => {
    // The third of the requests of 12 s that waits for over 8 s is 80, and a few more wait for a place.
    const result = await runOf(hang('{ haproxy: { total-maxconn: 50 } }', 3, 'timeout: 50s, cancel: true'))
    expect(failedInTrial(result)).toBeLessThan(100)
  })

  costly('refuses a long backlog at once when no server is left', async () => {
    const text = `horizon: 12s\ntrials: 1
nodes: { web: {} }
services: { api: { on: web, balancer: { policy: { haproxy: { total-maxconn: 1 } }, health-check: { heartbeat: 1s, detector: { timeout: 5s } } } } }
workload: { users: { to: api, arrivals: 2000/s, service: 100us, timeout: 9s } }
faults: { hang: { at: 0s, for: 1m, hang-process: web } }`
    expect(failedShareOf(await runOf(text))).toBeGreaterThan(0.99)
  })
})

describe('a service that calls another', () => {
  const tiers = (front, users, back = '') => `horizon: 5s\ntrials: 1
nodes: { front: { count: 2 }, back: {} }
services:
  front: { on: front, concurrency: 99, calls: [{ to: back, timeout: 3s, service: 1s }], ${front} }
  back: { on: back, concurrency: 99${back} }
workload: { users: { to: front, arrivals: 10/s, service: 1ms, timeout: 5s${users} } }`

  it.each([
    ['', 503, true],
    ['', 502, false],
    [', error-status: 500', 503, false],
    [', error-status: 500', 500, true],
  ])('with "%s", a proxy that retries %i repeats a failed call: %s', async (status, retried, repeats) => {
    const front = `balancer: { policy: { haproxy: { retry-on: [${retried}] } } }${status}`
    const { services } = await runOf(tiers(front, '', ', errors: 100%'))
    expect(services[0].traffic.repeated > 0).toBe(repeats)
  })

  it('finishes its calls after the deadline of the client, unless that cancels', async () => {
    const lateCalls = async users => (await runOf(tiers('queue: 9', users))).services[1].traffic.members[0].failed
    expect(await lateCalls(', deadline: 500ms')).toBe(0)
    expect(await lateCalls(', deadline: 500ms, cancel: true')).toBeGreaterThan(25)
  })
})
