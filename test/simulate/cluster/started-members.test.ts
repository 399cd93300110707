import { describe, expect, it } from 'vitest'
import { loadScenario } from '../../../src/scenario/index.js'
import { tracedWorld } from '../../support/worlds.js'

/** Seconds from the start of a member that was down for two minutes to the moment it is held for up. */
function waited(check: string, trial: number): number {
  const text = `version: 1
name: x
seed: x
horizon: 5m
nodes: { m: { count: 2 } }
network: { default: { latency: 1ms } }
services: { s: { on: m, balancer: { health-check: ${check} } } }
workload: { w: { to: s, arrivals: { regular: 1/s } } }
faults: { crash: { at: 1m, for: 2m, crash: m-1 } }
`
  const { scenario, problems } = loadScenario(text, 'x.yaml')
  if (scenario === null) throw new Error(JSON.stringify(problems))
  const { world, records } = tracedWorld(scenario, trial)
  world.run()
  const started = records.findLast(({ source, what }) => source === 'm-1' && what === 'started')!.time
  const trusted = records.findLast(({ source, what }) => source === 's' && what === 'trust')!.time
  return (trusted - started) / 1e6
}

const trials = [1, 2, 3, 4, 5]

describe('a member that has started and is not ready', () => {
  it('is probed at once by the kubelet, and after its initial delay with the next beat', () => {
    expect(trials.map(trial => waited('{ kubernetes: {} }', trial))).toEqual(trials.map(() => 0.002))
    const delayed = trials.map(trial => waited('{ kubernetes: { initial-delay: 15s } }', trial))
    expect(delayed).toEqual(trials.map(() => 20.002))
  })

  it('waits for the next check of the others', () => {
    expect(Math.max(...trials.map(trial => waited('{ envoy: {} }', trial)))).toBeGreaterThan(1)
  })
})
