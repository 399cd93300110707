import { describe, expect, it } from 'vitest'
import { sum } from '../../src/base/numerics/index.js'
import { DAY, HOUR, YEAR } from '../../src/base/units/index.js'
import { compile } from '../../src/simulate/cluster/index.js'
import { failingOfService } from '../../src/simulate/study/metrics/determined.js'
import { boundUnseenLosses, boundUnseenOutages, whyNoLoss } from '../../src/simulate/study/unseen/index.js'
import { folder } from '../support/comparing.js'
import { scenarioOf } from '../support/nested.js'
import { crash, replicated } from '../support/replicated.js'

const planOf = (text: string) => compile(scenarioOf(text))
const shareOf = (causes: readonly { share: number }[]) => sum(causes.map(({ share }) => share))
const { json, files } = folder({})
async function judged(text: string, target: string) {
  files['a.yaml'] = `version: 1\nname: A\ntrials: 3\n${text}\nexpect: ['${target}']`
  const { expectations, notes } = await json('run a.yaml')
  return { ...expectations[0], codes: notes.map(({ code }) => code) }
}

/** A bound holds, and is useful. */
function expectBound(bound: number, truth: number, most = 2): void {
  expect(bound).toBeGreaterThanOrEqual(0.99 * truth)
  expect(bound).toBeLessThan(most * truth)
}

describe('replicas that are late by chance', () => {
  const lossy = (share: string) => `at: 1m, for: 2m, loss: { between: [db-1, db-2], probability: ${share} }`
  const options = { host: 'standby: { detector: { timeout: 3m } }', horizon: '6m' }

  it('leave open what a failover on a lossy link loses', async () => {
    const text = replicated('', [lossy('50%'), crash(120, 300, 'db-1')], options)
    const { verdict, why, codes } = await judged(text, 'lost-writes(db) <= 0')
    expect([verdict, why, codes]).toEqual(['unknown', 'trials leave out how f1 holds up the replicas', ['R516']])
  })

  it('may stall writes while much is lost, but not while little is', () => {
    const boundOf = (share: string, count = 2) =>
      shareOf(
        boundUnseenOutages(planOf(replicated('acks: 2, fall-back: 10s', [lossy(share)], { ...options, count })), 0),
      )
    expect(boundOf('60%')).toBeCloseTo(1 / 3)
    expect(boundOf('1%')).toBeLessThan(1e-6)
    expect(boundOf('60%', 3)).toBe(0)
  })
})

describe('the bound on rare outages', () => {
  const shop = (rest: string, on = 'web') =>
    planOf(`horizon: 1y
nodes: { web: { count: 3, mtbf: 100y, mttr: { constant: 1h } } }
services: { shop: { on: ${on}, needs: 2 } }
${rest}`)
  const pods = (keys: string) => `kubernetes: { deployments: { app: { on: web, replicas: 3, ${keys} } } }`
  // One of three is away for three times 10 days, and either of the others is down for an hour in a century.
  const truth = ((30 * DAY) / YEAR) * 2 * (HOUR / (100 * YEAR))

  it.each([
    ['operations: { o: { at: 1d, service: shop, restart: { down: 10d } } }', 'web'],
    [`${pods('anti-affinity: true')}\noperations: { o: { at: 1d, drain-nodes: { nodes: web, down: 10d } } }`, 'app'],
    [`${pods('start: 10d, max-surge: 0, max-unavailable: 1')}\noperations: { o: { at: 1d, rollout: app } }`, 'app'],
  ])('has a failure during %s', (rest, on) =>
    expectBound(shareOf(boundUnseenOutages(shop(rest, on), 0).filter(({ exact }) => exact)), truth, 1.1),
  )

  it('is not replaced by an exact figure of formulas that know no stall', async () => {
    const node = 'disk: { stall-every: 10d, stall: 1d }'
    files['a.yaml'] = `version: 1\nname: A\n${replicated('acks: all', [], { host: 'queue: 9', node })}
expect: ['availability(db) >= 99%']`
    expect((await json('solve a.yaml')).verdict).toBe('unknown')
  })

  it('has the members that still copy at a steady start', () => {
    const options = { host: 'standby: { resync: 10h }', node: 'mtbf: 1000h, mttr: 1m', top: 'start: steady' }
    const lackingIn = (horizon: string) =>
      shareOf(
        boundUnseenOutages(planOf(replicated('acks: 2', [], { ...options, horizon })), 0).filter(one => one.cutOff),
      )
    expectBound(lackingIn('1h'), (2 * 9.5) / 1000, 1.1)
    expect(lackingIn('10y')).toBe(0)
  })
})

describe('the bound on rare losses', () => {
  it('has a crash while the other member restarts or copies', () => {
    const top = 'operations: { r: { at: 1h, every: 1d, service: db, restart: { down: 1h, pause: 4h } } }'
    const options = { host: 'standby: { resync: 3h }', node: 'mtbf: 100y, mttr: 1d', top, horizon: '30d' }
    // For 8 hours a day, a crash of the primary loses the writes of 2 hours on average.
    const truth = (8 / 24) * ((2 * HOUR) / (100 * YEAR))
    const causes = boundUnseenLosses(planOf(replicated('acks: 2, fall-back: 1s', [], options)), 0)
    expectBound(shareOf(causes.filter(({ label }) => label.startsWith('r with'))), truth, 4)
  })

  it('has what a member lacked before the trial began', () => {
    const options = { node: 'mtbf: 300d, mttr: 1d', top: 'start: steady', horizon: '2d' }
    const causes = boundUnseenLosses(planOf(replicated('', [], options)), 0).filter(({ share }) => share > 0)
    // The mean of 1 − e^−t over two days.
    const seen = 1 - (1 - Math.exp(-2)) / 2
    expect(shareOf(causes.filter(({ cutOff }) => !cutOff)) / shareOf(causes)).toBeCloseTo(seen, 2)
  })

  it('has a partition between two services', () => {
    const plan = planOf(`horizon: 1y
nodes: { db: { count: 2 } }
services:
  db: { of: [east, west], standby: {}, replication: { acks: 2 } }
  east: { on: db-1 }
  west: { on: db-2 }
faults: { cut: { mtbf: 100y, for: 1d, partition: [[db-1], [db-2]] } }`)
    expectBound(shareOf(boundUnseenOutages(plan, 0)), DAY / (100 * YEAR))
    expect(failingOfService(plan, 0)).toBe('random')
  })

  it('takes no script for certain if a resync of random length may reach the next fault', async () => {
    const text = (resync: string) =>
      replicated('lag: 0s', [crash(60, 10, 'db-2'), crash(169, 60, 'db-1')], {
        ...{ host: `standby: { resync: ${resync} }`, horizon: '5m' },
      })
    const verdictOf = async (resync: string) => (await judged(text(resync), 'lost-writes(db) <= 0')).verdict
    expect([await verdictOf('0s..100s'), await verdictOf('0s..90s')]).toEqual(['unknown', 'pass'])
  })
})

describe('what is certain', () => {
  const refusing = { host: 'standby: { stale: refuse }', node: 'mtbf: 30d, mttr: 1h' }

  it('is that nothing is lost without lag, stale members and false suspicions', () => {
    const whyOf = (keys: string, faults: string[], more = {}) =>
      whyNoLoss(planOf(replicated(keys, faults, { ...refusing, ...more })), 0)
    expect(whyOf('', [])).toContain('leaves at once')
    expect([
      whyOf('lag: 1ms', []),
      whyOf('', ['mtbf: 1y, for: 1m, pause: db-1']),
      whyOf('', [], { host: 'standby: {}' }),
      whyOf('', [], { top: 'network: { default: { latency: { exponential: 1s } } }' }),
    ]).toEqual([null, null, null, null])
  })

  it.each([
    [3, 'db-2', '10s', 'never'],
    [2, 'db-2', '10s', 'scheduled'],
    [2, 'db-2', '5s..10s', 'random'],
    [3, 'db-1', '10s', 'random'],
  ])('is the downtime of %i members while %s crashes, with a fall-back of %s: %s', (count, node, wait, failing) => {
    const text = replicated(`acks: 2, fall-back: ${wait}`, [crash(60, 120, node)], { count })
    expect(failingOfService(planOf(text), 0)).toBe(failing)
  })

  it('passes a script in which writes never stop', async () => {
    const text = replicated('acks: 2', ['at: 1m, for: 2m, pause: db-2'], { count: 3, horizon: '4m' })
    expect(await judged(text, 'availability(db) >= 99.99%')).toMatchObject({ verdict: 'pass', exact: true })
  })
})
