import { expect, it } from 'vitest'
import { folder, server } from '../../support/comparing.js'

const output = async (yaml: string, command = 'run a.yaml') => (await folder({ 'a.yaml': yaml }).nines(command)).out

const balanced = (count: number) => `version: 1
name: Test
horizon: 20s
warmup: 20s
trials: 2
nodes: { web: { count: ${count} } }
services: { shop: { on: web, balancer: { policy: { envoy: { outliers: {} } } } } }
faults: { slow: { at: 1s, for: 15s, slow: web-1, factor: 1000 } }
workload: { users: { to: shop, arrivals: 50/s, service: 10ms, timeout: 200ms } }
`

it('counts the ejections of outlier detection', async () => {
  // An ejection lasts 30 seconds, so a trial has room for one.
  expect(await output(balanced(10))).toMatch(/outliers +shop ejects a member once a trial/)
  expect(await output(balanced(2))).toMatch(/outliers +shop ejected no member; does `max-ejected` allow one/)
})

it('states the steps of an autoscaler', async () => {
  const yaml = `version: 1
name: Test
horizon: 3m
trials: 2
nodes: { worker: { count: 2 } }
kubernetes: { deployments: { web: { on: worker, replicas: 1, autoscaler: { max-replicas: 2, target: 50% } } } }
services: { shop: { on: web } }
workload: { users: { to: shop, arrivals: 9/s, service: 100ms, timeout: 10s } }
`
  expect(await output(yaml)).toMatch(
    /autoscaler +shop scales up once and down 0 times a trial, between 1 and\s+2\s+pods/,
  )
})

it.each(['run', 'solve'])('%s advises in the metric of the target', async command => {
  const out = await output(server('expect: [downtime(shop) <= 1h]'), `${command} a.yaml`)
  expect(out).toMatch(/would help .*:\s+down\s+[\d.]+[smh][^%]*\sa\s+year\s+✓/)
})
