import { describe, expect, it } from 'vitest'
import { HOUR, MINUTE } from '../../../src/base/units/index.js'
import { compile, restoreWorld, runTrial, startWorld, summarise } from '../../../src/simulate/cluster/index.js'
import { causes, isRare } from '../../../src/simulate/study/unseen/index.js'
import { Model } from '../../../src/solve/model/index.js'
import { loadText, scenarioOf } from '../../support/nested.js'
import { trialsOf } from '../../support/trials.js'
import { tracedWorld } from '../../support/worlds.js'

/** A standby of the nodes a, b and c, or of services with one of them each. */
function group(kind: string, standby: string, { node = '', top = '', faults = [] as string[], names = 'abc' } = {}) {
  const each = (line: (name: string) => string) => [...names].map(line).join(', ')
  const members =
    kind === 'nodes'
      ? `s: { on: [${each(name => name)}], standby: { ${standby} } }`
      : `s: { of: [${each(name => `s-${name}`)}], standby: { ${standby} } }, ${each(name => `s-${name}: { on: ${name} }`)}`
  return `${top.includes('horizon') ? '' : 'horizon: 2d'}
${top}
nodes: { ${each(name => `${name}: { ${node} }`)} }
services: { ${members} }
faults: [${faults.map(fault => `{ ${fault} }`).join(', ')}]`
}

const trialOf = (text: string) => runTrial(compile(scenarioOf(text)), 'standby', 1)

/** Minutes of downtime by phase, without the seconds of a detection. */
function minutesOf(text: string) {
  const phases: { [phase: string]: number } = {}
  for (const { phase, downtime } of trialOf(text).services[0].charges) phases[phase] = (phases[phase] ?? 0) + downtime
  return Object.fromEntries(
    Object.entries(phases).flatMap(([phase, time]) => (time < MINUTE / 2 ? [] : [[phase, Math.round(time / MINUTE)]])),
  )
}

function recordsOf(text: string, trial = 1) {
  const { world, plan, records } = tracedWorld(scenarioOf(text), trial)
  world.run()
  return records.flatMap(record => (record.time < plan.from ? [] : [{ ...record, time: record.time - plan.from }]))
}

/** The members that are promoted, in order. */
const promoted = (text: string, trial = 1): string =>
  recordsOf(text, trial)
    .map(({ what, source, fields }) => (what === 'serving' ? source : /^promotes s-(.)/.exec(`${fields.said}`)?.[1]))
    .join('')

describe.each(['nodes', 'services'])('a standby between %s', kind => {
  const crashes = (standby: string, more = {}) =>
    recordsOf(group(kind, standby, { node: 'mtbf: { constant: 10h }, mttr: { constant: 99h }', names: 'ab', ...more }))
      .filter(({ what }) => what === 'stopped')
      .map(({ source, time }) => `${source} ${Math.round((10 * time) / HOUR) / 10}`)

  it('ages a waiting member at its dormancy, and keeps the age that it has reached', () => {
    expect(crashes('dormancy: cold')).toEqual(['a 10', 'b 20'])
    expect(crashes('dormancy: 30%')).toEqual(['a 10', 'b 17'])
    expect(crashes('dormancy: 100%')).toEqual(['a 10', 'b 10'])
  })

  it('ages a member during its promotion, but not while it waits for a person', () => {
    expect(crashes('dormancy: 0%, promotion: 1h, manual: 2h', { top: 'warmup: 3h' })).toEqual(['a 10', 'b 22'])
  })

  it('does not slow faults, nor lifetimes that always pass', () => {
    const node = 'mtbf: { constant: 10h }, mttr: { constant: 99h }, aging: always'
    expect(crashes('dormancy: 0%', { node })).toEqual(['a 10', 'b 10'])
    expect(crashes('dormancy: 0%', { faults: ['at: 1h, crash: b, for: 1h'] })).toEqual(['b 1', 'a 10', 'b 20'])
  })

  const lost = (length: string) => [`at: 1h, crash: a, for: ${length}`]

  it('waits for the hours of the crew, its response and the work, and then promotes', () => {
    const top = 'crews: { ops: { hours: 09:00-17:00, response: 20m } }'
    const text = group(kind, 'manual: 30m, crew: ops, promotion: 5m', { top, faults: lost('20h') })
    expect(minutesOf(text)).toEqual({ crew: 8 * 60 + 20, decide: 30, restore: 5 })
    expect(promoted(text)).toBe('b')
  })

  it('ends with the return of the old primary, and frees the person', () => {
    const text = group(kind, 'manual: 8h, crew: ops', { top: 'crews: { ops: {} }', faults: lost('1h') })
    expect(minutesOf(text)).toEqual({ decide: 60 })
    expect(promoted(text)).not.toMatch(/[bc]/)
    expect(trialOf(text).crews![0].used / HOUR).toBeCloseTo(1, 1)
  })

  it('keeps waiting for the person if the next member fails too', () => {
    const text = group(kind, 'manual: 2h', { faults: [...lost('20h'), 'at: 2h, crash: b, for: 20h'] })
    expect(minutesOf(text)).toEqual({ decide: 120 })
    expect(promoted(text)).toBe('c')
  })

  it('needs no person for a start after a repair, nor for a failback', () => {
    const faults = [...lost('20h'), 'at: 30m, crash: b, for: 90m']
    expect(minutesOf(group(kind, 'manual: 8h, failback: true', { names: 'ab', faults }))).toEqual({ repair: 60 })
  })

  it('fails a failover once as a whole, also with three members', () => {
    const text = group(kind, 'fails: 30%, manual: 10m, failback: true', {
      top: 'horizon: 200h',
      faults: ['at: 1m, every: 1h, crash: a, for: 30m'],
    })
    const failed = trialOf(text).services[0].failovers.filter(length => length > MINUTE)
    expect(Math.abs(failed.length - 60)).toBeLessThan(3 * Math.sqrt(200 * 0.3 * 0.7))
    expect(Math.min(...failed)).toBeGreaterThan(10 * MINUTE)
  })

  it('promotes the member that is up for longest with `oldest`', () => {
    const faults = ['at: 10m, crash: b, for: 1m', ...lost('1h')]
    expect(['order', 'oldest', 'newest'].map(rule => promoted(group(kind, `elect: ${rule}`, { faults })))).toEqual([
      ...'bcb',
    ])
  })

  it('promotes the member that has missed the fewest writes with `newest`', () => {
    const faults = ['at: 1m, crash: b, for: 58m', 'at: 2m, crash: c, for: 57m', ...lost('1h')]
    const first = (rule: string) => promoted(group(kind, `promotion: 1s, resync: 2m, elect: ${rule}`, { faults }))
    expect(['order', 'oldest', 'newest'].map(first)).toEqual([...'bbc'])
  })

  it('gives the members equal chances with `random`', () => {
    const top = 'horizon: 200h'
    const text = group(kind, 'elect: random', { top, node: 'mtbf: 1h, mttr: { constant: 1s }, boot: 10s' })
    const order = promoted(text)
    const count = (pair: string) => order.split(pair).length - 1
    for (const [one, other] of [
      ['ab', 'ac'],
      ['ba', 'bc'],
      ['ca', 'cb'],
    ]) {
      expect(count(one) + count(other)).toBeGreaterThan(40)
      expect(Math.abs(count(one) - count(other))).toBeLessThan(3.5 * Math.sqrt(count(one) + count(other)))
    }
  })

  const rarely = { node: 'mtbf: 1000h, mttr: { constant: 10h }', top: 'horizon: 1y\ncrews: { ops: { response: 2h } }' }

  it('adds (1 - c) λ h to the formulas, and no more than the repair', () => {
    const added = (standby: string) => {
      const [automatic, manual] = ['', standby].map(keys => new Model(scenarioOf(group(kind, keys, rarely))).total(0))
      return manual - automatic
    }
    expect(added('fails: 10%, manual: 4h') / (0.1 * 4e-3)).toBeCloseTo(1, 1)
    expect(added('fails: 10%, manual: 4h, crew: ops') / (0.1 * 6e-3)).toBeCloseTo(1, 1)
    expect(added('fails: 10%, manual: 4d') / (0.1 * 10e-3)).toBeCloseTo(1, 1)
  })

  it('bounds a failed failover that trials are too few to show', () => {
    const plan = compile(scenarioOf(group(kind, 'fails: 0.1%, manual: 6h, crew: ops', rarely)))
    const failed = causes.outages(plan, 0).filter(({ label }) => label.startsWith('failed failover'))
    expect(failed.every(cause => isRare(cause, 100))).toBe(true)
    expect(failed.reduce((sum, { share }) => sum + share, 0)).toBeGreaterThan(0.98 * 0.001 * 8e-3)
  })

  it('continues from any snapshot to the same trial', () => {
    const standby = 'dormancy: 40%, fails: 50%, manual: { exponential: 1h }, crew: ops, elect: newest'
    const top = 'crews: { ops: { response: 10m } }'
    const plan = compile(scenarioOf(group(kind, standby, { top, node: 'mtbf: 3h, mttr: 1h' })))
    let world = startWorld(plan, 'standby', 1)
    for (let hour = 1; hour < 48; hour++) {
      world.run(hour * HOUR)
      world = restoreWorld(plan, 'standby', JSON.parse(JSON.stringify(world.snapshot())))
    }
    world.run()
    expect(summarise(world).services).toEqual(runTrial(plan, 'standby', 1).services)
  })
})

describe('a standby between nodes', () => {
  it('promotes the member that heard the last heartbeat with `newest`', () => {
    const faults = ['at: 3597s, one-way: { from: a, to: b }, for: 1m', 'at: 1h, crash: a, for: 1h']
    expect(['order', 'newest'].map(rule => promoted(group('nodes', `elect: ${rule}`, { faults })))).toEqual([...'bc'])
  })

  it('has no split brain if only a person can fail over', () => {
    const faults = ['at: 1h, partition: [[a, clients], [b]], for: 10m']
    const dual = (standby: string) => trialOf(group('nodes', standby, { names: 'ab', faults })).services[0].dual
    expect(dual('')).toBeGreaterThan(9 * MINUTE)
    expect(dual('manual: 1m')).toBe(0)
  })

  it('skips the heartbeats while it waits for a person', () => {
    const top = 'crews: { ops: { hours: 09:00-17:00 } }'
    const text = group('nodes', 'manual: 8h, crew: ops', { top, faults: ['at: 1h, crash: a, for: 1d'] })
    expect(trialOf(text).events).toBeLessThan(2000)
  })

  it('lets no other group skip past the failure of a member that is promoted', () => {
    const top = 'horizon: 30h\ndetectors: { d: { on: [b, z], heartbeat: 1s, timeout: 5s } }'
    const text = group('nodes', 'dormancy: 0%', { top, names: 'ab', node: 'mtbf: 1h, mttr: { constant: 1m }' })
    const records = recordsOf(text.replace('nodes: {', 'nodes: { z: {},'))
    const times = (is: (record: (typeof records)[number]) => boolean) => records.filter(is).map(({ time }) => time)
    const stops = times(({ what, source }) => what === 'stopped' && source === 'b')
    const noticed = times(({ what, source }) => what === 'suspect' && source === 'z')
    expect(stops.length).toBeGreaterThan(8)
    expect(noticed.map((time, i) => Math.ceil((time - stops[i] - 1000) / 1e6))).toEqual(stops.map(() => 5))
  })
})

describe('the keys of a standby', () => {
  const codes = (standby: string, more = {}) =>
    loadText(group('nodes', standby, { node: 'mtbf: 1h, mttr: 1m', ...more })).problems.map(({ code }) => code)

  it('leave no trace where they change nothing', () => {
    const resolved = (standby: string) => scenarioOf(group('nodes', standby))
    expect(resolved('dormancy: 100%, fails: 0%, manual: 1h, elect: order')).toEqual(resolved(''))
    expect(trialsOf(resolved('dormancy: 100%'), 1)).toEqual(trialsOf(resolved(''), 1))
  })

  it('are refused where they contradict each other, or a steady start', () => {
    expect(codes('fails: 1%')).toEqual(['S102'])
    expect(codes('manual: 1m, crew: ops')).toEqual(['S201'])
    expect(codes('elect: random, failback: true')).toEqual(['S296'])
    expect(codes('coverage: 95%')).toEqual(['S101'])
    expect(codes('dormancy: 0%', { top: 'start: steady' })).toHaveLength(1)
  })
})
