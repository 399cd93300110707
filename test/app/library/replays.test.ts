import { expect, it } from 'vitest'
import { Replays } from '../../../src/app/library/advice/replays.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { compile, runTrial } from '../../../src/simulate/cluster/index.js'
import { runStudy } from '../../../src/simulate/study/index.js'

const TEXT = `version: 1
name: two parts
horizon: 30d
nodes: { web: { count: 2, mtbf: 5d, mttr: 1h }, db: { count: 3, mtbf: 10d, mttr: 1h } }
services: { orders: { on: db, protocol: raft }, shop: { on: web, needs: 2, depends-on: { orders: hard } } }
expect: [availability(shop) >= 99.99%]`

it('a replay for advice has the downtime of the service with the target', async () => {
  const { scenario } = loadScenario(TEXT, 'x.yaml')
  const result = await runStudy(scenario, { file: 'x.yaml', trials: 2, workers: 1 })
  const plan = compile(scenario)
  const [replayed, simulated] = [
    new Replays(result, scenario).trialsOf(plan, true)(0).summary,
    runTrial(plan, result.scenario.seed, 0),
  ].map(({ services }) => services[1])
  expect(simulated.downtime).toBeGreaterThan(0)
  expect(replayed.downtime).toBe(simulated.downtime)
})
