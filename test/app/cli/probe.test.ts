import { expect, it } from 'vitest'
import { secondsFor } from '../../../src/app/cli/probe.js'
import { loadScenario, type Scenario } from '../../../src/scenario/index.js'
import * as study from '../../../src/simulate/study/index.js'
import { webShop } from '../../results/report/fixtures.js'

type Forecast = Parameters<typeof secondsFor>[1]
type Experiments = Parameters<typeof secondsFor>[3]

it.each([
  ['whole trials, as many as half a million events make', { eventsPerTrial: 1e4, perTrial: 1e4 }, 50, 1e8 / 50],
  [
    'few trials that hardly have events, since each takes its time',
    { eventsPerTrial: 0.1, perTrial: 0.1 },
    5000,
    1e8 / 5000,
  ],
  ['stretches of a long trial', { eventsPerTrial: 1e8, perTrial: 1e5 }, 5, 1e16 / 5e5],
])('the time of a study is known from %s', async (_, { eventsPerTrial, perTrial }, trials, times) => {
  const asked: (number | undefined)[] = []
  let clock = 0
  const experiments = {
    async runStudy({ horizon }: Scenario, options: { trials?: number }) {
      asked.push(options.trials)
      const events = Math.min(perTrial, (eventsPerTrial * horizon) / 1e9) * options.trials!
      // Two seconds for the last attempt, and less for the first ones.
      clock += (2000 * events) / (perTrial * trials)
      return { ...webShop, events }
    },
  }
  const forecast = { trials: 1e8, eventsPerTrial, events: 1e8 * eventsPerTrial } as Forecast
  const seconds = await secondsFor(
    { horizon: 1e9 } as Scenario,
    forecast,
    { workers: 2, file: 'x.yaml' },
    experiments as Experiments,
    () => clock,
  )
  expect(asked.at(-1)).toBeLessThanOrEqual(trials)
  expect(seconds! / times).toBeCloseTo(1, 6)
})

it('the time of a study is known from few events where each takes long', async () => {
  let simulated = 0
  const experiments = {
    async runStudy({ horizon, start }: Scenario, { trials }: { trials?: number }) {
      expect(start).toBe('steady')
      const events = (40_000 * horizon * trials!) / 1e9
      simulated += events
      return { ...webShop, events }
    },
  }
  const forecast = { trials: 100, eventsPerTrial: 40_000, events: 4e6 } as Forecast
  const now = () => simulated * 0.4
  const seconds = await secondsFor(
    { horizon: 1e9, start: 'new' } as Scenario,
    forecast,
    { workers: 1, file: 'x.yaml' },
    experiments as Experiments,
    now,
  )
  expect(seconds).toBeCloseTo(1600, 6)
  expect(simulated).toBeLessThan(4000)
})

it.each([
  ['R465', 'traffic: sampled\nworkload: { users: { to: shop, arrivals: 5/s } }'],
  ['R510', 'expect: [availability(shop) >= 99.9999999%]'],
])('the work that %s announces is not done for a forecast', async (code, rest) => {
  const system = 'nodes: { web: { count: 3, mtbf: 1y, mttr: 1h } }\nservices: { shop: { on: web } }'
  const scenario = loadScenario(`version: 1\nname: shop\nhorizon: 1y\n${system}\n${rest}`, 'x.yaml').scenario!
  const options = { workers: 1, file: 'x.yaml', trialsOnly: true }
  const forecast = study.forecast(scenario, options)
  expect(forecast.notes.map(note => note.code)).toContain(code)
  const runStudy: Experiments['runStudy'] = async (...args) => {
    const result = await study.runStudy(...args)
    expect(result.sampled).toBeUndefined()
    expect(result.notes.map(note => note.code)).not.toContain('R503')
    return result
  }
  expect(await secondsFor(scenario, forecast, options, { ...study, runStudy }, () => 0)).toBe(0)
})
