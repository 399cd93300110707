/** The smallest files that show what generated scenarios have found. */
import { expect, it } from 'vitest'
import { formulaFor, Model, serviceBounds } from '../../../src/solve/model/index.js'
import { solveScenario } from '../../../src/solve/result/index.js'
import { scenarioOf } from '../../support/durability.js'
import { codesOf, studyOf } from '../../support/studies.js'

it('runs a partition from the clients that waits for a crew', async () => {
  const { services } = await studyOf(`trials: 2
crews: { ops: {} }
nodes: { db: {} }
services: { db: { on: db } }
faults: { cut: { mtbf: 30d, for: 1h, partition: [[db]], crew: ops } }`)
  expect(services[0].downtime).toBeGreaterThan(0)
})

it('solves windows that begin together in any order of the file', () => {
  const windows = ['a', 'b'].map(
    node => `${node}: { at: Sun 02:00, every: 1w, for: ${node === 'a' ? '1h' : '10m'}, crash: ${node} }`,
  )
  const totalWith = faults => {
    const scenario = scenarioOf(`nodes: { a: {}, b: {} }
services: { site: { of: [east, west], standby: { promotion: 1m, failback: true } }, east: { on: a }, west: { on: b } }
faults: { ${faults.join(', ')} }`)
    return new Model(scenario).total(0)
  }
  expect(totalWith(windows.toReversed())).toBeCloseTo(totalWith(windows), 12)
})

it('gives a manual failover that shares its crew the same bounds beside an unrelated service', () => {
  const boundsWith = (node, service) => {
    const scenario = scenarioOf(`crews: { ops: { response: 5m } }
nodes: { db: { count: 2, mtbf: 10d, mttr: 2h, crew: ops }${node} }
services: { db: { on: db, standby: { manual: 1h, crew: ops } }${service} }`)
    return serviceBounds(new Model(scenario), 0)
  }
  expect(boundsWith(', web: { mtbf: 1d, mttr: 1m }', ', shop: { on: web }')).toEqual(boundsWith('', ''))
})

it('does not count the outages of windows whose overlaps it does not know', () => {
  // The boot of db-1 reaches into the second window, so there is one outage a week and not two.
  const scenario = scenarioOf(`nodes: { db: { count: 2, boot: 1m, mtbf: 60d, mttr: 8h }, web: {} }
services: { db: { on: db, needs: all } }
faults:
  a: { at: Sun 02:00, every: 1w, for: 10m, crash: [db-1, web] }
  b: { at: Sun 02:10, every: 1w, for: 10m, crash: db-2 }
expect: [outages(db) <= 60]`)
  const { expectations } = solveScenario(scenario, { file: '', cutSets: null, reproduce: '', searches: false })
  expect(expectations[0].verdict).toBe('unknown')
  expect(formulaFor(new Model(scenario), scenario.expectations[0])).toBeNull()
})

it('takes the phases of a repair for the length of a killed process', () => {
  const fault = 'oom: { mtbf: 30d, kill-process: db, repair: { detect: 1m, repair: 5m } }'
  expect(codesOf(`nodes: { db: {} }\nservices: { db: { on: db } }\nfaults: { ${fault} }`)).not.toContain('S250')
})

it('gives no family a negative rate of outages, although its failures end partial ones', () => {
  const scenario = scenarioOf(`nodes: { a: { count: 3, mtbf: 60d, mttr: 10m }, b: {} }
services: { site: { of: [east, west], standby: { promotion: 20s } }, east: { on: a, needs: all }, west: { on: b } }
faults: { bug: { mtbf: 30d, for: 2h, errors: { service: east, share: 50% } } }`)
  const { families } = solveScenario(scenario, { file: '', cutSets: null, reproduce: '' }).services[0]
  expect(Math.min(...families.map(({ outagesPerYear }) => outagesPerYear))).toBe(0)
})

it('gives no share below zero to a failure that moves requests away from errors', () => {
  const scenario = scenarioOf(`services:
  site: { of: [east, west], standby: { promotion: 5m, elect: newest } }
  east: { availability: 99.9% }
  west: { availability: 99.9% }
faults: { bug: { mtbf: 2d, for: 30m, errors: { service: west, share: 50% } } }`)
  const { components } = solveScenario(scenario, { file: '', cutSets: null, reproduce: '' }).services[0]
  expect(Math.min(...components.map(({ birnbaum }) => birnbaum))).toBeLessThan(0)
  expect(Math.min(...components.map(({ criticality }) => criticality))).toBe(0)
})

it('bounds a group with a witness whatever its figures round to', () => {
  for (const days of [10, 60, 90]) {
    const scenario = scenarioOf(`zones: { z: { count: 3, mtbf: 90d, mttr: { constant: 30m } } }
nodes: { db: { count: 3, in: z-1, boot: 20s, mtbf: ${days}d, mttr: { constant: 30m } } }
services: { db: { on: db, protocol: { multi-paxos: { quorums: { witnesses: db-3 } } } } }
faults:
  a: { at: Sun 02:00, every: 1w, for: 10m, crash: db-1 }
  b: { at: Sun 02:12, every: 1w, for: 10m, crash: db-2 }
  c: { at: Sun 02:24, every: 1w, for: 10m, crash: db-3 }`)
    expect(serviceBounds(new Model(scenario), 0).low).toBeGreaterThan(0)
  }
})

it('makes no side runs for a provider beside an autoscaler, which needs the requests', async () => {
  const { notes } = await studyOf(`horizon: 1m
trials: 2
nodes: { worker: { count: 2 } }
kubernetes: { deployments: { pods: { on: worker, replicas: 2, autoscaler: { max-replicas: 3 } } } }
services: { db: { availability: 98%, mttr: 1h }, shop: { on: pods } }
workload: { users: { to: shop, service: 10ms, arrivals: 1/s } }
expect: [availability(db) >= 97%]`)
  expect(notes.map(({ message }) => message).join()).toMatch(/an autoscaler needs the requests/)
})
