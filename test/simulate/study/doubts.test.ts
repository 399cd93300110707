/** Each doubt by itself, on trials that are written by hand or are not random. The expected figures are sums by hand. */

import { describe, expect, it } from 'vitest'
import { HOUR, MINUTE } from '../../../src/base/units/index.js'
import { INFINITE_LATENCY } from '../../../src/results/index.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { compile, runTrial } from '../../../src/simulate/cluster/index.js'
import { workOfEvent } from '../../../src/simulate/study/estimates/work-of-event.js'
import { levelAt } from '../../../src/simulate/study/verdicts/continuation.js'
import { chooseFirstTrials } from '../../../src/simulate/study/verdicts/first-trials.js'
import { endOfTrialsDoubt, extraOccurrencesDoubt } from '../../../src/simulate/study/verdicts/horizon-doubts.js'
import { widenedByShare } from '../../../src/simulate/study/verdicts/rare-draw-doubt.js'
import { retryStormDoubt } from '../../../src/simulate/study/verdicts/retry-storm.js'
import { scaledBounds } from '../../../src/simulate/study/verdicts/scaled-bounds.js'
import { unfinishedDoubt } from '../../../src/simulate/study/verdicts/unfinished.js'
import { verdictByFormula } from '../../../src/simulate/study/verdicts/verdicts.js'

function planOf(text: string) {
  const { scenario, problems } = loadScenario(`version: 1\nname: test\n${text}`, 'test.yaml')
  if (scenario === null) throw new Error(JSON.stringify(problems))
  return compile(scenario)
}

const SERVER = 'nodes: { a: {} }\nservices: { s: { on: a } }'
const interval = (low: number, value: number, high: number) => ({ low, value, high, level: 0.95, method: 'trials' })

/** The doubt that `find` has about the only target of a file, after two trials. */
function doubtOf(find, text: string, before) {
  const plan = planOf(text)
  return find({ plan, trials: [1, 2].map(trial => runTrial(plan, '0', trial)) }, plan.scenario.expectations[0], before)
}

it.each([
  ['availability', interval(0.1, 0.2, 0.3), 0.5, 2, [0.05, 0.6]],
  ['availability', interval(0.1, 0.2, 0.3), 1, 10, [0.1, 1]],
  ['outages', interval(1, 2, 3), 1, 10, [1, 30]],
  // Ten times the downtime is one nine less.
  ['nines', interval(3, 3.5, 4), 0.01, 10, [2, 6]],
  ['nines', interval(0.5, 1, 2), 1, 10, [0, 2]],
])('the bounds %s %j scale by %d and %d to %j', (metric, before, less, more, ends) => {
  const { low, high } = scaledBounds({ metric }, before, less, more)
  expect([low, high]).toEqual(ends.map(end => expect.closeTo(end, 12)))
})

describe('an outage that is open when a trial ends', () => {
  const file = (nodes: string, at: string, target: string) => `horizon: 10h
nodes: { a: { ${nodes} }, b: {} }
services: { s: { on: a } }
faults: { f: { at: ${at}, for: 3h, crash: a }, elsewhere: { at: 9h, for: 20h, crash: b } }
expect: ["${target}"]`

  it.each([
    ['', '9h', 2 * HOUR],
    ['boot: 30m', '9h', 2 * HOUR + 30 * MINUTE],
    ['boot: 30m', '7h', 30 * MINUTE],
    ['boot: 30m', '6h', null],
  ])('with { %s } and a fault of 3h at %s of 10h may last %s µs longer', (nodes, at, rest) => {
    const doubt = doubtOf(endOfTrialsDoubt, file(nodes, at, 'longest-outage(s) <= 2h'), interval(HOUR, HOUR, HOUR))
    expect(doubt && [doubt.low, doubt.high]).toEqual(rest && [HOUR, HOUR + rest])
  })

  it('is no doubt about a share of the horizon', () => {
    expect(doubtOf(endOfTrialsDoubt, file('', '9h', 'availability(s) >= 50%'), interval(0.1, 0.1, 0.1))).toBeNull()
  })
})

describe('a weekly fault', () => {
  const file = (horizon: string, more: string, target: string) => `horizon: ${horizon}
${SERVER}
faults: { patch: { at: 1h, every: 7d, for: 1h, crash: a }${more} }
expect: ["${target}"]`
  const ONCE = ', once: { at: 3d, for: 5h, crash: a }'

  // Thirty days have five of them, and the long run has 30 / 7: a seventh fewer.
  it.each([
    ['30d', '', 'availability(s) >= 99%', 6 / 7],
    // Only half of the downtime is that of the patches.
    ['30d', ONCE, 'availability(s) >= 99%', 13 / 14],
    // The share of the patches in the outages is not recorded, so it counts as all.
    ['30d', ONCE, 'outages(s) <= 99', 6 / 7],
    ['28d', '', 'availability(s) >= 99%', null],
    ['30d', '', 'longest-outage(s) <= 2h', null],
  ])('in %s%s lowers the bound of %s to %s of it', (horizon, more, target, factor) => {
    const doubt = doubtOf(extraOccurrencesDoubt, file(horizon, more, target), interval(0.5, 0.5, 0.5))
    expect(doubt && [doubt.low, doubt.high]).toEqual(factor && [expect.closeTo(0.5 * factor, 9), 0.5])
  })
})

describe('requests that still wait when a trial ends', () => {
  const file = (keys: string, target: string) => `horizon: 100s
${SERVER}
workload: { users: { to: s, arrivals: { poisson: 100/s }, service: 1ms, ${keys} } }
expect: ["${target}"]`
  const highAfter = (keys: string, target: string, tally) => {
    const plan = planOf(file(keys, target))
    const study = { plan, trials: [{ workloads: [tally] }] }
    return unfinishedDoubt(study, plan.scenario.expectations[0], interval(0, 0.01, 0.02))?.high ?? null
  }

  // Of 10,000 requests, 1% may be on their way, and chance explains 4 × √10,000 more.
  it.each([
    ['timeout: 60s', 'request-availability(users) >= 99%', 9500, null],
    ['timeout: 60s', 'request-availability(users) >= 99%', 9490, Infinity],
    ['timeout: 60s', 'request-availability(users) >= 80%', 9010, 0.02],
    ['timeout: 60s', 'request-availability(users) >= 80%', 8990, Infinity],
    ['timeout: 60s', 'latency(users, p50) <= 1s', 7510, 0.02],
    ['timeout: 60s', 'latency(users, p50) <= 1s', 7490, Infinity],
    ['timeout: 60s', 'availability(s) >= 99%', 5000, null],
    // A short timeout has turned them into failures.
    ['timeout: 25s', 'request-availability(users) >= 99%', 5000, null],
    ['timeout: 26s', 'request-availability(users) >= 99%', 5000, Infinity],
  ])('with %s leave %s after %i answers the upper bound %s', (keys, target, requests, high) => {
    expect(highAfter(keys, target, { requests })).toBe(high)
  })

  // A backlog that grows from 20 to 60 is beyond 4 × √80, and one that grows to 50 is within 4 × √70.
  it.each([
    [50, null],
    [60, expect.closeTo(0.02 + 40 / 1000, 12)],
  ])('in a back-off, whose backlog grows from 20 to %i, may all fail', (openAfter, high) => {
    const tally = { requests: 960, retrying: { openBefore: 20, openAfter } }
    expect(highAfter('timeout: 1s, retries: 2, back-off: 1s', 'request-availability(users) >= 80%', tally)).toEqual(
      high,
    )
  })
})

it.each([
  ['sampled', 3, 'request-availability(users) >= 99%', [0.1, 1]],
  ['sampled', 3, 'goodput(users) >= 1', [0, 0.3]],
  ['sampled', 3, 'availability(s) >= 99%', null],
  ['sampled', 0, 'request-availability(users) >= 99%', null],
  ['full', 3, 'request-availability(users) >= 99%', null],
])('with %s traffic and %i retries, a storm widens %s to %j', (traffic, retries, target, ends) => {
  const { scenario } = planOf(`horizon: 1d
traffic: ${traffic}
nodes: { a: {} }
services: { s: { on: a, concurrency: 1, queue: 1000 } }
workload: { users: { to: s, arrivals: { poisson: 70/s }, service: 10ms, timeout: 1s, retries: ${retries} } }
expect: [${target}]`)
  const doubt = retryStormDoubt(scenario, scenario.expectations[0], interval(0.1, 0.2, 0.3))
  expect(doubt && [doubt.low, doubt.high]).toEqual(ends)
})

it.each([
  [0.0009, 0.00099, 'pass'],
  [0.00099, 0.00101, 'unknown'],
  [0.00101, 0.0011, 'fail'],
])('a formula with a downtime from %d to %d judges 99.9%% as %s', (low, high, verdict) => {
  const { scenario } = planOf(`horizon: 1y\n${SERVER}\nexpect: [availability(s) >= 99.9%]`)
  expect(verdictByFormula(scenario, scenario.expectations[0], { low, value: (low + high) / 2, high }).verdict).toBe(
    verdict,
  )
})

it('a look with a fifth of the error of 95% is at 99%', () => {
  expect(levelAt(0.95, 1 / 5)).toBeCloseTo(0.99, 12)
})

// The first trials may have two million events, and a service counts as 200 in each.
it.each([
  ['', 9800, 100],
  ['', 33_000, 100],
  ['', 39_800, 50],
  ['', 49_800, 40],
  ['', 1e7, 20],
  ['trials: 500', 1e7, 500],
])('a run with {%s} whose trial has %i events may end after %i trials', (trials, events, first) => {
  const plan = planOf(`horizon: 1y\n${trials}\nnodes: { a: { mtbf: 1d, mttr: 1h } }\nservices: { s: { on: a } }`)
  expect([workOfEvent(plan.scenario), chooseFirstTrials(plan, events)]).toEqual([1, first])
})

it('a target that counts planned windows allows for the fifth Monday in thirty days', () => {
  const plan = planOf(
    `${SERVER}\nhorizon: 30d\nfaults: { f: { at: Mon 03:00, every: 1w, for: 15m, crash: a, planned: true } }`,
  )
  const study = { plan, trials: [runTrial(plan, '0', 1)] }
  const doubt = extraOccurrencesDoubt(study, { metric: 'outages', subject: 's' }, { value: 5, low: 5, high: 5 })
  expect(doubt.low).toBeCloseTo(30 / 7, 6)
})

it('a rare draw takes the upper end from a percentile of latency, but not from the largest that was seen', () => {
  const highAt = quantile =>
    widenedByShare({}, { metric: 'latency', quantile }, { value: 5, low: 5, high: 5 }, 0.02).high
  expect([highAt(0.99), highAt(1)]).toEqual([INFINITE_LATENCY, 5])
})
