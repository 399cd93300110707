// The terms of bounds that only some scenarios have. Each expected value is derived by hand.

import { describe, expect, it } from 'vitest'
import { DAY, HOUR, MINUTE, SECOND, WEEK } from '../../../src/base/units/index.js'
import { timingOf } from '../../../src/simulate/cluster/index.js'
import { causes } from '../../../src/simulate/study/unseen/causes.js'
import { withDormancy } from '../../../src/simulate/study/unseen/dormancy.js'
import { outageKindsOf } from '../../../src/simulate/study/unseen/missed.js'
import { ofConnections } from '../../../src/simulate/study/unseen/of-connections.js'
import { withPlacements } from '../../../src/simulate/study/unseen/placements.js'
import { maySuspectWrongly } from '../../../src/simulate/study/unseen/silences.js'
import { splitVotes } from '../../../src/simulate/study/unseen/split-votes.js'
import { timedCauses } from '../../../src/simulate/study/unseen/timed-causes.js'
import { withoutFormula } from '../../../src/simulate/study/unseen/without-formula.js'
import {
  about,
  causeWith,
  DOWN_HOUR_IN_1000,
  figures,
  HOUR_IN_1000,
  ONCE_IN_1000_HOURS,
  planOf,
  STANDBY,
  steadyPlanOf,
  totalOf,
  wholePlanOf,
} from './support/by-hand.js'

const rate = ONCE_IN_1000_HOURS
const F = 30 * SECOND
const podsWith = (pods: string, rest = '') =>
  wholePlanOf(`nodes: { n: { ${DOWN_HOUR_IN_1000} } }
kubernetes: { deployments: { p: { on: n, ${pods} } } }
services: { s: { on: p } }\n${rest}`)

describe('the general rule', () => {
  const shock = 'faults: { f: { mtbf: 1y, for: 1h, crash: n, hits: 100% } }'

  it('loses a pod that starts too slowly for its probe for half a trial', () => {
    // The repair, the start, and half of 100 h.
    const plan = podsWith('start: 1h, liveness-probe: {}', 'horizon: 100h')
    expect(withoutFormula(plan, [0])[0].longest).toEqual(about((1 + 1 + 50) * HOUR, 0.01))
  })

  it('adds the resync to a shock on synchronous replicas', () => {
    const plan = planOf('count: 3', `${STANDBY.replace('0s', '0s, resync: 2h')}, replication: { acks: 2 }`, shock)
    // The fault, the resync, and one failover.
    expect(withoutFormula(plan, [0])[0].longest).toEqual(about(HOUR + 2 * HOUR + F))
  })

  it('counts only a failover for each victim of a shock on two pairs', () => {
    const services = `s: { of: [a, b] }, a: { on: [n-1, n-2], ${STANDBY} }, b: { on: [n-3, n-4], ${STANDBY} }`
    const plan = wholePlanOf(`nodes: { n: { count: 4 } }\nservices: { ${services} }\n${shock}`)
    expect(withoutFormula(plan, [0])[0].longest).toEqual(about(4 * F))
  })

  it('counts windows that first meet after the horizon', () => {
    const faults = 'a: { at: 1d, every: 7d, for: 1h, crash: n-1 }, b: { at: 2d, every: 10d, for: 1h, crash: n-2 }'
    const plan = planOf('count: 2', STANDBY.replace('0s', '0s, stale: refuse'), `horizon: 7d\nfaults: { ${faults} }`)
    // They meet on day 22, and then every 70 days.
    expect(withoutFormula(plan, [0]).at(-1)).toEqual(figures({ rate: 1 / (70 * DAY), share: (HOUR + F) / (70 * DAY) }))
  })
})

it('a stall of two services in series counts once with the failovers of both, and once for their writes', () => {
  const plan = wholePlanOf(`start: steady\nnodes: { n: { count: 2 } }
services: { s: { on: n, ${STANDBY}, depends-on: t }, t: { on: n, ${STANDBY} } }
faults: { f: { ${HOUR_IN_1000}, disk-stall: n-1 } }`)
  // Each service changes its leader at the start, and then every 3 s for an hour.
  expect(causes.outages(plan, 0)).toEqual([
    figures({ rate, share: rate * (HOUR + 2 * F), longest: HOUR + 2 * F, events: 2 * (1 + 1200) }),
    // A primary that keeps its role cannot write for that hour.
    figures({ rate, share: rate * HOUR, longest: HOUR, events: 1 }),
  ])
})

describe('60 connections with one request a second', () => {
  const load = (keys: string) => `workload: { u: { to: s, arrivals: 1/s, connections: { count: 60, ${keys} } } }`

  it('remember a weekly restart until 5% of them are left', () => {
    const restart = 'horizon: 70d\noperations: { o: { at: 1d, every: 7d, service: s, restart: {} } }'
    const plan = planOf('count: 2', 'queue: 1', `${restart}\n${load('lifetime: { exponential: 1m }')}`)
    // All are used within a minute, and e⁻ᵗ = 5% after ln 20 lifetimes.
    const memory = (1 + Math.log(20)) * MINUTE
    expect(ofConnections(plan, 0, 'failures')[0]).toEqual(figures({ share: memory / WEEK, longest: memory }, 0.001))
  })

  it('remember a lost pod until they give it up', () => {
    // All are used within a minute, and then wait for 15 more.
    expect(ofConnections(podsWith('replicas: 1', load('dead-after: 15m')), 0, 'failures')[0].longest).toBe(16 * MINUTE)
  })
})

// A new member fails within a repair of 1 h with the chance (1 / 10⁶)^shape, and one of a random age with 1 / mean.
it.each([
  // The mean is 2 × 10⁶ h, so the ratio is 10⁻³ × 2 × 10⁶. A cold pair also has half the failures.
  ['early failures has more downtime', 0.5, { share: 2000e-9, perTrial: 1 / 2 }],
  // The mean is Γ(5 / 3) × 10⁶ h, so the ratio is 10⁻⁹ × 0.9027 × 10⁶.
  ['wear shows fewer outages', 1.5, { share: 1e-9, perTrial: 0.9027e-3 / 2 }],
])('a cold pair with %s', (_, shape, expected) => {
  const nodes = `count: 2, mtbf: { weibull: { shape: ${shape}, scale: 1000000h } }, mttr: 1h`
  const plan = planOf(nodes, STANDBY.replace('0s', '0s, dormancy: cold'))
  const parts = [outageKindsOf(plan).partKind(plan.sources[0].id)]
  expect(withDormancy(plan, [causeWith({ parts, perTrial: 1, share: 1e-9 })])).toEqual([figures(expected, 0.001)])
})

it.each([
  [660, false],
  [670, true],
])('a latency of %i ms may cause a false suspicion only above a third of the slack of 2 s', (latency, expected) => {
  const plan = planOf('count: 2', STANDBY, `network: { default: { latency: ${latency}ms } }`)
  expect(maySuspectWrongly(plan, 0)).toBe(expected)
})

describe('a timed cause', () => {
  it('that is a rolling restart lasts for all batches, a resync and a failover', () => {
    const restart = 'operations: { o: { at: 1d, service: s, restart: { down: 1h, pre-stop: 10m, pause: 20m } } }'
    const plan = planOf('count: 2', STANDBY.replace('0s', '0s, resync: 1h'), restart)
    // Two batches take 60 + 10 + 20 min each.
    expect(timedCauses(plan, 0)).toEqual([figures({ length: 2 * 90 * MINUTE + HOUR + F }, 0.01)])
  })

  it('that waits for a crew recurs after its life, the response and the repair', () => {
    const rest = 'crews: { ops: { response: 2h } }\nfaults: { f: { every: 21h, for: 1h, crew: ops, crash: n } }'
    const [{ length, recurs }] = timedCauses(planOf('', '', rest), 0)
    expect([length, recurs!.every]).toEqual([about((2 + 1) * HOUR), (21 + 2 + 1) * HOUR])
  })
})

it('a split vote on a slow and lossy link ends when the old master returns', () => {
  const plan = steadyPlanOf(
    'count: 3, mtbf: 999m, mttr: { constant: 1m }, disk: { sync: 10ms }',
    'protocol: { redis-sentinel: { down-after: 1s } }',
    'network: { default: { latency: 20ms, loss: 1% } }',
  )
  // The margin, and three sentinels that begin within 10 + 20 ms in a period of 1 s or lose their request.
  const chance = 1.5 * 3 * (0.03 + 0.01)
  // Once in 1,000 min the master is away for 1 min and restarts for 2, which is less than the pause of 6 min.
  const found = splitVotes(plan, 0, 2 * MINUTE)
  expect([totalOf(found, 'share'), found[0].longest]).toEqual([about((chance * 3) / 1000), 3 * MINUTE])
})

it('a queue takes as long to drain whether the service or its workload states the work', () => {
  const [ofService, ofWorkload] = [
    ['service-time: 2s', ''],
    ['', 'service: 2s'],
  ].map(([service, load]) => {
    const plan = steadyPlanOf(
      `count: 2, ${DOWN_HOUR_IN_1000}`,
      service,
      `workload: { u: { to: s, arrivals: 1/m, ${load} } }`,
    )
    return [causes.requests(plan, 0)[0].share, timingOf(plan.scenario, 0)]
  })
  expect(ofService).toEqual(ofWorkload)
})

it.each([
  ['scheduled', day => `at: ${day}d`],
  ['random', () => 'mtbf: 10d'],
])('three %s faults on the same two of ten nodes find one placement in 45 vulnerable', (_, when) => {
  const faults = [1, 2, 3].map(day => `{ ${when(day)}, for: 1h, crash: [n-1, n-2] }`)
  const plan = planOf('count: 10', 'shards: 1, replicas: 2, needs: any', `faults: [${faults}]`)
  const parts = plan.sources.map(({ id }) => outageKindsOf(plan).partKind(id))
  expect(withPlacements(plan, [0], [causeWith({ parts, perTrial: 9 })]).at(-1).perTrial).toEqual(about(1 / 45))
})
