import { expect, it } from 'vitest'
import { compile, runTrial } from '../../../../src/simulate/cluster/index.js'
import { costly } from '../../../support/costly.js'
import { scenarioOf } from '../../../support/durability.js'

const SET = 'replicas: 2, start: 20s, readiness-probe: {}'

it.each([
  'crash: worker-4',
  'pause: worker-4',
  'partition: [[worker-4], [worker-3]]',
  'loss: { from: worker-4, to: worker-3, probability: 10% }',
])('a fault of a node without its pods does not wake a group: %s', fault => {
  const leapsWith = (faults: string): number => {
    const text = `horizon: 1d
nodes: { worker: { count: 4 } }
kubernetes: { stateful-sets: { db: { on: worker, ${SET} } } }
services: { store: { on: db, protocol: raft } }
${faults}`
    return runTrial(compile(scenarioOf(text)), '0', 1).groups[0].leaps
  }
  expect(leapsWith(`faults: { f: { at: 1h, every: 1h, for: 10m, meant: true, ${fault} } }`)).toBe(leapsWith(''))
})

costly('a group on pods has the outages of full simulation while pods move, roll out and are drained', () => {
  const scenario = scenarioOf(`horizon: 2h
nodes: { worker: { count: 4, mtbf: 2h, mttr: 10m, boot: 30s } }
kubernetes:
  delete-lost-node: 1m
  stateful-sets: { a: { on: worker, ${SET} }, b: { on: worker, ${SET}, liveness-probe: {} } }
services: { one: { on: a, standby: { promotion: 10s } }, two: { on: b, standby: { promotion: 10s } } }
faults:
  frozen: { at: 20m, for: 3m, pause: worker-1 }
  cut: { at: 40m, for: 3m, partition: [[worker-1, worker-3], [worker-2, worker-4]] }
  hung: { at: 50m, for: 5m, hang-leader: two }
operations:
  update: { at: 1h, rollout: a }
  upgrade: { at: 80m, drain-nodes: { nodes: worker } }`)
  for (const trial of [1, 2]) {
    const [leap, full] = (['leap', 'full'] as const).map(fidelity =>
      runTrial(compile({ ...scenario, fidelity }), '0', trial),
    )
    const figures = ({ services }: typeof leap) =>
      services.map(({ outages, downtime, dual }) => [outages, downtime, dual])
    expect(figures(leap)).toEqual(figures(full))
    expect(full.services[0].outages).toBeGreaterThan(2)
    expect(leap.events).toBeLessThan(full.events / 4)
  }
})
