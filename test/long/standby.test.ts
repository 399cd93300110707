import { describe, expect, it } from 'vitest'
import { SeedTree } from '../../src/base/random/index.js'
import { Model, serviceBounds } from '../../src/solve/model/index.js'
import { costly } from '../support/costly.js'
import { sized } from '../support/effort.js'
import { scenarioOf } from '../support/nested.js'
import { meanOver, trialsOf } from '../support/trials.js'

const simulated = (text: string, trials: number) =>
  meanOver(trialsOf(scenarioOf(text), trials).map(({ services, measured }) => services[0].downtime / measured))

/** A pair of nodes, or of services with one node each. Its failover takes 1.5 ms on average. */
function pair(kind: string, node: string, standby: string, top: string, count = 2) {
  const keys = `standby: { heartbeat: 1ms, detector: { timeout: 2ms }, ${standby} }`
  const names = Array.from({ length: count }, (_, i) => `db-${i + 1}`)
  const services =
    kind === 'nodes'
      ? `s: { on: db, standby: { ${standby} } }`
      : `s: { of: [${names.map(name => `s-${name}`)}], ${keys} }, ${names.map(name => `s-${name}: { on: ${name} }`)}`
  return `${top}\nnodes: { db: { count: ${count}, ${node} } }\nservices: { ${services} }`
}

describe.each([
  // Between nodes each failure of the primary also costs a detection of 4.5 s.
  ['nodes', 4.5 / 3600, 3],
  ['services', 0, 4],
])('a standby between %s', (kind, detection, years) => {
  costly.each([
    ['0%', 1 / 2551],
    ['50%', 3 / 5153],
    ['100%', 1 / 1301],
  ])('with one crew and a dormancy of %s is down as textbooks say', (dormancy, truth) => {
    const top = `horizon: ${years}y\ncrews: { ops: {} }`
    const found = simulated(pair(kind, 'mtbf: 100h, mttr: 2h, crew: ops', `dormancy: ${dormancy}`, top), 30)
    expect(found.error).toBeLessThan(0.15 * truth)
    expect(Math.abs(found.z(truth + detection / 100))).toBeLessThan(3.5)
  })

  costly('that is cold and has no crew is down as Erlang says, whatever the distribution of repairs', () => {
    const found = simulated(pair(kind, 'mtbf: 100h, mttr: { constant: 50h }', 'dormancy: 0%', 'horizon: 2y'), 30)
    expect(found.error).toBeLessThan(0.003)
    expect(Math.abs(found.z(1 / 13))).toBeLessThan(3.5)
  })

  costly('that is warm and wears out survives 1,000 hours in 70.57% of cases', () => {
    const node = 'mtbf: { weibull: { shape: 1.5, scale: 1000h } }, mttr: { constant: 10y }'
    const trials = trialsOf(scenarioOf(pair(kind, node, 'dormancy: 50%', 'horizon: 1000h')), 1200)
    const survived = meanOver(trials.map(({ services }) => Number(services[0].downtime < 10e6)))
    expect(Math.abs(survived.z(0.7057))).toBeLessThan(3.5)
  })

  it('of three loses (1 - c) λ h to failovers that fail', () => {
    const text = pair(kind, 'mtbf: 1000h, mttr: { constant: 5h }', 'fails: 10%, manual: 4h', 'horizon: 10y', 3)
    const found = simulated(text, 20)
    expect(found.error).toBeLessThan(0.1 * 4e-4)
    expect(Math.abs(found.z((0.1 * 4 + detection) / 1000))).toBeLessThan(3.5)
  })
})

/** Members in zones, with failovers that fail, alone or inside a standby between services. */
function generated(seed: number): string {
  const stream = new SeedTree(`standby ${seed}`).stream()
  const one = <T>(...choices: T[]): T => choices[stream.below(choices.length)]
  const standby = () =>
    `standby: { heartbeat: 10s, detector: { timeout: 30s }, promotion: ${one('0s', '2m')}, fails: ${one('5%', '30%', '100%')}, manual: ${one('10m', '{ exponential: 2h }', '1h..8h')}, ${one('', 'crew: ops,')} ${one('', '', 'dormancy: 0%,', 'dormancy: 30%,')} ${one('', '', 'failback: true', 'elect: random', 'elect: oldest', 'elect: newest')} }`
  const node = () =>
    `mtbf: ${one('10d', '30d')}, mttr: ${one('20m', '4h', '{ constant: 8h }')}, boot: ${one('0s', '3m')}${one('', '', ', crew: ops')}`
  const services = one(
    `site: { on: ${one('a', '[a, b]', '[a-1, b-1]')}, ${standby()} }`,
    `site: { on: a, ${standby()} }`,
    `site: { of: [x, y], ${standby()} }, x: { on: a, needs: ${one('any', 'all')} }, y: { on: b, needs: all }`,
    `site: { of: [x, y], ${one(standby(), 'needs: any')} }, x: { on: a, ${standby()} }, y: { on: b-1 }`,
  )
  return `
seed: standby-${seed}
horizon: 1y
crews: { ops: { count: ${one(1, 2, 5)}, response: ${one('0s', '{ exponential: 30m }')}${one('', '', ', hours: Mon-Fri 09:00-17:00')} } }
zones: { z-a: &zone { mtbf: 90d, mttr: 6h }, z-b: *zone }
nodes:
  a: { count: 2, in: ${one('z-a', '[z-a, z-b]')}, ${node()} }
  b: { count: 2, in: z-b, ${node()} }
services: { ${services} }`
}

describe('solve bounds what run finds on generated standbys', () => {
  costly.each(Array.from({ length: sized(4, 40) }, (_, seed) => seed))('seed %i', seed => {
    const text = generated(seed)
    const { low, high } = serviceBounds(new Model(scenarioOf(text)), 0)
    const { mean, error } = simulated(text, 20)
    // Few outages say little about their variance. Most last less than 8 hours, which bounds it.
    const marginAt = (share: number) => 4 * Math.max(error, Math.sqrt((8 * share) / (20 * 8760)))
    expect(mean).toBeGreaterThanOrEqual(low - marginAt(low))
    // Only a crew that also repairs leaves the upper bound open.
    if (high === null) expect(text).toMatch(/boot: \w+, crew: ops/)
    else expect(mean).toBeLessThanOrEqual(high + marginAt(high))
  })
})
