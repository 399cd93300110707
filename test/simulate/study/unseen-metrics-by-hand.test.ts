// How causes are split and ranked, and how far they move a metric. Each expected value is derived by hand.
import { describe, expect, it } from 'vitest'
import { exponential, pareto, uniform } from '../../../src/base/distributions/index.js'
import { DAY, HOUR, MINUTE, SECOND } from '../../../src/base/units/index.js'
import { boundUnseenFaults } from '../../../src/simulate/study/unseen/changes.js'
import { largestFirst } from '../../../src/simulate/study/unseen/largest-first.js'
import { rangeWith } from '../../../src/simulate/study/unseen/metric-range.js'
import { boundUnseenCause, isRare, trialsToSee } from '../../../src/simulate/study/unseen/missed.js'
import { longestDrawn, meanExcess, meanShortfall, missedShare } from '../../../src/simulate/study/unseen/rare-draws.js'
import { startUpShare } from '../../../src/simulate/study/unseen/start.js'
import { about, causeWith, figures, planOf, STANDBY, totalOf } from './support/by-hand.js'

// 100 draws all miss an event of the chance t in 5% of the runs: (1 − t)¹⁰⁰ = 0.05.
const missed = 1 - 0.05 ** (1 / 100)

it.each([
  ['the chance that 100 draws may miss is about 3%', () => missedShare(100, 0.95), missed],
  // e⁻ˣ = t.
  [
    'the longest of 100 exponential draws reaches −ln t',
    () => longestDrawn(exponential(1), 100, 0.95),
    -Math.log(missed),
  ],
  // It exceeds 6 with the chance e⁻³, and then by its mean.
  ['an exponential draw exceeds 3 means by e⁻³ means', () => meanExcess(exponential(2), 6), 2 * Math.exp(-3)],
  // The same chance, times the room of 7 − 6.
  ['a draw with a cap exceeds by at most the room below it', () => meanExcess(exponential(2), 6, 7), Math.exp(-3)],
  // A Pareto draw of shape 1 has no mean. It exceeds 4 with the chance 1/4, and the room is 12 − 4.
  ['so does a draw without a mean', () => meanExcess(pareto({ minimum: 1, shape: 1 }), 4, 12), 2],
  // The area of a triangle with both sides t.
  ['a uniform draw falls short by t² / 2', () => meanShortfall(uniform(0, 1), 100, 0.95), missed ** 2 / 2],
  // The mean of e⁻ᵗ from 0 to 2.
  ['a trial of two build-up times lacks 43% of a state', () => startUpShare(HOUR, 2 * HOUR), (1 - Math.exp(-2)) / 2],
  // Ten occurrences are enough.
  ['a cause that a trial has 0.25 times needs 40 trials', () => trialsToSee(causeWith({ perTrial: 0.25 })), 10 / 0.25],
])('%s', (_, compute, expected) => {
  expect(compute()).toEqual(about(expected))
})

it('a cause that the long run has three times as much of is split into one seen part and two cut off', () => {
  const [trials, longRun] = [
    { rate: 1, share: 0.001 },
    { rate: 2, share: 0.003 },
  ]
  expect(boundUnseenCause(causeWith({ trials, longRun, begun: 5, ended: 4 }))).toEqual([
    figures({ rate: 1, share: 0.001, perTrial: 5, growth: 0 }),
    // The growth is the larger of (2 − 1) / 1 and (0.003 − 0.001) / 0.001.
    figures({ rate: 2 - 1, share: 0.003 - 0.001, perTrial: 4, growth: 0.002 / 0.001 }),
  ])
})

it('a run of 1,000 trials with at most two outages in each lacks only the largest five to ten', () => {
  const { scenario } = planOf('', '', 'horizon: 1000h')
  const rate = 1 / scenario.horizon
  const oncePerTrial = length =>
    causeWith({ rate, occasions: rate, share: rate * length, longest: length, inTrials: 1 })
  const rare = largestFirst([oncePerTrial(MINUTE), oncePerTrial(HOUR)], scenario).filter(cause => isRare(cause, 1000))
  // Ranks end at 2ᵏ / 10⁸ outages in a trial. The last below 10 / 1,000 has k = 19, and each outage is 1 h of 1,000.
  expect(totalOf(rare, 'share')).toEqual(about(2 ** 19 / 1e8 / 1000))
})

describe('the range of a metric', () => {
  // The seen values are uniform on 0 to 1, and 100 trials of length 1 have 100 events.
  const at = rank => ({ low: rank, high: rank })
  const seenAt = (value: number) => ({
    low: value,
    high: value,
    value,
    trials: 100,
    counted: false,
    events: () => 1,
    at,
  })
  const sumOfShares = { kind: 'sum', adds: ({ share }) => share }
  const values = { kind: 'values', largest: ({ longest }) => longest }
  const growing = { cutOff: true, perTrial: 1, growth: 2 }
  // The lowest plausible rate of 100 seen outages in 100 trials.
  const leastRate = (100 - 2 * Math.sqrt(100)) / 100

  it.each([
    // Shares add up.
    ['a sum rises by both unseen shares', sumOfShares, 0.1, [{ share: 0.02 }, { share: 0.03 }], { high: 0.1 + 0.05 }],
    // 1 + 2 times the seen figure is less than 0.1 + 0.5.
    [
      'a sum triples with a cause that the long run triples',
      sumOfShares,
      0.1,
      [{ ...growing, share: 0.5 }],
      { high: 0.1 * 3 },
    ],
    [
      'a sum that can move either way falls too',
      { ...sumOfShares, eitherWay: true },
      0.1,
      [{ share: 0.02 }],
      { low: 0.1 - 0.02 },
    ],
    // The share of time up, over the rates of all outages.
    [
      'the mean time up falls with an unseen cause',
      { kind: 'mean', of: 'up' },
      100,
      [{ rate: 0.002, share: 0.1 }],
      { low: (1 - 0.1) / (1 / 100 + 0.002) },
    ],
    // All downtime over all outages. At the lower end, the unseen outages have no length.
    [
      'the mean outage moves both ways with a cause without a formula',
      { kind: 'mean', of: 'outage' },
      0.01,
      [{ rate: 0.2, share: 0.1 }],
      { low: (leastRate * 0.01) / (leastRate + 0.2), high: (leastRate * 0.01 + 0.1) / (leastRate + 0.2) },
    ],
    // A fifth of the values lies below or above all others.
    [
      'a median moves by an unseen share of values',
      { ...values, share: ({ share }) => share },
      0.5,
      [{ share: 0.2 }],
      { low: (0.5 - 0.2) / 0.8, high: 0.5 / 0.8 },
    ],
    // 0.25 unseen events for each seen one are a fifth of all.
    [
      'a median moves by an unseen rate of values',
      values,
      0.5,
      [{ rate: 0.25 }],
      { low: (0.5 - 0.2) / 0.8, high: 0.5 / 0.8 },
    ],
    // The half of the values beyond each end shrinks to a third of that.
    [
      'a median moves less if the cause only triples',
      values,
      0.5,
      [{ ...growing, rate: 100, longest: 1 }],
      { low: 0.5 / 3, high: 1 - 0.5 / 3 },
    ],
  ])('%s', (_, form, value, causes, range) => {
    const unseen = { form, quantile: 0.5, target: { scenario: { horizon: 1 } } }
    expect(rangeWith(unseen, causes.map(causeWith), seenAt(value))).toEqual(figures(range))
  })

  it.each([
    // The interval up to 1.2 already allows for 0.2 of the 0.5 single events.
    [
      'a count gains single events once',
      { ...sumOfShares, counts: 'events' },
      { counted: true, high: 1.2 },
      { exact: true, share: 0.5 },
      1 + 0.5,
    ],
    // Four outages in 100 trials count as one, so they are as frequent as the unseen ones of length 9.
    [
      'a mean of four outages keeps a quarter of them',
      { kind: 'mean', of: 'outage' },
      { events: () => 0.04 },
      { rate: 0.01, share: 0.09 },
      (1 + 9) / 2,
    ],
    // Only the part above the ideal triples.
    [
      'a sum grows from its ideal',
      { ...sumOfShares, ideal: () => 0.75 },
      {},
      { ...growing, share: 9 },
      0.75 + 3 * 0.25,
    ],
  ])('%s', (_, form, seen, cause, high) => {
    const unseen = { form, target: { scenario: { horizon: 1 } } }
    expect(rangeWith(unseen, [causeWith(cause)], { ...seenAt(1), ...seen }).high).toEqual(about(high))
  })

  it.each([
    [9000, 7],
    [11000, 1],
  ])('a maximum of 1 with an outage of 7 once in %i years rises to %i', (years, high) => {
    // Only causes above once in 10,000 years count.
    const cause = causeWith({ rate: 1 / (years * 365 * DAY), longest: 7 })
    const unseen = { form: values, quantile: 1, target: {} }
    expect(rangeWith(unseen, [cause], seenAt(1)).high).toBe(high)
  })
})

describe('an unseen cause of 10 s in each 100 days', () => {
  const rate = 1 / (100 * DAY)
  const share = rate * 10 * SECOND
  const cause = causeWith({ rate, share, longest: 10 * SECOND })
  const LOAD = 'workload: { u: { to: s, arrivals: 20/s, service: 50ms, timeout: 100ms, retries: 1 } }'

  function changeOf(targets: string, service = 'concurrency: 4', load = LOAD) {
    const plan = planOf('count: 2', service, `${load}\nexpect: [${targets}]`)
    return boundUnseenFaults(plan, plan.scenario.expectations[0])
  }

  it.each([
    ['availability(s) >= 99%', share],
    // A year has 3.65 of them.
    ['downtime(s) <= 1h', 3.65 * 10 * SECOND],
    ['outages(s) <= 1', 3.65],
    // All 20 requests a second fail.
    ['goodput(u) >= 1', -20 * share],
    // Each bad minute needs 3 s of failures, so 10 s spoil at most 10 / 3 minutes. But they touch only 10 s + 2 min.
    ['"good-minutes(u, 5%) >= 99%"', rate * (10 * SECOND + 2 * MINUTE)],
    // Each bad minute needs 30 s of failures.
    ['"good-minutes(u, 50%) >= 99%"', share / 0.5],
    // Markov's inequality, with a budget of 0.1%.
    ['months-broken(s) <= 1%, availability(s) >= 99.9%', share / 0.001],
    // With a tiny budget, it breaks each month that it touches.
    ['months-broken(s) <= 1%, availability(s) >= 99.99999%', share + 30 / 100],
    // Each of 2 members may have 4 slots busy, where the load fills 20/s × 50 ms = 1.
    ['imbalance(s) <= 2', 2 * share * 4],
  ])('adds its worst case to %s', (targets, amount) => {
    const { form, target } = changeOf(targets)
    expect(form.adds(cause, target)).toEqual(about(amount))
  })

  it('touches two more minutes with each of its outages', () => {
    const { form, target } = changeOf('"good-minutes(u, 1%) >= 99%"')
    expect(form.adds({ ...cause, events: 3 }, target)).toEqual(about(rate * (10 * SECOND + 3 * 2 * MINUTE)))
  })

  it('loses the writes of its time', () => {
    const { form, target } = changeOf('lost-writes(s) <= 1', `${STANDBY}, replication: { lag: 1s, writes: 5/s }`, '')
    // 3.65 times a year, 10 s of 5 writes a second.
    expect(form.adds(cause, target)).toEqual(about(3.65 * 10 * 5))
  })

  it('delays only the requests of ten longest waits if it is an outage', () => {
    const { form, target } = changeOf('"latency(u, p99) <= 1s"')
    // Two attempts of 100 ms.
    expect(form.largest(cause, target)).toEqual(about(0.2 * SECOND))
    expect(form.share({ ...cause, exact: true }, target)).toEqual(about(rate * 10 * 0.2 * SECOND))
  })
})
