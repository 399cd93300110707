import { describe, expect, it } from 'vitest'
import { MILLISECOND } from '../../../src/base/units/index.js'
import { scenarioOf } from '../../support/durability.js'
import { cached, calling, figuresOf, QUERY } from '../../support/overload.js'
import { interruptedTrial } from '../../support/studies.js'
import { trialsOf } from '../../support/trials.js'

const errors = (service, when = 'at: 0s, for: 1h', share = '100%') =>
  `${service}-fails: { ${when}, errors: { service: ${service}, share: ${share} } }`
const near = (value, margin) => expect.toSatisfy(actual => Math.abs(actual - value) <= margin, `${value} ± ${margin}`)
const causesOf = ({ charges }) => charges.map(({ id }) => id).sort()

describe('a fallback', () => {
  it('fails a request only while both services fail, and both faults share the charge', async () => {
    const faults = `${errors('first', 'at: 2s, for: 10s')}, ${errors('second', 'at: 8s, for: 6s')}`
    const { failed, callsTo, users } = await figuresOf(calling('{ to: first, fallback: second }', { faults }))
    expect([failed, callsTo('second')]).toEqual([near(40, 1), near(100, 1)])
    expect(causesOf(users)).toEqual(['first-fails', 'second-fails'])
  })

  it('follows all retries, and waits for no other call of its stage', async () => {
    const chain = '{ to: first, service: 100ms, retries: 2, fallback: { to: second, service: 100ms } }'
    const { users } = await figuresOf(calling(`[${chain}, { to: pay, service: 350ms }]`, { faults: errors('first') }))
    expect(users.latency.p50 / MILLISECOND).toEqual(near(404, 5))
  })

  it.each([
    ['has a fallback itself', '{ to: first, fallback: { to: second, fallback: pay } }'],
    ['is optional with its call', '{ to: first, optional: true, fallback: second }'],
    ['makes its call optional', '{ to: first, fallback: { to: second, optional: true } }'],
    [
      'is rejected before the next',
      '{ to: first, cancel: true, fallback: { to: second, circuit-breaker: {}, fallback: pay } }',
    ],
  ])('that %s fails no request', async (_, call) => {
    const { failed, requests } = await figuresOf(calling(call, { faults: `${errors('first')}, ${errors('second')}` }))
    expect([failed, requests]).toEqual([0, near(200, 1)])
  })

  it('is not made after the deadline', async () => {
    const users = 'arrivals: { regular: 10/s }, deadline: 200ms'
    const { failed, callsTo } = await figuresOf(calling('{ to: first, service: 300ms, fallback: second }', { users }))
    expect([failed, callsTo('second')]).toEqual([near(198, 2), 0])
  })

  it('gets no errors from a dependency on either of its services', async () => {
    const keys = { web: 'depends-on: either', faults: errors('first', undefined, '50%') }
    expect((await figuresOf(calling('{ to: first, fallback: second }', keys))).failed).toBe(0)
  })
})

describe('a cache before a fallback', () => {
  const missedShare = async keys => {
    const { callsTo, requests } = await figuresOf(
      cached({ faults: '', db: 'concurrency: 40', top: 'horizon: 5s\ntrials: 4', ...keys }),
    )
    return callsTo('db') / requests
  }
  const small = 'concurrency: 8, cache: { entries: 1000 }'
  const users = 'arrivals: 100/s, keys: 4000'
  const pods = 'horizon: 5s\ntrials: 4\nkubernetes: { deployments: { pods: { on: memory, replicas: 3 } } }'

  // Equally frequent keys hit as often as the share of them that is held.
  it.each([
    ['three members in turn', 0.75, { redis: `on: memory, ${small}` }],
    ['three members by a hash', 0.25, { redis: `on: memory, balancer: rendezvous, ${small}` }],
    ['three pods by a hash', 0.25, { redis: `on: pods, balancer: rendezvous, ${small}`, top: pods }],
    ['a service of services', 0.75, { redis: 'of: [inner], needs: any', services: `inner: { on: memory, ${small} }` }],
    ['Redis Sentinel', 0.75, { redis: `on: memory, protocol: redis-sentinel, ${small}` }],
    ['hedged reads', 0.75, { call: `to: redis, service: { exponential: 5ms }, hedge: 1ms, fallback: { ${QUERY} }` }],
  ])('begins warm with %s', async (_, share, keys) => {
    expect(await missedShare({ memory: 'count: 3', users, ...keys })).toEqual(near(share, 0.04))
  })

  it('begins with the hit rate that a long warm-up gives for skewed keys', async () => {
    const keys = {
      users: 'arrivals: 100/s, keys: { zipf: { keys: 100000, exponent: 1 } }',
      redis: 'on: memory, cache: { entries: 300 }',
    }
    const settled = await missedShare({ ...keys, top: 'horizon: 15s\nwarmup: 15s\ntrials: 2' })
    expect(await missedShare({ ...keys, top: 'horizon: 2s\ntrials: 15' })).toEqual(near(settled, 0.04))
  })

  it.each([
    ['its caller has slots to spare', {}],
    ['its caller runs out of slots too', { web: 'concurrency: 150, queue: 10' }],
  ])('charges a collapse to the crash if %s', async (_, keys) => {
    const { users, result } = await figuresOf(cached({ top: 'horizon: 50s\ntrials: 1', ...keys }))
    expect(causesOf(users)).toEqual(['lost'])
    expect(users.equalCauses).toMatchObject([{ singlePoint: false }])
    expect(result.notes.find(({ code }) => code === 'R450').message).toContain('never ended')
  })

  it.each([
    [
      'with `replication`',
      'standby: { heartbeat: 100ms, detector: { timeout: 300ms }, promotion: 0s }, replication: {}',
      0,
      150,
    ],
    ['under Sentinel', 'protocol: { redis-sentinel: { down-after: 1s } }', 0, 480],
    ['not without copies', 'standby: { heartbeat: 100ms, detector: { timeout: 300ms }, promotion: 0s }', 480, 700],
  ])('is warm after a failover: %s', async (_, keys, least, most) => {
    const redis = `on: memory, ${small}, ${keys}`
    const faults = 'lost: { at: 2s, for: 1h, crash: memory-1 }'
    const queries = (await figuresOf(cached({ memory: 'count: 3', db: 'concurrency: 40', redis, faults }))).callsTo(
      'db',
    )
    expect(queries).toBeGreaterThan(least)
    expect(queries).toBeLessThan(most)
  })

  it.each([
    ['one after the other keep their keys', '10s', true],
    ['together lose them', '2s', false],
  ])('has replicas, and two that crash %s', async (_, second, staysWarm) => {
    const redis = `on: memory, ${small}, standby: { heartbeat: 100ms, detector: { timeout: 300ms }, promotion: 0s }, replication: {}`
    const faults = `a: { at: 2s, for: 1s, crash: memory-1 }, b: { at: ${second}, for: 1s, crash: memory-2 }`
    const { callsTo } = await figuresOf(cached({ memory: 'count: 2', db: 'concurrency: 40', redis, faults }))
    expect(callsTo('db') < 250).toBe(staysWarm)
  })

  it('is filled together with a cache before it', async () => {
    const call = `to: near, timeout: 20ms, fallback: { to: redis, timeout: 20ms, fallback: { ${QUERY} } }`
    const keys = { users: 'arrivals: 50/s, keys: 5', faults: 'lost: { at: 2s, for: 1ms, crash: memory }' }
    const { callsTo } = await figuresOf(
      cached({ call, services: 'near: { on: memory, cache: { entries: 2 } }', ...keys }),
    )
    expect(callsTo('db')).toBeLessThan(20)
    expect(callsTo('redis') / callsTo('near')).toEqual(near(0.6, 0.05))
  })
})

it.each([
  ['a call', 'first', 'at: 0s, for: 1h', 200],
  ['an optional call', '{ to: first, optional: true }', 'at: 0s, for: 1h', 200],
  ['a call that works after 20 requests', 'first', 'at: 0s, for: 2s', 25],
  ['a call that worked before the trial', 'first', 'at: 10s, for: 1h', 0],
])('a cache with %s holds only the keys that were fetched', async (_, call, when, fetches) => {
  const keys = {
    web: 'cache: { entries: 10 }',
    users: 'arrivals: { regular: 10/s }, keys: 5',
    faults: errors('first', when),
  }
  expect((await figuresOf(calling(call, keys))).callsTo('first')).toEqual(near(fetches, 1))
})

describe('the circuit breaker of a call', () => {
  const BREAKER = 'circuit-breaker: { failures: 100%, window: 6, open-for: 1h }'
  const faults = errors('pay')

  it.each([
    ['lets six requests pass', '', {}, 194],
    ['counts retries, and retries no rejection at once', 'retries: 2,', {}, 198],
    ['retries a rejection after a back-off', 'retries: 2, back-off: 1ms,', {}, 3 * 198],
    ['exists once in each member', '', { app: 'count: 4' }, 200 - 4 * 6],
    ['is reset by a crash', '', { faults: `${faults}, reboot: { at: 5s, for: 1ms, crash: app }` }, 200 - 2 * 6],
  ])('%s', async (_, retries, keys, rejected) => {
    const { rejectedFor, users } = await figuresOf(calling(`{ to: pay, ${retries} ${BREAKER} }`, { faults, ...keys }))
    expect(rejectedFor('pay')).toEqual(near(rejected, 1.5))
    expect(users.charges[0].id).toBe('pay-fails')
  })

  it.each(['protocol: raft', 'standby: {}', 'needs: any, balancer: haproxy'])(
    'opens and closes before a service with %s',
    async pay => {
      const keys = { server: 'count: 3', pay, faults: 'gone: { at: 2s, for: 6s, pause: server }' }
      const { openedFor, users } = await figuresOf(
        calling('{ to: pay, timeout: 200ms, retries: 1, circuit-breaker: { window: 4, open-for: 2s } }', keys),
      )
      expect(openedFor('pay')).toBeGreaterThan(1)
      expect(users.unrecovered).toBeUndefined()
    },
  )

  it('replaces a probe that is cancelled', async () => {
    const stage = '[{ to: pay, service: 50ms, cancel: true, circuit-breaker: { window: 2, open-for: 2s } }, first]'
    const { failed } = await figuresOf(
      calling(stage, { faults: `${errors('pay', 'at: 1s, for: 1s')}, ${errors('first', 'at: 2s, for: 3s')}` }),
    )
    expect(failed).toEqual(near(40, 1))
  })

  it('stays closed while hedged copies are answered', async () => {
    const keys = { server: 'count: 2', faults: 'stuck: { at: 0s, for: 1h, pause: server-1 }' }
    const { failed, openedFor } = await figuresOf(
      calling('{ to: pay, hedge: 20ms, circuit-breaker: { window: 2 } }', keys),
    )
    expect([failed, openedFor('pay')]).toEqual([0, 0])
  })
})

it('fallbacks, breakers and caches are part of a snapshot', () => {
  const query = 'to: db, service: 400ms, timeout: 500ms, retries: 1, circuit-breaker: { minimum: 3, open-for: 300ms }'
  const call = `to: redis, timeout: 20ms, hedge: 1ms, cancel: true, fallback: { ${query} }`
  const keys = {
    memory: 'count: 2',
    users: 'arrivals: 30/s, keys: 20',
    faults: 'lost: { at: 0.5s, for: 1s, crash: memory }',
  }
  const scenario = scenarioOf(cached({ call, ...keys, top: 'horizon: 4s' }))
  expect(interruptedTrial(scenario, 17)).toEqual(trialsOf(scenario, 1)[0])
})
