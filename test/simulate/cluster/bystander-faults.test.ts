import { expect, it } from 'vitest'
import { loadScenario } from '../../../src/scenario/index.js'
import { compile, runTrial } from '../../../src/simulate/cluster/index.js'

it('an election that lost messages caused is not charged to a fault between other nodes', () => {
  const { scenario } = loadScenario(
    `
version: 1
name: x
horizon: 5m
network: { default: { loss: 40% } }
nodes: { n: { count: 3 }, x: {}, y: {} }
services: { s: { on: n, protocol: raft }, other: { on: x } }
faults: { elsewhere: { at: 0s, for: 2h, one-way: { from: x, to: y } } }`,
    'x.yaml',
  )
  const plan = compile(scenario!)
  const { downtime, causes } = runTrial(plan, 'x', 1).services[0]
  expect(downtime).toBeGreaterThan(0)
  expect(causes.map(({ cause }) => plan.causes[cause].id)).toEqual(['false-suspicion'])
})
