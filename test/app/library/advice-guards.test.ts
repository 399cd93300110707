import { describe, expect, it } from 'vitest'
import { explainsRun } from '../../../src/app/library/advice/advise-run.js'
import { withDoubts } from '../../../src/app/library/advice/doubted.js'
import { harms, lossTargetsOf } from '../../../src/app/library/advice/other-targets.js'
import { MINUTE, SECOND } from '../../../src/base/units/index.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { compile, runTrial } from '../../../src/simulate/cluster/index.js'
import { findDisasters } from '../../../src/simulate/study/index.js'
import { uncheckedTargets } from '../../../src/solve/advice/checked-targets.js'
import { whyNotLargest } from '../../../src/solve/advice/largest-cause.js'

const scenarioWith = (...targets) =>
  loadScenario(
    `version: 1
name: x
horizon: 2y
nodes: { a: { mtbf: 30d, mttr: 1h }, b: { count: 2, mtbf: 30d, mttr: 1h } }
services: { shop: { on: a }, db: { on: b, standby: {}, replication: { writes: 1/s, lag: 1s } } }
expect: ${JSON.stringify(targets)}`,
    'x.yaml',
  ).scenario

describe('a change for shop harms a target on db', () => {
  const NOTHING = { downtime: 0, dual: 0, outages: 0, failovers: [], longest: 0 }
  /** One trial of two years. */
  const trial = ({ lost = 0, ...db }) => ({ all: [[NOTHING, { ...NOTHING, ...db }]], lost: [[0, lost]] })

  it.each([
    ['outages(db) <= 10', { outages: 18 }, { outages: 22 }, true],
    ['outages(db) <= 10', { outages: 10 }, { outages: 18 }, false],
    ['outages(db) <= 10', { outages: 40 }, { outages: 41 }, false],
    ['mean-up(db) >= 100d', { outages: 7 }, { outages: 8 }, true],
    ['mean-up(db) >= 100d', { outages: 3 }, { outages: 7 }, false],
    ['mean-outage(db) <= 5m', { outages: 4, downtime: 16 * MINUTE }, { outages: 2, downtime: 12 * MINUTE }, true],
    ['longest-outage(db) <= 5m', { longest: 4 * MINUTE }, { longest: 6 * MINUTE }, true],
    ['longest-outage(db) <= 5m', { longest: MINUTE }, { longest: 4 * MINUTE }, false],
    ['failover(db, p90) <= 10s', { failovers: [5 * SECOND] }, { failovers: [12 * SECOND] }, true],
    ['failover(db, p90) <= 10s', { failovers: [SECOND] }, { failovers: [SECOND], failoversCutShort: [MINUTE] }, true],
    ['two-at-once(db) <= 1s', { dual: 0 }, { dual: 1 }, true],
    ['lost-writes(db) <= 100', { lost: 10 }, { lost: 11 }, true],
    ['lost-writes(db) <= 100', { lost: 10 }, { lost: 10 }, false],
    // 99.99% allows 105 minutes in two years.
    ['availability(db) >= 99.99%', { downtime: 90 * MINUTE }, { downtime: 110 * MINUTE }, true],
    ['availability(db) >= 99.99%', { downtime: 10 * MINUTE }, { downtime: 100 * MINUTE }, false],
  ])('%s, from %o to %o: %s', (target, before, after, isHarm) => {
    expect(harms(trial(after), trial(before), scenarioWith(target), 0)).toBe(isHarm)
  })
})

it('takes only the limits on the losses of the one service', () => {
  const targets = [
    { metric: 'lost-writes', subject: 'db', op: '<=' },
    { metric: 'lost-writes', subject: 'log', op: '<=' },
    { metric: 'lost-writes', subject: 'db', op: '>=' },
    { metric: 'availability', subject: 'db', op: '>=' },
  ]
  expect(lossTargetsOf(targets, 'db')).toEqual([targets[0]])
})

it.each([
  [0.9, false],
  [0.92, true],
  [2.19, true],
  [2.21, false],
])('lets a formula of %f stand for a run from 1 to 2: %s', (estimate, stands) => {
  expect(explainsRun(estimate, { low: 1, high: 2 })).toBe(stands)
})

it.each([
  ['trials', ['months-broken(shop)', 'availability(a)']],
  ['formulas', ['outages(db)', 'months-broken(shop)', 'availability(a)']],
  [null, ['availability(db)', 'outages(db)', 'months-broken(shop)', 'availability(a)']],
])('names what %s did not check', (judge, unchecked) => {
  const others = ['availability(db) >= 99%', 'outages(db) <= 9', 'months-broken(shop) <= 9%', 'availability(a) >= 9%']
  expect(uncheckedTargets(scenarioWith('availability(shop) >= 99%', ...others), 0, judge)).toEqual(unchecked)
})

describe('a first step', () => {
  const [large, small] = [0.7, 0.3].map((unavailability, i) => ({ ids: [`s${i}/failover`], unavailability }))
  const [ofLarge, ofSmall] = [large, small].map(cause => ({ causes: [cause] }))

  it.each([
    [[ofLarge, ofSmall], false, undefined],
    [[ofSmall, ofLarge], false, 'the first change gains more than those for the largest cause'],
    [[ofSmall], false, 'no known change removes much of the largest cause'],
    [[ofSmall], true, 'no change for the largest cause was found in time'],
  ])('acts on the largest cause, or says why not (%#)', (remedies, truncated, why) => {
    expect(whyNotLargest([large, small], { remedies, truncated })).toBe(why)
  })
})

it.each([
  ['below the mean of the trials is ignored', 0.001, 0.003],
  ['within their interval narrows it', 0.0025, 0.0025],
])('an upper bound from formulas that is %s', (_, bound, high) => {
  const scenario = scenarioWith('availability(shop) >= 99.85%')
  const plan = compile(scenario)
  const study = { plan, trials: Array.from({ length: 30 }, (_, t) => runTrial(plan, '0', t + 1)) }
  const trials = { study, disasters: findDisasters(plan, 0) }
  const figure = withDoubts({ value: 0.002, high: 0.003 }, trials, scenario.expectations[0], { low: 0, high: bound })
  expect(figure.high).toBeCloseTo(high, 5)
})

it.each([
  ['a', 1],
  ['[a, b]', 0],
])('a zone with both members of a service is a disaster unless its pods can leave: hosts in %s', (zones, count) => {
  const { scenario } = loadScenario(
    `version: 1
name: x
horizon: 1y
zones: { a: { mtbf: 20y, mttr: 7d }, b: {} }
nodes: { vm: { in: a }, worker: { count: 2, in: ${zones} } }
kubernetes: { deployments: { p: { on: worker, replicas: 1 } } }
services: { shop: { of: [old, new] }, old: { on: vm }, new: { on: p } }`,
    'x.yaml',
  )
  expect(findDisasters(compile(scenario), 0).each).toHaveLength(count)
})
