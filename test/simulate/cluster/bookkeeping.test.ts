import { expect, it } from 'vitest'
import { joint, majority } from '../../../src/algorithms/quorum/index.js'
import { MINUTE } from '../../../src/base/units/index.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { compile, startWorld } from '../../../src/simulate/cluster/index.js'
import type { Cadence } from '../../../src/simulate/cluster/leap/cadence.js'
import { eachWay } from '../../../src/simulate/cluster/leap/ways.js'
import { sameQuorum } from '../../../src/simulate/cluster/services/service-quorum.js'

function worldOf(rest: string) {
  const { scenario } = loadScenario(`version: 1\nname: x\nhorizon: 1h\nnodes: { n: { count: 3 } }\n${rest}`, 'x.yaml')
  return startWorld(compile({ ...scenario!, warmup: MINUTE }), 'x', 1)
}

it('quorums are compared by their contents', () => {
  const changing = (added: number) => joint(majority([0, 1, 2]), majority([0, 1, added]))
  expect(sameQuorum(changing(3), changing(3))).toBe(true)
  expect(sameQuorum(changing(3), changing(4))).toBe(false)
  expect(sameQuorum(majority([0, 1]), majority([0, 1, 2]))).toBe(false)
  expect(sameQuorum(majority([0]), undefined)).toBe(false)
})

it('the links of heartbeats are numbered by receiver, then by sender', () => {
  const world = worldOf('services: { s: { on: n, protocol: raft } }')
  const links: string[] = []
  eachWay(world, world.plan.groups[0], { member: 1, node: 1 } as Cadence, (way, from, to) => {
    links.push(`${way}: ${from} to ${to}`)
  })
  expect(links).toEqual(['1: 1 to 0', '7: 1 to 2'])
})

it('sampled traffic counts the times of changes from the end of the warm-up', () => {
  const world = worldOf(`services: { s: { on: n } }
workload: { w: { to: s, arrivals: { poisson: 10/s }, service: 1ms, timeout: 1s } }
traffic: sampled
faults: [ { at: 10m, for: { constant: 5m }, crash: n-1 } ]`)
  world.run()
  expect(world.state.sampling.survey.marks.map(([at]) => at)).toEqual([0, 10 * MINUTE, 15 * MINUTE])
})
