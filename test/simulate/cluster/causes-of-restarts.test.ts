import { expect, it } from 'vitest'
import { loadScenario } from '../../../src/scenario/index.js'
import { compile, runTrial } from '../../../src/simulate/cluster/index.js'

const TEXT = `version: 1
name: A crash during a restart
horizon: 1h
nodes: { box: { process: { shutdown: 2s } } }
services: { db: { on: box } }
operations: { deploy: { at: 10m, service: db, restart: { down: 10s } } }
faults: { failure: { at: 10m 4s, for: 5m, crash: box } }`

it('a restart is not charged after its end, while a crash keeps the node down', () => {
  const plan = compile(loadScenario(TEXT, 'restart.yaml').scenario)
  const { causes } = runTrial(plan, '0', 1).services[0]
  const seconds = Object.fromEntries(causes.map(({ cause, downtime }) => [plan.causes[cause].id, downtime / 1e6]))
  // The restart takes 12 s. It has 4 s alone, and shares 8 s with the crash.
  expect(seconds).toEqual({ 'operations/deploy': 8, failure: 296 })
})
