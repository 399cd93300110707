import { expect, it } from 'vitest'
import { countPeriodOf } from '../../../src/results/report/run/request-counts.js'
import { trafficFacts } from '../../../src/results/report/run/traffic-facts.js'
import { studyOf } from '../../support/studies.js'
import { runWithTraffic } from '../../support/traffic-over-time.js'

const shop = ({ web = '', policy = 'round-robin', users, target, trials = 4, horizon = '30s' }) => `horizon: ${horizon}
trials: ${trials}
nodes: { web: { count: 3, ${web} } }
services: { shop: { on: web, balancer: ${policy} } }
workload: { users: { to: shop, arrivals: 20/s, ${users} } }
expect: ['${target}']`

const verdictOf = async (keys): Promise<string> => (await studyOf(shop(keys))).verdict

it('the imbalance is that of the busiest member of each trial', async () => {
  // One connection is on one of three members, whichever that is.
  const { services, verdict } = await studyOf(
    shop({ policy: 'random', users: 'connections: 1', target: 'imbalance(shop) <= 2', trials: 12, horizon: '5s' }),
  )
  expect(services[0].traffic.members.filter(({ attempts }) => attempts > 0).length).toBeGreaterThan(1)
  expect(services[0].traffic.imbalance).toMatchObject({ work: expect.closeTo(3), attempts: expect.closeTo(3) })
  expect(verdict).toBe('fail')
})

it('trials whose few connections are even by luck prove no balance', async () => {
  const text = shop({ policy: 'random', users: 'connections: 2', target: 'imbalance(shop) <= 1.3', trials: 2 })
  const { services, verdict } = await studyOf(`${text.replace('count: 3', 'count: 2')}\nseed: 5`)
  expect(services[0].traffic.imbalance.interval.high).toBeLessThan(1.3)
  expect(verdict).toBe('unknown')
})

const RARELY = 'mtbf: 1y, mttr: 1m'
const FEW_FAIL = 'request-availability(users) >= 99%'

it.each([
  ['imbalance(shop) <= 1.4', 'service: 10ms'],
  // Three members are 53% busy, and two would be 80% busy. After the next fault, one may have more than it can do.
  [FEW_FAIL, 'service: 80ms'],
])('%s stays open where a rare fault would leave the connections uneven for good', async (target, work) => {
  const keys = { web: RARELY, target }
  expect(await verdictOf({ ...keys, users: `${work}, connections: 30` })).toBe('unknown')
  expect(await verdictOf({ ...keys, users: `${work}, connections: { count: 30, lifetime: 20s }` })).toBe('pass')
})

it('connections that stay fail no request of a service that one member can carry', async () => {
  expect(await verdictOf({ web: RARELY, target: FEW_FAIL, users: 'connections: 30' })).toBe('pass')
})

it('a short crash counts for all the connections that it leaves dead', async () => {
  // Each of three members leaves 700 connections dead every two hours, which is 1.5% of the requests.
  const keys = { web: 'mtbf: 2h, mttr: 1s', target: FEW_FAIL, trials: 2 }
  expect(await verdictOf({ ...keys, users: 'connections: 2100' })).toBe('unknown')
  expect(await verdictOf({ ...keys, users: 'connections: 30' })).toBe('pass')
})

it('few trials do not rule out that chance puts most connections on one member', async () => {
  // Five or six of six connections overload a member, which has the chance 5.3%.
  const keys = { users: 'service: 62ms, timeout: 3s, connections: 6', target: FEW_FAIL }
  const { workloads, verdict } = await studyOf(shop({ ...keys, policy: 'random' }))
  expect([workloads[0].failed, verdict]).toEqual([0, 'unknown'])
  expect(await verdictOf({ ...keys, policy: 'least-connections' })).toBe('pass')
})

it('a trial that is shorter than a lifetime does not show how uneven round robin becomes', async () => {
  const keys = { target: 'imbalance(shop) <= 1.2', users: 'connections: { count: 6, lifetime: { exponential: 1d } }' }
  expect(await verdictOf(keys)).toBe('unknown')
  expect(await verdictOf({ ...keys, policy: 'least-connections' })).toBe('pass')
})

it('a new pod that gets nothing is in the report and in the charts', async () => {
  const { result, traffic } = await runWithTraffic(`version: 1
name: Two pods become three
horizon: 20s
trials: 2
nodes: { worker: { count: 3 } }
kubernetes: { deployments: { web: { on: worker, replicas: 2, pre-stop: 5s } } }
services: { shop: { on: web } }
workload: { users: { to: shop, arrivals: 10/s, connections: 4 } }
operations: [{ at: 1s, scale: { web: 3 } }]`)
  expect(traffic.series[0].members.map(({ id }) => id)).toEqual(['web-1', 'web-2', 'web-3'])
  expect(trafficFacts(result.services[0], countPeriodOf(result))).toEqual(
    expect.arrayContaining([
      { label: 'imbalance', value: expect.stringMatching(/^1\.4\d/) },
      { label: 'connections', value: 'at the end: web-1 2 · web-2 2 · web-3 0' },
    ]),
  )
})
