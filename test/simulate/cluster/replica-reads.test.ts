import { expect, it } from 'vitest'
import { SECOND } from '../../../src/base/units/index.js'
import { crash, outcomeOf, replicated } from '../../support/replicated.js'

// 100 reads and 100 writes a second of 10,000 keys, so each key is written every 100 s.
const top = `network: { default: { latency: 0s } }
workload: { users: { to: db, arrivals: 200/s, reads: 50%, keys: 10000, service: 0s } }`
const host = 'standby: { heartbeat: 10s, detector: { timeout: 30s } }'
const run = (keys, faults, count) =>
  outcomeOf(replicated(keys, faults, { count, top, host, node: 'disk: { sync: 0s }' }))
const writtenIn = seconds => 1 - Math.exp(-seconds / 100)

it.each([
  ['primary', 3, 0],
  ['any', 3, 2 / 3],
  ['replicas', 2, 1],
  // Both other members must be replicas: a replica coordinates, and asks the other one.
  ['2', 3, (2 / 3) * (1 / 2)],
])('misses the writes of the lag only in reads without the primary: read-from %s of %i', (from, count, share) => {
  const [{ answered, stale }] = run(`lag: 1s, read-from: ${from}`, [], count).reads
  expect([answered, stale]).toEqual([expect.closeTo(360_000), expect.closeTo(360_000 * share * writtenIn(1))])
})

it('misses the writes of two failovers until their keys are written again, and counts no key twice', () => {
  const { reads, losses } = run('lag: 50s', [crash(100, 9000, 'db-1'), crash(250, 9000, 'db-2')], 3)
  const [lost, between] = [writtenIn(50), 250 - losses[0].at / SECOND]
  const left = lost * (1 - writtenIn(between))
  // A share x of the keys fades in 100 s on average, in which 10,000 x reads miss it.
  expect(reads[0].stale).toBeCloseTo(10_000 * (lost - left + (1 - (1 - left) * (1 - lost))))
})
