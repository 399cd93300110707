import { describe, expect, it } from 'vitest'
import { folder } from '../../support/comparing.js'

const shop = ({ retries = 1, promotion = '20s', work = '20ms' } = {}) => `version: 1
name: Shop
horizon: 30d
trials: 20
traffic: sampled
nodes: { web: { count: 2, mtbf: 5d, mttr: 10m }, pg: { count: 2, mtbf: 5d, mttr: 10m } }
services:
  shop:
    on: web
    concurrency: 20
    queue: 20
    balancer: { health-check: { haproxy: { inter: 10s }, connect-only: false } }
    calls: [{ to: db, timeout: 200ms }]
  db: { on: pg, concurrency: 50, standby: { detector: { timeout: 5s }, promotion: ${promotion} } }
workload: { users: { to: shop, arrivals: 5/s, service: { exponential: ${work} }, timeout: 1s, retries: ${retries} } }
expect: ['request-availability(users) >= 99%', 'latency(users, p90) <= 1s']
`

describe('a baseline with sampled requests', async () => {
  const { nines, json, files } = folder({ 'a.yaml': shop() })
  await nines('compare a.yaml --save-baseline old.json')

  async function judge(change, limit: string) {
    files['b.yaml'] = shop(change)
    return (await json(`compare b.yaml --baseline old.json --expect 'difference${limit}'`)).expectations[0]
  }

  // The leader fails once in five days, so each further second of its promotion fails 1 / 432,000 of the requests.
  it.each([
    ['0.0025%', 'fail'],
    ['0.01%', 'pass'],
  ])('holds 20s more of promotion, which fail 46 in a million, to a limit of %s', async (limit, expected) => {
    const { verdict, observed } = await judge({ promotion: '40s' }, `(request-availability(users)) >= -${limit}`)
    expect(verdict).toBe(expected)
    expect(observed.low).toBeLessThan(20 / 432_000)
    expect(observed.high).toBeGreaterThan(20 / 432_000)
  })

  // Each of two servers fails once in five days, and gets half of the requests for about 25 s: 0.006%.
  it('stops the removal of a retry, which changes no trial', async () => {
    expect((await judge({ retries: 0 }, '(request-availability(users)) >= -0.002%')).verdict).toBe('fail')
  })

  // The p90 of an exponential distribution is ln 10 times its mean, so it rises by 23 ms.
  it.each([
    ['15ms', 'fail'],
    ['35ms', 'pass'],
  ])('holds 10ms more work to a p90 that may rise by %s', async (limit, expected) => {
    expect((await judge({ work: '30ms' }, `(latency(users, p90)) <= ${limit}`)).verdict).toBe(expected)
  })
})
