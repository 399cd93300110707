import { describe, expect, it } from 'vitest'
import { outcomeOf } from '../../support/replicated.js'

/** The service db without a primary. Only `lag` takes time. */
function store(replication: string, faults: string[], { count = 3, load = '', service = '', horizon = '1h' } = {}) {
  return `horizon: ${horizon}
network: { default: { latency: 0s } }
nodes: { db: { count: ${count}, disk: { sync: 0s } } }
services: { db: { on: db, balancer: { policy: random }, replication: { ${replication} }, ${service} } }
workload: { users: { to: db, arrivals: 200/s, reads: 50%, service: 0s, ${load} } }
faults: { ${faults.map((fault, f) => `f${f + 1}: { ${fault} }`).join(', ')} }`
}

const keys = (count: number) => `keys: { uniform: ${count} }`
const cut = (groups: string, when = 'at: 1m, for: 100s') => `${when}, partition: ${groups}`
const staleOf = (text: string) => outcomeOf(text).reads[0].stale
const expectNear = (found: number, truth: number, within = 1e-9) =>
  expect(found / truth).toBeCloseTo(1, -Math.log10(2 * within))
const written = (x: number) => 1 - Math.exp(-x)

describe('availability without a primary', () => {
  it('needs a coordinator that reaches enough members', () => {
    const apart = [cut('[[db-1], [db-2], [db-3]]')]
    expect(outcomeOf(store('acks: 2', apart)).charges).toEqual({ 'f1/repair': 100 })
    expect(outcomeOf(store('acks: 1', apart)).downtime).toBe(0)
    expect(outcomeOf(store('acks: 2', [cut('[[db-1, db-2], [db-3]]')])).downtime).toBe(0)
    expect(outcomeOf(store('acks: 2', [cut('[[db-1, db-2], [db-3, clients]]')])).downtime).toBe(100)
  })

  it('counts replicas that only the coordinator reaches, unless the load needs them', () => {
    const hidden = [cut('[[clients], [db-2, db-3]]')]
    expect(outcomeOf(store('acks: all', hidden)).downtime).toBe(0)
    expect(outcomeOf(store('acks: 2', hidden, { service: 'needs: 3' })).downtime).toBe(100)
  })

  it('charges a cut and a crash that take it down together', () => {
    const { charges } = outcomeOf(store('acks: 2', [cut('[[db-1, db-2], [db-3]]'), 'at: 2m, for: 10s, crash: db-1']))
    expect(Object.values(charges)).toEqual([5, 5])
  })

  it('asks the same of each shard', () => {
    const shards = { count: 6, service: 'shards: 2, replicas: 3, placement: fixed' }
    const downIn = (groups: string) => outcomeOf(store('acks: all', [cut(groups)], shards)).downtime
    expect(downIn('[[db-1, db-2, db-3], [db-4, db-5, db-6]]')).toBe(0)
    expect(downIn('[[db-1, db-2], [db-3, db-4, db-5, db-6]]')).toBe(100)
  })
})

describe('conflicts', () => {
  const pair = (load: string) => ({ count: 2, load })

  it('are the keys that both sides of a partition wrote', () => {
    const { conflicts, lostBy, windows } = outcomeOf(store('acks: 1', [cut('[[db-1], [db-2]]')], pair(keys(10_000))))
    expectNear(conflicts, 10_000 * written(0.5) ** 2)
    expect([lostBy, windows]).toEqual([{ f1: 1548 }, [100]])
    const uneven = store('acks: 1', [cut('[[db-1], [db-2, db-3]]')], { load: keys(10_000) })
    expectNear(outcomeOf(uneven).conflicts, 10_000 * written(1 / 3) * written(2 / 3))
  })

  it('follow the popularity of keys', () => {
    const ranks = Array.from({ length: 50_000 }, (_, i) => (i + 1) ** -0.9)
    const total = ranks.reduce((a, b) => a + b)
    const conflictsOf = (distribution: string) =>
      outcomeOf(store('acks: 1', [cut('[[db-1], [db-2]]')], pair(`keys: { ${distribution} }`))).conflicts
    const truth = ranks.reduce((sum, one) => sum + written((5000 * one) / total) ** 2, 0)
    expectNear(conflictsOf('zipf: { keys: 50000, exponent: 0.9 }'), truth, 1e-3)
    expectNear(conflictsOf('hot: { keys: 10010, hot: 10, share: 50% }'), 10 + 10_000 * written(0.25) ** 2)
  })

  it('count at the end if the sides are still apart, and not where one side has no quorum', () => {
    expectNear(outcomeOf(store('acks: 1', [cut('[[db-1], [db-2]]', 'at: 59m, for: 1h')], pair(''))).conflicts, 1)
    expect(outcomeOf(store('acks: 2', [cut('[[db-1], [db-2, db-3]]')])).conflicts).toBe(0)
  })

  it('follow members that take writes one after the other', () => {
    const crashes = ['at: 1m, for: 150s, crash: db-1', 'at: 160s, for: 100s, crash: db-2']
    expectNear(outcomeOf(store('acks: 1', crashes, pair(keys(10_000)))).conflicts, 10_000 * written(1) * written(0.5))
  })

  it('come from writes that cross', () => {
    const { conflicts, lostBy } = outcomeOf(store('lag: 10ms', [], pair(keys(1000))))
    expectNear(conflicts, 360_000 * 0.5 * written(0.001))
    expect(lostBy).toEqual({ 'concurrent writes': 180 })
  })
})

describe('stale reads from rates', () => {
  it('follow from the lag', () => {
    expectNear(staleOf(store('lag: 1s', [], { load: keys(1e6) })), 360_000 * (2 / 3) * written(1e-4), 1e-9)
    expect(staleOf(store('lag: 1s, acks: 2, read-from: 2', []))).toBe(0)
  })

  it('go on after an absence until the keys are written again, unless hints cover it', () => {
    const away = (hints: string) =>
      staleOf(store(`hints: ${hints}`, ['at: 1m, for: 100s, crash: db-3'], { load: keys(10_000) }))
    expectNear(away('0s'), (100 / 3) * written(1) * 100)
    expectNear(away('40s'), (100 / 3) * written(0.6) * 100)
    expect(away('100s')).toBe(0)
  })

  it('end sooner with read repair', () => {
    const crash = ['at: 1m, for: 100s, crash: [db-2, db-3]']
    // A third of the reads ask the two members that were away. The others repair one of them.
    expectNear(
      staleOf(store('read-from: 2', crash, { load: keys(10_000) })),
      ((100 / 3) * written(1) * 100) / (1 + 2 / 3),
    )
  })

  it('count writes that lose to a clock which is ahead', () => {
    const { lost } = outcomeOf(
      store('', ['at: 0s, clock-step: { node: db-1, by: 2s }'], { count: 2, load: keys(1000) }),
    )
    expectNear(lost, 360_000 * 0.5 * written(0.05 * 2), 1e-3)
  })

  it('follow a replica that is cut off from its primary', () => {
    const led = (faults: string[]) =>
      staleOf(
        store('lag: 1s, read-from: any', faults, { count: 2, load: keys(10_000) }).replace(
          'balancer: { policy: random }',
          'standby: { detector: { timeout: 10m } }',
        ),
      )
    expectNear(led([]), 360_000 * 0.5 * written(0.01))
    const behind = 100 - 100 * (Math.exp(-0.01) - Math.exp(-1.01))
    expectNear(led([cut('[[db-1], [db-2]]')]), 50 * (3500 * written(0.01) + behind), 1e-6)
  })
})

it('waits for the slowest of the awaited replicas', () => {
  const waitOf = (acks: number) => {
    const { waited, acknowledged } = outcomeOf(store(`acks: ${acks}, lag: { exponential: 10ms }`, []))
    return waited / acknowledged
  }
  expect(waitOf(1)).toBe(0)
  expectNear(waitOf(2), 5000, 1e-3)
  expectNear(waitOf(3), 15_000, 1e-3)
})
