import { describe, expect, it } from 'vitest'
import { MINUTE } from '../../../src/base/units/index.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { runStudy } from '../../../src/simulate/study/index.js'

async function study(text: string) {
  const { scenario, problems } = loadScenario(`version: 1\nname: x\ntrials: 1\n${text}`, 'x.yaml')
  if (scenario === null) throw new Error(JSON.stringify(problems))
  return runStudy(scenario, { workers: 1, file: 'x.yaml' })
}

describe('the budget of a service', () => {
  it.each([
    ['availability(s) >= 99.9%', 'availability(s) >= 99%'],
    ['availability(s) >= 99%', 'availability(s) >= 99.9%'],
  ])('is that of the stricter of two promises: %s, %s', async (...promises) => {
    const { services } = await study(`
horizon: 30d
nodes: { n: {} }
services: { s: { on: n } }
faults: { f: { at: 1d, for: 20m, crash: [n] } }
expect: [${promises.join(', ')}]`)
    const { objective, allowed } = services[0].budget!
    expect(objective).toBe(0.001)
    expect(allowed).toBeCloseTo(43.2 * MINUTE, 3)
  })
})

describe('the months that break a promise', () => {
  // 99.95 % allows 22 m 19 s in January, 20 m 10 s in February, and 21 m 36 s in a month of 30 days.
  it.each([
    ['calendar: gregorian\nstart-date: 2025-01-01', '10d', 0],
    ['calendar: gregorian\nstart-date: 2025-01-01', '40d', 1],
    ['calendar: plain', '40d', 0],
  ])('are judged by the length of each: %s, an outage after %s', async (calendar, at, broken) => {
    const { services } = await study(`
horizon: 59d
${calendar}
nodes: { n: {} }
services: { s: { on: n } }
faults: { f: { at: ${at}, for: 21m, crash: [n] } }
expect: [availability(s) >= 99.95%, months-broken(s) <= 50%]`)
    expect(services[0].months!.broken).toBe(broken)
  })
})
