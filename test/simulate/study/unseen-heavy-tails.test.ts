import { expect, it } from 'vitest'
import { loadScenario } from '../../../src/scenario/index.js'
import { runStudy } from '../../../src/simulate/study/index.js'

// One fault in 200 lasts two hours, so the faults take 36 s in ten days, or 4.2e-5 of the time. Ten trials have about
// thirty faults, and most likely no long one.
const lengths = `{ empirical: [${'10ms, '.repeat(199)}2h] }`

it.each([
  ['one-way: { from: [db-2, db-3], to: db-1 }', 'vsr'],
  ['pause: db', 'raft'],
])('a rare long `%s` under %s lies within the interval of trials that missed it', async (effect, protocol) => {
  const text = `version: 1
name: x
horizon: 30d
nodes: { db: { count: 3 } }
services: { s: { on: db, protocol: ${protocol} } }
faults: { f: { mtbf: 10d, ${effect}, for: ${lengths} } }
expect: [availability(s) >= 99.998%]`
  const { verdict, services } = await runStudy(loadScenario(text, 'x.yaml').scenario, {
    trials: 10,
    workers: 1,
    file: 'x.yaml',
  })
  expect(services[0].unavailability.value).toBeLessThan(1e-6)
  expect(verdict).toBe('unknown')
})
