import { describe, expect, it } from 'vitest'
import { timeoutQuality } from '../../../src/algorithms/detectors/index.js'
import { type Distribution, empirical, exponential, lognormal } from '../../../src/base/distributions/index.js'
import { histogramMean } from '../../../src/base/statistics/index.js'
import { MILLISECOND as MS, SECOND } from '../../../src/base/units/index.js'
import type { Fault } from '../../../src/scenario/index.js'
import { summarise } from '../../../src/simulate/cluster/index.js'
import { sized } from '../../support/effort.js'
import { link, nodes, scenario } from '../../support/scenarios.js'
import { meanOver } from '../../support/trials.js'
import { scheduled, tracedWorld } from '../../support/worlds.js'

const TRIALS = 20
/** Student's t with 19 degrees of freedom, two-sided at 0.001. */
const CRITICAL = 3.883
const heartbeat = 100 * MS
const CYCLE = 6 * SECOND
const CYCLES = sized(20, 600)

const LINKS: readonly [name: string, latency: Distribution, loss: number, timeout: number][] = [
  ['loss and jitter', exponential(20 * MS), 0.2, 220 * MS],
  ['latencies above the period', lognormal({ median: 80 * MS, p99: 500 * MS }), 0.05, 250 * MS],
  ['rare stalls', empirical([...Array.from({ length: 9 }, () => MS), 700 * MS]), 0.1, 350 * MS],
]

describe.each(LINKS)('the formulas of a time-out agree with the simulator: %s', (name, latency, loss, timeout) => {
  const expected = timeoutQuality({ latency, loss }, heartbeat, timeout)
  const tallies = (faults: readonly Fault[]) =>
    Array.from({ length: TRIALS }, (_, trial) => {
      const { world } = tracedWorld(
        scenario({
          seed: `${name} ${trial}`,
          horizon: (CYCLES + 1) * CYCLE,
          nodes: nodes(2),
          network: { classes: [link(latency, { loss })], between: 0, clients: 0 },
          detectors: [{ id: 'd', members: [0, 1], monitor: { heartbeat, detector: { kind: 'timeout', timeout } } }],
          faults,
        }),
      )
      world.run()
      return summarise(world).detectors[0]
    })

  it('in the rate of mistakes', () => {
    const rates = tallies([]).map(tally => tally.falseSuspicions / tally.watchedTime)
    expect(Math.abs(meanOver(rates).z(1 / expected.betweenMistakes))).toBeLessThan(CRITICAL)
  })

  it('in the mean detection time', () => {
    const times = Array.from({ length: CYCLES }, (_, i) => (i + 0.5) * CYCLE)
    const crashes = scheduled('crash', times, CYCLE / 2, { kind: 'crash', nodes: [0] })
    const means = tallies([crashes]).map(tally => histogramMean(tally.detection))
    expect(Math.abs(meanOver(means).z(expected.meanDetection))).toBeLessThan(CRITICAL)
  })
})
