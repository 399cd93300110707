import { describe, expect, it } from 'vitest'
import { constant, exponential, lognormal, uniform, weibull } from '../../../src/base/distributions/index.js'
import { downtimeBy, failuresBy, type RenewalCycle } from '../../../src/base/distributions/renewal/index.js'
import { SeedTree, sample } from '../../../src/base/random/index.js'

const HOUR = 3_600_000_000
const DAY = 24 * HOUR

describe('a part that starts new', () => {
  const patching = { life: constant(30 * DAY), repair: [constant(HOUR)] }

  it.each([
    [30 * DAY, 0, 0],
    [30 * DAY + HOUR / 4, 1, 0.25],
    [59 * DAY, 1, 1],
    [365 * DAY, 12, 12],
  ])('with a constant period has exact counts until %d', (t, failures, hours) => {
    expect(failuresBy(patching, t)).toBe(failures)
    expect(downtimeBy(patching, t) / HOUR).toBeCloseTo(hours, 9)
  })

  it.each([0.1, 1, 5, 100])('follows the two-state Markov chain for %d days', days => {
    const [fail, repair, t] = [1 / (5 * DAY), 1 / DAY, days * DAY]
    const both = fail + repair
    const down = (fail / both) * (t - (1 - Math.exp(-both * t)) / both)
    const cycle = { life: exponential(1 / fail), repair: [exponential(1 / repair)] }
    expect(downtimeBy(cycle, t) / down).toBeCloseTo(1, 1)
    expect(failuresBy(cycle, t) / (fail * (t - down))).toBeCloseTo(1, 1)
  })

  it('fails once at most where it is not repaired', () => {
    const pump = { life: weibull({ shape: 2, scale: 100 * HOUR }), repair: [constant(36_500 * DAY)] }
    expect(failuresBy(pump, 50 * HOUR)).toBeCloseTo(1 - Math.exp(-0.25), 9)
  })

  it.each<[string, RenewalCycle, number]>([
    ['wear', { life: weibull({ shape: 3, scale: 100 * DAY }), repair: [exponential(DAY)] }, 200 * DAY],
    [
      'early failures',
      { life: weibull({ shape: 0.7, scale: 100 * DAY }), repair: [constant(HOUR), exponential(DAY)] },
      300 * DAY,
    ],
    [
      'a loose schedule',
      { life: uniform(25 * DAY, 35 * DAY), repair: [lognormal({ median: HOUR, p99: 10 * HOUR })] },
      59 * DAY,
    ],
  ])('agrees with drawn histories: %s', (_, cycle, horizon) => {
    const stream = new SeedTree('renewal').stream('histories')
    const histories = 10_000
    let [failures, down] = [0, 0]
    for (let i = 0; i < histories; i++) {
      for (let t = sample(cycle.life, stream); t < horizon; t += sample(cycle.life, stream)) {
        const length = cycle.repair.reduce((sum, distribution) => sum + sample(distribution, stream), 0)
        failures++
        down += Math.min(length, horizon - t)
        t += length
      }
    }
    expect((failuresBy(cycle, horizon) * histories) / failures).toBeCloseTo(1, 1)
    expect((downtimeBy(cycle, horizon) * histories) / down).toBeCloseTo(1, 1)
  })
})

it.each([0.5, 1, 1.01, 1.5])('counts the failures of a Pareto life of shape %d as a simulation does', shape => {
  const life = { kind: 'pareto', minimum: DAY, shape } as const
  const stream = new SeedTree('pareto').stream('lives')
  const [t, trials] = [365 * DAY, 2000]
  let failures = 0
  for (let trial = 0; trial < trials; trial++)
    for (let now = sample(life, stream); now < t; now += 4 * HOUR + sample(life, stream)) failures++
  const ratio = failuresBy({ life, repair: [constant(4 * HOUR)] }, t) / (failures / trials)
  expect(Math.abs(ratio - 1)).toBeLessThan(0.1)
})
