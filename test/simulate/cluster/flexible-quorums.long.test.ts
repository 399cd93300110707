import { describe, expect, it } from 'vitest'
import { loadScenario } from '../../../src/scenario/index.js'
import { compile, endMeasuring, startWorld } from '../../../src/simulate/cluster/index.js'
import { costly } from '../../support/costly.js'
import { spent } from '../../support/worlds.js'

const SECOND = 1_000_000
const WARM_UP = 10 * SECOND

/** Six members of which four elect and three commit (Howard, Malkhi & Spiegelman 2016), for five minutes. */
function run(faults: string, trial: number) {
  const text = `version: 1
name: x
seed: x
horizon: 5m
warmup: 10s
nodes: { m: { count: 6, disk: { sync: 1ms } } }
network: { default: { latency: 1ms } }
services: { s: { on: m, protocol: { multi-paxos: { quorums: { elect: 4, commit: 3 } } } } }
workload: { w: { to: s, arrivals: { regular: 1/s }, timeout: 900ms } }
faults: ${faults}
`
  const { scenario, problems } = loadScenario(text, 'x.yaml')
  if (scenario === null) throw new Error(JSON.stringify(problems))
  const world = startWorld(compile(scenario), scenario.seed, trial)
  world.run(WARM_UP + 59 * SECOND)
  const leader = world.state.processes.findIndex(({ status }) => status?.serving === true)
  world.run()
  endMeasuring(world)
  const { failed } = world.state.workloads[0].tally
  return { leader, spent: spent(world, 0), downtime: world.state.services[0].ledger.downtime, failed }
}

const trials = [1, 2, 3, 4, 5, 6]

describe('a leader that can commit, where no other could be elected', () => {
  costly('the service stays up when three of six crash, but is down until they return if one was the leader', () => {
    const runs = trials.map(trial => run('{ half: { at: 1m, for: 2m, crash: [m-4, m-5, m-6] } }', trial))
    expect(new Set(runs.map(({ leader }) => leader >= 3)).size).toBe(2)
    for (const { leader, downtime, failed } of runs) {
      const lost = leader >= 3
      expect(Math.floor(downtime / SECOND)).toBe(lost ? 120 : 0)
      expect(Math.abs(failed - (lost ? 120 : 0))).toBeLessThanOrEqual(2)
    }
  })

  it('is down by whatever keeps it from committing', () => {
    const faults = '{ three: { at: 1m, for: 2m, crash: [m-4, m-5, m-6] }, one: { at: 1m, for: 2m, crash: m-3 } }'
    const { spent } = trials.map(trial => run(faults, trial)).find(({ leader }) => leader < 2)!
    // With m-3 three of them would be enough for the leader that lives, if not for an election.
    expect(spent).toEqual({ 'three/repair': 60 * SECOND, 'one/repair': 60 * SECOND })
  })
})
