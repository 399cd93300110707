import { describe, expect, it } from 'vitest'
import { runText } from './support/run-text.js'

const [HOUR, DAY, WEEK, YEAR] = [1, 24, 168, 8760]

/** Short outages of `front` narrow the interval, so that only the bound on unseen outages can keep a target open. */
const behindFront = (horizon: string, db: string, store: string, rest: string): string => `horizon: ${horizon}
nodes: { db: { ${db} }, front: { mtbf: 1d, mttr: { constant: 1ms } } }
services: { store: { ${store} }, site: { on: front, depends-on: store } }
${rest}`

/** The upper end of the unavailability must reach the long run's, and stay near it. */
async function expectBound(text: string, truth: number, cause: string): Promise<void> {
  const target = (times: number): string => `availability(site) >= ${(100 * (1 - times * truth)).toFixed(10)}%`
  const { expectations, notes } = await runText(`${text}\nexpect: [${target(0.9)}, ${target(1.5)}]`, {
    trialsOnly: true,
  })
  expect(expectations.map(({ verdict }) => verdict)).toEqual(['unknown', 'pass'])
  expect(notes.map(({ message }) => message).join('\n')).toContain(cause)
}

describe('outages on the calendar that trials lack', () => {
  it('has a fault whose hours lie beyond the horizon', async () => {
    const fault = 'faults: { slip: { mtbf: 4h, hours: Tue-Fri, for: 1m, pause: db } }'
    await expectBound(behindFront('1d', '', 'on: db', fault), 1 / 241, 'less of slip')
  })

  it('has failed requests in such hours', async () => {
    const text = `horizon: 1m
nodes: { web: {} }
services: { site: { on: web } }
workload: { users: { to: site, arrivals: 1/s, timeout: 1s } }
faults: { batch: { mtbf: 1m, hours: Tue-Sun, for: 10s, delay: { from: clients, to: web, by: 5s } } }
expect: [request-availability(users) >= 90%]`
    expect((await runText(text, { trials: 40 })).expectations[0].verdict).toBe('unknown')
  })

  const patch = (when: string): string => `operations: { patch: { ${when}, service: store, restart: { down: 30m } } }`

  it('has a crash during a rolling restart', async () => {
    const text = behindFront('28d', 'count: 3, mtbf: 3y, mttr: 4h', 'on: db, needs: 2', patch('at: 10h, every: 7d'))
    await expectBound(text, ((1.5 * HOUR) / WEEK) * 2 * (4 / (3 * YEAR)), 'patch')
  })

  it('has a crash while a patched node boots', async () => {
    const fault = 'faults: { patch: { at: 2h, every: 7d, for: 1m, crash: db-1 } }'
    const text = behindFront('28d', 'count: 2, mtbf: 10y, mttr: 4h, boot: 59m', 'on: db', fault)
    await expectBound(text, (HOUR / WEEK) * (5 / (10 * YEAR)), 'patch')
  })

  it('has a rolling restart beyond the horizon', async () => {
    await expectBound(behindFront('7d', '', 'on: db', patch('at: 45d, every: 90d')), 0.5 / (90 * DAY), 'less of patch')
  })

  it.each([
    ['services: { site: { on: web } }', 'service: site, restart: { down: 1m }'],
    ['kubernetes: { deployments: { app: { on: web, replicas: 2 } } }\nservices: { site: { on: app } }', 'rollout: app'],
  ])('has requests that fail in an operation beyond the horizon: %s', async (system, order) => {
    const text = `horizon: 20s
nodes: { web: { count: 2 } }
${system}
workload: { users: { to: site, arrivals: 5/s } }
operations: { deploy: { at: 30m, every: 1h, ${order} } }
expect: [request-availability(users) >= 90%]`
    const { expectations } = await runText(text, { trials: 10 })
    expect(expectations[0]).toMatchObject({
      verdict: 'unknown',
      why: 'the horizon cuts off deploy; write `horizon: 3m20s`',
    })
  })

  it('has windows that first meet beyond the horizon', async () => {
    const faults = `faults:
  weekly: { at: 2h, every: 7d, for: 1h, crash: db-1 }
  monthly: { at: 698h, every: 30d, for: 1h, crash: db-2 }`
    await expectBound(behindFront('30d', 'count: 2', 'on: db', faults), HOUR / (210 * DAY), 'weekly with monthly')
  })

  it('does not let windows meet because their periods are equal', async () => {
    const faults = `faults:
  one: { at: 4d, every: 7d, for: 1h, crash: db-1 }
  two: { at: 5d, every: 7d, for: 1h, crash: db-2 }
expect: [availability(site) >= 99.999%]`
    const result = await runText(behindFront('30d', 'count: 2', 'on: db', faults), { trials: 10 })
    expect(result.expectations[0].verdict).toBe('pass')
  })

  it('has a window that runs into the next', async () => {
    const faults = `faults:
  one: { at: 2h, every: 1d, for: { exponential: 10m }, crash: db-1 }
  two: { at: 210m, every: 1d, for: 1h, crash: db-2 }`
    await expectBound(behindFront('14d', 'count: 2', 'on: db', faults), Math.exp(-9) / 6 / DAY, 'one with two')
  })

  it('has the loss of either other rack while a node is patched', async () => {
    const rest = `racks: { rack: { count: 3, mtbf: 3y, mttr: 2h } }
faults: { patch: { at: 2h, every: 7d, for: 4h, crash: db-1 } }`
    const text = behindFront('28d', 'count: 3, spread: racks', 'on: db, needs: 2', rest)
    await expectBound(text, (4 / WEEK) * 2 * (2 / (3 * YEAR)), 'patch')
  })

  it.each([
    [
      'at: 10h, every: 1d, probability: 0.5%',
      'at: 10h, every: 1d, probability: 0.5%',
      0.005 ** 2 / DAY,
      'one with two',
    ],
    ['at: 2h, every: 7d', 'at: 698h, every: 30d', HOUR / (210 * DAY), 'one with two'],
    ['every: 60d', 'every: 60d', HOUR / (60 * DAY + HOUR), 'one and two'],
  ])('has total outages of two regions that are due together: %s', async (one, two, truth, cause) => {
    const text = `horizon: 30d
nodes: { front: { mtbf: 1d, mttr: { constant: 1ms } } }
services: { both: { of: [east, west], stateful: false }, east: {}, west: {}, site: { on: front, depends-on: both } }
faults:
  one: { ${one}, for: 1h, errors: { service: east, share: 100% } }
  two: { ${two}, for: 1h, errors: { service: west, share: 100% } }`
    await expectBound(text, truth, cause)
  })

  it.each(['crash: db-1', 'crash: db-1, probability: 10%', 'crash: db, hits: 1'])(
    'has a part of a period behind a service of services: %s',
    async effect => {
      const text = `horizon: 10d
nodes: { db: { count: 2, mtbf: 1y, mttr: 1h } }
services: { site: { of: [east, west] }, east: { on: db-1 }, west: { on: db-2 } }
faults: { patch: { at: 5d, every: 7d, for: 1h, ${effect} } }
expect: [availability(site) >= 90%]`
      expect((await runText(text, { trials: 10 })).expectations[0].verdict).toBe('pass')
    },
  )
})
