// Any failed attempt can start a collapse, and not only one with long work. Each system here misses its target by that.
import { describe, expect, it } from 'vitest'
import { loadScenario, runStudy } from '../../../src/index.js'
import { sized } from '../../support/effort.js'

const rarely = (usual, long, percent = 0.0002) =>
  `{ mixture: [{ weight: ${100 - percent}%, law: ${usual} }, { weight: ${percent}%, law: ${long} }] }`

const LOSS = 'default: { loss: 0.0002% }'
const LOSS_OF_CALLS = `${LOSS}, clients: { loss: 0% }`
const LATE = `default: { latency: ${rarely('1ms', '1500ms')} }`
const NGINX_ON_ERRORS = '{ nginx: { next-on: [error, timeout, 500, 503] } }'
const ENVOY = '{ envoy: { outliers: { max-ejected: 50% } } }'
const BY_SHARE = 'failure-percentage: true, failure-threshold: 4%, failure-hosts: 2'
const RETRYING = 'timeout: 1s, retries: 4, retry-budget: 30%'

/** By default, two members behind nginx are busy for 70% of the time. */
function systemOf({
  network = '',
  nodes = 'nodes: { app: { count: 2 }, other: { count: 1 } }',
  policy = 'nginx',
  api = '',
  queue = 1000,
  slots = 1,
  db = '',
  call = '',
  client = 'timeout: 1s',
  work = '14ms',
}) {
  const calls = call && `calling: asynchronous, calls: [{ to: db, service: 1ms, ${call} }]`
  const settings = [`on: app, queue: ${queue}, concurrency: ${slots}, balancer: { policy: ${policy} }`, api, calls]
  return `network: { ${network} }
${nodes}
services: { api: { ${settings.filter(Boolean).join(', ')} }, db: { on: other, concurrency: 100, ${db} } }
workload: { users: { to: api, arrivals: 100/s, service: ${work}, ${client} } }`
}

async function run(system, trials, seed, traffic = 'horizon: 2m\ntraffic: full') {
  const text = `version: 1\nname: x\ntrials: ${trials}\n${traffic}\n${systemOf(system)}\nexpect: ["request-availability(users) >= 99.95%"]`
  return (await runStudy(loadScenario(text, 'a.yaml').scenario, { workers: 1, seed })).expectations[0]
}

async function verdictsOf(system, trials = sized(3, 10), traffic?) {
  const all = new Set()
  for (let seed = 1; seed <= sized(1, 6); seed++) all.add((await run(system, trials, `${seed}`, traffic)).verdict)
  return all
}

describe('a target that a few trials seem to meet', () => {
  it.each([
    ['a lost message', { network: LOSS }],
    [
      'a lost message to a pod',
      {
        network: LOSS,
        nodes: 'nodes: { other: { count: 3 } }\nkubernetes: { deployments: { app: { on: other, replicas: 2 } } }',
      },
    ],
    ['a late message', { network: LATE }],
    [
      'a late connection',
      { network: `default: { latency: ${rarely('1ms', '60ms')} }`, policy: 'nginx, connect-timeout: 50ms' },
    ],
    ['an error', { policy: NGINX_ON_ERRORS, api: 'errors: 0.0004%' }],
    ['a full queue', { api: 'when-full: refuse', queue: 5, work: '11ms' }],
    [
      'a full queue among harmless errors',
      { api: 'when-full: refuse, errors: 0.1%', queue: 5, work: '11ms', client: RETRYING },
    ],
    ['a lost call', { network: LOSS_OF_CALLS, call: 'timeout: 5s' }],
    ['a lost call that ends in an error', { network: LOSS_OF_CALLS, policy: NGINX_ON_ERRORS, call: 'timeout: 100ms' }],
    ...[
      ['whose retry would come after the deadline', 'deadline: 120ms, back-off: 50ms'],
      ['whose retry has too little time', 'deadline: 100.5ms'],
    ].map(([which, limits]) => [
      `a lost call ${which}`,
      { network: LOSS_OF_CALLS, policy: NGINX_ON_ERRORS, call: `timeout: 100ms, retries: 1, ${limits}` },
    ]),
    [
      'an error that finds the budget of retries empty',
      {
        policy: NGINX_ON_ERRORS,
        db: 'errors: 0.1%',
        call: 'timeout: 5s, retries: 3, retry-budget: { share: 20%, burst: 1 }',
      },
    ],
    [
      'a breaker that opens by chance',
      {
        policy: NGINX_ON_ERRORS,
        db: 'errors: 0.2%',
        call: 'timeout: 5s, retries: 5, circuit-breaker: { failures: 100%, window: 2, open-for: 100ms, probes: 1 }',
      },
    ],
    ['an error of a called service', { policy: NGINX_ON_ERRORS, db: 'errors: 0.0004%', call: 'timeout: 5s' }],
    [
      'three lost messages',
      { network: 'default: { loss: 0.01% }', policy: '{ nginx: { servers: { app: { max-fails: 3 } } } }' },
    ],
    ['errors in a row at Envoy', { policy: ENVOY, api: 'errors: 8%', client: RETRYING }],
    ['errors in a row at Finagle', { policy: 'finagle', api: 'errors: 8%', client: RETRYING }],
    [
      'a low success rate at Finagle',
      {
        policy: '{ finagle: { accrual: success-rate, failures: 50, window: 3s } }',
        api: 'errors: 7%',
        client: 'timeout: 1s, retries: 6, retry-budget: 40%',
      },
    ],
    ['an error of the first request at Finagle', { policy: 'finagle', api: 'errors: 1%', client: RETRYING }],
    [
      'a share of errors at Envoy',
      {
        policy: `{ envoy: { outliers: { max-ejected: 50%, consecutive-5xx: 0, ${BY_SHARE} } } }`,
        api: 'errors: 2%',
        client: RETRYING,
      },
    ],
    [
      'a share of errors at gRPC',
      { policy: `{ grpc: { policy: round_robin, outliers: { ${BY_SHARE} } } }`, api: 'errors: 2%', client: RETRYING },
    ],
    [
      'lost connections in a row at HAProxy',
      {
        network: 'default: { loss: 0.1% }',
        policy: 'haproxy, health-check: { haproxy: { observe: layer4, error-limit: 2, on-error: mark-down, rise: 5 } }',
        client: RETRYING,
      },
    ],
    [
      'errors in a row at Linkerd',
      { policy: '{ linkerd: { breaker: { failures: 3, least: 10s } } }', api: 'errors: 1.5%', client: RETRYING },
    ],
    [
      'errors in a row at HAProxy',
      {
        policy: 'haproxy, health-check: { haproxy: { observe: layer7, error-limit: 3, on-error: mark-down, rise: 5 } }',
        api: 'errors: 1.5%',
        client: RETRYING,
      },
    ],
    [
      'an error that makes an outlier for gRPC',
      {
        nodes: 'nodes: { app: { count: 5 }, other: { count: 1 } }',
        policy: '{ grpc: { policy: round_robin, outliers: { success-rate: true } } }',
        api: 'errors: 0.0004%',
        work: '44ms',
      },
    ],
    [
      'errors in a row at the only member',
      {
        nodes: 'nodes: { app: {}, other: {} }',
        slots: 9,
        policy: '{ linkerd: { breaker: { failures: 3, least: 20s } } }',
        api: 'errors: 1.5%',
        client: RETRYING,
      },
    ],
    ['a message that holds up its link to Envoy', { network: LATE, policy: ENVOY }],
    [
      'a message that holds up clients with retries',
      { network: LATE, policy: 'round-robin', client: 'timeout: 1s, retries: 2' },
    ],
    [
      'long work at a primary with two standbys',
      {
        nodes: 'nodes: { app: { count: 3 }, other: {} }',
        policy: 'round-robin',
        api: 'standby: {}',
        client: 'timeout: 1s, retries: 2',
        work: rarely('6ms', '1500ms', 0.0004),
      },
    ],
    [
      'a message that opens a breaker',
      {
        network: `default: { latency: ${rarely('1ms', '1500ms', 0.00005)} }, clients: { latency: 1ms }`,
        policy: 'round-robin',
        work: '1ms',
        call: 'timeout: 500ms, circuit-breaker: { window: 1s, open-for: 20s }',
        client: 'timeout: 2s',
      },
    ],
    [
      'lost health checks',
      {
        network: 'default: { loss: 0.6% }',
        policy: 'round-robin, health-check: { aws-alb: { interval: 5s, timeout: 2s } }',
        client: RETRYING,
      },
    ],
    [
      'lost heartbeats',
      {
        network: 'default: { loss: 0.6% }',
        policy: 'round-robin, health-check: { heartbeat: 4s, detector: { timeout: 5s } }',
        client: RETRYING,
      },
    ],
  ])('does not pass if %s can start a collapse', async (_, system) => {
    expect(await verdictsOf(system)).not.toContain('pass')
    if (!sized(false, true)) return
    // Only a large run shows that the target is missed.
    expect((await run(system, 250, 'truth')).observed.value).toBeGreaterThan(0.0005)
  })

  it('does not pass in a sample either', async () => {
    const sample = 'horizon: 1h\ntraffic: { sampled: { requests: 20000 } }'
    expect(await verdictsOf({ network: LOSS }, 3, sample)).not.toContain('pass')
  })

  it.each([
    ['the other member keeps up', { network: LOSS, slots: 4 }],
    ['nginx ignores errors', { api: 'errors: 0.0004%' }],
    ['it takes five rare errors in a row', { policy: ENVOY, api: 'errors: 0.0004%' }],
    [
      'a retry makes up for a lost call',
      { network: LOSS_OF_CALLS, policy: NGINX_ON_ERRORS, call: 'timeout: 100ms, retries: 1' },
    ],
    [
      'that retry has time and a budget',
      {
        network: LOSS_OF_CALLS,
        policy: NGINX_ON_ERRORS,
        call: 'timeout: 100ms, retries: 1, back-off: 50ms, deadline: 200ms, retry-budget: 10%',
      },
    ],
    ['errors are far too rare for Finagle', { policy: 'finagle', api: 'errors: 0.001%' }],
    [
      'the call that fails is optional',
      { policy: NGINX_ON_ERRORS, db: 'errors: 0.0004%', call: 'timeout: 5s, optional: true' },
    ],
    ['only the links of other requests lose messages', { network: LOSS_OF_CALLS }],
    ['it takes three lost health checks', { network: LOSS, policy: 'haproxy, health-check: { haproxy: {} }' }],
  ])('passes if %s', async (_, system) => {
    expect(await verdictsOf(system, 10)).toEqual(new Set(['pass']))
  })
})
