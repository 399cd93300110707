import { describe, expect, it } from 'vitest'
import { MINUTE } from '../../../src/base/units/index.js'
import { loadScenario, type Scenario } from '../../../src/scenario/index.js'
import { compile, runTrial } from '../../../src/simulate/cluster/index.js'
import { meanUp } from '../../../src/simulate/study/estimates/up-times.js'
import { forecast, runStudy, traceOutage } from '../../../src/simulate/study/index.js'
import { beginStudy } from '../../../src/simulate/study/run/event-budget.js'
import { vary } from '../../../src/simulate/study/run/variation.js'

function scenarioOf(rest: string): Scenario {
  const { scenario, problems } = loadScenario(`version: 1\nname: x\nseed: x\n${rest}`, 'x.yaml')
  if (scenario === null) throw new Error(JSON.stringify(problems.map(({ message }) => message)))
  return scenario
}

const study = (rest: string) => runStudy(scenarioOf(rest), { workers: 1, file: 'x.yaml' })

describe('a server with three scheduled outages', () => {
  const scenario = scenarioOf(`horizon: 100m
trials: 3
nodes: { n: {} }
services: { s: { on: n } }
faults: [ { at: [5m, 30m, 60m], for: { constant: 10m }, crash: n } ]`)
  const trial = () => runTrial(compile(scenario), 'x', 1)

  it('is forecast from no more trials than the study has', () => {
    const { method, outagesPerTrial, eventsPerTrial } = forecast(scenario, {})
    expect(method).toMatch(/^from a look at 3 of/)
    expect([outagesPerTrial, eventsPerTrial]).toEqual([3, trial().events])
  })

  it('has stories that name the command which prints them', () => {
    const story = traceOutage(scenario, { trial: 2, outage: 3, service: 's', file: 'x.yaml' })
    expect(story?.reproduce).toBe('nines trace x.yaml --trial 2 --outage 3 --service s --seed x')
  })

  it('has a mean up time that leaves out the time before it has settled', () => {
    // From minute 10 on it is up for 65 minutes, and two outages begin.
    const trials = new Array(12).fill(trial().services[0])
    expect(meanUp(trials, 0.95, { kind: 'settles', from: 10 * MINUTE })!.value / MINUTE).toBeCloseTo(32.5)
  })
})

it('estimates the mean up time when an outage is open at the end and settling ends within a microsecond', () => {
  const scenario = scenarioOf(`horizon: 1h
nodes: { n: {} }
services: { s: { on: n } }
faults: [ { at: [2000s], for: { constant: 1h }, crash: n } ]`)
  const trials = new Array(12).fill(runTrial(compile(scenario), 'x', 1).services[0])
  expect(meanUp(trials, 0.95, { kind: 'settles', from: 1e9 / 3 })!.value).toBeCloseTo(2e9 - 1e9 / 3)
})

describe('a trial with far too many events', () => {
  function begin(eventsPerTrial: number) {
    const busy = scenarioOf(
      'horizon: 1y\nnodes: { n: {}, m: {} }\nservices: { s: { on: m } }\nfaults: [ { every: 1ms, crash: n, for: 0s } ]',
    )
    return beginStudy(compile({ ...busy, limits: { ...busy.limits, eventsPerTrial } }), 'x')
  }

  it('is refused by extrapolation', () => {
    expect(() => begin(1e8)).toThrow(/would make about/)
  })

  it('runs to its limit if the limit is too low for an extrapolation', () => {
    expect(() => begin(100)).toThrow('more than 100 events')
  })
})

it('--time-only lists the services whose heartbeats it leaves out', () => {
  const scenario = scenarioOf('horizon: 1h\nnodes: { n: {} }\nservices: { watched: { on: n }, plain: { on: n } }')
  const monitors = [{ heartbeat: MINUTE, detector: { kind: 'missed', beats: 3 } } as const, null]
  const services = scenario.services.map((service, s) => ({
    ...service,
    balancer: { config: { policy: 'round-robin' } as const, monitor: monitors[s] },
  }))
  expect(vary({ ...scenario, services }, { timeOnly: true }).leftOut.checks).toEqual(['watched'])
})

it('sampled traffic fails requests while a hard dependency is down, and reports that share of the time', async () => {
  const result = await study(`horizon: 10h
trials: 2
nodes: { n: {}, d: {} }
services: { db: { on: d }, s: { on: n, depends-on: [db] } }
workload: { w: { to: s, arrivals: { poisson: 1/s }, service: 1ms, timeout: 1s } }
traffic: { sampled: { floor: 1% } }
faults: [ { at: 1h, for: { constant: 1h }, crash: d } ]`)
  const [down, up] = result.sampled!.services[0].configurations
  expect(down.time).toBeCloseTo(0.1)
  expect(up.time).toBeCloseTo(0.9)
  expect(down.failed).toBeGreaterThan(up.failed)
})

it('a rare loss of messages raises the bound of false suspicions by the chance that it causes one', async () => {
  async function bound(loss: string): Promise<number> {
    const { expectations } = await study(`horizon: 1m
trials: 2
nodes: { a: {}, b: {} }
detectors: { d: { on: [a, b], heartbeat: 1s, timeout: 3s } }
faults: [ { mtbf: 1y, for: { constant: 10s }, loss: { from: a, to: b, probability: ${loss} } } ]
expect: [ 'false-suspicions(d) <= 1' ]`)
    return expectations[0].observed!.high
  }
  // Once a year ten heartbeats are at risk, and two in a row must be lost. Such a run begins with the fault, or after a
  // heartbeat that arrived: p² (1 + 10 (1 − p)).
  expect((await bound('20%')) - (await bound('10%'))).toBeCloseTo(0.04 * 9 - 0.01 * 10)
})
