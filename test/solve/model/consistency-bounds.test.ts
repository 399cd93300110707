import { expect, it } from 'vitest'
import { bareTargetOf, expectEnds } from './bounded.js'

/** Each of 10,000 keys is written once in 100 s. */
const file = (node, service, top = 'network: { default: { latency: 0s } }') => `${top}
nodes: { db: { ${node}, disk: { sync: 0s } } }\nservices: { db: { on: db, ${service} } }
workload: { users: { to: db, arrivals: 200/s, reads: 50%, service: 0s, keys: { uniform: 10000 } } }`
const [STALE, CONFLICTS] = ['stale-reads(users) <= 1%', 'conflicts(db) <= 1']
const written = count => -Math.expm1(-count)
const WRITES = 100 * 365 * 86_400

/** Some member of three is away for this share of the time. */
const [FAILING, DOWN] = ['count: 3, mtbf: 99900s, mttr: 100s', 3e-3]

it('bounds stale reads by the time in which a member is away', () => {
  // Two reads in three go to a member that lacks the writes of the last second. After an absence a member lacks half
  // of the keys, each for 100 s. Other absences may add 2 DOWN of that, and reveal any write on its way.
  const [steady, lacking] = [(2 / 3) * written(0.01), 3e-5 * 0.5 * 100]
  const low = (steady + lacking / 3) * (1 - 3 * DOWN)
  const high = (steady + DOWN * 0.01 + lacking / 3 + 2 * DOWN * lacking) / (1 - DOWN)
  expectEnds(bareTargetOf(file(FAILING, 'replication: { lag: 1s }'), STALE), [low, high], 4)
  const verdictAt = most =>
    bareTargetOf(file(FAILING, 'replication: { lag: 1s }'), `stale-reads(users) <= ${(100 * most).toFixed(6)}%`).verdict
  expect([0.999 * low, 1.001 * low, 1.001 * high].map(verdictAt)).toEqual(['fail', 'unknown', 'pass'])
})

const CUTS = ['partition: [[db-1], [db-2]]', 'one-way: { from: db, to: db }']

it.each(CUTS)('bounds conflicts by the time in which a cut lasts: %s', cut => {
  // Half of the writes meet the lag of the other member. In a cut of 100 s each side writes a key 1/2 times.
  const text = `${file('count: 2', 'replication: { lag: 1s }')}
faults: [{ mtbf: 99900s, for: 100s, ${cut} }]`
  const usual = WRITES * 0.5 * written(0.01) + 315.36 * 10_000 * written(0.5) ** 2
  expectEnds(bareTargetOf(text, CONFLICTS), [usual * (1 - 3e-3), usual + 1e-3 * 0.01 * WRITES], 4)
})

it('has no stale reads only if the quorums of reads and writes overlap', () => {
  const highWith = reads => bareTargetOf(file(FAILING, `replication: { acks: 2, read-from: ${reads} }`), STALE).high
  expect([highWith(1) > 0, highWith(2)]).toEqual([true, 0])
})

it('lists the copysets of 14 zones, and refuses those of 15', () => {
  const inZones = count => {
    const top = `zones: { z: { count: ${count} } }
network: { between-zones: { latency: 0s }, within-zone: { latency: 1ms } }`
    const service = 'shards: 60, replicas: 3, replication: { lag: 1ms }'
    return bareTargetOf(file(`count: ${count}, spread: zones`, service, top), CONFLICTS)
  }
  // A replica misses the writes of the 13 other coordinators. Any other coordinator misses those of its 11 equals.
  const truth = WRITES * written(1e-5) * ((3 / 14) * (13 / 14) + (11 / 14) ** 2)
  expectEnds(inZones(14), [truth, truth], 5)
  expect(inZones(15)).toMatchObject({ verdict: 'not-solved', why: expect.stringContaining('too many different links') })
})
