import { describe, expect, it } from 'vitest'
import { failedShareOf, runOf, verdictOf } from '../../support/request-runs.js'

/** Each of four members can do 100 requests a second. */
const store = (keys: string, users: string, rest = 'horizon: 10s\ntrials: 2', count = 4) => `${rest}
nodes: { db: { count: ${count} } }
services: { store: { on: db, queue: 10, ${keys} } }
workload: { users: { to: store, service: 10ms, ${users} } }`

const ONE_KEY = 'arrivals: 250/s, keys: 1'

describe('a key goes to the replicas of its shard', () => {
  it.each([
    ['replicas: 1', '', 1],
    ['replicas: 2', '', 2],
    ['replicas: 2, placement: fixed', '', 2],
    ['replicas: 2, balancer: least-connections', '', 2],
    ['replicas: 2, balancer: nearest', '', 2],
    ['replicas: 2, balancer: haproxy', '', 2],
    ['replicas: 2, balancer: consistent-hashing', '', 1],
    ['replicas: 1', ', hedge: 5ms', 1],
  ])('with %s%s, %i members share it', async (keys, users, members) => {
    const result = await runOf(store(`shards: 16, ${keys}`, ONE_KEY + users))
    expect(failedShareOf(result)).toBeCloseTo(1 - (100 * members) / 250, 1)
  })

  it('also in sampled traffic', async () => {
    const result = await runOf(store('shards: 16, replicas: 1', ONE_KEY, 'horizon: 1d\ntrials: 2\ntraffic: sampled'))
    expect(failedShareOf(result)).toBeCloseTo(0.6, 1)
  })

  it.each([
    [1, 0.25],
    [2, 0],
  ])('with %i replicas, a dead member that a check has found fails the share %f', async (replicas, share) => {
    const keys = `shards: 4000, replicas: ${replicas}, balancer: { health-check: haproxy }`
    const rest = 'horizon: 200s\ntrials: 2\nfaults: { dead: { at: 0s, for: 1h, crash: db-1 } }'
    const result = await runOf(store(keys, 'arrivals: 50/s', rest))
    expect(failedShareOf(result)).toBeCloseTo(share, 1)
  })

  it('and each cache begins with the keys of its shards', async () => {
    const keys = 'shards: 64, replicas: 1, cache: { entries: 500, miss: 1s }'
    expect(failedShareOf(await runOf(store(keys, 'arrivals: 50/s, keys: 1000')))).toBe(0)
  })
})

describe('a placement that no trial had', () => {
  const rest = (seed: number) => `seed: ${seed}\nhorizon: 2s\ntrials: 3\nexpect: [request-availability(users) >= 99%]`

  // One of eight placements has both keys on one member, which then fails a sixth of the requests: 2% on average.
  it.each([1, 2, 3, 4, 5, 6, 7, 8])('keeps a target from passing with seed %i', async seed => {
    const text = store('shards: 1000, replicas: 1', 'arrivals: { regular: 120/s }, keys: 2', rest(seed), 8)
    expect(await verdictOf(text)).not.toBe('pass')
  })

  it('does not if many keys spread the load', async () => {
    expect(await verdictOf(store('shards: 1000, replicas: 1', 'arrivals: 400/s, keys: 10000', rest(1), 8))).toBe('pass')
  })

  it('does where connections hide a hot key', async () => {
    const users = `${ONE_KEY}, connections: 800`
    expect(await verdictOf(store('shards: 16, replicas: 1', users, rest(1), 8))).not.toBe('pass')
  })
})
