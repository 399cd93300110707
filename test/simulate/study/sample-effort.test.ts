import { expect, it } from 'vitest'
import { loadScenario } from '../../../src/scenario/index.js'
import { compile } from '../../../src/simulate/cluster/index.js'
import { runStudy } from '../../../src/simulate/study/index.js'
import { pilots, SampledClass } from '../../../src/simulate/study/sampled/allocation.js'
import { canonicalPath, symmetryOfMembers } from '../../../src/simulate/study/sampled/symmetry.js'
import { perform } from '../../support/sampled-task.js'

function baseOf(balancer: string, users: string, sampled = '') {
  const text = `version: 1
name: shop
horizon: 1m
trials: 1
nodes: { web: { count: 4 } }
faults: [{ at: 10s, for: 500ms, crash: web-1 }]
services: { shop: { on: web, concurrency: 4, balancer: { ${balancer} } } }
workload: { users: { to: shop, service: 10ms, timeout: 500ms, ${users} } }
traffic: { sampled: { ${sampled} } }`
  const scenario = loadScenario(text, 'test.yaml').scenario!
  return { scenario, plan: compile(scenario) }
}

it.each([
  ['random', 'retries: 1', 1],
  ['round-robin', '', 1],
  ['least-connections', '', 1],
  ['round-robin', 'retries: 1', 2],
  ['{ round-robin: { servers: { web-3: { weight: 2 } } } }', '', 3],
  ['hash', '', 3],
  ['nginx', '', 3],
])('with %s and "%s", three pairs of dead members are %d configurations', (policy, retries, count) => {
  const symmetry = symmetryOfMembers(baseOf(`policy: ${policy}`, `arrivals: 1/s, ${retries}`).scenario, 0)
  const pairs = ['down down up up |', 'down up up down |', 'down up down up |']
  expect(new Set(pairs.flatMap(pair => canonicalPath([pair], symmetry))).size).toBe(count)
})

it('a rotation does not exchange unequal members', () => {
  expect(canonicalPath(['up up up down |'], { kinds: [0, 1, 0, 1], onlyRotations: true })).toEqual(['up down up up |'])
})

it('only a rare class with too few requests to matter keeps one simulation, with an error of 100%', () => {
  const classOf = (count: number, requests: number, starts = []) => {
    const sampled = new SampledClass({ count, starts }, {})
    sampled.outcomes.push({ parts: [{ failed: 50, requests }], settled: [], simulated: requests })
    return sampled
  }
  const classes = [classOf(1, 1e5), classOf(2, 1e5), classOf(1, 1e5, [{}]), classOf(500, 100), classOf(500, 1e5)]
  const wanted = pilots(classes, [{ part: 0, failed: 1.5e7 }])
  expect(classes.map(c => wanted.get(c) ?? 1)).toEqual([1, 2, 2, 8, 3])
  expect(classes[0].moments(0).variance).toBe(50 * 50)
})

const settled = (base, timeShare: number) =>
  perform(base, 'seed', { kind: 'settled', service: 0, configuration: 'up up up up |', rates: [100], timeShare })

it('a configuration with a quarter of the time may have twice the error', () => {
  const [usual, rare] = [1, 1 / 4].map(share => settled(baseOf('', 'arrivals: 100/s', 'floor: 0.008%'), share))
  expect(usual.simulated / rare.simulated).toBeCloseTo(2, 0)
})

it("a settled run spans two detections, which are 350 s under ALB's health check", () => {
  const { simulated } = settled(baseOf('health-check: aws-alb', 'arrivals: 100/s'), 1e-6)
  expect(simulated / 100 / 350).toBeCloseTo(1, 1)
})

it('warns if a change lacks the requested precision at its limit of simulations', async () => {
  const { scenario } = baseOf('policy: random', 'arrivals: 20/s', 'floor: 0.02%')
  const { sampled, notes } = await runStudy(scenario, { workers: 1, file: 'test.yaml' })
  expect(sampled.fine).toBe(false)
  expect(notes.find(({ code }) => code === 'R412').message).toBe(
    'shop: the sample of requests after faults reached its limit',
  )
})
