// Bounds on lost writes, stale reads, and writes that wait. Each expected value is derived by hand.
import { describe, expect, it } from 'vitest'
import { DAY, HOUR, MINUTE, SECOND } from '../../../src/base/units/index.js'
import { faultProcessesOf } from '../../../src/simulate/study/unseen/fault-timings.js'
import { memberFaultsOf } from '../../../src/simulate/study/unseen/member-faults.js'
import { boundUnseenLosses, boundUnseenStaleReads } from '../../../src/simulate/study/unseen/of-data.js'
import {
  lossesBeforeReconnection,
  stallsBeforeReconnection,
} from '../../../src/simulate/study/unseen/of-reconnections.js'
import { boundUnseenOutages, lossesToLateReplicas } from '../../../src/simulate/study/unseen/of-replicas.js'
import { boundUnseenRestores } from '../../../src/simulate/study/unseen/of-restores.js'
import {
  about,
  DOWN_HOUR_IN_1000,
  figures,
  HOUR_IN_1000,
  labelled,
  ONCE_IN_1000_HOURS,
  planOf,
  STANDBY,
  steadyPlanOf,
  totalOf,
  wholePlanOf,
} from './support/by-hand.js'

const rate = ONCE_IN_1000_HOURS
const F = 30 * SECOND
const FAILING_PAIR = `count: 2, ${DOWN_HOUR_IN_1000}`
const ASYNCHRONOUS = `${STANDBY}, replication: { lag: { constant: 2s }, writes: 10/s }`
const faultOf = (effect: string) => `faults: { f: { ${HOUR_IN_1000}, ${effect} } }`

// The mean age is (mean + variance / mean) / 2, and the long length is the one that 5% exceed.
it.each([
  ['constant', 0.5, 1],
  ['exponential', 1, Math.log(20)],
])('a fault of a member whose length of 1 h is %s has a mean age of %f h', (kind, age, longest) => {
  const plan = planOf(`count: 2, mtbf: 999h, mttr: { ${kind}: 1h }`, ASYNCHRONOUS)
  expect(memberFaultsOf(plan, 0)).toEqual([figures({ count: 2, age: age * HOUR, longest: longest * HOUR })])
})

describe('an asynchronous pair', () => {
  it('loses the writes of the lag in each failover', () => {
    const failovers = boundUnseenLosses(planOf(FAILING_PAIR, ASYNCHRONOUS), 0).filter(
      ({ longest }) => longest === 2 * SECOND,
    )
    // One member leads at a time.
    expect(totalOf(failovers, 'share')).toEqual(about(rate * 2 * SECOND, 0.01))
  })

  it('loses the writes since the first fault if the other member fails meanwhile', () => {
    // One of two is behind for 0.002 of the time, the other fails at its rate, and the first fault is 30 min old.
    expect(labelled(boundUnseenLosses(planOf(FAILING_PAIR, ASYNCHRONOUS), 0), 'another fault')[0]).toEqual(
      figures({ rate: 0.002 * rate, share: 0.002 * rate * 30 * MINUTE, longest: HOUR }, 0.01),
    )
  })

  it('loses the writes of one failover bound in a cut', () => {
    const found = boundUnseenLosses(planOf('count: 2', ASYNCHRONOUS, faultOf('partition: [[n-1], [n-2]]')), 0)
    expect(found).toContainEqual(figures({ rate, share: rate * F, longest: F }, 0.01))
  })

  it('loses the added lag if a failover meets a random delay', () => {
    const plan = steadyPlanOf(FAILING_PAIR, ASYNCHRONOUS, faultOf('delay: { by: 1s..5s, between: [n-1, n-2] }'))
    // The delay may cause a failover itself, and lasts for 0.001 of the crashes of two nodes. Its spread is 4 s.
    const failovers = rate + 2 * rate * 0.001
    expect(lossesToLateReplicas(plan, 0)).toEqual([figures({ rate: failovers, share: failovers * 4 * SECOND }, 1e-5)])
  })

  it('serves stale reads from a replica for the length of its fault and its resync', () => {
    const service = `${STANDBY.replace('0s', '0s, resync: 30m')}, replication: { lag: 1s, read-from: replicas }`
    expect(boundUnseenStaleReads(planOf(FAILING_PAIR, service), 0)[0]).toEqual(
      figures({ share: 2 * rate * 90 * MINUTE, longest: 90 * MINUTE }, 0.01),
    )
  })
})

describe('a semi-synchronous pair under a random delay', () => {
  const plan = steadyPlanOf(
    'count: 2, disk: { sync: 0s }',
    `${STANDBY}, replication: { acks: 2, lag: 0s, fall-back: 20s, writes: 10/s }`,
    `network: { default: { latency: 0s } }\n${faultOf('delay: { by: { exponential: 1s }, between: [n-1, n-2] }')}`,
  )
  // One of two ways takes over 10 s, for one of the 200 writes in a fall-back time.
  const late = 2 * Math.exp(-10) * 200

  it('stalls for the share of the fault in which a write is late', () => {
    expect(boundUnseenOutages(plan, 0).filter(({ leftOut }) => leftOut?.includes('holds up'))).toEqual([
      figures({ share: 0.001 * late, longest: 20 * SECOND }),
    ])
  })

  it('loses two absences of the replica on average, and at most ten, if a failover meets one', () => {
    expect(lossesToLateReplicas(plan, 0)).toEqual([
      figures({ rate: rate * late, share: rate * late * 2 * 20 * SECOND, longest: 10 * 20 * SECOND }),
    ])
  })
})

describe('a store without a primary', () => {
  const planWith = (effect: string) =>
    planOf('count: 2', 'replication: { acks: 1, lag: 0s, writes: 1/s }', faultOf(effect))

  it('loses at most twice its one key in a cut', () => {
    // Both sides write the key within the hour. With the margin of 2, that is the writes of 2 s.
    expect(boundUnseenLosses(planWith('partition: [[n-1], [n-2]]'), 0)[0].share).toEqual(about(rate * 2 * SECOND, 0.01))
  })

  it('may lose all later writes of a trial after a step of a clock', () => {
    const plan = planOf(
      'count: 2',
      'replication: { acks: 1, writes: 1/s }',
      'faults: { f: { mtbf: 100y, clock-step: { node: n-1, by: 1s } } }',
    )
    // A year is affected once in 100 years.
    expect(totalOf(boundUnseenLosses(plan, 0), 'share')).toEqual(about(1 / 100, 0.01))
  })
})

describe('a source of MySQL that restarts in place', () => {
  const mysql = 'protocol: { mysql: { rpl_semi_sync_source_enabled: ON, promotion: 1h } }'
  const plan = steadyPlanOf(FAILING_PAIR, mysql)
  // Each repair of 1 h beats the failover bound of 2 h, so every fault of two members counts.
  const restarts = 2 * rate

  it('stalls writes until the fall-back of 10 s', () => {
    expect(stallsBeforeReconnection(plan, 0)).toEqual([figures({ rate: restarts, share: restarts * 10 * SECOND })])
  })

  it('leaves scheduled restarts to the trials, unless they come after the horizon', () => {
    const stalls = (at: string) =>
      stallsBeforeReconnection(
        planOf('count: 2', mysql, `faults: { f: { at: ${at}, every: 1000h, for: 1m, crash: n-1 } }`),
        0,
      )
    expect(stalls('1h')).toEqual([])
    expect(totalOf(stalls('2y'), 'share')).toEqual(about(rate * 10 * SECOND, 0.01))
  })

  it('loses the writes of the minute before its replicas reconnect, if a member fails in it', () => {
    const losses = restarts * MINUTE * 2 * rate
    expect(lossesBeforeReconnection(plan, 0)).toEqual([figures({ rate: losses, share: losses * MINUTE })])
  })
})

it.each([
  ['downtime', 4 * HOUR],
  ['writes', DAY],
] as const)('the restores of a single disk count for their %s at the rate of its erasures', (of, length) => {
  const plan = planOf('mtbf: 10y, mttr: 1s, effect: erase', 'backup: { every: 1d, restore: { constant: 4h } }')
  // Each erasure is a loss. A restore takes 4 h, and loses at most the day since the backup.
  const erasures = 1 / (3650 * DAY)
  expect(boundUnseenRestores(plan, faultProcessesOf(plan), 0, of)).toEqual([
    figures({ rate: erasures, share: erasures * length, longest: length, perTrial: 1 / 10 }, 0.01),
  ])
})

it('a restart that takes each member for 2 h has a mean age of 1 h', () => {
  const plan = planOf('count: 2', ASYNCHRONOUS, 'operations: { o: { at: 1d, service: s, restart: { down: 2h } } }')
  expect(memberFaultsOf(plan, 0)).toEqual([figures({ age: HOUR, longest: 2 * HOUR }, 0.01)])
})

it('an exponential outage of a member service has its mean as its age', () => {
  const plan = wholePlanOf(`start: steady\nnodes: { n: { mtbf: 999h, mttr: 1h }, m: {} }
services: { s: { of: [a, b], ${ASYNCHRONOUS} }, a: { on: n }, b: { on: m } }`)
  expect(memberFaultsOf(plan, 0)).toEqual([figures({ age: HOUR }, 0.01)])
})

it('three asynchronous members lose the writes since a fault if both others fail meanwhile', () => {
  const found = boundUnseenLosses(planOf(`count: 3, ${DOWN_HOUR_IN_1000}`, ASYNCHRONOUS), 0)
  // One of three is behind for 0.003 of the time. Either other fails while the last is down, for 0.001 of the time.
  expect(labelled(found, 'two more')[0].share).toEqual(about(0.003 * 2 * rate * 0.001 * 30 * MINUTE, 0.01))
})

it('a member without a primary serves stale reads until all keys are written again', () => {
  const load = 'workload: { u: { to: s, arrivals: 2/s, reads: 50%, keys: { uniform: 7200 } } }'
  // The fault takes 1 h, and 7,200 keys at one write a second take 2 h more.
  expect(boundUnseenStaleReads(planOf(FAILING_PAIR, 'replication: { acks: 1, lag: 0s }', load), 0)[0]).toEqual(
    figures({ share: 2 * rate * 3 * HOUR, longest: 3 * HOUR }, 0.01),
  )
})

it('an erasure that no trial reaches costs a restore for each backup that is tried', () => {
  const rest = 'horizon: 1d\nfaults: { f: { every: 1000h, for: 1s, erase: n } }'
  const plan = planOf('', 'backup: { every: 1d, restore: 4h, fails: 50% }', rest)
  // Two backups are tried on average. Ten fail in a row in less than one case of 1,000.
  expect(boundUnseenRestores(plan, faultProcessesOf(plan), 0, 'downtime')).toEqual([
    figures({ rate, share: rate * 2 * 4 * HOUR, longest: 10 * 4 * HOUR }, 0.01),
  ])
})
