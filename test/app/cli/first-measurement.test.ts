import { expect, it } from 'vitest'
import type { Experiments } from '../../../src/app/cli/experiments.js'
import { secondsFor } from '../../../src/app/cli/probe.js'
import type { Forecast } from '../../../src/results/index.js'
import { webShop } from '../../results/report/fixtures.js'
import { scenario } from '../../support/scenarios.js'

// The first 500 events also warm up the simulator.
it.each([
  [1, 2],
  [3, 2],
  [5, 1],
])('with events of %d ms a study is timed %d times', async (length, times) => {
  let [calls, clock] = [0, 0]
  const experiments = {
    async runStudy(_, { trials = 0 }) {
      calls++
      clock += 10 * trials * length
      return { ...webShop, events: 10 * trials }
    },
  } as Partial<Experiments> as Experiments
  const forecast = { trials: 1e6, eventsPerTrial: 10, events: 1e7 } as Forecast
  const seconds = await secondsFor(scenario(), forecast, { workers: 1, file: '' }, experiments, () => clock)
  expect(calls).toBe(times)
  expect(seconds).toBeCloseTo(1e4 * length, 6)
})
