import { describe, expect, it } from 'vitest'
import type { Scenario } from '../../src/scenario/index.js'
import { compile, startWorld, summarise } from '../../src/simulate/cluster/index.js'
import { judged, Model, serviceBounds } from '../../src/solve/model/index.js'
import { sized } from '../support/effort.js'
import { scenarioOf } from '../support/nested.js'

const YEAR = 365 * 86_400e6

const store = ({ count = 3, block = '', service = '', load = '', faults = '', node = '', top = 'horizon: 60s' }) =>
  scenarioOf(`nodes: { db: { count: ${count}, ${node} } }
services: { db: { on: db, replication: { ${block} }, ${service} } }
workload: { users: { to: db, arrivals: 200/s, reads: 50%, ${load} } }
faults: { ${faults} }
${top}`)

function trialsOf(scenario: Scenario, count: number) {
  const plan = compile(scenario)
  return Array.from({ length: count }, (_, trial) => {
    const world = startWorld(plan, 'rates', trial + 1)
    world.run()
    const { replication, downtime } = summarise(world).services[0]
    return { ...replication!, ...replication!.reads[0], downtime }
  })
}

const load = 'keys: { uniform: 500 }'
const cut = (groups: string) => `cut: { at: 20s, for: 10s, partition: ${groups} }`
const [pair, inTurn] = [cut('[[db-1], [db-2]]'), 'balancer: { policy: round-robin }']

describe('figures from rates', () => {
  it.each<[string, Parameters<typeof store>[0]]>([
    ['round robin', { block: 'lag: 8ms', service: inTurn }],
    ['a random lag', { block: 'lag: { exponential: 20ms }, acks: 2' }],
    ["Zipf's law", { block: 'lag: 10ms..200ms', load: 'keys: { zipf: { keys: 1000 } }' }],
    ['visitors', { count: 2, load: 'keys: { sessions: { active: 300, requests: 8 } }', faults: pair }],
    ['hints', { block: 'hints: 4s', load, faults: cut('[[db-1], [db-2, db-3]]') }],
    ['read repair', { count: 5, block: 'read-from: 2', load, faults: cut('[[db-1, db-4], [db-2, db-3, db-5]]') }],
    ['a clock', { count: 2, load, faults: 'step: { at: 20s, clock-step: { node: db-1, by: -3s } }' }],
    ['shards', { count: 6, service: 'shards: 50, replicas: 3', block: 'lag: 200ms', load, faults: pair }],
    [
      'a primary',
      { service: 'standby: { detector: { timeout: 1m } }', block: 'lag: 200ms, read-from: any', load, faults: pair },
    ],
  ])('agree with single requests: %s', (_, settings) => {
    const scenario = store(settings)
    const [[counted], [expected]] = [trialsOf(scenario, 1), trialsOf({ ...scenario, workloads: [] }, 1)]
    expect([counted.counted, expected.counted]).toEqual([true, undefined])
    expect(expected.stale).toBeGreaterThan(100)
    // The reads of one key are stale together, which about doubles the variance of a Poisson count.
    for (const figure of ['acknowledged', 'conflicts', 'lost', 'answered', 'stale'] as const)
      expect(Math.abs(counted[figure] - expected[figure]), figure).toBeLessThan(4 * Math.sqrt(2 * expected[figure]) + 1)
  })
})

describe('formulas', () => {
  const node = 'mtbf: 10d, mttr: 20m'
  const random = (groups: string) => `cut: { mtbf: 10d, for: 10m..50m, partition: ${groups} }`
  const many = 'keys: { uniform: 200000 }'

  it.each<[string, Parameters<typeof store>[0]]>([
    ['hints', { block: 'lag: 5ms, hints: 10m', load: many, node }],
    ['two primaries', { count: 2, load: many, node, faults: random('[[db-1], [db-2]]') }],
    ['a majority', { block: 'acks: 2', load: many, node, faults: random('[[db-1], [db-2], [db-3]]') }],
    ['read repair', { block: 'read-from: 2', load: many, node, faults: random('[[db-1], [db-2, db-3]]') }],
    ['shards', { count: 8, service: 'shards: 500, replicas: 3', block: 'acks: 2', load: many, node }],
    ['a primary', { service: 'standby: { resync: 5m }', block: 'lag: 1s, read-from: any', load: many, node }],
  ])('bound what years of trials find: %s', (_, settings) => {
    const scenario = store({
      ...settings,
      top: "horizon: 1y\nexpect: ['stale-reads(users) <= 1%', 'conflicts(db) <= 1']",
    })
    const trials = trialsOf({ ...scenario, workloads: [] }, sized(6, 12))
    const model = new Model(scenario)
    const [stale, conflicts] = judged(model, [])
    const each = [
      [stale, trials.map(one => one.stale / one.answered)],
      [conflicts, trials.map(one => one.conflicts)],
      [serviceBounds(model, 0), trials.map(one => one.downtime / YEAR)],
    ] as const
    for (const [{ low, high }, values] of each) {
      const mean = values.reduce((a, b) => a + b) / values.length
      const error = 4 * Math.sqrt(values.reduce((sum, x) => sum + (x - mean) ** 2, 0) / 11 / 12)
      expect(mean - error).toBeLessThanOrEqual(high!)
      if (mean > 0) expect(mean + error).toBeGreaterThanOrEqual(low!)
    }
  })
})
