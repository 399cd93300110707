import { describe, expect, it } from 'vitest'
import { compile, restoreWorld, runTrial, startWorld, summarise } from '../../../../src/simulate/cluster/index.js'
import { causes } from '../../../../src/simulate/study/unseen/causes.js'
import { Model } from '../../../../src/solve/model/index.js'
import { type Setup, scenarioOf, trialsOf } from '../support/presets.js'

const once = (setup: Setup) => trialsOf({ horizon: '30s', count: 2, ...setup }, 1)[0].services[0]
const secondsDown = (setup: Setup) => once(setup).downtime / 1e6
const restart = (nodes: string, time = '100ms') => `at: 1s, kill-process: [${nodes}], for: ${time}`

describe('Sentinel', () => {
  const sentinel = (more: string) => `{ redis-sentinel: { sentinels: aux, down-after: 1s, load: 20s, ${more} } }`

  it('keeps a master that loads, unless a period after its reboot has passed', () => {
    const faults = [restart('db-1')]
    expect(secondsDown({ protocol: sentinel(''), faults })).toBeCloseTo(20.1, 2)
    expect(secondsDown({ protocol: sentinel('master-reboot-down-after-period: 2s'), faults })).toBeLessThan(15)
  })

  it('prefers a replica that has its data, and waits for the next attempt without one', () => {
    const faults = [restart('db-1', '1h'), restart('db-2')]
    const protocol = sentinel('failover-timeout: 12s')
    expect(secondsDown({ protocol, faults, count: 3 })).toBeLessThan(3)
    expect(secondsDown({ protocol, faults })).toBeGreaterThan(1 + 2 * 12)
  })
})

describe('Redis Cluster', () => {
  const cluster = (more = '') =>
    `{ redis-cluster: { other-masters: [aux-1, aux-2], other-replicas: more, cluster-node-timeout: 1s, ${more} } }`
  const lostShard = [restart('aux-1, more-1', '20s')]

  it('stops while another shard is lost, but only with full coverage', () => {
    expect(secondsDown({ protocol: cluster(), faults: lostShard })).toBeGreaterThan(17)
    expect(secondsDown({ protocol: cluster('cluster-require-full-coverage: no'), faults: lostShard })).toBe(0)
  })

  it('stops during the election of another shard, which is not a failover of its own', () => {
    const { downtime, failovers } = once({ protocol: cluster(), faults: [restart('aux-1', '1h')] })
    expect(downtime / 1e6).toBeGreaterThan(0.5)
    expect(downtime / 1e6).toBeLessThan(1.3)
    expect(failovers).toEqual([])
  })

  it('has the votes of masters that were promoted in other shards, also from a snapshot', () => {
    const faults = ['aux-1', 'aux-2', 'db-1'].map((node, i) => `at: ${1 + 8 * i}s, crash: ${node}, for: 1h`)
    const plan = compile(scenarioOf({ protocol: cluster(), count: 2, horizon: '30s', faults }))
    const trial = runTrial(plan, 'shards', 1)
    expect(trial.services[0].failovers).toHaveLength(1)
    const world = startWorld(plan, 'shards', 1)
    world.run(plan.to, trial.events >> 1)
    const restored = restoreWorld(plan, 'shards', JSON.parse(JSON.stringify(world.snapshot())))
    restored.run(plan.to)
    expect(summarise(restored)).toEqual(trial)
  })

  it('replaces a master that loads', () => {
    expect(secondsDown({ protocol: cluster('load: 20s'), faults: [restart('db-1')] })).toBeLessThan(5)
  })

  it('promotes a restarted replica that has not met its master only without a limit on its age', () => {
    const faults = [restart('db-1', '20s'), restart('db-2')]
    expect(secondsDown({ protocol: cluster(), faults })).toBeCloseTo(22, 1)
    expect(secondsDown({ protocol: cluster('cluster-replica-validity-factor: 0'), faults })).toBeLessThan(5)
  })

  it('counts a lost pair of any shard in the formulas, and in the bound on unseen outages', () => {
    const faults = ['mtbf: 99999h, for: 1h, crash: [aux-2, more-2]']
    const [covered, alone] = ['yes', 'no'].map(word =>
      scenarioOf({ protocol: cluster(`cluster-require-full-coverage: ${word}`), count: 2, faults }),
    )
    expect([covered, alone].map(scenario => new Model(scenario).total(0))).toEqual([expect.closeTo(1e-5, 10), 0])
    expect(causes.outages(compile(covered), 0)[0].share).toBeGreaterThan(0.9e-5)
  })
})

it('keepalived gives the address back to priority 255 at its start, whatever delays others', () => {
  const down = (priority: number, more: string) =>
    secondsDown({
      protocol: `{ keepalived: { priority: { db-1: ${priority} }, clients-learn: 1s, ${more} } }`,
      faults: [restart('db-1', '20s')],
    })
  // The clients learn of each change of the master.
  for (const more of ['nopreempt: true', 'preempt_delay: 1m'])
    expect(down(255, more) - down(254, more)).toBeCloseTo(1, 1)
})
