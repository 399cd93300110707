import { describe, expect, it } from 'vitest'
import { folder, server } from '../../support/comparing.js'

const withStore = (target: string) => `version: 1
name: Store
horizon: 1h
trials: 20
nodes: { web: {}, disk: { mtbf: 30m, mttr: { lognormal: { median: 1s, p99: 5m } } } }
services:
  front: { on: web, calls: [{ to: db, service: 1ms }] }
  search: { on: web, depends-on: { db: soft } }
  db: { on: disk }
workload: { users: { to: front, arrivals: { poisson: 0.01/s }, service: 2ms, timeout: 500ms } }
expect: [${target}]
`
const target = 'expect: [availability(shop) >= 99.9%]'
const { nines } = folder({
  'calls.yaml': withStore('request-availability(users) >= 80%'),
  'soft.yaml': withStore('degraded(search) <= 20%'),
  'apart.yaml': withStore('availability(search) >= 80%'),
  'unsure.yaml': server(target, 'mtbf: { uncertain: 30d..300d }, mttr: 1h'),
  'immortal.yaml': server(target, 'mtbf: { pareto: { minimum: 1d, shape: 1 } }, mttr: 1h').replace('steady', 'new'),
  'pods.yaml': `version: 1
name: Pods
horizon: 1d
trials: 2
nodes: { pool: { count: 3, mtbf: 10d, mttr: 1h } }
kubernetes: { deployments: { api: { on: pool, replicas: 2 } } }
services: { shop: { on: api } }
${target}
`,
})

describe('the first screen', () => {
  it.each([
    ['a lifetime that counts as never ending', 'solve immortal.yaml', 'R424'],
    ['the middle of an uncertain range', 'compare unsure.yaml --vary nodes.web.mttr=1h,2h', 'R430'],
  ])('tells of %s', async (_, command, code) => {
    expect((await nines(command)).out).toContain(`[${code}]`)
  })

  it.each([
    ['a heavy tail in a service that is called', 'calls.yaml', 'R401'],
    ['rough bounds', 'pods.yaml', 'R441'],
  ])('leaves %s to the details, because the verdict allows for it', async (_, file, code) => {
    expect((await nines(`run ${file}`)).out).not.toContain(`[${code}]`)
    expect((await nines(`run ${file} --details`)).out).toContain(`[${code}]`)
  })

  it.each(['calls.yaml', 'soft.yaml'])('of %s has a heavy tail of another service in its interval', async file => {
    const [{ observed }] = JSON.parse((await nines(`run ${file} --format json`)).out).expectations
    expect(observed.method).toContain('longer waits')
  })

  it('leaves out a warning that concerns no target', async () => {
    expect((await nines('run apart.yaml')).out).not.toContain('[R401]')
    expect((await nines('run apart.yaml --details')).out).toContain('[R401]')
  })
})
