// The rates and shares of causes of downtime and failed requests. Each expected value is derived by hand.
import { describe, expect, it } from 'vitest'
import { DAY, HOUR, MINUTE, SECOND, WEEK } from '../../../src/base/units/index.js'
import { causes } from '../../../src/simulate/study/unseen/causes.js'
import { withDormancy } from '../../../src/simulate/study/unseen/dormancy.js'
import { longestTimerOf, randomTimesOf } from '../../../src/simulate/study/unseen/draws.js'
import { failoverBound } from '../../../src/simulate/study/unseen/failover-bound.js'
import { faultProcessesOf, scheduledFaultsOf } from '../../../src/simulate/study/unseen/fault-timings.js'
import { isRare, outageKindsOf } from '../../../src/simulate/study/unseen/missed.js'
import { ofPlacedClients } from '../../../src/simulate/study/unseen/of-clients.js'
import { ofConnections } from '../../../src/simulate/study/unseen/of-connections.js'
import { operationsTaking } from '../../../src/simulate/study/unseen/operations.js'
import { peaksOn } from '../../../src/simulate/study/unseen/peaks.js'
import { withPlacements } from '../../../src/simulate/study/unseen/placements.js'
import { timedCauses } from '../../../src/simulate/study/unseen/timed-causes.js'
import { withinHours } from '../../../src/simulate/study/unseen/within-hours.js'
import { ofCombinations, withoutFormula } from '../../../src/simulate/study/unseen/without-formula.js'
import {
  about,
  causeWith,
  DOWN_HOUR_IN_1000,
  figures,
  HOUR_IN_1000,
  labelled,
  ONCE_IN_1000_HOURS,
  planOf,
  STANDBY,
  steadyPlanOf,
  totalOf,
} from './support/by-hand.js'

const rate = ONCE_IN_1000_HOURS
/** The faults of that rate in a trial of a year. */
const perTrial = 8760 / 1000
const F = 30 * SECOND

describe('the frequency of a fault', () => {
  it('at three given times is three in a horizon', () => {
    const [{ trials }] = scheduledFaultsOf(
      planOf('', '', 'horizon: 100h\nfaults: { f: { at: [1h, 11h, 21h], for: 2h, crash: n } }'),
    )
    expect(trials).toEqual(figures({ rate: 3 / (100 * HOUR), share: (3 * 2) / 100 }))
  })

  it('without a warning is the share that is not announced', () => {
    const [unannounced] = faultProcessesOf(
      steadyPlanOf(`count: 2, ${DOWN_HOUR_IN_1000}, warning: { share: 80%, lead: 1m }`, STANDBY),
    ).filter(({ label }) => label?.includes('without'))
    expect(unannounced.trials).toEqual(figures({ rate: 0.2 * rate, share: 0.2 * 0.001 }))
  })

  it('that is a false alarm has the length of its lead', () => {
    const nodes = `count: 2, ${DOWN_HOUR_IN_1000}, warning: { share: 100%, lead: 6m, false-every: 100h }`
    const alarms = faultProcessesOf(steadyPlanOf(nodes, '', 'workload: { u: { to: s, arrivals: 1/s } }')).find(
      ({ label }) => label?.includes('false'),
    )!
    // 0.1 h in 100 h.
    expect(alarms.trials).toEqual(figures({ rate: 1 / (100 * HOUR), share: 0.1 / 100 }))
  })

  it('that stands for a rolling restart is one for each batch', () => {
    const { scenario } = planOf(
      'count: 3',
      '',
      'horizon: 70d\noperations: { o: { at: 1d, every: 7d, service: s, restart: { down: 2h } } }',
    )
    // Three batches of 2 h in each week. The usual stop and start of a process add seconds.
    expect(operationsTaking(scenario, [0, 1, 2])[0].trials).toEqual(
      figures({ rate: 3 / WEEK, share: (3 * 2) / 168 }, 0.01),
    )
  })
})

describe('the outages by formula', () => {
  it('of a node are its own failures', () => {
    expect(causes.node(steadyPlanOf(DOWN_HOUR_IN_1000, ''), 0)).toEqual([figures({ rate, share: 0.001, perTrial })])
  })

  it('of a lock on its own store include a failover bound for each failure of the leader, if no formula has its length', () => {
    const plan = steadyPlanOf(`count: 3, ${DOWN_HOUR_IN_1000}`, 'protocol: { etcd-lock: { store: n } }')
    const failovers = causes.outages(plan, 0).filter(({ assumed }) => assumed > 0)
    // One member leads at a time.
    expect(totalOf(failovers, 'share')).toEqual(about(rate * failoverBound(plan, 0), 0.01))
  })

  it.each([
    ['cold', (1 + 0) / 2],
    ['50%', (1 + 0.5) / 2],
  ])('of a pair with dormancy %s are seen less often, as the spare fails less', (speed, factor) => {
    const plan = planOf(`count: 2, ${DOWN_HOUR_IN_1000}`, STANDBY.replace('0s', `0s, dormancy: ${speed}`))
    const parts = [outageKindsOf(plan).partKind(plan.sources[0].id)]
    expect(withDormancy(plan, [causeWith({ parts, perTrial: 8, share: 0.1 })])).toEqual([
      figures({ perTrial: 8 * factor, share: 0.1 }),
    ])
  })
})

describe('the general rule', () => {
  it('counts each fault of a supervised node as an outage with its restart', () => {
    const nodes = 'boot: 3m, process: { start: 2m, supervisor: { delay: 1m } }'
    const plan = planOf(nodes, '', `faults: { f: { ${HOUR_IN_1000}, kill-process: n } }`)
    // Each fault takes 1 h, and then 3 + 2 + 1 min.
    expect(withoutFormula(plan, [0])).toEqual([
      figures({ rate, share: rate * 66 * MINUTE, longest: 66 * MINUTE, perTrial }, 0.001),
    ])
  })

  it('counts two faults for each outage that a run can lack, if outages need faults to meet', () => {
    const plan = planOf(`count: 2, ${DOWN_HOUR_IN_1000}`, STANDBY.replace('0s', '0s, stale: refuse'))
    const rare = ofCombinations(plan, [0]).filter(cause => isRare(cause, 1000))
    // The last rank below 10 / 1,000 ends at 2¹⁹ / 10⁸ occasions in a trial. Each has two faults of 1 h and F.
    expect(totalOf(rare, 'share')).toEqual(about(((2 ** 19 / 1e8) * 2 * (HOUR + F)) / (365 * DAY), 0.001))
  })
})

describe('failed requests', () => {
  const LOAD = 'workload: { u: { to: s, arrivals: 1/s, service: 1s, timeout: 30s } }'
  const QUEUE = 'concurrency: 1, queue: 40'
  const slowNodes = 'count: 3, failures: { f: { mtbf: 99h, mttr: { constant: 1h }, effect: slow, factor: 10 } }'

  it('of three slow nodes take the time of each fault and its aftermath', () => {
    const [single] = causes.requests(steadyPlanOf(slowNodes, QUEUE, LOAD), 0)
    // Each is slow for 1 h in 100 h. Ten timeouts and a queue of 40 s in two thirds of the slot follow, which is 0.1 h.
    expect(single).toEqual(figures({ rate: 3 / (100 * HOUR), share: (3 * 1.1) / 100, longest: 1.1 * HOUR }))
  })

  it('of overlapping faults take the binomial share of the time', () => {
    const found = causes.requests(steadyPlanOf(slowNodes, QUEUE, LOAD), 0)
    expect(labelled(found, 'two faults')).toEqual([figures({ share: 3 * 0.01 ** 2 * 0.99 + 0.01 ** 3 })])
    expect(labelled(found, 'three faults')).toEqual([figures({ share: 0.01 ** 3 })])
  })

  it('after a fault end with a short trial, and the long run has the rest of the aftermath', () => {
    const plan = steadyPlanOf(
      '',
      'concurrency: 1, queue: 36000',
      `horizon: 1h\nwarmup: 0s\n${LOAD}\nfaults: { f: { ${HOUR_IN_1000}, slow: n, factor: 10 } }`,
    )
    // The fault of 1 h overlaps the trials that begin in it or in the hour before it.
    const found = causes.requests(plan, 0)
    expect(found.find(({ cutOff }) => !cutOff).share).toEqual(about((1 + 1) / 1000))
    // A tenth of the slot works off a queue of 10 h.
    expect(found.find(({ cutOff }) => cutOff).share).toEqual(about(100 / 1000))
  })

  it('of a peak are its share of all requests', () => {
    const { scenario } = planOf(
      '',
      '',
      'horizon: 10h\nworkload: { u: { to: s, arrivals: { mmpp: [{ rate: 1/s, for: 9h }, { rate: 11/s, for: 1h }] } } }',
    )
    // The peak has 11 of 9 + 11 requests. A trial has it once, and begins in it in one case of ten.
    expect(peaksOn(scenario, [0])).toEqual([
      figures({ rate: 1 / (10 * HOUR), share: 11 / 20, perTrial: 1.1, longest: 3 * HOUR }),
    ])
  })

  it('of clients in a region take the time for which that is cut off', () => {
    const rest = `regions: { eu: {}, us: {} }\nworkload: { u: { to: s, in: eu, arrivals: 1/s } }\nfaults: { f: { ${HOUR_IN_1000}, network: eu } }`
    expect(ofPlacedClients(steadyPlanOf('in: us', '', rest), 0)).toEqual([
      figures({ rate, share: 0.001, perTrial, longest: HOUR }),
    ])
  })
})

describe('connections', () => {
  const causesWith = (lifetime: string) =>
    ofConnections(
      steadyPlanOf(
        `count: 3, ${DOWN_HOUR_IN_1000}`,
        'queue: 1',
        `horizon: 1h\nworkload: { u: { to: s, arrivals: 1/s, connections: { count: 1800, lifetime: { ${lifetime} } } } }`,
      ),
      0,
      'failures',
    )

  it('remember a fault until all were used and replaced, which short trials lack in part', () => {
    // The memory is 1,800 s + 1.5 h = 2 h. At the hour t of a trial, 1 − e^(−0.003 t) has the mean below.
    const inTrial = 1 - (1 - Math.exp(-0.003)) / 0.003
    expect(causesWith('constant: 90m')).toEqual([
      figures({ share: inTrial, longest: 2 * HOUR }),
      figures({ share: 1 - Math.exp(-0.003 * 2) - inTrial }),
    ])
  })

  it('begin more even than they stay, for about one lifetime', () => {
    const [, cutOff] = labelled(causesWith('exponential: 30m'), 'drift')
    // The mean of e^(−t / 30 min) over an hour.
    expect(cutOff.share).toEqual(about((1 - Math.exp(-2)) / 2))
  })
})

it('a scheduled crash of two nodes takes a shard down in one placement of 45', () => {
  const plan = planOf(
    'count: 10',
    'shards: 1, replicas: 2',
    'horizon: 10h\nfaults: { f: { at: 1h, for: 5h, crash: [n-1, n-2] } }',
  )
  // Ten nodes form 45 pairs, and the fault takes half of a trial.
  expect(withPlacements(plan, [0], [])).toEqual([
    figures({ share: 0.5 / 45, rate: 1 / 45 / (10 * HOUR), perTrial: 1 / 45, longest: 5 * HOUR }),
  ])
})

describe('a service that counts six hours of each day', () => {
  const planWith = (faults = '') => planOf('', 'hours: 06:00-12:00', `horizon: 7d\n${faults}`)
  const outage = causeWith({ rate, share: 0.001, perTrial: 1, exact: true })
  const patch = 'faults: { patch: { at: 0s, every: 1d, for: { exponential: 1h }, crash: n } }'

  it('meets a random outage of 1 h that begins within those hours or in the hour before', () => {
    // Such outages begin in 7 h of 24, and count over 6 h.
    expect(withinHours(planWith(), 0, [outage])).toEqual([
      figures({ share: 0.001, rate: (rate * 7) / 6, perTrial: 7 / 24 }),
    ])
  })

  it('may have all of an outage in those hours if anything keeps to the calendar', () => {
    expect(withinHours(planWith(patch), 0, [outage])[0]).toEqual(
      figures({ share: (0.001 * 24) / 6, rate: (rate * 24) / 6 }),
    )
  })

  it('is down if a patch at midnight overruns six times its mean', () => {
    // Seven patches reach 06:00 with the chance e⁻⁶, and then take another hour of the six. One in 20 takes ln 20 h.
    expect(withinHours(planWith(patch), 0, [])).toEqual([
      figures({ perTrial: 7 * Math.exp(-6), share: Math.exp(-6) / 6, longest: Math.log(20) * HOUR }),
    ])
  })
})

it('a scheduled crash disturbs a pair for its repair, the boot and a failover', () => {
  const plan = planOf('count: 2, boot: 40s', STANDBY, 'faults: { f: { at: 1d, for: 1m, crash: n-1 } }')
  expect(timedCauses(plan, 0)).toEqual([figures({ length: MINUTE + 40 * SECOND + F })])
})

describe('the random times of a service', () => {
  const nodes = 'count: 2, mtbf: 999h, mttr: { exponential: 1h }, boot: { exponential: 1m }'
  const plan = steadyPlanOf(
    nodes,
    `${STANDBY}, concurrency: 5`,
    'workload: { u: { to: s, arrivals: 3/s, service: { exponential: 1ms } } }',
  )

  it.each([
    // Each failure of two nodes draws these once.
    ['repair time', { perTrial: 2 * perTrial }],
    ['boot', { perTrial: 2 * perTrial }],
    // Each request draws it, and holds one of 2 × 5 slots.
    ['service-time', { perTrial: 3 * 365 * 86_400, holds: 1 / (2 * 5) }],
  ])('include the %s, as often as a trial draws it', (label, expected) => {
    expect(labelled(randomTimesOf(plan, [0]), label)).toEqual([figures(expected)])
  })

  it('do not include fixed timers, of which the timeout of the detector is the longest', () => {
    expect(longestTimerOf(planOf('count: 2', STANDBY.replace('3s', '7m')).scenario, 0)).toBe(7 * MINUTE)
  })
})
