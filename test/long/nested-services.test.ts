import { describe, expect, it } from 'vitest'
import { stationaryDistribution } from '../../src/base/numerics/index.js'
import { SeedTree } from '../../src/base/random/index.js'
import { Model, serviceBounds } from '../../src/solve/model/index.js'
import { costly } from '../support/costly.js'
import { sized } from '../support/effort.js'
import { scenarioOf, twoStacks } from '../support/nested.js'
import { trialsOf } from '../support/trials.js'

/** The simulated share of downtime of the first service, with four standard errors. */
function simulated(text: string, trials: number) {
  const shares = trialsOf(scenarioOf(text), trials).map(({ services, measured }) => services[0].downtime / measured)
  const mean = shares.reduce((sum, share) => sum + share) / trials
  const variance = shares.reduce((sum, share) => sum + (share - mean) ** 2, 0) / (trials - 1)
  return { mean, margin: 4 * Math.sqrt(variance / trials) }
}

describe('a standby between services', () => {
  costly('is down as its Markov chain says, when outages and promotions overlap often', () => {
    const [fail, repair, promote] = [1 / 10, 1 / 4, 1 / 3]
    const shares = stationaryDistribution([
      // Serving, with the other member up and down.
      [0, fail, 0, fail, 0, 0],
      [repair, 0, 0, 0, fail, 0],
      // Promoting, with the other member up and down.
      [promote, 0, 0, 2 * fail, 0, 0],
      [0, promote, repair, 0, 0, fail],
      // Both down: the last one served, or was being promoted.
      [0, repair, 0, repair, 0, 0],
      [0, 0, 0, 2 * repair, 0, 0],
    ])
    const site = 'standby: { heartbeat: 1ms, detector: { missed: 1 }, promotion: { exponential: 3h } }'
    const { mean, margin } = simulated(twoStacks(site, 'mtbf: 10h, mttr: { exponential: 4h }', 'horizon: 1y'), 30)
    expect(margin).toBeLessThan(0.01)
    expect(Math.abs(mean - (1 - shares[0] - shares[1]))).toBeLessThan(margin)
  })
})

/** Three stacks in zones, some of which share a zone, a node or a dependency, under two levels of services. */
function generated(seed: number, withFailovers: boolean): string {
  const stream = new SeedTree(`nested ${seed}`).stream()
  const one = <T>(...choices: T[]): T => choices[Math.floor(stream.unit() * choices.length)]
  const standby = () =>
    `standby: { heartbeat: 30s, detector: { timeout: ${one('1m', '10m')} }, promotion: ${one('0s', '2m', '5m..30m')}, resync: ${one('0s', '1h')}, failback: ${one(true, false)}, stale: ${one('allow', 'allow', 'refuse')} }`
  const rule = (...needs: string[]) => (withFailovers && one(true, true, false) ? standby() : `needs: ${one(...needs)}`)
  const names = ['a', 'b', 'c']
  const nodes = names.map(
    name =>
      `  ${name}: { count: 2, in: ${one(`z-${name}`, `z-${name}`, 'z-a', '[z-a, z-b]')}, mtbf: ${one('10d', '30d')}, mttr: ${one('5m', '4h', '{ constant: 8h }')}, boot: ${one('0s', '3m')} }`,
  )
  const stacks = names.map(name => {
    const inner = withFailovers && one(true, false, false)
    const own = inner
      ? `standby: { heartbeat: 20s, detector: { timeout: 1m }, promotion: ${one('10s', '5m')} }`
      : `needs: ${one('any', 'all')}`
    return `  ${name}: { on: ${inner ? name : one(name, `[${name}, shared]`)}, ${own}, ${one('', '', 'depends-on: dns')} }`
  })
  return `
horizon: 4y
zones: { z-a: &zone { mtbf: 60d, mttr: 6h }, z-b: *zone, z-c: *zone }
nodes:
${nodes.join('\n')}
  shared: { mtbf: 60d, mttr: 1h }
services:
  site: { of: ${one('[a, b]', '[a, b, c]', '[pair, c]', '[pair, a]')}, ${rule('any', 'majority', 'all')} }
  pair: { of: [a, b], ${rule('any', 'all')} }
${stacks.join('\n')}
  dns: { on: shared }`
}

describe('solve agrees with run on generated services of services', () => {
  const seeds = Array.from({ length: sized(6, 20) }, (_, seed) => seed)

  /** Few outages say little about their variance. Their mean length is at most 8 hours, which bounds it. */
  const marginAt = (share: number, trials: number) => 4 * Math.sqrt((2 * 8 * share) / (trials * 4 * 8760))

  it.each(seeds)('without failovers, seed %i', seed => {
    const text = generated(seed, false)
    const total = new Model(scenarioOf(text)).total(0)
    expect(Math.abs(simulated(text, 20).mean - total), text).toBeLessThanOrEqual(marginAt(total, 20))
  })

  it.each(seeds)('with failovers, seed %i', seed => {
    const text = generated(seed, true)
    const { low, high } = serviceBounds(new Model(scenarioOf(text)), 0)
    const { mean, margin } = simulated(text, 8)
    expect(mean - margin, text).toBeLessThanOrEqual(high!)
    expect(mean + marginAt(low, 8), text).toBeGreaterThanOrEqual(low)
  })
})
