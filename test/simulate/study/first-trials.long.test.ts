import { describe, expect, it } from 'vitest'
import { compile } from '../../../src/simulate/cluster/index.js'
import { runStudy } from '../../../src/simulate/study/index.js'
import { chooseFirstTrials } from '../../../src/simulate/study/verdicts/first-trials.js'
import { scenarioOf } from '../../support/durability.js'
import { studyOf } from '../../support/studies.js'

const PAIR = 'nodes: { web: { count: 2, mtbf: 9h, mttr: 1h } }\nservices: { shop: { on: web } }\n'

describe('the first trials of a run', () => {
  it.each([
    ['', 33_000, 100],
    ['', 34_000, 50],
    ['', 49_000, 40],
    ['', 1e9, 20],
    ['trials: 100', 1e9, 100],
  ])('with "%s" and %i events are %i', (more, events, trials) => {
    expect(chooseFirstTrials(compile(scenarioOf(PAIR + more)), events)).toBe(trials)
  })
})

describe('a run whose trials are long', () => {
  // So many services make a trial long. The pair is down (1/10)² of the time.
  const others = Array.from({ length: 500 }, (_, i) => `s${i}: { on: idle }`).join(', ')
  const system = `horizon: 30d
nodes: { web: { count: 2, mtbf: 9h, mttr: 1h }, idle: {} }
services: { shop: { on: web }, ${others} }
`

  it.each([
    ['availability(shop) >= 90%', 'pass'],
    ['availability(shop) >= 99.9%', 'fail'],
    ['longest-outage(shop) <= 1m', 'fail'],
  ])('ends after 20 where %s is plain', async (target, verdict) => {
    const result = await studyOf(`${system}expect: ['${target}']`)
    expect([result.verdict, result.trials.done, result.trials.asked]).toEqual([verdict, 20, 20])
  })

  // The pair has 2 × 0.9 × 0.1 / 9 outages an hour, which are 175 a year.
  it.each(['outages(shop) <= 175', 'longest-outage(shop) <= 10d'])('goes on to 100 for %s', async target => {
    const stop = { requested: false }
    const onProgress = ({ done }) => (stop.requested = done > 20)
    const scenario = scenarioOf(`${system}expect: ['${target}']`)
    expect((await runStudy(scenario, { workers: 1, file: 'x.yaml', stop, onProgress })).trials.asked).toBe(100)
  })
})
