import { describe, expect, it } from 'vitest'
import { layeredSystem } from '../../../bench/commands/layered-system.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { compile, obstacleToForcing } from '../../../src/simulate/cluster/index.js'
import { noTuning } from '../../../src/solve/model/components/component.js'
import { componentsOf } from '../../../src/solve/model/components/components.js'
import { OutageKinds } from '../../../src/solve/model/outage-kinds/index.js'
import { anyDown } from '../../../src/solve/model/outage-kinds/nested.js'
import { layoutOf } from '../../../src/solve/model/structure/layout.js'
import { costly } from '../../support/costly.js'

const HOUR = 3600e6

function loaded(text) {
  const { scenario, problems } = loadScenario(text, 'kinds.yaml')
  if (scenario === null) throw new Error(JSON.stringify(problems))
  return { ...scenario, start: 'steady' }
}

const lines = (count, line) => Array.from({ length: count }, (_, i) => `  ${line(i)}\n`).join('')
const written = text => loaded(`version: 1\nname: kinds\nhorizon: 1y\n${text}`)
const total = kinds => kinds.reduce((sum, kind) => sum + kind.unavailability, 0)
const below = (i, count) => (i + 1 < count ? `, depends-on: s${i + 1}` : '')
const chain = (count, keys) => `services:\n${lines(count, i => `s${i}: { ${keys(i)}${below(i, count)} }`)}`

describe('kinds of outages of many services', () => {
  it.each([
    ['own nodes', { layers: 32 }],
    ['shared zones', { place: 'zones', hasSoft: true }],
    ['standbys of services', { hasFailovers: true, hasBase: true }],
    ['a shared pool', { place: 'pool', hasBase: true }],
  ])('are never less than what diagrams say, and hardly more: %s', (_, shape) => {
    const scenario = loaded(layeredSystem({ services: 32, targets: 'none', ...shape }))
    const kinds = new OutageKinds(scenario)
    const cutsOf = s => kinds.of(s).filter(({ parts }) => parts.length > 0)
    const components = componentsOf(scenario, layoutOf(scenario), noTuning)
    for (const s of [0, 5]) {
      const unavailability = anyDown(scenario, components, [s]).probability(components.map(one => one.probability))
      // Counting takes differences from 1.
      expect(total(cutsOf(s))).toBeGreaterThanOrEqual(unavailability - 4 * Number.EPSILON)
      expect(total(cutsOf(s))).toBeLessThanOrEqual(1.01 * unavailability)
    }
  })

  it.each([
    ['single nodes', i => `on: n${i}-1`],
    ['large groups', i => `on: n${i}, needs: ${1 + (i % 7)}`],
    ['services of services', i => (i < 10 ? `of: [s${30 + i}, s${20 + i}]` : `on: n${i}`)],
  ])('count the zone of all once: %s', (_, keys) => {
    const nodes = lines(40, i => `n${i}: { count: 12, in: a }`)
    const scenario = written(`zones: { a: { mtbf: 99999h, mttr: 1h } }\nnodes:\n${nodes}${chain(40, keys)}`)
    const [kind, ...others] = new OutageKinds(scenario).of(0)
    expect(others).toEqual([])
    expect(kind.unavailability / 1e-5).toBeCloseTo(1, 6)
    expect((kind.rate * HOUR) / 1e-5).toBeCloseTo(1, 4)
  })

  it('count equal services on the same nodes once, where their cut sets are too many to list', () => {
    const nodes = 'nodes: { web: { count: 30, mtbf: 99h, mttr: 1h } }\n'
    const kinds = new OutageKinds(written(nodes + chain(40, () => 'on: web, needs: 26')))
    expect(kinds.of(0)).toEqual(kinds.of(39))
  })

  costly('do not take a shock for many, because it strikes many services', () => {
    const nodes = 'nodes: { n: { count: 40 } }\n'
    const fault = 'faults: { quake: { mtbf: 99999h, for: 1h, crash: n, hits: 90% } }\n'
    const kinds = new OutageKinds(written(nodes + chain(40, i => `on: n-${i + 1}`) + fault)).of(0)
    expect(total(kinds)).toBeGreaterThan(1e-5)
    for (const { rate } of kinds) expect(rate * HOUR).toBeLessThan(1.001e-5)
  })

  it('stay the only bound where side runs would copy more than 100 services', () => {
    const plan = compile(loaded(layeredSystem({ services: 101 })))
    expect(obstacleToForcing(plan, { service: 0, of: 'outages' })).toBe('the scenario has more than 100 services')
  })

  it('look at the nodes of a service as often in a long chain as in a short one', () => {
    const readsOfLast = count => {
      const scenario = loaded(layeredSystem({ services: count, layers: count, place: 'zones' }))
      let reads = 0
      const last = scenario.services.at(-1)
      const members = new Proxy(last.members, { get: (list, key) => (reads++ < 0 ? undefined : list[key]) })
      const kinds = new OutageKinds({ ...scenario, services: scenario.services.with(-1, { ...last, members }) })
      for (const s of scenario.services.keys()) kinds.of(s)
      return reads
    }
    expect(readsOfLast(70)).toBe(readsOfLast(35))
  })
})

describe('kinds of outages of many faults with different rates', () => {
  const upTime = i => 50_000 + 1000 * i
  const faults = target => `faults:\n${lines(150, i => `f${i}: { mtbf: ${upTime(i)}h, for: 1h, crash: ${target(i)} }`)}`
  /** The share of time in which one of every third fault is active. */
  const downOf = first =>
    1 - Array.from({ length: 50 }, (_, k) => 1 - 1 / (upTime(3 * k + first) + 1)).reduce((all, up) => all * up)
  const [a, b, c] = [0, 1, 2].map(downOf)
  const twoOfThree = a * b + a * c + b * c - 2 * a * b * c

  it.each([
    ['one node', 3, i => `w-${(i % 3) + 1}`],
    ['two nodes', 6, i => `[w-${(i % 3) + 1}, w-${(i % 3) + 4}]`],
  ])('have all pairs of faults that strike %s', (_, count, target) => {
    const system = `nodes: { w: { count: ${count} } }\nservices: { s: { on: w, needs: ${(2 * count) / 3} } }\n`
    const [kind, ...others] = new OutageKinds(written(system + faults(target))).of(0)
    expect([kind.label, others]).toEqual(['2 of 150 faults like f0', []])
    expect(kind.unavailability / twoOfThree).toBeGreaterThan(1 - 1e-9)
    expect(kind.unavailability / twoOfThree).toBeLessThan(1.001)
  })

  it('have a failure during each of many scheduled faults', () => {
    const system = 'nodes: { w: {}, v: { mtbf: 999h, mttr: 1h } }\nservices: { s: { on: [w, v] } }\n'
    const windows = `faults:\n${lines(146, i => `f${i}: { at: ${2 * i + 1}h, for: 1h, crash: w }`)}`
    expect(total(new OutageKinds(written(system + windows)).of(0)) / (146 / 8760 / 1000)).toBeCloseTo(1, 6)
  })

  it('keep a long fault apart from many short ones', () => {
    const system = 'nodes: { w: {} }\nservices: { s: { on: w } }\n'
    const fire = '  fire: { mtbf: 100y, for: 30d, crash: w }\n'
    const kinds = new OutageKinds(written(system + faults(() => 'w') + fire)).of(0)
    expect(kinds.map(({ label }) => label).sort()).toEqual(['150 faults like f0', 'fire'])
  })
})

it('has the outages of a fault of the leader inside a service of services', () => {
  const scenario = written(`nodes: { db: { count: 2, mtbf: 10d, mttr: 1d }, w: { mtbf: 10d, mttr: 1d } }
services: { d: { on: db, standby: {} }, o: { on: w }, s: { of: [d, o], needs: 1 } }
faults: { chaos: { mtbf: 10d, for: 1d, crash-leader: d } }`)
  expect(new OutageKinds(scenario).of(2).some(({ label }) => label.includes('chaos'))).toBe(true)
})
