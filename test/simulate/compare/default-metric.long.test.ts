import { describe, expect, it } from 'vitest'
import { folder } from '../../support/comparing.js'
import { costly } from '../../support/costly.js'

const balanced = `version: 1
name: One slow server
horizon: 4s
trials: 20
nodes: { web: { count: 2 }, old: { speed: 0.25 } }
services: { shop: { on: [web, old], queue: 100, balancer: { policy: round-robin } } }
workload: { users: { to: shop, arrivals: 60/s, service: { exponential: 10ms }, timeout: 10s, retries: 0 } }
`
const FAILING = '--vary nodes.web.mtbf=1d --vary nodes.web.mttr=1h'
const layered = `version: 1
name: Layers
horizon: 1y
start: steady
nodes: { db: { count: 1, mtbf: 60d, mttr: 1h }, web: { mtbf: 30d, mttr: 1h }, wiki: { mtbf: 9d, mttr: 1h } }
services:
  store: { on: db }
  pages: { on: wiki }
  shop: { on: web, depends-on: store }
`
const calling = `version: 1
name: Calls
horizon: 4s
nodes: { db: { count: 1 }, web: { count: 1, mtbf: 90d, mttr: 1h } }
services:
  store: { on: db }
  shop: { on: web, calls: { to: store, service: 1ms } }
workload: { users: { to: shop, arrivals: 60/s, service: 1ms } }
`
const { json } = folder({
  'a.yaml': balanced,
  'b.yaml': layered,
  'c.yaml': calling,
  'd.yaml': balanced.replace('60/s', '290/s').replace('10ms', '1ms'),
})
const metricOf = async (line: string) => (await json(`compare ${line} --max-trials 2`)).by.text
const POLICIES = 'a.yaml --vary policy=round-robin,least-connections'
const promising = (...texts: string[]) => `--vary 'expect=[${texts.map(text => `"${text}"`)}]'`

describe('without --by', () => {
  it('balancers are ranked by latency where no request fails', async () => {
    expect(await json(`compare ${POLICIES}`)).toMatchObject({
      by: { text: 'latency(users, p99)' },
      best: 'least-connections',
      tied: [],
    })
  })

  it('failed requests decide where the fastest variant has more of them', async () => {
    // A short queue at the slow server turns away the 0.5% of requests that would wait longest.
    const result = await json('compare a.yaml --vary queue=4,100 --vary arrivals=40/s --vary horizon=20s --trials 20')
    expect(result).toMatchObject({ by: { text: 'request-availability(users)' }, best: 'queue=100', tied: [] })
  })

  it('failed requests decide where every p99 is infinite', async () => {
    const { by, best } = await json('compare a.yaml --vary timeout=10ms,30ms')
    expect([by.text, best]).toEqual(['request-availability(users)', 'timeout=30ms'])
  })

  it.each([
    'a.yaml --vary retries=0,2',
    'a.yaml --vary speed=0.25,1',
    'a.yaml --vary arrivals=10/s,20/s',
    `a.yaml --vary 'services.shop.balancer.policy={ haproxy: { balance: roundrobin } },{ haproxy: { balance: leastconn } }'`,
    `${POLICIES} --with count=2,3`,
    `${POLICIES} ${promising('availability(shop) >= 99%')}`,
    'c.yaml --vary db.count=1,2',
    // Nothing fails there, so more nodes change only the requests.
    'a.yaml --vary count=2,3',
  ])('requests decide for %s', async line => {
    expect(await metricOf(line)).toContain('(users')
  })

  it.each([
    [`${POLICIES} ${promising('availability(shop) >= 99%', 'goodput(users) >= 1')}`, 'goodput(users)'],
    [`${POLICIES} ${promising('latency(users, p50) <= 1s')} --target 1s`, 'latency(users, p50)'],
    [
      `${POLICIES} --vary 'services.blog={ on: web }' --vary 'workload.readers={ to: blog, arrivals: 1/s }' ${promising('goodput(readers) >= 1', 'goodput(users) >= 1')}`,
      'goodput(users)',
    ],
    [`${POLICIES} --target 99%`, 'request-availability(users)'],
    [`${POLICIES} --matters 1m/month`, 'availability(shop)'],
    [`${POLICIES} ${promising('downtime(shop) <= 1h')} --target 1h`, 'downtime(shop)'],
    [`${POLICIES} --time-only`, 'availability(shop)'],
    [`${POLICIES} --save-baseline old.json`, 'availability(shop)'],
    [`a.yaml --vary count=2,3 ${FAILING}`, 'availability(shop)'],
    [`a.yaml --vary count=2,3 ${FAILING} --vary 'services.shop.balancer.policy={ haproxy: {} }'`, 'availability(shop)'],
    ['b.yaml --vary db.count=1,2', 'availability(shop)'],
    ['b.yaml --vary web.mttr=1h,2h', 'availability(shop)'],
    ['b.yaml --vary wiki.mttr=1h,2h', 'availability(pages)'],
    ['b.yaml --vary db.count=1,2 --service store', 'availability(store)'],
    [`b.yaml --vary db.count=1,2 ${promising('downtime(store) <= 1h')}`, 'downtime(store)'],
    [`b.yaml --vary db.count=1,2 ${promising('downtime(store) <= 1h', 'downtime(shop) <= 1h')}`, 'downtime(shop)'],
    ['c.yaml --vary web.count=1,2', 'availability(shop)'],
    ['c.yaml --vary db.count=1,2 --vary nodes.db.mtbf=1d --vary nodes.db.mttr=1h', 'availability(shop)'],
  ])('%s is decided by %s', async (line, metric) => {
    expect(await metricOf(line)).toBe(metric)
  })

  costly.each([
    ['b.yaml --vary db.mttr=1h..2h', 'availability(shop)'],
    ['a.yaml --vary timeout=10ms..50ms --trials 2', 'request-availability(users)'],
    ['d.yaml --vary speed=1..2 --trials 2', 'latency(users, p99)'],
  ])('--what-matters of %s is about %s', async (line, metric) => {
    expect((await json(`compare ${line} --what-matters --points 20`)).by.text).toBe(metric)
  })
})
