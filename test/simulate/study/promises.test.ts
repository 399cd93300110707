import { expect, it } from 'vitest'
import type { RunResult } from '../../../src/results/index.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { watchedServices } from '../../../src/simulate/study/estimates/objectives.js'
import { runStudy } from '../../../src/simulate/study/index.js'

async function study(text: string): Promise<RunResult> {
  const { scenario, problems } = loadScenario(`version: 1\nname: x\ntrials: 2\n${text}`, 'x.yaml')
  if (scenario === null) throw new Error(JSON.stringify(problems))
  return runStudy(scenario, { workers: 1, file: 'x.yaml' })
}

it('an outage that is there from the start did not begin in the trial', async () => {
  const { expectations, services } = await study(`
horizon: 365d
nodes: { n: {} }
services: { s: { on: n } }
faults: { f: { at: [0s, 10d], for: 1h, crash: [n] } }
expect: [outages(s) <= 3, nines(s) >= 1]`)
  expect(services[0].outages.count).toBe(4)
  expect(expectations[0].observed?.value).toBe(1)
})

it('the interval of every metric goes from its lower to its higher end', async () => {
  const { expectations } = await study(`
horizon: 100d
nodes: { n: { mtbf: 5d, mttr: 1h } }
services: { s: { on: n } }
expect: [availability(s) >= 99%, nines(s) >= 2, downtime(s) <= 90h, outages(s) <= 90, mean-outage(s) <= 1h, mean-up(s) >= 4d]`)
  for (const { observed } of expectations) {
    expect(observed!.low).toBeLessThan(observed!.value)
    expect(observed!.value).toBeLessThan(observed!.high)
  }
})

it('where no outage was seen, one would take a repair and a boot', async () => {
  const bound = async (boot: string): Promise<number> => {
    const { services } = await study(`
horizon: 100d
nodes: { n: { boot: ${boot} } }
services: { s: { on: n } }
faults: { later: { at: 200d, for: 10m, crash: [n] } }`)
    expect(services[0].unavailability.value).toBe(0)
    return services[0].unavailability.high
  }
  // The bound on the number of outages is the same, and so the bound is twice as high for outages twice as long.
  expect((await bound('10m')) / (await bound('0s'))).toBeCloseTo(2, 2)
})

it('only a promise of at least so much availability makes a budget', async () => {
  const text = 'horizon: 60d\nnodes: { n: {} }\nservices: { s: { on: n } }\nexpect:'
  const [most, both] = [
    await study(`${text} [availability(s) <= 99.99%]`),
    await study(`${text} [availability(s) <= 99.99%, availability(s) >= 99%]`),
  ]
  expect(most.services[0].budget).toBeNull()
  expect(both.services[0].budget?.objective).toBe(0.01)
})

it('a precision is asked of the services that expectations name, or whose requests they name', () => {
  const watched = (...expectations: string[]): number[] => {
    const text = `version: 1
name: x
horizon: 1d
nodes: { n: {} }
services: { a: { on: n }, b: { on: n }, c: { on: n } }
workload: { users: { to: c, arrivals: 1/s } }
expect: ${JSON.stringify(expectations)}`
    return watchedServices(loadScenario(text, 'x.yaml').scenario!)
  }
  expect(watched()).toEqual([2])
  expect(watched('availability(b) >= 99%', 'latency(users, p99) <= 1s', 'nines(b) >= 2')).toEqual([1, 2])
})
