import { expect, it } from 'vitest'
import { loadScenario } from '../../../src/scenario/index.js'
import { runStudy } from '../../../src/simulate/study/index.js'

it('an interrupt drops the running trials of all threads', async () => {
  // A trial has 130 billion events, so the study would never end otherwise.
  const text = `version: 1\nname: Endless\ntraffic: full\nhorizon: 1y\nlimits: { events-per-trial: 1000000000000 }\nnodes: { web: {} }
services: { shop: { on: web, concurrency: 50 } }\nworkload: { users: { to: shop, arrivals: 1000/s } }`
  const stop = { requested: false, dropsTrials: true }
  let events = 0
  const onTurn = count => {
    events += count
    stop.requested = events > 2_000_000
  }
  const { trials } = await runStudy(loadScenario(text, 'a.yaml').scenario, { workers: 2, trials: 4, stop, onTurn })
  expect(trials).toMatchObject({ done: 0, incomplete: true })
})
