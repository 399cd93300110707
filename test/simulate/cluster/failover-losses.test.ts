import { expect, it } from 'vitest'
import { SECOND } from '../../../src/base/units/index.js'
import { crash, cut, outcomeOf, replicated } from '../../support/replicated.js'

const standby = keys => `standby: { heartbeat: 10s, detector: { timeout: 10m }, ${keys} }`
const [restarted, apart] = [crash(500, 10, 'db-2'), cut(500, 900, 'db-1', 'db-2')]

// The primary crashes 10 s before the end. db-2 lacks its last 90 s and the lag, and db-3 only the lag.
it.each([
  [3, 'elect: order', apart, [91]],
  [3, 'elect: newest', apart, [1]],
  [3, 'elect: newest', cut(500, 900, 'db-1', 'db-3'), [1]],
  [3, 'resync: 1h, stale: allow', restarted, [1]],
  [2, 'resync: 1h, stale: allow', restarted, [91]],
  [2, 'resync: 1h, stale: refuse', restarted, []],
])('counts at the end what the next primary of %i lacks, with %j and %j', (count, keys, fault, windows) => {
  const text = replicated('lag: 1s', [fault, crash(590, 900, 'db-1')], { count, host: standby(keys), horizon: '10m' })
  const found = outcomeOf(text)
  expect([found.windows, found.losses.map(({ at }) => at / SECOND)]).toEqual([windows, windows.map(() => 600)])
})

// db-2 lacks 10,000 writes of 1 KiB, of which the primary had published all but those of its last loop of 10 s.
it.each([
  [9999, [100]],
  [8999, []],
])('lets Patroni promote a replica that is at most %i KiB behind the published position', (most, windows) => {
  const host = `protocol: { patroni: { store: store, maximum_lag_on_failover: ${most}KiB } }`
  const faults = [cut(20, 900, 'db-1', 'db-2'), crash(120, 900, 'db-1')]
  const text = replicated('', faults, { host, horizon: '4m' }).replace('nodes: {', 'nodes: { store: { count: 1 },')
  expect(outcomeOf(text).windows).toEqual(windows)
})
