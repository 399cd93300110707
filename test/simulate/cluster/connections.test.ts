import { describe, expect, it } from 'vitest'
import { policies, policyNamed } from '../../../src/algorithms/balancers/index.js'
import { unsampled } from '../../../src/scenario/index.js'
import { causeOfRequest, compile, runTrial } from '../../../src/simulate/cluster/index.js'
import { scenarioOf } from '../../support/durability.js'
import { codesOf, interruptedTrial } from '../../support/studies.js'

const shop = ({
  balancer = 'round-robin',
  users = 'connections: 6',
  rest = '',
  web = '',
  service = '',
}) => `horizon: 30s
nodes: { web: { count: 3, ${web} } }
services: { shop: { on: web, balancer: ${balancer}, ${service} } }
workload: { users: { to: shop, arrivals: { regular: 4/s }, timeout: 100ms, ${users} } }
${rest}`

const trialOf = (text: string) => runTrial(compile(scenarioOf(text)), '0', 1)
const heldIn = (text: string) => trialOf(text).services[0].attempts.members.map(({ connections }) => connections)
const errorsIn = (text: string) => trialOf(text).workloads[0].errors

describe('the end of a connection', () => {
  it('comes at once with the exit of its process, and fails no request', () => {
    const text = shop({
      balancer: '{ policy: { haproxy: { redispatch: -1 } } }',
      rest: 'faults: [{ at: 5100ms, for: 10s, kill-process: web-3 }]',
    })
    expect(errorsIn(text)).toEqual([])
    expect(heldIn(text)).toEqual([3, 3, 0])
  })

  it('comes when a graceful shutdown begins', () => {
    const rest = 'faults: [{ at: 5100ms, for: 20s, stop-process: web-3 }]'
    const balancer = '{ policy: { haproxy: { redispatch: -1 } } }'
    expect(errorsIn(shop({ balancer, rest, web: 'process: { shutdown: 10s }' }))).toEqual([])
  })

  it('is a reset if its machine has booted since, which is charged to that crash', () => {
    // The six connections are used once in a minute, long after the crash.
    const text = shop({ rest: 'faults: { blip: { at: 0s, for: 1ms, crash: web-3 } }' })
      .replace('4/s', '6/m')
      .replace('30s', '3m')
    const plan = compile(scenarioOf(text))
    const { errors, charges } = runTrial(plan, '0', 1).workloads[0]
    expect(errors).toEqual([{ kind: 'reset', count: 2 }])
    expect(charges.map(({ cause }) => causeOfRequest(plan, cause).id)).toEqual(['blip'])
  })

  it('is not caused by the timeout of an attempt on the connection before it', () => {
    // Four attempts are under way when the first times out, and the second member is picked once.
    const text = shop({ users: 'connections: 1', rest: 'faults: [{ at: 5s, for: 1h, crash: web-1 }]' })
    expect(heldIn(text.replace('100ms', '900ms'))).toEqual([0, 1, 0])
  })

  it('does not come with an error that the member answers', () => {
    const [first, ...others] = trialOf(shop({ users: 'connections: 1', service: 'errors: 50%' })).services[0].attempts
      .members
    expect([first.sent, ...others.map(({ sent }) => sent)]).toEqual([120, 0, 0])
  })
})

it('requests that wait for a connection follow the balancer to its next server', () => {
  // The first server is silent when the only connection opens, and three more requests come before the next try.
  const balancer = '{ policy: { haproxy: { redispatch: -1 } }, connect-timeout: 900ms }'
  const text = shop({
    balancer,
    users: 'connections: 1',
    rest: 'faults: [{ at: 5100ms, for: 1h, kill-process: web-1 }, { at: 1s, for: 1h, crash: web-2 }]',
  })
  const { workloads, services } = trialOf(text.replace('100ms', '5s'))
  expect(workloads[0].failed).toBe(0)
  expect(services[0].attempts.repeated).toBe(4)
})

it('a balancer repeats no request that it has sent on an open connection', () => {
  const text = shop({ balancer: 'nginx', rest: 'faults: [{ at: 5100ms, for: 1h, crash: web-3 }]' })
  expect(errorsIn(text)).toEqual([{ kind: 'timeout', count: 2 }])
})

it('nginx gives a server its share again as soon as it has accepted a connection', () => {
  const rest = 'faults: [{ at: 1100ms, for: 3s, kill-process: web-3 }, { at: 20100ms, for: 1h, kill-process: web-1 }]'
  const [, second, third] = heldIn(shop({ balancer: 'nginx', users: 'connections: 18', rest }))
  expect(second + third).toBe(18)
  expect(third).toBeGreaterThan(2)
})

it('constant lifetimes begin staggered', () => {
  // In half a lifetime, half of the 100 connections leave the drained member. The standard deviation is 5.
  const rest = 'operations: [{ at: 0s, service: shop, drain: web-3 }]'
  const [, , left] = heldIn(shop({ users: 'connections: { count: 300, lifetime: 1m }', rest }).replace('4/s', '150/s'))
  expect(Math.abs(left - 53)).toBeLessThan(15)
})

const troubled = (policy: string) =>
  shop({
    balancer: `{ policy: ${policy}, health-check: { haproxy: { inter: 1s } }, connect-timeout: 50ms }`,
    users: 'retries: 1, connections: { count: 4, lifetime: { exponential: 3s } }',
    rest: 'faults: [{ at: 2s, for: 3s, crash: web-1 }, { at: 4s, for: 6s, kill-process: web }]',
  }).replace('30s', '20s')

it.each(['nearest', ...policies.map(({ description }) => description.name)])(
  '%s balances connections, or is refused',
  name => {
    if (name !== 'nearest' && policyNamed(name).traitsOf({ servers: [] }).obstacleToConnections !== null)
      return expect(codesOf(troubled(name))).toContain('S268')
    const { workloads, services } = trialOf(troubled(name))
    expect(workloads[0].failed).toBeGreaterThan(0)
    expect(workloads[0].failed).toBeLessThan(workloads[0].requests)
    expect(services[0].attempts.members.reduce((sum, { connections }) => sum + connections, 0)).toBe(4)
  },
)

it('a snapshot has the connections', () => {
  const scenario = scenarioOf(troubled('haproxy'))
  expect(interruptedTrial(scenario)).toEqual(runTrial(compile(scenario), scenario.seed, 1))
})

it.each([
  ['S267', shop({ users: 'connections: 6, hedge: 10ms' })],
  ['S267', shop({ service: 'standby: {}' })],
  ['S267', shop({ users: 'connections: { count: 6, lifetime: { pareto: { minimum: 1s, shape: 1 } } }' })],
  ['S268', shop({ balancer: '{ policy: { haproxy: { servers: { web: { maxconn: 5 } } } } }' })],
  ['S268', shop({ balancer: '{ policy: { envoy: { outliers: {} } } }' })],
  ['S230', shop({ rest: 'traffic: sampled' })],
])('is refused with %s', (code, text) => {
  expect(codesOf(text.replace('balancer: round-robin, standby', 'standby'))).toContain(code)
})

it('sampling declines connections', () => {
  expect(unsampled(scenarioOf(shop({})))).toEqual([{ of: 'users', why: expect.stringContaining('connections') }])
})

it('a member that refused a connection is not taken to hold it', () => {
  // While web-3 is dead it has the fewest connections, so it is tried first. Afterwards it must get its third again.
  const text = shop({
    balancer: '{ policy: { haproxy: { balance: leastconn, redispatch: 1 } } }',
    users: 'connections: { count: 6, lifetime: { constant: 4s } }',
    rest: 'faults: [{ at: 1s, for: 10s, kill-process: web-3 }]',
  })
  const attemptsUntil = horizon => trialOf(text.replace('30s', horizon)).services[0].attempts.members[2].sent
  expect(attemptsUntil('60s') - attemptsUntil('30s')).toBeGreaterThan(30)
})
