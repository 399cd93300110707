import { expect, it } from 'vitest'
import { SECOND } from '../../../src/base/units/index.js'
import { compile, startWorld, summarise } from '../../../src/simulate/cluster/index.js'
import { placementOf } from '../../../src/simulate/cluster/services/sharded-service.js'
import { scenarioOf } from '../../support/nested.js'
import { crash, cut, outcomeOf, replicated } from '../../support/replicated.js'

/** 100 reads and 100 writes a second of 10,000 keys, for 1,000 s. The warm-up must not change any figure. */
function store(keys, faults, count, service = '') {
  const top = `warmup: 77s
network: { default: { latency: 0s } }
workload: { users: { to: db, arrivals: 200/s, reads: 50%, keys: 10000 } }`
  const host = `${service} balancer: { policy: random }`
  return replicated(keys, faults, { count, top, host, node: 'disk: { sync: 0s }', horizon: '1000s' })
}
const writtenIn = seconds => 1 - Math.exp(-seconds / 100)
const lossesOf = text => outcomeOf(text).losses.map(({ at, window, writes }) => [at / SECOND, window / SECOND, writes])
const erase = 'at: 200s, for: 10s, erase: db-1'

it.each([
  // Each of two members coordinates half of the writes.
  ['acks: 1, lag: 2s', [erase], [[200, 2, 100]]],
  ['acks: 2, lag: 2s', [erase], []],
  ['acks: 1, lag: 2s', [crash(170, 900, 'db-2'), erase], [[200, 2 + 30, 200 + 3000]]],
  ['acks: 1', [cut(100, 50, 'db-1', 'db-2')], [[150, 50, expect.closeTo(10_000 * writtenIn(25) ** 2)]]],
  ['acks: 1', [crash(100, 50, 'db-2')], []],
])('loses the writes that only one side has, with %s and %j', (keys, faults, losses) => {
  expect(lossesOf(store(keys, faults, 2))).toEqual(losses)
})

it('keeps hints for a member that is cut off from the moment at which writes miss it', () => {
  // The other two acknowledge 2/3 of the load. Of 100 s, the first 40 are delivered; reads of db-3 miss the rest.
  const { stale } = outcomeOf(store('acks: 2, hints: 40s', [cut(100, 100, 'db-1, db-2', 'db-3')], 3)).reads[0]
  const during = 100 - 150 * writtenIn((2 / 3) * 100)
  const after = 100 * writtenIn((2 / 3) * 60) * writtenIn(800)
  expect(stale).toBeCloseTo((100 / 3) * (during + after))
})

it.each([
  [20, 24, 24],
  [20, 25, 24],
  [30, 30, 30],
  [30, 31, 30],
  // Six members have only 20 copysets, and seven have 35.
  [6, 99, 99],
  [7, 99, 24],
])('follows of %i members with %i random shards the first %i', (count, shards, followed) => {
  // The crashes differ in length, so each shard has a figure of its own.
  const faults = Array.from({ length: 6 }, (_, m) => crash(1 + 60 * m, 1 + m, `db-${m + 1}`))
  const text = store('acks: all', faults, count, `shards: ${shards}, replicas: 3, placement: random,`)
  const world = startWorld(compile({ ...scenarioOf(text), workloads: [] }), 'shards', 1)
  world.run()
  const { members, shared } = placementOf(world, 0)
  const copysets = Array.from({ length: followed }, (_, shard) => shared?.copysetOf[shard] ?? shard)
  const away = copysets.flatMap(c => [...members.subarray(3 * c, 3 * c + 3)]).map(m => (m < 6 ? 1 + m : 0))
  const refused = (100 * away.reduce((a, b) => a + b)) / followed
  expect(summarise(world).services[0].replication.acknowledged).toBeCloseTo(100_000 - refused, 6)
})

it.each([
  [7, 500],
  [8, 500],
  [40, 500],
])('remembers the timestamps from before %i steps of a clock for %i s', (steps, seconds) => {
  // The first step goes back to zero, and the others are negligible. t seconds later, a write loses if its key was
  // written in 500 − t earlier seconds.
  const step = i => `at: ${500 + 10 * i}s, clock-step: { node: db, by: ${i === 0 ? '-500s' : '1us'} }`
  const { lost, reads } = outcomeOf(
    store(
      '',
      Array.from({ length: steps }, (_, i) => step(i)),
      1,
    ),
  )
  const truth = 100 * (seconds - 100 * (writtenIn(500) - writtenIn(500 - seconds)))
  expect([lost / truth, reads[0].stale / truth]).toEqual([expect.closeTo(1, 4), expect.closeTo(1, 4)])
})

// A write waits 2 ms unless its coordinator is one of the two replicas of its shard.
it.each([
  ['db-1, db-3', (2 * (6 / 7) + 2 * (6 / 8)) / 4],
  ['db-1, db-3, db-5', (3 * (4 / 5) + 3 / 5) / 4],
])('takes the members outside a copyset as serving while three quarters are: 8 without %s', (down, remote) => {
  const text = store('', [crash(0, 2000, `[${down}]`)], 8, 'shards: 4, replicas: 2, placement: fixed,')
  const { waited, acknowledged } = outcomeOf(text.replace('latency: 0s', 'latency: 1ms'))
  expect(waited / acknowledged).toBeCloseTo(2000 * remote)
})

it.each([
  [16, 15],
  [17, 16],
])('compares the clocks of %i members, of which one has crashed, as those of %i', (count, n) => {
  // One clock is 2 s ahead. Its lead builds up in the first 2 s, which is worth 1 s, so 998 s count.
  const { lost } = outcomeOf(store('', ['at: 1s, clock-step: { node: db-1, by: 2s }', crash(2, 2000, 'db-2')], count))
  expect(lost / (100 * 998 * ((n - 1) / n) * writtenIn(2 / n))).toBeCloseTo(1, 3)
})
