import { describe, expect, it } from 'vitest'
import { check, finish } from '../../src/check/protocols/index.js'
import { compile, runTrial } from '../../src/simulate/cluster/index.js'
import { solveScenario } from '../../src/solve/result/index.js'
import { textOf } from '../algorithms/protocols/support/presets.js'
import { caseOf } from '../support/checking.js'
import { costly } from '../support/costly.js'
import { written } from '../support/stories.js'

describe('the formula for the failover of a lock in Consul', () => {
  costly.each([
    ['agents: 300, lock-delay: 2s', '10m'],
    ['serf-health: false', '10m'],
    // Two in five machines return before their agent has failed.
    ['lock-delay: 2s', '10s'],
  ])('agrees with the simulation for { %s }, with repairs of %s', (keys, mttr) => {
    const scenario = written(
      `nodes: { db: { count: 2, mtbf: 1d, mttr: ${mttr} }, aux: { count: 3 } }
services: { s: { on: db, protocol: { consul-lock: { store: aux, ${keys} } } } }`,
      '100d',
    )
    const { length } = solveScenario(scenario, { file: '', cutSets: null, reproduce: '' }).services[0].failover!
    const { failovers } = runTrial(compile(scenario), 'consul-lock', 1).services[0]
    const mean = failovers.reduce((sum, time) => sum + time) / failovers.length
    const squares = failovers.reduce((sum, time) => sum + (time - mean) ** 2, 0)
    expect(failovers.length).toBeGreaterThan(60)
    expect(Math.abs(length - mean)).toBeLessThan((3 * Math.sqrt(squares)) / failovers.length)
  })
})

it('the search finds no fault in the servers of Consul without pre-vote', () => {
  const scenario = caseOf(textOf({ protocol: '{ consul: { pre-vote: false } }' }))
  expect(finish(check(scenario, { file: '', runs: 30 })).counterexample).toBeNull()
})
