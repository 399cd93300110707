import { describe, expect, it } from 'vitest'
import { loadScenario, type Scenario } from '../../../src/scenario/index.js'
import { compile, runTrial, startWorld } from '../../../src/simulate/cluster/index.js'
import { costly } from '../../support/costly.js'

const SECOND = 1_000_000

/** Three members for five minutes. */
function group(protocol: string, rest: string): Scenario {
  const text = `version: 1
name: x
seed: x
horizon: 5m
warmup: 10s
nodes: { m: { count: 3, disk: { sync: 1ms } } }
network: { default: { latency: 1ms } }
services: { s: { on: m, protocol: ${protocol} } }
${rest}
`
  const { scenario, problems } = loadScenario(text, 'x.yaml')
  if (scenario === null) throw new Error(JSON.stringify(problems))
  return scenario
}

/** Seconds of downtime, and of the requests that come once a second those that fail. */
function seen(protocol: string, faults: string, trial = 1) {
  const workload = 'workload: { w: { to: s, arrivals: { regular: 1/s }, timeout: 900ms } }'
  const { services, workloads } = runTrial(compile(group(protocol, `${workload}\n${faults}`)), 'x', trial)
  return { down: Math.round(services[0].downtime / SECOND), failed: workloads[0].failed }
}

describe('a service is up while its clients are served', () => {
  costly('not by members that wait for each other to recover what all have lost', () => {
    const faults = 'faults: { one: { at: 1m, crash: m-3, for: 1m }, two: { at: 90s, crash: m-2, for: 1m } }'
    const { down, failed } = seen('{ vsr: { keeps: nothing } }', faults)
    expect(down).toBe(210)
    expect(Math.abs(failed - down)).toBeLessThanOrEqual(1)
  })

  costly('by a leader that a follower no longer hears and the others do', () => {
    const faults = 'faults: { cut: { at: 1m, for: 2m, partition: [[m-1], [m-2]] } }'
    for (const trial of [1, 2, 3]) {
      const { down, failed } = seen('{ raft: { sticky: true } }', faults, trial)
      expect(down).toBe(0)
      // One request may meet the change of leaders when the cut is over.
      expect(failed).toBeLessThanOrEqual(1)
    }
  })

  it('not by a leader of ZAB that all others have left', () => {
    const loss = (name: string, one: number, other: number) =>
      `${name}: { every: 20s, for: 10s, loss: { between: [m-${one}, m-${other}], probability: 80% } }`
    const lossy = group('{ zab: {} }', `faults: { ${loss('a', 1, 2)}, ${loss('b', 1, 3)}, ${loss('c', 2, 3)} }`)
    const world = startWorld(compile(lossy), 'y', 1)
    let alone = 0
    for (let at = 10 * SECOND; at < 310 * SECOND; at += SECOND / 20) {
      world.run(at)
      const roles = world.state.processes.map(({ status }) => status?.role)
      if (!roles.includes('leading') || roles.includes('following')) continue
      alone++
      expect(world.state.services[0].up).toBe(false)
    }
    expect(alone).toBeGreaterThan(10)
  })
})
