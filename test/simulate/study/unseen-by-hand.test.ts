// Trials test only that a bound is high enough, and most have room to spare. These hold each to its derivation.
import { describe, expect, it } from 'vitest'
import { HOUR, MINUTE, SECOND } from '../../../src/base/units/index.js'
import { compile } from '../../../src/simulate/cluster/index.js'
import { causes } from '../../../src/simulate/study/unseen/causes.js'
import { faultProcessesOf } from '../../../src/simulate/study/unseen/fault-timings.js'
import { boundLateness } from '../../../src/simulate/study/unseen/lateness.js'
import { rangeWith } from '../../../src/simulate/study/unseen/metric-range.js'
import { outageKindsOf } from '../../../src/simulate/study/unseen/missed.js'
import { ofConnections } from '../../../src/simulate/study/unseen/of-connections.js'
import { boundUnseenLosses } from '../../../src/simulate/study/unseen/of-data.js'
import { badLinks, unevenCut } from '../../../src/simulate/study/unseen/of-protocols.js'
import { boundUnseenOutages } from '../../../src/simulate/study/unseen/of-replicas.js'
import { requestsHit } from '../../../src/simulate/study/unseen/of-requests.js'
import { lateOperations } from '../../../src/simulate/study/unseen/operations.js'
import { withPlacements } from '../../../src/simulate/study/unseen/placements.js'
import { splitVotes } from '../../../src/simulate/study/unseen/split-votes.js'
import { ofCombinations } from '../../../src/simulate/study/unseen/without-formula.js'
import { scenarioOf } from '../../support/durability.js'

const planOf = (nodes, service, rest = '') =>
  compile(scenarioOf(`nodes: { n: { ${nodes} } }\nservices: { s: { on: n, ${service} } }\n${rest}`))

/** What a fault of an hour does to the service. */
function impactOf(nodes, service, effect, rest = '') {
  const plan = planOf(nodes, service, `faults: { f: { mtbf: 1y, for: 1h, ${effect} } }\n${rest}`)
  const source = plan.sources.find(({ id }) => id === 'f')
  return { plan, source, effect: source.effect, length: HOUR, place: 0 }
}

const labelsOf = found => found.map(({ label }) => label).join('; ')

it('a shock that hits each of two nodes by 10% has both down for at most 1% of its time', () => {
  const shock = hits => `start: steady\nfaults: { f: { mtbf: 10y, for: { exponential: 1h }, crash: n${hits} } }`
  const [whole] = faultProcessesOf(planOf('count: 2', '', shock('')))
  const [one, both] = faultProcessesOf(planOf('count: 2', '', shock(', hits: 10%')))
  expect(one.longRun.share / whole.longRun.share).toBeCloseTo(0.2, 4)
  expect(both.longRun.share / whole.longRun.share).toBeCloseTo(0.01, 4)
  expect([one.label, both.label]).toEqual([undefined, expect.stringContaining('on 2 or more nodes')])
})

it.each([
  [4, 6 / 104],
  [20, 0],
])('a fault of %i days in 100 ends within a trial of 10 days only if it begins early', (days, ended) => {
  const [fault] = faultProcessesOf(
    planOf(`mtbf: 100d, mttr: { constant: ${days}d }`, '', 'horizon: 10d\nstart: steady'),
  )
  expect(fault.ended).toBeCloseTo(ended, 6)
})

it('rare maintenance counts, unless the target leaves it out', () => {
  const fault =
    'faults: { rewiring: { mtbf: 50y, for: 1d, loss: { probability: 50%, between: [n-1, n-2] }, planned: true } }'
  const plan = planOf('count: 3', 'protocol: raft', fault)
  expect(labelsOf(causes.outages(plan, 0))).toContain('rewiring')
  expect(labelsOf(causes.outages({ ...plan, withoutMaintenance: true }, 0))).not.toContain('rewiring')
})

it.each(['slow: n, factor: 10', 'crash: n'])(
  'after %s, requests may fail for ten timeouts and a full queue',
  effect => {
    const load = 'workload: { u: { to: s, arrivals: 100/s, service: 50ms, timeout: 1s } }'
    const { after } = requestsHit(impactOf('boot: 60s', 'concurrency: 10, queue: 100', effect, load))
    expect(after / SECOND).toBeCloseTo(11, 6)
  },
)

it('a loss on two links starts twice the elections that it starts on one', () => {
  const elections = between =>
    badLinks(impactOf('count: 3', 'protocol: raft', `loss: { probability: 0.1%, between: ${between} }`)).events
  expect(elections('[n-1, [n-2, n-3]]') / elections('[n-1, n-2]')).toBeCloseTo(2, 6)
})

it('a cut between two members without a leader counts, because the third reaches both', () => {
  const impact = impactOf('count: 3', 'replication: { acks: 2 }', 'loss: { probability: 100%, between: [n-1, n-2] }')
  expect(unevenCut(impact)).toMatchObject({ chance: 1, part: 1 })
})

it('a split vote costs two failover timeouts for each attempt, and an attempt can split again', () => {
  const network = 'start: steady\nnetwork: { default: { latency: 30ms } }'
  const plan = planOf('count: 3, mtbf: 2y, mttr: 1d', 'protocol: { redis-sentinel: { down-after: 1s } }', network)
  const [{ rate, share, longest }] = splitVotes(plan, 0, 0)
  const pause = 6 * MINUTE + SECOND
  // Three sentinels, 31 ms in a period of 1 s, and the margin of a half.
  const chance = 3 * 0.031 * 1.5
  expect(share / rate / pause).toBeCloseTo(1 / (1 - chance), 3)
  expect(longest).toBe(2 * pause)
})

describe('a stale member that takes over', () => {
  const pair = resync => `standby: { resync: ${resync} }, replication: { lag: 1s, writes: 1/s }`
  const overlapsIn = plan => boundUnseenLosses(plan, 0).filter(({ label }) => label.includes(' with '))

  it('lacks the writes of its resync too', () => {
    const longest = resync => overlapsIn(planOf('count: 2, mtbf: 1000h, mttr: 1h', pair(resync)))[0].longest
    expect((longest('30m') - longest('0s')) / MINUTE).toBeCloseTo(30, 3)
  })

  it('may have been away for a patch, or be needed for one', () => {
    const faults = 'faults: { patch: { at: 1d, for: 1h, crash: n-1 }, dies: { mtbf: 9y, for: 1h, crash: n-2 } }'
    const labels = labelsOf(overlapsIn(planOf('count: 2', pair('0s'), faults)))
    for (const first of ['patch', 'dies']) expect(labels).toContain(first)
  })
})

it('short trials lack the time in which two members copy, and none may take over', () => {
  const service = 'standby: { resync: 1h, stale: refuse }, replication: { lag: 1s }'
  const plan = planOf('count: 2, mtbf: 1000h, mttr: 1s', service, 'horizon: 1h\nstart: steady')
  const { share } = boundUnseenOutages(plan, 0).find(({ label }) => label === 'resync')
  // Each member copies for a thousandth of the long run, and for 1/e of that in a trial.
  expect(share / 1e-6).toBeCloseTo(1 - Math.exp(-2), 1)
})

it.each([
  ['at: 1d, for: 1h', false],
  ['at: 1d, for: { exponential: 1h }', true],
  ['mtbf: 1y, for: { constant: 1h }', true],
])('the timing of two faults decides whether trials can miss their overlap: %s', (timing, canLack) => {
  const faults = `faults: { a: { ${timing}, crash: n-1 }, b: { ${timing}, crash: n-2 } }`
  const found = ofCombinations(planOf('count: 2', 'standby: { resync: 1h, stale: refuse }', faults), [0])
  expect(found.some(({ cutOff }) => !cutOff)).toBe(canLack)
})

describe('the place of connections', () => {
  const causesWith = (queue, timing, metric) => {
    const load = 'horizon: 1h\nworkload: { u: { to: s, arrivals: 1/s, service: 1ms, timeout: 1s, connections: 6 } }'
    const fault = `faults: { f: { ${timing}, for: 1m, crash: n-1 } }`
    return ofConnections(planOf('count: 3', `queue: ${queue}`, `${load}\n${fault}`), 0, metric)
  }

  it('only shifts load from a queue of 30 on', () => {
    expect(causesWith(29, 'mtbf: 1y', 'load')).toEqual([])
    expect(causesWith(30, 'mtbf: 1y', 'load')).not.toEqual([])
  })

  it('is in doubt after a fault that may come once in a trial', () => {
    const [{ share }] = causesWith(1, 'at: 1m, probability: 1%', 'failures')
    expect(share).toBeCloseTo(0.01, 6)
  })
})

it.each([
  [false, 0.5],
  [true, 1],
])('a median of counted lengths moves only for a cause that trials cut off: %s', (cutOff, high) => {
  // The lengths are uniform on 0 to 1, and the cause is as frequent as all of them.
  const unseen = { form: { kind: 'values', largest: () => 1 }, quantile: 0.5, target: { scenario: { horizon: 1 } } }
  const seen = { low: 0.5, high: 0.5, counted: true, events: () => 1, at: rank => ({ low: rank, high: rank }) }
  expect(rangeWith(unseen, [{ rate: 1, share: 0, events: 1, cutOff }], seen).high).toBe(high)
})

// Ten nodes form 45 pairs. If no placement or every placement suffers, the fault is as frequent as it was.
it.each([
  ['n-1', 5],
  ['[n-1, n-2]', 1 / 45],
  ['n', 5],
])('a crash of %s shows only in the trials whose placement it takes down', (nodes, perTrial) => {
  const { plan } = impactOf('count: 10', 'shards: 1, replicas: 2', `crash: ${nodes}`)
  const [cause] = withPlacements(plan, [0], [{ parts: [outageKindsOf(plan).partKind('f') ?? -1], perTrial: 5 }])
  expect(cause.perTrial).toBeCloseTo(perTrial, 9)
})

it('a trial sees the end of an outage only as often as a fault ends in it and causes one', () => {
  const fault =
    'faults: { f: { mtbf: 100d, for: { constant: 4d }, loss: { probability: 0.0001%, between: [n-1, n-2] } } }'
  const plan = planOf('count: 3', 'protocol: raft', `horizon: 10d\n${fault}`)
  const [begun, ended] = causes.outages(plan, 0).map(({ perTrial }) => perTrial)
  // A trial has 0.1 faults. Few of them lose a message, and only those of its first six days end in it.
  expect(begun).toBeLessThan(0.05)
  expect(ended / begun).toBeCloseTo(0.6, 2)
})

it('a delayed write has what is left of its limit after the lag, both latencies and the sync', () => {
  const { plan, effect } = impactOf(
    'count: 2, disk: { sync: { constant: 200ms } }',
    'standby: {}, replication: { lag: { constant: 200ms } }',
    'delay: { by: { exponential: 1s }, between: [n-1, n-2] }',
    'network: { default: { latency: { constant: 300ms } } }',
  )
  // 4 s of the 5 s are left, so one of the two ways must take more than 2 s.
  expect(boundLateness(plan.scenario, 0, effect, 5 * SECOND).chance).toBeCloseTo(2 * Math.exp(-2), 9)
})

it.each([
  ['each disk', ', failures: { f: { mtbf: 1y, mttr: 1h, effect: slow, factor: 20 } }', '', true],
  ['one disk', '', 'faults: { f: { mtbf: 1y, for: 1h, slow: n-2, factor: 20 } }', false],
])('a slowdown of %s counts only if it can make both replicas late', (_, modes, faults, canHoldUp) => {
  const nodes = `count: 3, disk: { sync: { exponential: 10ms } }${modes}`
  const plan = planOf(nodes, 'standby: {}, replication: { acks: 2, fall-back: 1s }', faults)
  expect(boundUnseenOutages(plan, 0).some(({ leftOut }) => leftOut?.includes('holds up the replicas'))).toBe(canHoldUp)
})

it('a cut that hides a member of shards from all others and the clients is left to the formulas, like a crash', () => {
  const cut = 'partition: [[n-1], [n-2, n-3, clients]]'
  expect(unevenCut(impactOf('count: 3', 'shards: 3, replicas: 2, replication: { acks: 2 }', cut))).toBeNull()
})

it.each([
  ['protocol: raft', 2],
  ['replication: { acks: 2, lag: 1s }', 2],
  ['needs: any', undefined],
])('a cut between two members fails requests only if members talk to each other: %s', (service, members) => {
  const load = 'workload: { u: { to: s, arrivals: 1/s } }'
  expect(requestsHit(impactOf('count: 3', service, 'partition: [n-1, n-2]', load))?.members).toBe(members)
})

it('a slow host may have every pod of a service', () => {
  const plan = compile(
    scenarioOf(`nodes: { n: { count: 3 } }
kubernetes: { deployments: { web: { on: n, replicas: 2 } } }
services: { s: { on: web } }
faults: { f: { mtbf: 1y, for: 1h, slow: n-1, factor: 10 } }`),
  )
  const source = plan.sources.find(({ id }) => id === 'f')
  expect(requestsHit({ plan, source, effect: source.effect, length: HOUR, place: 0 }).members).toBeGreaterThanOrEqual(2)
})

it('an operation that no trial reaches may last until its next turn', () => {
  const patch = 'horizon: 1h\noperations: { patch: { at: 1d, every: 7d, service: s, restart: { down: 2m } } }'
  const [{ longest }] = lateOperations(planOf('count: 2', 'standby: {}', patch), [0], 'downtime')
  expect(longest / HOUR).toBeCloseTo(7 * 24, 6)
})

it.each([
  ['at random', () => 'mtbf: 1y'],
  ['by a schedule', i => `at: ${i + 1}d`],
])('faults %s whose nodes overlap count no placement twice', (_, when) => {
  // Each takes five of ten nodes, of which four are common. So 6 + 3 × 4 of the 45 pairs are vulnerable, 10 to each.
  const faults = [5, 6, 7].map((n, i) => `f${i}: { ${when(i)}, for: 1h, crash: [n-1, n-2, n-3, n-4, n-${n}] }`)
  const plan = planOf('count: 10', 'shards: 1, replicas: 2', `faults: { ${faults} }`)
  const parts = plan.sources.map(({ id }) => outageKindsOf(plan).partKind(id))
  const { perTrial } = withPlacements(plan, [0], [{ parts, perTrial: 5 }]).at(-1)
  expect(perTrial).toBeLessThanOrEqual(18 / 45)
  expect(perTrial).toBeCloseTo(10 / 45, 9)
})

it.each(['n-1', 'n-2', 'n-3'])('split votes follow the server that fails most often, which is %s', node => {
  const sentinel = 'protocol: { redis-sentinel: { down-after: 1s } }'
  const rest = `start: steady\nnetwork: { default: { latency: 30ms } }\nfaults: { f: { mtbf: 999h, for: 1h, crash: ${node} } }`
  const rate = splitVotes(planOf('count: 3', sentinel, rest), 0, 0).reduce((sum, cause) => sum + cause.rate, 0)
  expect(rate * 1000 * HOUR).toBeCloseTo(3 * 0.031 * 1.5, 3)
})
