import { describe, expect, it } from 'vitest'
import { explainsRun } from '../../../src/app/library/advice/advise-run.js'
import { earnsTick, isHarmed } from '../../../src/app/library/advice/judge.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { compile } from '../../../src/simulate/cluster/index.js'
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

it.each([
  ['<=', 9, 11, true],
  ['<=', 5, 9, false],
  ['<=', 20, 20.5, false],
  ['<=', 20, 22, true],
  ['<=', undefined, 11, true],
  ['<=', 11, undefined, false],
  ['>=', 11, 9, true],
  ['>=', 5, 4.9, false],
  ['>=', 5, 4, true],
])('another target of %s 10 goes from %s to %s, and is harmed: %s', (op, before, after, isHarm) => {
  expect(isHarmed({ op, threshold: 10, unit: 'count' }, after, before)).toBe(isHarm)
})

it.each([
  ['fail pass', 'pass pass', true],
  ['fail pass', 'unknown pass', false],
  ['fail pass', 'pass unknown', false],
  ['fail fail', 'pass fail', true],
])('advice for the first of the targets %s, which become %s, earns a tick: %s', (before, after, isTicked) => {
  const resultOf = verdicts => ({ expectations: verdicts.split(' ').map(verdict => ({ verdict })) })
  expect(earnsTick(resultOf(after), resultOf(before), { isAsked: t => t === 0 })).toBe(isTicked)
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
  [true, ['outages(db)', 'months-broken(shop)', 'availability(a)']],
  [false, ['availability(db)', 'outages(db)', 'months-broken(shop)', 'availability(a)']],
])('names what formulas did not check, with changes solved: %s', (areTried, unchecked) => {
  const others = ['availability(db) >= 99%', 'outages(db) <= 9', 'months-broken(shop) <= 9%', 'availability(a) >= 9%']
  expect(uncheckedTargets(scenarioWith('availability(shop) >= 99%', ...others), 0, areTried)).toEqual(unchecked)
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
