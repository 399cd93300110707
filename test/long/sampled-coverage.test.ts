import { expect, it } from 'vitest'
import { sum } from '../../src/base/numerics/index.js'
import { loadScenario } from '../../src/scenario/index.js'
import { compile, runTrial } from '../../src/simulate/cluster/index.js'
import { sampledUnavailability, sampleTraffic, weighTrials } from '../../src/simulate/study/sampled/index.js'
import { everyNth } from '../support/costly.js'
import { sized } from '../support/effort.js'
import { perform } from '../support/sampled-task.js'

const SAMPLES = sized(4, 60)
/** With a coverage of 95%, more misses have a binomial probability below 0.1%. */
const MOST_MISSES = sized(2, 9)

const alb = ['count: 3, mtbf: 6h, mttr: 30m', 'balancer: { health-check: aws-alb }']
const cases = [
  [...alb, 'timeout: 1s'],
  [...alb, 'timeout: 1s, retries: 1'],
  ['count: 4, mtbf: 2h, mttr: 10m', '', 'timeout: 100ms, retries: 1'],
]

function totalOf(trials) {
  const [failed, requests] = ['failed', 'requests'].map(field =>
    sum(trials.map(({ workloads }) => workloads[0][field])),
  )
  return { failed, requests }
}

it.each(everyNth(3, cases))('the error of a sample covers full simulation: %s; %s; %s', async (web, shop, users) => {
  const text = `version: 1
name: coverage
horizon: 5d
nodes: { web: { ${web} } }
services: { shop: { on: web, concurrency: 4, ${shop} } }
workload: { users: { to: shop, arrivals: 2/s, service: 20ms, ${users} } }
traffic: { sampled: { precision: 20%, floor: 0.1% } }`
  const scenario = loadScenario(text, 'test.yaml').scenario!
  const base = { scenario, plan: compile(scenario) }
  const trialsOf = plan => [1, 2].map(trial => runTrial(plan, '0', trial))
  const trials = trialsOf(base.plan)
  const full = totalOf(trialsOf(compile({ ...scenario, traffic: undefined })))
  const truth = full.failed / full.requests
  let misses = 0
  for (let i = 0; i < SAMPLES; i++) {
    const seed = `s${i}`
    const sample = await sampleTraffic(base, seed, trials, async tasks => tasks.map(task => perform(base, seed, task)))
    const { failed, requests } = totalOf(weighTrials(base, trials, sample))
    // Both sides have the same faults. Equal halves remove the variance between trials, which would hide a miss.
    const half = { failed: failed / 2, requests: requests / 2 }
    const { low, high } = sampledUnavailability([half, half], [], sample, 0, 0.95).estimate
    if (truth < low || truth > high) misses++
  }
  expect(misses).toBeLessThanOrEqual(MOST_MISSES)
})
