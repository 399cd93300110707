import { expect, it } from 'vitest'
import { HOUR, SECOND } from '../../../src/base/units/index.js'
import { studyOf } from '../../support/studies.js'

/** The standby is back from hour 3, without the writes of its absence. The primary is down from hour 2 to 12. */
async function outageWith(keys, standbyDown = 'at: 1h, for: 2h') {
  const { services } = await studyOf(`horizon: 1d
trials: 1
nodes: { db: { count: 2 } }
services: { orders: { on: db, ${keys} } }
faults: { standby: { ${standbyDown}, crash: db-2 }, primary: { at: 2h, for: 10h, crash: db-1 } }`)
  return services[0]
}

it.each([
  'standby: { stale: refuse }',
  'standby: { stale: refuse, elect: newest }',
  'standby: { stale: refuse, manual: 10m }',
  'standby: { stale: refuse }, replication: { lag: 1s }',
  'standby: { stale: refuse }, replication: { acks: 2, fall-back: 1s }',
])('with %s, the wait for the primary is a repair', async keys => {
  const { phases, causes } = await outageWith(keys)
  expect(phases.detect).toBeLessThan(10 * SECOND)
  expect(phases.repair).toBe(10 * HOUR)
  expect(causes[0].id).toBe('primary')
})

it('a stale standby that may take over waits only for its detector', async () => {
  const { phases } = await outageWith('standby: { stale: allow, detector: { timeout: 30s } }')
  expect([phases.repair, Math.round(phases.detect / SECOND)]).toEqual([HOUR, 30])
})

it('a standby that has caught up takes over in spite of `stale: refuse`', async () => {
  const { phases } = await outageWith('standby: { stale: refuse, detector: { timeout: 30s } }', 'at: 1h, for: 1m')
  expect([phases.repair, phases.detect > 28 * SECOND]).toEqual([0, true])
})

it.each([
  ['refuse', '0s', 'pass'],
  ['allow', '0s', 'unknown'],
  ['refuse', '1s', 'unknown'],
])('with `stale: %s` and a lag of %s, a target of no lost writes is %s', async (stale, lag, verdict) => {
  const { expectations } = await studyOf(`trials: 2
nodes: { db: { count: 2, mtbf: 1000y, mttr: 1h } }
services: { orders: { on: db, standby: { stale: ${stale} }, replication: { lag: ${lag}, writes: 1/s } } }
expect: [lost-writes(orders) <= 0]`)
  expect(expectations[0].verdict).toBe(verdict)
})
