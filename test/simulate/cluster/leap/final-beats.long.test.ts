import { expect, it } from 'vitest'
import { constant, uniform } from '../../../../src/base/distributions/index.js'
import { studentQuantile } from '../../../../src/base/numerics/index.js'
import { SeedTree } from '../../../../src/base/random/index.js'
import { compile } from '../../../../src/simulate/cluster/index.js'
import { costly } from '../../../support/costly.js'
import { sized } from '../../../support/effort.js'
import { compareFidelities, observeTrials } from '../../../support/fidelities.js'
import { casesOfFaults, casesOfLogs } from '../support/leap-cases.js'

const cases = [...casesOfFaults(), ...casesOfLogs()]

function withLinks(scenario, link) {
  const classes = scenario.network.classes.map(old => ({ ...old, loss: 0, ...link }))
  return { ...scenario, fidelity: 'leap', network: { ...scenario.network, classes } }
}

// Heartbeats are a second apart.
it.each([
  ['Raft of 3, each-reset', { latency: uniform(0, 250_000) }, 0],
  ['Raft of 3, each-reset', { latency: uniform(0, 260_000) }, 3],
  ['Raft of 3, each-reset', { latency: constant(1000), loss: 1e-12 }, 3],
  ['Detector timeout', { latency: constant(1000) }, 0],
  ['Detector phi, normal', { latency: constant(1000) }, 3],
])('%s with links of %j has %i final beats', (name, link, finalBeats) => {
  const { scenario } = cases.find(one => one.name === name)
  expect(compile(withLinks(scenario, link)).groups[0].finalBeats).toBe(finalBeats)
})

/** A random system whose latencies reach the limit for leaps without final beats. */
function systemOf(seed) {
  const random = new SeedTree('guard').stream(String(seed))
  for (let tries = 0; tries < 100; tries++) {
    const { scenario } = cases[random.below(cases.length)]
    const most = Math.min(...compile(scenario).groups.map(({ period }) => period)) / 4
    const system = withLinks(scenario, {
      latency: uniform(most * random.unit(), most),
      overtaking: random.below(2) === 0,
    })
    if (compile(system).groups.every(({ finalBeats }) => finalBeats === 0)) return system
  }
  throw new Error('every system has final beats')
}

const seeds = Array.from({ length: sized(1, 8) }, (_, seed) => seed)
const trials = sized(12, 40)
// A system has about 20 comparisons at most, and all together have a level of 0.001.
const alpha = 0.001 / (20 * seeds.length)

costly.each(seeds)('a leap without final beats agrees with full simulation in system %i', seed => {
  const system = systemOf(seed)
  const [full, leap] = ['full', 'leap'].map(fidelity => observeTrials(system, fidelity, trials))
  const all = compareFidelities(full, leap, alpha, studentQuantile(1 - alpha / 2, trials - 1))
  expect(all.length).toBeGreaterThan(3)
  expect(all.filter(({ statistic, critical }) => statistic >= critical)).toEqual([])
  expect(leap.events).toBeLessThan(0.85 * full.events)
})
