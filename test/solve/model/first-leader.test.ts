// Only some members fail here, so the service never lacks members. Its outages are the failovers alone.
import { expect, it } from 'vitest'
import { runStudy } from '../../../src/simulate/study/index.js'
import { HOUR, scenarioWith, solved } from '../../support/first-outage.js'

const STANDBY = 'standby: { promotion: 30s }'
const PLAIN = `db: { on: box, ${STANDBY} }`
const RAFT = 'db: { on: box, protocol: raft }'
const FAILBACK = 'db: { on: box, standby: { promotion: 30s, failback: true } }'

const system = (services, ...faults) => `
horizon: 62d
nodes: { box: { count: 3 } }
services: { ${services} }
faults: { ${faults.map((fault, i) => `f${i}: { ${fault}, for: 30m }`).join(', ')} }`

it.each([
  PLAIN,
  RAFT,
  `store: { on: box, ${STANDBY} }, db: { depends-on: [store] }`,
  `a: { on: box-1 }, b: { on: box-2 }, db: { of: [a, b], ${STANDBY} }`,
])('a scheduled crash of the first leader passes no target on the first outage of %s', services => {
  const text = system(services, 'at: 1d, every: 20d, crash: box-1')
  const targets = ['first-outage(db) >= 30d', 'first-outage(db, 100ms) >= 30d', 'reliability(db, 30d) >= 90%']
  expect(solved(text, ...targets).expectations.map(({ verdict }) => verdict)).not.toContain('pass')
})

it('a scheduled crash of another node leaves the formula exact', () => {
  const services = `db: { on: [box-1, box-2], ${STANDBY} }, other: { on: box-3 }`
  const text = system(services, 'mtbf: 100h, crash: box-1', 'at: 1d, every: 20d, crash: box-3')
  expect(solved(text, 'first-outage(db) >= 1d').expectations[0].low / HOUR).toBeCloseTo(100, 3)
})

it.each([FAILBACK, `a: { on: [box-1, box-2], ${STANDBY} }, b: { on: [box-1, box-3], ${STANDBY} }, db: { of: [a, b] }`])(
  'a leader that is certain to wear out within the period has no reliability: %s',
  services => {
    const text = system(services, 'mtbf: { weibull: { shape: 10, scale: 20d } }, crash: box-1')
    expect(solved(text, 'reliability(db, 30d, 20s) >= 1%').expectations[0].low).toBeLessThan(1e-6)
  },
)

// In the first case every month has a failover of 30 s. In the second, simulations break 13% of the months.
it.each([
  [FAILBACK, 'at: 1d, every: 25d, crash: box-1', '95%'],
  [RAFT, 'mtbf: 10d, crash: [box-1, box-2], hits: 1', '5%'],
])('failovers of %s after %s break months', (services, fault, most) => {
  const text = system(services, fault)
  const { expectations } = solved(text, 'availability(db) >= 99.99999%', `months-broken(db) <= ${most}`)
  expect(expectations[1].verdict).not.toBe('pass')
})

it.each([
  [['partition: [box-1]']],
  [['crash: box-1', 'crash: box-2, probability: 10%', 'crash: box-3, probability: 10%']],
])('a run takes no later leader for the first one if the faults are %j', async effects => {
  const text = system(PLAIN, ...effects.map(effect => `mtbf: 5d, ${effect}`))
  const { expectations } = await runStudy(scenarioWith(text, 'first-outage(db) >= 7d'), { workers: 1, trials: 100 })
  expect(Math.abs(expectations[0].observed.value / (24 * HOUR) - 5)).toBeLessThan(1.5)
})
