// A run that has not drawn a rare value must not pass by luck. One seed cannot show that, so each case has twenty.
import { describe, expect, it } from 'vitest'
import { runStudy } from '../../../src/simulate/study/index.js'
import { everyNth } from '../../support/costly.js'
import { scenarioOf } from '../../support/durability.js'
import { FORMS, systemFor } from '../../support/rare-values.js'
import { keysOf } from '../../support/schema-keys.js'

const SEEDS = Array.from({ length: 20 }, (_, i) => `${i + 1}`)

async function judge(file, target, options) {
  const result = await runStudy(scenarioOf(`${file}\nexpect: ['${target}']`), { workers: 1, ...options })
  return result.expectations[0]
}

async function countPasses(file, target, options = {}) {
  let passes = 0
  for (const seed of SEEDS) if ((await judge(file, target, { ...options, seed })).verdict === 'pass') passes++
  return passes
}

/** A target that allows 1.3 times less harm than the least that the true figure has, and a test of other figures. */
function missedTarget(metric, { low, high }, offered) {
  if (metric.startsWith('goodput')) {
    const least = Number((offered - (offered - high) / 1.3).toFixed(6))
    return { text: `${metric} >= ${least}`, isMetBy: value => value >= least }
  }
  const most = low / 1.3
  const text = metric.startsWith('lost') ? `${metric} <= ${most}` : `${metric} >= ${(100 * (1 - most)).toFixed(10)}%`
  return { text, isMetBy: value => value <= most }
}

describe('a rare value of a key that takes a distribution', () => {
  const WITHOUT_TARGET = [
    'operations.*.every', // It must be a fixed time.
    'services.*.protocol.single-paxos.backoff', // The protocol has no leader, so it delays only a decision.
  ]
  /** A provider keeps its availability whatever its repairs are, so its usual value misses the target too. */
  const WITHOUT_CONTROL = ['services.*.mttr']
  const keys = keysOf('law').filter(key => !WITHOUT_TARGET.includes(key))

  it('has a system for every key', () => {
    expect(keys.length).toBeGreaterThan(150)
    expect(keys.filter(key => systemFor(key) === undefined)).toEqual([])
  })

  const cases = FORMS.flatMap(form => keys.map(key => [key, form]))

  it.each(everyNth(24, cases))('passes a missed target for at most one seed: %s as a %s', async (key, form) => {
    const { metric, values, fileWith, trials, manyTrials, offered } = systemFor(key)
    const file = fileWith(values[form])
    const longRun = { trials: manyTrials, seed: 'truth', trialsOnly: true }
    const anyTarget = missedTarget(metric, { low: 0.5, high: 0.1 }, offered).text
    const target = missedTarget(metric, (await judge(file, anyTarget, longRun)).observed, offered)
    if (!WITHOUT_CONTROL.includes(key)) {
      const usual = await judge(fileWith(values.usual), target.text, { trials })
      expect(target.isMetBy(usual.observed.value), 'the rare value must decide the target').toBe(true)
    }
    expect(await countPasses(file, target.text, { trials })).toBeLessThanOrEqual(1)
  })
})

describe('a rare chance', () => {
  const short = 'blip: { at: 10s, for: 1s..2s, crash: x }'
  const failover = keys => `horizon: 6h
nodes: { x: { count: 2 } }
services: { x: { on: x, ${keys} } }
faults: { x: { at: 1m, for: 6h, crash-leader: x } }`

  // Each takes 5 h of 6 h in 3% of the trials, which is 2.5% of the time.
  it.each([
    [
      'probability',
      `horizon: 6h\nnodes: { x: {} }\nservices: { x: { on: x } }\nfaults: { ${short}, x: { at: 1m, for: 5h, probability: 3%, crash: x } }`,
    ],
    ['standby.fails', failover('standby: { manual: { constant: 5h }, fails: 3% }')],
    ['mysql.fails', failover('protocol: { mysql: { manual: { constant: 5h }, fails: 3% } }')],
  ])('in %s passes a missed target for at most one seed', async (_, file) => {
    expect(await countPasses(file, 'availability(x) >= 98.1%', { trials: 20 })).toBeLessThanOrEqual(1)
    expect(await countPasses(file, 'availability(x) >= 50%', { trials: 400 })).toBe(20)
  })

  // A restore takes 1 h / 0.97 on average, which is 4.296% of a day. Without a useless copy it takes 4.167%.
  it('in backup.fails passes a missed target for at most one seed', async () => {
    const file = `horizon: 1d
nodes: { x: {} }
services: { x: { on: x, backup: { every: 1h, restore: 1h, fails: 3% } } }
faults: { x: { at: 12h, for: 1ms, erase: x } }`
    expect(await countPasses(file, 'availability(x) >= 95.8%', { trials: 20 })).toBeLessThanOrEqual(1)
  })
})

describe('a patch that takes 60 days once in a thousand times', () => {
  const length = '{ mixture: [{ weight: 99.9%, law: 1h }, { weight: 0.1%, law: 60d }] }'
  const patched = (count, more = '') => `horizon: 1y
nodes: { db: { count: ${count}${more} } }
services: { orders: { on: db } }
faults: { patch: { at: [10d, 100d, 190d, 280d], for: ${length}, crash: db-1 } }`

  // Four patches of 2.44 h on average leave 99.889%.
  it.each(['orders', 'db-1'])('keeps a target on %s from passing', async subject => {
    const file = patched(1).replace('db: { count: 1 }', 'db-1: {}').replace('on: db', 'on: db-1')
    expect(await countPasses(file, `availability(${subject}) >= 99.93%`, { trials: 100 })).toBeLessThanOrEqual(1)
  })

  it('gives equal trials an interval that holds the true figure', async () => {
    const file = patched(1).replace('crash: db-1', 'crash: db')
    const { observed, exact } = await judge(file, 'availability(orders) >= 99.93%', { trials: 5 })
    expect([exact, observed.value]).toEqual([undefined, expect.closeTo(4 / 8760, 9)])
    expect(observed.high).toBeGreaterThanOrEqual((0.999 * 4 * 2.439) / 8760)
  })

  // The other member is down for 0.14% of the time, so the pair has about 0.0004%. One patched node has 0.11%.
  it('is not charged whole to a pair', async () => {
    const file = patched(2, ', mtbf: 30d, mttr: 1h')
    expect(await countPasses(file, 'availability(orders) >= 99.9%', { trials: 100 })).toBe(20)
  })
})
