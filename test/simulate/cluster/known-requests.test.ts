import { expect, it } from 'vitest'
import { histogramMean } from '../../../src/base/statistics/index.js'
import { MILLISECOND as MS, SECOND } from '../../../src/base/units/index.js'
import { type Arrivals, loadScenario, type Scenario } from '../../../src/scenario/index.js'
import { compile, runTrial } from '../../../src/simulate/cluster/index.js'

/** One trial of a minute over a network without latency; requests may come at given times. */
function run(text: string, arrivals?: Partial<Extract<Arrivals, { kind: 'replay' }>>) {
  const head = 'version: 1\nname: x\nhorizon: 1m\nnetwork: { default: { latency: 0s } }\n'
  const { scenario, problems } = loadScenario(head + text, 'x.yaml')
  if (scenario === null) throw new Error(JSON.stringify(problems))
  const replay = { kind: 'replay', times: [], every: 0, keys: null, work: null, ...arrivals } as const
  const played: Scenario = { ...scenario, workloads: scenario.workloads.map(w => ({ ...w, arrivals: replay })) }
  return runTrial(compile(arrivals === undefined ? scenario : played), scenario.seed, 1)
}

it('a request is tried again until its deadline, and not at it', () => {
  const { workloads, services } = run(
    `
nodes: { n: {} }
services: { s: { on: n, balancer: { policy: round-robin } } }
workload: { w: { to: s, arrivals: 1/s, timeout: 40ms, retries: 9, deadline: 100ms } }
faults: { dead: { at: 0s, for: 1h, crash: [n] } }`,
    { times: Array.from({ length: 60 }, (_, i) => i * SECOND) },
  )
  // At 0, 40 and 80 ms.
  expect([workloads[0].requests, services[0].attempts?.members[0].sent]).toEqual([60, 180])
})

it('a key that a member does not hold takes longer, beside the work that a file says', () => {
  const text = `
nodes: { n: {} }
services: { s: { on: n, cache: { entries: 2, miss: 5ms } } }
workload: { w: { to: s, arrivals: 1/s, keys: { uniform: 10 } } }`
  const keys = ['a', 'a', 'b', 'a', 'c', 'b']
  const { latency } = run(text, { times: keys.map((_, i) => i * SECOND), work: keys.map(() => 2 * MS), keys })
    .workloads[0]
  // "b" was asked for before "a" was, so "c" takes its place.
  expect([latency.count, latency.min, latency.max, histogramMean(latency)]).toEqual([
    6,
    2 * MS,
    7 * MS,
    ((4 * 7 + 2 * 2) / 6) * MS,
  ])
})

it('HAProxy repeats an attempt that finds no connection, though an earlier one of the same client had one', () => {
  const { workloads, services } = run(
    `
nodes: { n: { count: 2 } }
services: { s: { on: n, concurrency: 9, balancer: { policy: { haproxy: { redispatch: 1 } } } } }
workload: { w: { to: s, arrivals: 1/s, timeout: 1s, retries: 1 } }
faults:
  slow: { at: 0s, for: 500ms, slow: [n-1], factor: 10000 }
  dead: { at: 0s, for: 1h, crash: [n-2] }`,
    { times: [0] },
  )
  // The first attempt connects to n-1 and times out. The client's second one finds n-2 dead, and HAProxy goes back to n-1.
  expect(services[0].attempts?.members.map(({ sent }) => sent)).toEqual([2, 1])
  expect([workloads[0].failed, workloads[0].latency.max]).toEqual([0, 2001 * MS])
})

it.each([
  ['answered', true, [0, []]],
  ['failed', false, [10, [{ kind: 'dependency', count: 10 }]]],
])('requests are %s while a dependency is down that is soft: %s', (_, soft, expected) => {
  const { workloads } = run(
    `
nodes: { n: {}, db: {} }
services: { s: { on: n, depends-on: [{ service: d, soft: ${soft} }] }, d: { on: db } }
workload: { w: { to: s, arrivals: 1/s } }
faults: { dead: { at: 10s, for: 10s, crash: [db] } }`,
    { times: Array.from({ length: 59 }, (_, i) => (i + 0.5) * SECOND) },
  )
  expect([workloads[0].failed, workloads[0].errors]).toEqual(expected)
})

it('requests that fail in the queue of a past fault are charged to it for as long as that lasts', () => {
  // Twenty requests a second; a member does 22 of them in time, and 7 while it is slow. The queue then lasts for a minute.
  const { workloads } = run(
    `
nodes: { n: {} }
services: { s: { on: n, queue: 1000 } }
workload: { w: { to: s, arrivals: 1/s, service: 45ms, timeout: 100ms } }
faults: { slow: { at: 10s, for: 10s, slow: [n], factor: 3 } }`,
    { times: Array.from({ length: 600 }, (_, i) => 50 * MS * i) },
  )
  const [{ failed, charges = [] }] = workloads
  // All requests from 10 s on fail, and none would without the fault.
  expect([failed, charges]).toEqual([400, [expect.objectContaining({ cause: 0, count: 400 })]])
})
