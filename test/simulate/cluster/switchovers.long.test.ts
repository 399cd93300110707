import { describe, expect, it } from 'vitest'
import { withAdvice } from '../../../src/app/library/advice/index.js'
import { HOUR, MINUTE, SECOND } from '../../../src/base/units/index.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { compile, runTrial } from '../../../src/simulate/cluster/index.js'
import { runStudy } from '../../../src/simulate/study/index.js'
import { fileOf, scenarioOf } from '../../support/durability.js'
import { codesOf, interruptedTrial, studyOf } from '../../support/studies.js'

const pair = ({ standby = '', restart = '', more = '', count = 2, service = '', horizon = '4h' } = {}) => `
horizon: ${horizon}
nodes: { sql: { count: ${count} } }
services:
  db: ${service || `{ on: sql, standby: { manual: { constant: 45m }, hand-over: 10s, ${standby} } }`}
operations:
  patch: { at: 1h, service: db, restart: { down: 10m, ${restart} } }
${more}`

/** The outages of the last service: when they begin in minutes, their seconds, and their causes. */
function outagesIn(text) {
  const plan = compile(scenarioOf(text))
  return runTrial(plan, '0', 1)
    .services.at(-1)
    .records.map(({ start, length, charges }) => [
      Math.round(start / MINUTE),
      Math.round(length / SECOND),
      [...new Set(charges.map(({ cause }) => plan.causes[cause].label))].join(),
    ])
}

describe('a rolling restart of a standby that states its hand-over', () => {
  it.each([
    ['takes the standby first', {}, [[70, 10, 'patch']]],
    ['waits for the resync', { standby: 'resync: 20m' }, [[90, 10, 'patch']]],
    ['takes the primary alone', { count: 3, restart: 'at-once: 3' }, [[70, 10, 'patch']]],
    ['adds the time in which clients learn', { standby: 'clients-learn: 30s' }, [[70, 40, 'patch']]],
    [
      'fails back only after the restart',
      { standby: 'failback: true', restart: 'pre-stop: 2m' },
      [
        [72, 10, 'patch'],
        [84, 10, 'patch'],
      ],
    ],
    // A member that starts alone first waits 5 s for its peer.
    [
      'restarts in place if no standby runs',
      { restart: 'members: sql-1', more: 'faults: { lost: { at: 1m, for: 3h, crash: sql-2 } }' },
      [[60, 605, 'patch,lost']],
    ],
    [
      'stops waiting when the standby is lost',
      { standby: 'resync: 20m', more: 'faults: { lost: { at: 80m, for: 2h, crash: sql-2 } }' },
      [[80, 605, 'patch,lost']],
    ],
    [
      'does the same for MySQL',
      { service: '{ on: sql, protocol: { mysql: { hand-over: 10s } } }' },
      [[70, 10, 'patch']],
    ],
  ])('%s', (_, keys, outages) => {
    const found = outagesIn(pair(keys)).map(([start, length, causes]) => [start, length, causes.split(',').sort()])
    expect(found).toEqual(outages.map(([start, length, causes]) => [start, length, causes.split(',').sort()]))
  })

  it('has the outages of a full simulation, also when it is restored from snapshots', () => {
    const keys = { standby: 'resync: 3m, clients-learn: 20s', restart: 'pause: 1m', horizon: '76m' }
    expect(outagesIn(pair(keys))).toEqual(outagesIn(pair({ ...keys, more: 'fidelity: full' })))
    const scenario = scenarioOf(pair(keys))
    expect(interruptedTrial(scenario, 13).services).toEqual(runTrial(compile(scenario), scenario.seed, 1).services)
  })

  it('skips the time in which a member is down or copies', () => {
    // Two members would send 4,800 heartbeats in these 40 minutes.
    expect(runTrial(compile(scenarioOf(pair({ standby: 'resync: 20m' }))), '0', 1).events).toBeLessThan(300)
  })
})

describe('`transfer` of a standby', () => {
  const transfer = (standby, more = '') => `
horizon: 4h
nodes: { sql: { count: 2 } }
services: { db: { on: sql, standby: { promotion: 2m, ${standby} } } }
operations: { move: { at: 1h, service: db, transfer: sql-2 } }
${more}`

  it('takes the hand-over, or else the promotion', () => {
    const work = 'faults: { work: { at: 2h, for: 1h, crash: sql-1 } }'
    expect(outagesIn(transfer('hand-over: 10s', work))).toEqual([[60, 10, 'move']])
    expect(outagesIn(transfer('', work))).toEqual([[60, 120, 'move']])
  })

  it('is given up while the member is down', () => {
    expect(outagesIn(transfer('', 'faults: { lost: { at: 30m, for: 1h, crash: sql-2 } }'))).toEqual([])
  })

  it('gets a warning only if a failback undoes it', () => {
    expect(codesOf(transfer('hand-over: 10s'))).toEqual([])
    expect(codesOf(transfer('failback: true'))).toEqual(['S356'])
  })

  it('gives no PASS while trials lack the failovers of the new primary', async () => {
    // A failover of an hour in 20 years is 5.7e-6 of the time. The first member never fails.
    const { verdict } = await studyOf(`
horizon: 1y
trials: 3
nodes: { old: {}, new: { mtbf: 20y, mttr: { constant: 2h } } }
services: { db: { on: [old, new], standby: { promotion: 1h, hand-over: 1s } } }
operations: { move: { at: 1h, service: db, transfer: new } }
expect: ["availability(db) >= 99.9998%"]`)
    expect(verdict).toBe('unknown')
  })
})

it('advice offers the switchover where patches break a target', async () => {
  const text = fileOf(`horizon: 1w
trials: 2
nodes: { sql: { count: 2 } }
services: { db: { on: sql, standby: { manual: { constant: 45m } } } }
operations: { patch: { at: Sun 02:00, every: 1w, service: db, restart: { down: 30m } } }
expect: ["availability(db) >= 99.95%"]`)
  const { scenario, draft } = loadScenario(text, 'x.yaml')
  const [{ advice }] = (await withAdvice(await runStudy(scenario, { workers: 1, file: 'x.yaml' }), { scenario, draft }))
    .services
  expect(advice.steps[0].edits).toEqual([{ path: ['services', 'db', 'standby', 'hand-over'], value: '30s' }])
})

it.each([
  ['Kafka', 'db: { on: sql, protocol: { kafka: { promotion: 30s, KEY } } }'],
  ['services', 'a: { on: sql-1 }, b: { on: sql-2 }, db: { of: [a, b], standby: { promotion: 30s, KEY } }'],
])('`clients-learn` lengthens a failover of %s', (_, services) => {
  const [without, withKey] = ['', 'clients-learn: 1m'].map(key => {
    const scenario = scenarioOf(`
horizon: 3h
nodes: { sql: { count: 2 } }
services: { ${services.replace('KEY', key)} }
faults: { lost: { at: 1h, for: 1h, crash: sql-1 } }`)
    return runTrial(compile(scenario), '0', 1).services[scenario.services.findIndex(({ id }) => id === 'db')].downtime
  })
  expect(withKey).toBeLessThan(HOUR)
  expect(Math.abs(withKey - without - MINUTE)).toBeLessThan(2 * SECOND)
})

it.each([
  ['at: Sun 02:00, every: 30d', ['S344']],
  ['at: Sun 02:00, every: 4w', []],
  ['at: Sun 02:00, every: 1d', []],
  ['at: 2d, every: 30d', []],
])('a fault with `%s` gets the warnings %j', (when, codes) => {
  const text = `horizon: 420d
nodes: { db: {} }
services: { lab: { on: db } }
faults: { patch: { ${when}, for: 30m, crash: db } }`
  expect(codesOf(text)).toEqual(codes)
})
