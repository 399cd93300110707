/**
 * Relations between scenarios that every right answer obeys. `run` and `solve` share the meaning of the keys, so their
 * agreement cannot test it. Each is validated against the relations by itself.
 */

import { describe, expect, it } from 'vitest'
import { SECOND } from '../../src/base/units/index.js'
import { compile, runTrial } from '../../src/simulate/cluster/index.js'
import { solveScenario } from '../../src/solve/result/index.js'
import { costly } from '../support/costly.js'
import { scenarioOf } from '../support/durability.js'
import { sized } from '../support/effort.js'
import { studyOf } from '../support/studies.js'
import { changed, generatedSystem } from '../support/whole-systems.js'

const [SYSTEMS, TRIALS] = [sized(8, 12), sized(40, 60)]

/** The first seeds whose systems a relation applies to. */
function seedsWhere(applies = () => true) {
  const seeds = []
  for (let seed = 0; seeds.length < SYSTEMS; seed++) if (applies(generatedSystem(seed))) seeds.push(seed)
  return seeds
}

function trialsOf(text) {
  const plan = compile(scenarioOf(text))
  return Array.from({ length: TRIALS }, (_, trial) => runTrial(plan, '0', trial + 1).services)
}

/** The bounds that `solve` gives the two targets; all values where it has no formula. */
function solved(text) {
  const { expectations } = solveScenario(scenarioOf(text), { file: 'x', cutSets: null, reproduce: '', searches: false })
  const [downtime, loss] = expectations.map(({ low, high }) => ({ low: low ?? 0, high: high ?? 1 }))
  return { downtime, loss }
}

const OF_TRIAL = {
  downtime: ([, , shop]) => shop.downtime,
  loss: ([db]) => db.durability.lost,
}

/** Variants share their draws, so a change that does nothing has no variance, and must give equal trials. */
function expectNoLess(before, after) {
  const differences = before.map((value, trial) => after[trial] - value)
  const mean = differences.reduce((sum, value) => sum + value) / TRIALS
  const squares = differences.reduce((sum, value) => sum + (value - mean) ** 2, 0)
  expect(mean).toBeGreaterThanOrEqual((-4 * Math.sqrt(squares)) / TRIALS)
}

const backup = { every: '1d', restore: '6h', fails: '10%', writes: '5/s' }
const withBackup = system => Object.assign(system.services.db, { backup })
const isArray = ({ services }) => services.db.needs !== undefined
const hasNumber = ({ services }) => typeof services.db.needs === 'number'
const both = ['downtime', 'loss']

/** `same`: equal trial by trial. `alike`: equal in the mean. `worse`: no lower after the change. `better`: no higher. */
const RELATIONS = [
  { name: 'a backup changes no durability', change: withBackup, same: ['loss'], worse: ['downtime'] },
  {
    name: 'one shard on all nodes equals no shards',
    applies: isArray,
    from: withBackup,
    change: ({ services, nodes }) => Object.assign(services.db, { shards: 1, replicas: nodes.disk.count }),
    same: both,
  },
  {
    name: 'writing out rebuild-from changes nothing',
    from: withBackup,
    change: system =>
      Object.assign(system.services.db, { 'rebuild-from': hasNumber(system) ? system.services.db.needs : 1 }),
    same: both,
  },
  {
    name: '`needs: 1` equals `needs: any`',
    applies: ({ services }) => services.db.needs === 'any',
    change: ({ services }) => Object.assign(services.db, { needs: 1 }),
    same: both,
  },
  {
    name: 'one more parity disk never lowers durability',
    applies: hasNumber,
    change: ({ nodes }) => nodes.disk.count++,
    better: both,
  },
  {
    name: 'a disk of data that becomes parity never lowers it',
    applies: hasNumber,
    change: ({ services }) => services.db.needs--,
    better: both,
  },
  {
    name: 'unreadable sectors never help',
    applies: ({ nodes }) => !nodes.disk.unreadable,
    change: ({ nodes }) => Object.assign(nodes.disk, { unreadable: '30%' }),
    worse: ['loss'],
    same: ['downtime'],
  },
  {
    name: 'one more fault improves nothing',
    // A primary that moves can escape a later fault.
    applies: ({ services }) => services.db.standby === undefined,
    change: ({ faults }) => Object.assign(faults, { more: { mtbf: '100d', for: '2d', erase: 'disk-2' } }),
    worse: both,
  },
  {
    name: 'one more outage of a standby improves no availability',
    applies: ({ services }) => services.db.standby !== undefined,
    change: ({ faults }) => Object.assign(faults, { more: { mtbf: '30d', for: '2d', crash: 'disk-2' } }),
    worse: ['downtime'],
  },
  {
    name: 'a fault equals two of half its rate',
    from: ({ faults }) => Object.assign(faults, { a: { mtbf: '1y', for: '1m', erase: 'disk' } }),
    change: ({ faults }) => Object.assign(faults, { a: { ...faults.a, mtbf: '2y' }, b: { ...faults.a, mtbf: '2y' } }),
    alike: both,
  },
  {
    name: 'a provider equals a node with its rates',
    from: system => {
      delete system.nodes.disk
      system.services.db = { availability: '99%', mttr: '4h', backup }
      system.faults = { dropped: { mtbf: '2y', for: '1h', erase: 'db', noticed: '3h' } }
    },
    change: system => {
      system.nodes.db = { mtbf: '396h', mttr: '4h', aging: 'always' }
      system.services.db = { on: 'db', backup }
    },
    alike: both,
  },
  {
    name: 'a soft dependency changes nothing',
    from: ({ services }) => Object.assign(services.shop, { 'depends-on': ['db'] }),
    change: ({ services }) => services.shop['depends-on'].push({ pay: 'soft' }),
    same: both,
  },
  {
    name: 'a hard dependency never helps',
    from: ({ services }) => Object.assign(services.shop, { 'depends-on': ['db'] }),
    change: ({ services }) => services.shop['depends-on'].push('pay'),
    worse: ['downtime'],
    same: ['loss'],
  },
  {
    name: 'a crew never helps',
    change: system => {
      system.crews = { ops: { count: 1, response: '12h' } }
      system.nodes.disk.crew = 'ops'
    },
    worse: both,
  },
  {
    name: 'the hours of a service change nothing for those that need it',
    change: ({ services }) => Object.assign(services.pay, { hours: 'Mon-Fri 07:00-19:00' }),
    // Formulas decline service hours beside the calendar.
    from: ({ faults }) => ['release', 'patch', 'outage'].map(name => delete faults[name]),
    same: both,
  },
  {
    name: 'clients that must learn never help',
    applies: ({ services }) => services.db.standby !== undefined,
    change: ({ services }) => Object.assign(services.db.standby, { 'clients-learn': '10m' }),
    worse: ['downtime'],
  },
]

describe.each(RELATIONS)(
  '$name',
  ({ applies, from = () => {}, change, same = [], alike = [], worse = [], better = [] }) => {
    const filesOf = seed => {
      const system = generatedSystem(seed)
      from(system)
      return [changed(system), changed(system, change)]
    }
    const noLower = [...same, ...alike, ...worse]
    const noHigher = [...same, ...alike, ...better]

    costly.each(seedsWhere(applies))('by formulas, in system %i', seed => {
      const [before, after] = filesOf(seed).map(solved)
      // Two faults overlap where one cannot, which moves the figures by the fault's share of the time.
      const slack = alike.length > 0 ? 1 + 1e-4 : 1 + 1e-9
      for (const figure of noLower) expect(before[figure].low, figure).toBeLessThanOrEqual(slack * after[figure].high)
      for (const figure of noHigher) expect(after[figure].low, figure).toBeLessThanOrEqual(slack * before[figure].high)
    })

    costly.each(seedsWhere(applies))('in trials, in system %i', seed => {
      const trials = filesOf(seed).map(trialsOf)
      for (const [figure, of] of Object.entries(OF_TRIAL)) {
        const [before, after] = trials.map(all => all.map(of))
        if (same.includes(figure)) expect(after, figure).toEqual(before)
        if (noLower.includes(figure)) expectNoLess(before, after)
        if (noHigher.includes(figure)) expectNoLess(after, before)
      }
    })
  },
)

it.each(seedsWhere().slice(0, 3))('the downtimes by day and at other times add up to the whole, in system %i', seed => {
  const downtimesIn = hours => {
    const text = changed(generatedSystem(seed), ({ services }) => Object.assign(services.shop, hours && { hours }))
    return OF_TRIAL.downtime(runTrial(compile(scenarioOf(text)), '0', 1).services)
  }
  const [day, rest, whole] = ['Mon-Fri 07:00-19:00', 'Mon-Fri 00:00-07:00,19:00-24:00; Sat,Sun', null].map(downtimesIn)
  expect(Math.abs(day + rest - whole)).toBeLessThan(SECOND)
})

costly.each(seedsWhere())('scaling all times changes no availability, in system %i', seed => {
  // A week cannot be scaled, and neither can the heartbeats that a standby does not state.
  const text = changed(generatedSystem(seed), ({ faults, services }) => {
    for (const name of ['release', 'patch', 'outage']) delete faults[name]
    if (services.db.standby) services.db = { on: 'disk' }
  })
  const doubled = text.replace(/\b(\d+)([smhdy])\b/g, (_, number, unit) => 2 * number + unit)
  expect(solved(doubled).downtime.low / solved(text).downtime.low).toBeCloseTo(1, 6)
  const [before, after] = [text, doubled].map(trialsOf)
  for (const [trial, services] of before.entries())
    expect(Math.abs(OF_TRIAL.downtime(after[trial]) - 2 * OF_TRIAL.downtime(services))).toBeLessThan(SECOND)
})

it.each([3, 4, 6, 12])('with two spare blocks, losses of %i disks vanish as rebuilds get faster', count => {
  const lossAt = mttr =>
    solved(`nodes: { disk: { count: ${count}, mtbf: 1y, mttr: ${mttr}, effect: erase, unreadable: 47% } }
services: { db: { on: disk, needs: ${count - 2} } }
expect: [availability(db) >= 50%, durability(db) >= 50%]`).loss
  expect(lossAt('36s').high).toBeLessThan(lossAt('1h').low / 90)
})

costly.each(seedsWhere())('more frequent backups never lose more, and late notice never less, in system %i', seed => {
  const lostWith = (every, noticed) =>
    trialsOf(
      changed(generatedSystem(seed), ({ services, faults }) => {
        services.db.backup = { ...backup, every }
        faults.dropped = { mtbf: '100d', for: '1h', erase: 'disk', ...noticed }
      }),
    ).map(([db]) => db.durability.restores.writes)
  const [daily, hourly, late] = [lostWith('1d'), lostWith('1h'), lostWith('1d', { noticed: '1h..9h' })]
  expect(Math.max(...daily)).toBeGreaterThan(0)
  expect(daily.filter((lost, trial) => hourly[trial] > lost || late[trial] < lost)).toEqual([])
})

costly.each(seedsWhere(({ services }) => services.db.replication))(
  'a backup never lowers data-loss below that of failovers, in system %i',
  async seed => {
    const system = {
      ...generatedSystem(seed),
      trials: TRIALS,
      expect: ['data-loss(db, p90) <= 1y', 'lost-writes(db) <= 1'],
    }
    const frequent = ({ services }) => Object.assign(services.db, { backup: { every: '1s', restore: '1h' } })
    const [before, after] = await Promise.all([changed(system), changed(system, frequent)].map(studyOf))
    for (const [i, { observed }] of before.expectations.entries())
      expect(after.expectations[i].observed.high).toBeGreaterThanOrEqual(observed.low)
  },
)

costly.each(seedsWhere(({ services }) => services.db.standby))(
  'detection takes at most a timeout and a heartbeat for each failure, in system %i',
  async seed => {
    const system = { ...generatedSystem(seed), trials: TRIALS }
    const { services, nodes } = await studyOf(changed(system))
    const failures = nodes.filter(({ id }) => id.startsWith('disk')).reduce((sum, node) => sum + node.failures, 0)
    expect(failures).toBeGreaterThan(0)
    expect(services[0].phases.detect).toBeLessThanOrEqual(failures * 31 * SECOND)
  },
)

costly.each(['round-robin', 'least-connections', 'random'])(
  'connections change no outage, and one for each request equals none, under %s',
  policy => {
    const trialWith = (keys: string) =>
      runTrial(
        compile(
          scenarioOf(`horizon: 5m
nodes: { web: { count: 3, mtbf: 1m, mttr: 10s } }
services: { shop: { on: web, balancer: { policy: ${policy}, health-check: haproxy } } }
workload: { users: { to: shop, arrivals: { regular: 2/s }, timeout: 100ms, ${keys} } }`),
        ),
        '0',
        1,
      )
    const [plain, brief, lasting] = ['', 'connections: { count: 1, lifetime: 1ms }', 'connections: 5'].map(trialWith)
    expect(plain.workloads[0].failed).toBeGreaterThan(0)
    expect(brief.workloads[0].failed).toBe(plain.workloads[0].failed)
    expect(lasting.nodes).toEqual(plain.nodes)
    expect(lasting.services[0].downtime).toBe(plain.services[0].downtime)
  },
)
