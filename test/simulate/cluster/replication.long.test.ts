import { describe, expect, it } from 'vitest'
import { SECOND } from '../../../src/base/units/index.js'
import { compile, restoreWorld, runTrial, startWorld, summarise } from '../../../src/simulate/cluster/index.js'
import { linesOfRecord } from '../../../src/simulate/study/trace/trace-text.js'
import { costly } from '../../support/costly.js'
import { scenarioOf } from '../../support/nested.js'
import { outcomeOf, replicated } from '../../support/replicated.js'
import { tracedWorld } from '../../support/worlds.js'

const crash = (node: number, at: string, length = '10m') => `at: ${at}, for: ${length}, crash: db-${node}`
const split = (at: string, length: string, sides = '[db-1], [db-2]') =>
  `at: ${at}, for: ${length}, partition: [${sides}]`
const standby = (keys: string) => ({ host: `standby: { promotion: 20s, ${keys} }` })
const run = (...args: Parameters<typeof replicated>) => outcomeOf(replicated(...args))

describe('an asynchronous pair', () => {
  it('loses rate × lag at each failover', () => {
    const { windows, lostBy, acknowledged, downtime } = run('lag: 2s', [
      crash(1, '1m'),
      crash(2, '20m'),
      crash(1, '40m'),
    ])
    expect([windows, lostBy]).toEqual([[2, 2, 2], { f1: 200, f2: 200, f3: 200 }])
    expect(acknowledged).toBeCloseTo(100 * (3600 - downtime))
  })

  it('counts a failover that loses nothing, and no crash of the replica', () => {
    expect(run('', [crash(2, '1m'), crash(1, '20m')]).windows).toEqual([0])
  })

  it('loses nothing if the primary is back before the failover', () => {
    expect(run('lag: 2s', [crash(1, '1m', '2s')]).lost).toBe(0)
    expect(run('lag: 2s', [crash(1, '1m')], standby('fails: 100%, manual: 1h')).losses).toEqual([])
  })

  it('loses what a stale member lacks, unless that is refused', () => {
    const faults = [crash(2, '1m', '5m'), crash(1, '4m')]
    expect(run('lag: 2s', faults).windows).toEqual([182])
    expect(run('lag: 2s', faults, standby('stale: refuse')).losses).toEqual([])
  })

  it('leaves a member stale for the time of resync', () => {
    const faults = [crash(2, '1m', '1m'), crash(1, '4m')]
    expect(run('', faults, standby('resync: 3m')).windows).toEqual([180])
    expect(run('', faults, standby('resync: 1m')).windows).toEqual([0])
  })

  it('loses the writes of a split brain when its primary steps down', () => {
    const { windows, lostBy, downtime } = run('lag: 1s', [split('1m', '5m')])
    expect(windows[0]).toBeGreaterThanOrEqual(301)
    expect(windows[0]).toBeLessThan(302.1)
    expect([Object.keys(lostBy), windows.length, downtime]).toEqual([['f1'], 1, 0])
  })

  it('loses only the lag if the primary is paused, or cut off from its clients too', () => {
    expect(run('lag: 1s', ['at: 1m, for: 5m, pause: db-1']).lostBy).toEqual({ f1: 100 })
    expect(run('lag: 1s', ['at: 1m, for: 5m, partition: [db-1]']).lostBy).toEqual({ f1: 100 })
  })

  it('counts a loss that is pending at the end', () => {
    expect(run('lag: 2s', [crash(1, '59m 58s')]).lostBy).toEqual({ f1: 200 })
    expect(run('lag: 2s', [split('55m', '1h')]).lostBy).toEqual({ f1: 30_200 })
  })

  it('loses nothing in a failback, after a warning, or in a restart', () => {
    for (const keys of ['failback: true', 'failback: true, hand-over: 1s'])
      expect(run('lag: 2s', [crash(1, '1m')], standby(keys)).windows).toEqual([2])
    const node = 'mtbf: { constant: 25m }, mttr: { constant: 1m }, warning: { share: 100%, lead: 5m }'
    const text = replicated('lag: 2s', [], { horizon: '30m' }).replace(/nodes: .*/, `nodes: { a: { ${node} }, b: {} }`)
    const warned = outcomeOf(text.replace('on: db', 'on: [a, b]'))
    expect([warned.summary.warnings?.handOvers, warned.losses]).toEqual([1, []])
    const restarted = run('lag: 2s', ['at: 1m, for: 5m, stop-process: db-1'])
    expect([restarted.downtime > 20, restarted.losses]).toEqual([true, []])
  })

  it('loses what only an erased primary had, although it is the next to serve', () => {
    const faults = [crash(2, '1m', '30m'), 'at: 4m, for: 5m, erase: db-1']
    expect(run('', faults).lostBy).toEqual({ f2: 18_000 })
  })

  it('takes the rate of the moment from the arrivals', () => {
    const top =
      'workload: { w: { to: db, reads: 50%, arrivals: { flash: { rate: 10/s, peak: 50/s, at: 1m, for: 2m } } } }'
    expect(run('lag: 2s', [crash(1, '2m'), crash(2, '30m')], { top }).lostBy).toEqual({ f1: 50, f2: 10 })
  })
})

describe('several asynchronous replicas', () => {
  costly('lose the lag of the first, or the least lag with elect: newest', () => {
    const faults = Array.from({ length: 20 }, (_, k) => `at: ${3 * k + 1}m, for: 1m, crash-leader: db`)
    const windows = (elect: string) => run('lag: 0s..6s', faults, { count: 5, ...standby(`elect: ${elect}`) }).windows
    // The means of one draw and of the least of four, within three standard errors.
    const meanOf = (all: number[]) => all.reduce((sum, one) => sum + one) / 20
    expect(Math.abs(meanOf(windows('order')) - 3)).toBeLessThan(1.16)
    expect(Math.abs(meanOf(windows('newest')) - 1.2)).toBeLessThan(0.66)
  })

  it('lose the writes of both primaries in a chain of failovers', () => {
    const faults = [crash(3, '1m', '9m'), crash(1, '2m', '30m'), crash(2, '5m', '30m')]
    const { windows, summary } = run('lag: 1s', faults, { count: 3 })
    expect(windows[0]).toBe(1)
    expect(windows[1]).toBeCloseTo(240 - summary.failovers[0] / SECOND)
  })
})

describe('a synchronous pair', () => {
  it('is available as two in series, and loses nothing', () => {
    const { downtime, charges, windows } = run('acks: 2, lag: 1s', [
      crash(2, '1m'),
      crash(1, '20m'),
      split('40m', '5m'),
    ])
    expect([downtime, charges['f1/repair'], charges['f3/repair'], windows]).toEqual([1500, 600, 300, [0]])
  })

  it('stalls until a restarted replica has caught up', () => {
    const faults = [crash(2, '1m'), 'at: 20m, for: 3s, pause: db-2']
    expect(run('acks: 2', faults, standby('resync: 2m')).charges).toEqual({
      ...{ 'f1/repair': 600, 'f1/restore': 120, 'f2/repair': 3 },
    })
  })

  it('waits for the lag and the round trip of the fastest replica', () => {
    const waitOf = (keys: string, count: number) => {
      const { waited, acknowledged } = run(`lag: { exponential: 8ms }, ${keys}`, [], {
        count,
        node: 'disk: { sync: 0s }',
        top: 'network: { default: { latency: 1ms } }',
      })
      return waited / acknowledged / 1000
    }
    expect(waitOf('acks: 2', 2)).toBeCloseTo(10)
    expect(waitOf('acks: 2, awaits: first', 3)).toBeCloseTo(10)
    expect(Math.abs(waitOf('acks: 2', 3) - 6)).toBeLessThan(0.2)
    expect(Math.abs(waitOf('acks: 3', 3) - 14)).toBeLessThan(0.45)
  })
})

describe('one awaited replica of two', () => {
  it('stalls only if it must be the first', () => {
    const downtimeOf = (keys: string) => run(`acks: 2, ${keys}`, [crash(2, '1m')], { count: 3 }).downtime
    expect(['', 'awaits: first', 'awaits: first, fall-back: 1m, min-acks: 2'].map(downtimeOf)).toEqual([0, 600, 60])
  })

  it('promotes the one that has the last write', () => {
    const faults = [crash(2, '1m', '2m'), crash(1, '4m')]
    const { windows, summary } = run('acks: 2', faults, { count: 3, ...standby('resync: 2m') })
    expect([windows, summary.failovers.length]).toEqual([[0], 1])
  })

  it('waits for a repair if the other is down', () => {
    const { windows, charges, summary } = run('acks: 2', [crash(2, '1m', '20m'), crash(1, '3m')], { count: 3 })
    expect([windows, summary.failovers, charges['f1/repair'] + charges['f2/repair']]).toEqual([[], [], 600])
  })
})

describe('a semi-synchronous pair', () => {
  const keys = 'acks: 2, fall-back: 10s'

  it('stalls once, and is asynchronous until the replica has caught up', () => {
    const { charges, asynchronous, fallBacks } = run(keys, [crash(2, '1m')], standby('resync: 1m'))
    expect([charges, asynchronous, fallBacks]).toEqual([{ 'f1/detect': 10 }, 650, 1])
  })

  it('has fallen back long ago if the steady start finds a member down', () => {
    const settings = { node: 'mtbf: 1000h, mttr: 1000h', top: 'start: steady', horizon: '2m' }
    const outcomes = (block: string) =>
      Array.from({ length: 8 }, (_, k) => outcomeOf(replicated(block, [], settings), { trial: k + 1 }))
    const alone = outcomes('acks: 2, fall-back: 5m').filter(({ downtime, fallBacks }) => downtime < 30 && fallBacks > 0)
    expect(alone.length).toBeGreaterThan(1)
    const failedOver = outcomes('lag: 1s').filter(({ summary }) => summary.failovers.length > 0)
    expect(new Set(failedOver.map(({ lost }) => lost))).toEqual(new Set([0]))
  })

  it('does not fall back in a shorter silence', () => {
    const { downtime, fallBacks } = run(keys, ['at: 1m, for: 3s, pause: db-2'])
    expect([downtime, fallBacks]).toEqual([3, 0])
  })

  it('counts the fall-back after a failover from the crash', () => {
    const { downtime, windows } = run('acks: 2, fall-back: 1m', [crash(1, '1m')])
    expect([downtime, windows]).toEqual([60, [0]])
  })

  const fellBack = (stale: string) =>
    replicated(keys, ['at: 1m, for: 2m, one-way: { from: db-1, to: db-2 }', crash(1, '130s', '5m')], {
      ...standby(`detector: { timeout: 2m }, elect: newest, stale: ${stale}`),
      top: 'workload: { orders: { to: db, arrivals: 200/s, reads: 80%, timeout: 1s } }',
      horizon: '10m',
    })

  it('loses a minute of writes if it fell back a minute before the crash', () => {
    // The writes of the last second of the stall were still awaited.
    expect(outcomeOf(fellBack('allow'))).toMatchObject({ windows: [60], lostBy: { f2: 40 * 61 }, fallBacks: 1 })
    expect(outcomeOf(fellBack('refuse'))).toMatchObject({ windows: [], charges: { 'f2/repair': 300 } })
  })

  it('tells that story in a trace', () => {
    const { world, plan, records } = tracedWorld({ ...scenarioOf(fellBack('allow')), workloads: [] })
    world.run()
    const told = records.filter(({ what, time }) => time > plan.from && /^(replica|writes)/.test(what))
    expect(
      told.flatMap(one => linesOfRecord(plan, one)).map(({ subject, text }) => `${subject} ${text}`),
    ).toMatchInlineSnapshot(`
      [
        "db-2 gets no more writes",
        "db stalls: its writes wait for a replica",
        "db-2 is out of the in-sync set",
        "db falls back to asynchronous replication",
        "db has no primary for its writes",
        "db loses 2440 writes that db-1 acknowledged in 1m",
        "db-1 is out of the in-sync set",
        "db-2 takes the writes",
        "db falls back to asynchronous replication",
        "db-1 is in sync",
        "db acknowledges writes with 2 copies",
      ]
    `)
  })

  it('continues from a snapshot to the same bytes', () => {
    const plan = compile({ ...scenarioOf(fellBack('allow')), workloads: [] })
    const world = startWorld(plan, 's', 1)
    const whole = runTrial(plan, 's', 1)
    for (const seconds of [65, 100, 190]) {
      world.run(plan.from + seconds * SECOND)
      const restored = restoreWorld(plan, 's', JSON.parse(JSON.stringify(world.snapshot())))
      restored.run()
      expect(summarise(restored)).toEqual(whole)
    }
  })
})

describe('the in-sync set of Kafka', () => {
  const kafka = (faults: string[], stale = 'refuse', least = 2) =>
    run(`acks: all, fall-back: 30s..45s, min-acks: ${least}`, faults, { count: 3, ...standby(`stale: ${stale}`) })

  it.each(['refuse', 'allow'])('stalls once for a member that crashes or is cut off, with stale: %s', stale => {
    for (const fault of [crash(1, '1m'), crash(3, '1m'), 'at: 1m, for: 10m, partition: [db-2]']) {
      const { downtime, lost, fallenBack, asynchronous, summary } = kafka([fault], stale)
      expect([lost, asynchronous, summary.outages]).toEqual([0, 0, 1])
      expect(Math.abs(downtime - 37.5)).toBeLessThan(15)
      expect(downtime + fallenBack).toBeCloseTo(600)
    }
  })

  it('refuses writes below min-acks', () => {
    const { charges } = kafka([crash(3, '1m', '20m'), crash(2, '5m')])
    expect(charges['f1/repair'] + charges['f2/repair']).toBe(600)
  })

  it('elects the first member to return if that is allowed, although it cannot take writes alone', () => {
    const faults = [crash(3, '1m', '9m'), crash(1, '5m', '15m'), crash(2, '5m', '15m')]
    const [clean, unclean] = ['refuse', 'allow'].map(stale => kafka(faults, stale))
    expect([clean.lost, kafka(faults, 'allow, elect: newest').lost]).toEqual([0, 0])
    expect(unclean.windows[0]).toBeCloseTo(240 - unclean.summary.records[0].length / SECOND)
  })

  it('waits for the last member in sync, or loses what an unclean election lacks', () => {
    const faults = [crash(2, '1m', '9m'), crash(3, '1m', '30m'), crash(1, '5m', '20m')]
    const [clean, unclean] = ['refuse', 'allow'].map(stale => kafka(faults, stale, 1))
    expect([clean.lost, clean.summary.longest!.length > 1200 * SECOND]).toEqual([0, true])
    const stall = unclean.summary.records[0].length / SECOND
    expect(unclean.windows[0]).toBeCloseTo(240 - stall)
    expect(unclean.summary.longest!.length).toBeLessThan(330 * SECOND)
  })
})

describe('a leader that is elected by votes', () => {
  const raft = { count: 3, host: 'protocol: { raft: { election-timeout: 5s..10s, heartbeat: 2s } }', horizon: '10m' }

  it('loses the lag with acks: 1, and nothing with a majority', () => {
    const faults = ['at: 1m, for: 2m, crash-leader: db']
    expect(run('lag: 1s', faults, raft).windows).toEqual([1])
    expect(run('acks: majority, lag: 0s..2s', faults, raft).windows).toEqual([0])
  })
})

describe('a standby between services', () => {
  const regions = (replication: string, faults: string[], keys = '') =>
    outcomeOf(`horizon: 1h
nodes: { db: { count: 2 } }
services:
  east: { on: db-1 }
  west: { on: db-2 }
  db: { of: [east, west], standby: { promotion: 1m, ${keys} }, replication: { writes: 100/s, ${replication} } }
faults: { ${faults.map((fault, f) => `f${f + 1}: { ${fault} }`).join(', ')} }`)

  it('loses the lag in a failover, and nothing in the failback', () => {
    expect(regions('lag: 5s', [crash(1, '1m')], 'failback: true')).toMatchObject({ windows: [5], lostBy: { f1: 500 } })
    expect(regions('lag: 5s', [crash(1, '1m', '2s')]).losses).toEqual([])
  })

  it('loses the writes since a partition between them began', () => {
    expect(regions('lag: 5s', [split('1m', '10m'), crash(1, '3m')]).windows).toEqual([125])
  })

  it('stalls while an awaited service is away', () => {
    expect(regions('acks: 2', [split('1m', '5m'), crash(2, '20m')], 'resync: 1m').charges).toEqual({
      ...{ 'f1/repair': 300, 'f2/repair': 600, 'f2/restore': 60 },
    })
  })

  it('promotes none that has left the in-sync set, with stale: refuse', () => {
    const [keys, faults] = ['acks: 2, fall-back: 10s', [split('1m', '10m'), crash(1, '3m')]] as const
    expect(regions(keys, [...faults]).windows).toEqual([110])
    expect(regions(keys, [...faults], 'stale: refuse')).toMatchObject({ windows: [], downtime: 610 })
  })
})

describe('an in-sync set that shrinks', () => {
  // db-2 falls silent first, so only db-3 has the next writes. In some trials db-3 is the first to time out.
  const faults = [crash(2, '60s', '62s'), crash(3, '70s', '52s'), crash(1, '2m')]

  costly('keeps no replica that lacks writes in place of one that has them', () => {
    const text = replicated('acks: 2, min-acks: 2, fall-back: 10s..100s', faults, {
      count: 3,
      ...standby('elect: newest'),
    })
    for (let trial = 1; trial <= 12; trial++) expect(outcomeOf(text, { trial }).lost, `trial ${trial}`).toBe(0)
  })
})

describe('a replica whose disk stalls', () => {
  const stall = 'at: 1m, for: 5m, disk-stall: db-2'

  it('stalls the writes that wait for it, until the fall-back', () => {
    expect([run('acks: 2', [stall]).downtime, run('acks: 2, fall-back: 10s', [stall]).downtime]).toEqual([300, 10])
  })

  it('holds up no asynchronous write', () => {
    expect(run('', [stall, crash(1, '3m')]).lost).toBe(0)
  })
})
