import { describe, expect, it } from 'vitest'
import { SECOND } from '../../../src/base/units/index.js'
import { compile, restoreWorld, runTrial, startWorld, summarise } from '../../../src/simulate/cluster/index.js'
import { costly } from '../../support/costly.js'
import { scenarioOf } from '../../support/nested.js'
import { crash, outcomeOf, replicated } from '../../support/replicated.js'
import { store, outcomeOf as withRequests } from '../../support/replicated-requests.js'

const delay = (by: string, length = '5m') => `at: 1m, for: ${length}, delay: { from: db-1, to: db-2, by: ${by} }`
const isolate = (at: number) => `at: ${at}s, for: 5m, partition: [db-1]`
const host = 'standby: { detector: { timeout: 2m }, promotion: 20s }'
const run = (keys: string, faults: string[], more = {}) =>
  outcomeOf(replicated(keys, faults, { host, horizon: '12m', ...more }))

describe('writes on a delayed link', () => {
  it('arrive although the primary crashes', () => {
    expect(run('lag: 1s', [delay('5s'), crash(120, 300, 'db-1')]).windows).toEqual([1])
  })

  it.each([
    [120, 6],
    [62, 3],
    [362, 6],
    [365, 1],
  ])('are lost to a cut after %i s, with the lag', (at, window) => {
    expect(run('lag: 1s', [delay('5s'), isolate(at)]).windows).toEqual([window])
  })

  it('arrive until the replica stops', () => {
    const faults = [delay('30s'), crash(120, 500, 'db-1'), crash(130, 1, 'db-2')]
    expect(run('', faults).windows).toEqual([20])
  })

  it('continue from a snapshot to the same bytes', () => {
    const plan = compile(scenarioOf(replicated('', [delay('30s'), crash(120, 300, 'db-1')], { host, horizon: '6m' })))
    const world = startWorld(plan, 's', 1)
    world.run(plan.from + 130 * SECOND)
    const restored = restoreWorld(plan, 's', JSON.parse(JSON.stringify(world.snapshot())))
    restored.run()
    expect(summarise(restored)).toEqual(runTrial(plan, 's', 1))
  })
})

describe('a replica that answers too late', () => {
  const semi = 'acks: 2, fall-back: 10s'

  it('stalls writes until the fall-back, and returns when it is fast again', () => {
    const slow = run(semi, ['at: 1m, for: 5m, slow: db-2, factor: 1000'], { node: 'disk: { sync: 20ms }' })
    for (const { charges, asynchronous } of [run(semi, [delay('30s')]), slow])
      expect([charges, asynchronous]).toEqual([{ 'f1/detect': 10 }, 290])
    expect(run(semi, [delay('9s')])).toMatchObject({ downtime: 0, fallBacks: 0 })
  })

  it('lacks only the delayed writes, and none that waited for it', () => {
    expect(run(semi, [delay('30s'), isolate(200)]).windows).toEqual([30])
    expect(run(`${semi}, lag: 1s`, [delay('30s'), isolate(65)]).windows).toEqual([0])
    expect(run(semi, [delay('9s'), isolate(200)]).windows).toEqual([0])
  })

  it('is downtime if all clients give up first, unless another replica answers', () => {
    const top = 'workload: { w: { to: db, arrivals: 1/s, timeout: 1s } }'
    const downtimes = [2, 3].map(count => run('acks: 2', [delay('2s')], { top, count }).downtime)
    expect([downtimes, run('acks: 2', [delay('2s')]).downtime]).toEqual([[300, 0], 0])
  })

  it('adds its slow disk to the mean wait', () => {
    const more = { node: 'disk: { sync: 10ms }', top: 'network: { default: { latency: 0s } }' }
    const { waited, acknowledged } = run('acks: 2', ['at: 1m, for: 6m, slow: db-2, factor: 3'], more)
    expect(waited / acknowledged).toBeCloseTo(20_000, 0)
  })
})

describe('stalled disks without a primary', () => {
  it.each([
    ['majority', '[db-1]', 0],
    ['majority', '[db-1, db-2]', 120],
    ['all', '[db-1]', 120],
    ['1', '[db-1, db-2]', 0],
    ['1', 'db', 120],
  ])('with acks: %s and a stall of %s are %i s of downtime', (acks, nodes, downtime) => {
    const text = replicated(`acks: ${acks}`, [`at: 1m, for: 2m, disk-stall: ${nodes}`], { count: 3, host: 'queue: 9' })
    expect(outcomeOf(text).charges).toEqual(downtime === 0 ? {} : { 'f1/repair': downtime })
  })
})

describe('a member without a primary that is erased while it is down', () => {
  it('loses the writes that had not left it', () => {
    const faults = [crash(20, 30, 'db-1'), 'at: 30s, for: 10s, erase: db-1']
    expect(outcomeOf(replicated('lag: 2s, hints: 1h', faults, { host: 'queue: 9' })).lostBy.f2).toBe(100)
  })
})

describe('a primary on a lossy link', () => {
  costly('waits for each message that is sent again', () => {
    const rest = 'faults: { f: { at: 0s, for: 1h, loss: { from: db-1, to: db-2, probability: 10% } } }'
    const settings = {
      replication: 'acks: 2',
      service: host,
      workload: 'arrivals: 200/s, timeout: 9s',
      members: 2,
      rest,
    }
    const { waited, acknowledged } = withRequests(store(settings)).data
    // 4 ms, and 200 ms × 0.1 / (1 − 2 × 0.1). The standard deviation of a wait is 97 ms.
    expect(Math.abs(waited / acknowledged / 1000 - 29)).toBeLessThan((3 * 97) / Math.sqrt(acknowledged))
  })
})
