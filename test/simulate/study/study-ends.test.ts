import { expect, it } from 'vitest'
import { DAY, MINUTE } from '../../../src/base/units/index.js'
import { loadScenario, type Scenario } from '../../../src/scenario/index.js'
import { runStudy, traceOutage } from '../../../src/simulate/study/index.js'

function load(text: string): Scenario {
  const { scenario, problems } = loadScenario(`version: 1\nname: x\n${text}`, 'x.yaml')
  if (scenario === null) throw new Error(JSON.stringify(problems))
  return scenario
}

const oneOutage = `
horizon: 10d
nodes: { n: {} }
services: { s: { on: n } }
faults: { f: { at: 1d, for: 10m, crash: [n] } }`

it('a precision is reached after a hundred outages at the earliest, however alike the trials are', async () => {
  const { trials, reproduce } = await runStudy(load(oneOutage), { workers: 1, precision: 0.9, file: 'x.yaml' })
  expect(trials.stopped).toBe('precision')
  expect(trials.done).toBeGreaterThanOrEqual(100)
  expect(reproduce).toBe(`nines run x.yaml --seed 0 --trials ${trials.asked} --precision 90%`)
})

it('an interrupted study is made again by the command that it names', async () => {
  const stop = { requested: false }
  const onProgress = (): void => {
    stop.requested = true
  }
  const cut = await runStudy(load(oneOutage), { workers: 1, trials: 1e6, file: 'x.yaml', stop, onProgress })
  expect(cut.trials).toMatchObject({ asked: 1e6, incomplete: true, stopped: 'interrupted' })
  expect(cut.trials.done).toBeLessThan(1e6)
  expect(cut.reproduce).toBe(`nines run x.yaml --seed 0 --trials ${cut.trials.done}`)
})

it('the story of an outage has what its service depends on, and nothing else', () => {
  const scenario = load(`
horizon: 1d
nodes: { web: {}, db: {}, mail: {} }
services: { site: { on: web, depends-on: [db] }, db: { on: db }, mail: { on: mail } }
faults:
  db: { at: [1h, 2h], for: 10m, crash: [db] }
  mail: { at: [1h, 2h], for: 20m, crash: [mail] }`)
  const story = traceOutage(scenario, { trial: 1, outage: 'worst', service: 'site', file: 'x.yaml' })
  // Two are equally long, and the earlier one is told.
  expect(story).toMatchObject({ outage: 1, outages: 2, start: 60 * MINUTE, length: 10 * MINUTE, omitted: 0 })
  expect(story?.lines.map(({ at, subject, text }) => `${at / MINUTE} ${subject} ${text}`)).toEqual([
    '60 db strikes',
    '60 db stops',
    '60 db not available',
    '60 site not available',
    '70 db is over',
    '70 db runs again',
    '70 db available',
    '70 site available',
  ])
  expect(traceOutage(scenario, { trial: 1, outage: 2, file: 'x.yaml' })?.start).toBe(DAY / 12)
  expect(traceOutage(scenario, { trial: 1, outage: 3, file: 'x.yaml' })).toBeNull()
})
