import { describe, expect, it } from 'vitest'
import { loadScenario } from '../../../src/scenario/index.js'
import { runStudy } from '../../../src/simulate/study/index.js'
import { assertBounds } from '../../../src/solve/model/bounded-estimate.js'
import { tiedAbsencesOf } from '../../../src/solve/model/ties/ties.js'
import { solveScenario } from '../../../src/solve/result/index.js'

function scenarioOf({ nodes = 'db: { count: 3 }', services, faults = '', more = '', target = '99.9%' }) {
  const text = `version: 1
name: ties
horizon: 364d
nodes: { ${nodes} }
services: { ${services} }
faults: { ${faults} }
${more}
expect: ["availability(orders) >= ${target}"]`
  const { scenario, problems } = loadScenario(text, 'x.yaml')
  expect(problems.filter(({ severity }) => severity === 'error')).toEqual([])
  return scenario
}

const solved = (file, cutSets = null) =>
  solveScenario(scenarioOf(file), { file: '', cutSets, reproduce: '', searches: false })

const weekly = (id, at, length, node, more = '') =>
  `${id}: { at: ${at}, every: 1w, for: ${length}, crash: ${node}${more} }`
const HOUR_APART = `${weekly('a', 'Sun 03:00', '30m', 'db-2')}, ${weekly('b', 'Sun 04:00', '30m', 'db-3')}`
const AT_RANDOM = 'a: { mtbf: 1w, for: 30m, crash: db-2 }, b: { mtbf: 1w, for: 30m, crash: db-3 }'
const SHOCK = 'surge: { mtbf: 30d, for: { exponential: 10m }, crash: db, hits: 90% }'
const OFFICE = 'crews: { ops: { hours: Mon-Fri 09:00-17:00 } }'

const standby = (settings, replication = '') =>
  `orders: { on: db, standby: { promotion: 1m${settings} }${replication && `, replication: { ${replication} }`} }`
const REGIONS = `east: { on: [db-1, db-2], standby: { promotion: 5m, failback: true } },
  west: { on: [db-3, db-4], standby: { promotion: 5m, failback: true } }, orders: { of: [east, west] }`

describe('absences that are tied and lengthened', () => {
  it.each([
    ['a resync', { services: standby(', resync: 3h', 'acks: 2'), faults: HOUR_APART }, /must copy/],
    [
      'a resync after random faults that keep to the same hours',
      {
        services: standby(', resync: 3h', 'acks: 2'),
        faults: AT_RANDOM.replaceAll('mtbf: 1w,', 'mtbf: 1w, hours: Sun 03:00-05:00,'),
      },
      /must copy/,
    ],
    ['a fall-back', { services: standby('', 'acks: 3, fall-back: 1m'), faults: HOUR_APART }, /falls back/],
    ['a refused standby', { services: standby(', stale: refuse'), faults: SHOCK }, /surge strikes several/],
    ['a manual failover', { services: standby(', fails: 10%, manual: 5m'), faults: HOUR_APART }, /wait for a person/],
    [
      'the hours of a crew',
      {
        nodes: 'db: { count: 2 }',
        services: 'orders: { on: db }',
        faults: `${weekly('a', 'Fri 18:00', '10m', 'db-1', ', crew: ops')}, ${weekly('b', 'Sun 02:00', '1h', 'db-2')}`,
        more: OFFICE,
      },
      /waits for working hours/,
    ],
    [
      'a random boot',
      {
        nodes: 'db: { count: 3, boot: { exponential: 20m } }',
        services: 'orders: { on: db, needs: 2 }',
        faults: HOUR_APART,
      },
      /boot/,
    ],
    [
      'boots that are slower than others of the same fault',
      {
        nodes: 'db: { count: 2, boot: 3h }, web: { count: 2 }',
        services: 'orders: { on: db }',
        faults: `${weekly('a', 'Sun 03:00', '1m', '[db-1, web-1]')}, ${weekly('b', 'Sun 03:15', '1m', '[db-2, web-2]')}`,
      },
      /boots/,
    ],
    [
      'failovers of members',
      {
        nodes: 'db: { count: 4 }',
        services: REGIONS,
        faults: `${weekly('a', 'Sun 03:00', '1h', 'db-1')}, ${weekly('b', 'Sun 03:00', '1h', 'db-3')}`,
      },
      /east then fails over/,
    ],
    [
      'a refused standby whose repairs share the week',
      {
        nodes: 'db: { count: 2, mtbf: 10y, mttr: 1h, crew: ops }',
        services: standby(', resync: 3h, stale: refuse'),
        more: OFFICE,
      },
      /members of orders depend on/,
    ],
  ])('have no upper bound with %s', (_, file, reason) => {
    const { expectations, services } = solved(file)
    expect(expectations[0]).toMatchObject({ verdict: 'unknown', high: null })
    expect(expectations[0].why).toMatch(reason)
    expect(expectations[0].why).toContain('nines run')
    expect(services.find(({ id }) => id === 'orders').range?.high ?? null).toBeNull()
  })

  it.each([
    ['nothing lengthens them', { services: standby('', 'acks: 2'), faults: HOUR_APART }],
    ['they come at random', { services: standby(', resync: 3h', 'acks: 2'), faults: AT_RANDOM }],
    ['a shock strikes a pool', { services: 'orders: { on: db }', faults: SHOCK }],
    ['a shock strikes a plain standby', { services: standby(''), faults: SHOCK }],
    [
      'only one member has windows',
      {
        services: standby(', resync: 3h', 'acks: 2'),
        faults: HOUR_APART.replace('db-3', 'db-2'),
      },
    ],
  ])('keep their bound if %s', (_, file) => {
    expect(solved(file).expectations[0].verdict).toBe('pass')
  })

  it('leave plain windows exact', () => {
    const faults = `${weekly('a', 'Sun 03:00', '30m', 'db-1')}, ${weekly('b', 'Sun 03:20', '30m', 'db-2')}`
    const [{ low, high }] = solved({ nodes: 'db: { count: 2 }', services: 'orders: { on: db }', faults }).expectations
    // The windows share ten of the 10,080 minutes of a week.
    expect(low * 10_080).toBeCloseTo(10, 6)
    expect(high).toBe(low)
  })

  it('do not pass a short run that has not seen them meet', async () => {
    // A boot outlasts 5h 50m in one week of 340, and then by an hour on average: about 0.0015% down.
    const scenario = scenarioOf({
      nodes: 'db: { count: 2, boot: { exponential: 1h } }',
      services: 'orders: { on: db }',
      faults: `${weekly('a', 'Sun 03:00', '10m', 'db-1')}, ${weekly('b', 'Sun 09:00', '2h', 'db-2')}`,
      more: 'trials: 2',
      target: '99.9995%',
    })
    expect((await runStudy(scenario, { workers: 1, file: 'x.yaml' })).verdict).not.toBe('pass')
  })
})

describe('a shock over the primaries of two sites', () => {
  const scenario = (more: string) =>
    scenarioOf({
      nodes: 'a: { count: 2 }, b: { count: 2 }',
      services: `east: { on: a, standby: { promotion: 30s${more} } }, west: { on: b, standby: { promotion: 30s } },
        orders: { of: [east, west], needs: any }`,
      faults: 'dip: { mtbf: 1y, for: 1h, crash: [a, b], hits: 30% }',
    })

  it.each([
    ['', true],
    [', manual: 1h', false],
    [', stale: refuse', false],
  ])('adds only failovers with "%s": %s', (more, onlyFailovers) => {
    expect(tiedAbsencesOf(scenario(more), 2)).toMatchObject({ onlyFailovers })
  })
})

describe('a leader that moves from one window into the next', () => {
  it('stays within the bound, although one member never fails', () => {
    const faults = [1, 2, 3].map(n => weekly(`w${n}`, `Sun 0${n}:00`, '4h', `db-${n}`)).join(', ')
    const services = 'orders: { on: db, standby: { promotion: 5m, failback: true, hand-over: 1s } }'
    const [{ high }] = solved({ nodes: 'db: { count: 4 }', services, faults }).expectations
    // Three promotions of five minutes in every week.
    expect(high).toBeGreaterThan(15 / 10_080)
  })
})

describe('cut sets', () => {
  const asked = { most: 3, maxOrder: null }

  it('leave out windows that never meet', () => {
    const faults = [1, 2, 3].map(n => weekly(`w${n}`, `Sun 0${2 * n}:00`, '30m', `db-${n}`)).join(', ')
    const nodes = 'db: { count: 3, mtbf: 180d, mttr: 2h }'
    const [{ cutSets }] = solved({ nodes, services: 'orders: { on: db }', faults }, asked).services
    const broken = 2 / (180 * 24 + 2)
    expect(cutSets.sets).toHaveLength(3)
    for (const { probability } of cutSets.sets) expect(probability / ((0.5 / 168) * broken ** 2)).toBeCloseTo(1, 1)
  })

  it('count a dependency by the share of requests that need it', () => {
    const nodes = 'web: {}, db: { mtbf: 99h, mttr: 1h }'
    const services = 'orders: { on: web, depends-on: [{ fraud: 30% }] }, fraud: { on: db }'
    expect(solved({ nodes, services }, asked).services[0].cutSets.sets[0].probability).toBeCloseTo(0.003, 9)
  })
})

describe('the assertion on bounds', () => {
  it.each([
    [Number.NaN, 0.5],
    [0.1, Number.POSITIVE_INFINITY],
    [0.2, 0.1],
    [-0.1, 0.1],
    [0.5, 1.1],
    [1.1, null],
  ])('refuses %d to %d', (low, high) => {
    expect(() => assertBounds({ observed: low, low, high, because: '' }, 1)).toThrow('bounds')
  })
})
