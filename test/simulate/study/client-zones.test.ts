import { describe, expect, it } from 'vitest'
import { codesOf, studyOf } from '../../support/studies.js'

const ZONES = `horizon: 10s
trials: 1
zones: { a: {}, b: {} }
network: { within-zone: { latency: 0.2ms }, between-zones: { latency: 10ms } }
`
const load = (to: string, zone: string, rate = 20) =>
  `${zone}: { to: ${to}, in: ${zone}, arrivals: ${rate}/s, service: 1ms }`
const shop = (policy: string, loads = `${load('shop', 'a')}, ${load('shop', 'b')}`, count = 6) => `${ZONES}
nodes: { web: { count: ${count}, spread: zones } }
services: { shop: { on: web, balancer: { policy: ${policy} } } }
workload: { ${loads} }`
const CROSSING = 20_000

describe.each(['zone-aware', '{ envoy: { zone-aware: {} } }'])('%s without settings', policy => {
  it('keeps the requests of each workload in its zone', async () => {
    const { workloads } = await studyOf(shop(policy))
    for (const { latency } of workloads) expect(latency.max).toBeLessThan(CROSSING)
    expect(codesOf(shop(policy))).toEqual([])
  })

  it('sends away what the zone cannot carry, so that the load is even', async () => {
    const { services } = await studyOf(shop(policy, `${load('shop', 'a', 180)}, ${load('shop', 'b')}`))
    // Without that, half of the members would get 1.8 times the mean.
    expect(services[0].traffic.imbalance.attempts).toBeLessThan(1.2)
  })

  it('keeps calls in the zone of the calling node, also between pods', async () => {
    const { calls } = await studyOf(`${ZONES}
nodes: { host: { count: 6, spread: zones } }
kubernetes: { deployments: { web: { on: host, replicas: 6 }, api: { on: host, replicas: 6 } } }
services:
  front: { on: web, calls: [{ to: shop, service: 1ms }] }
  shop: { on: api, balancer: { policy: ${policy} } }
workload: { users: { to: front, arrivals: 20/s, service: 1ms } }`)
    expect(calls[0].latency.max).toBeLessThan(CROSSING)
  })

  it('warns of clients without a zone, and runs', async () => {
    const text = shop(policy, 'users: { to: shop, arrivals: 20/s }')
    expect(codesOf(text)).toEqual(['S395'])
    expect((await studyOf(text)).workloads[0].failed).toBe(0)
  })
})

it('keeps to a zone that is written', async () => {
  const { workloads } = await studyOf(shop('{ zone-aware: { here: a, clients-here: 0.5 } }'))
  expect(workloads.map(({ latency }) => latency.p50 > CROSSING)).toEqual([false, true])
})

it('warns where Envoy ignores zones', () => {
  const envoy = '{ envoy: { zone-aware: {} } }'
  expect(codesOf(shop(envoy, undefined, 4))).toEqual(['S395'])
  expect(codesOf(shop(envoy, load('shop', 'a')))).toEqual(['S395'])
})
