import { expect, it } from 'vitest'
import { loadScenario } from '../../../src/scenario/index.js'
import { compile, runTrial } from '../../../src/simulate/cluster/index.js'

const textWith = (fault: string) => `version: 1
name: A crash during a restart
horizon: 1h
domains: { room: {} }
nodes: { box: { in: room, process: { shutdown: 2s } } }
services: { db: { on: box } }
operations: { deploy: { at: 10m, service: db, restart: { down: 10s } } }
faults: { failure: { at: 10m 4s, for: 5m, ${fault} } }`

it.each(['crash: box', 'power: room'])(
  'a restart is not charged after its end, while `%s` keeps the node down',
  fault => {
    const plan = compile(loadScenario(textWith(fault), 'restart.yaml').scenario)
    const { causes } = runTrial(plan, '0', 1).services[0]
    const seconds = Object.fromEntries(causes.map(({ cause, downtime }) => [plan.causes[cause].id, downtime / 1e6]))
    // The restart takes 12 s. It has 4 s alone, and shares 8 s with the crash.
    expect(seconds).toEqual({ 'operations/deploy': 8, failure: 296 })
  },
)
