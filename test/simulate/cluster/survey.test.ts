import { expect, it } from 'vitest'
import { SECOND } from '../../../src/base/units/index.js'
import { compile, runTrial } from '../../../src/simulate/cluster/index.js'
import { describeCondition, divideSurvey } from '../../../src/simulate/study/sampled/course.js'
import { scenarioOf } from '../../support/durability.js'

function surveyed(faults: string, balancer = 'policy: random') {
  const plan = compile(
    scenarioOf(`horizon: 1h
nodes: { web: { count: 2 }, data: {}, other: {} }
services: { shop: { on: web, depends-on: store, balancer: { ${balancer} } }, store: { on: data }, unused: { on: other } }
workload: { users: { to: shop, arrivals: 10/s, service: 1ms, timeout: 1s } }
faults: [${faults}]
traffic: sampled`),
  )
  const { survey, workloads } = runTrial(plan, 'seed', 1)
  expect(workloads[0].requests).toBe(0)
  const marks = survey.marks.map(([at, , condition]) => [at / SECOND, describeCondition(survey.conditions[condition])])
  return { marks, changes: divideSurvey(plan, survey) }
}

it('a survey has each change that requests would notice, and no other', () => {
  const { marks } = surveyed('{ at: 10m, for: 1m, crash: data }, { at: 20m, for: 1m, crash: other }')
  expect(marks).toEqual([
    [0, 'all up'],
    [600, expect.stringContaining('shop down')],
    [660, 'all up'],
  ])
})

it('a dead member is unnoticed until its health check fails', () => {
  const { marks } = surveyed('{ at: 10m, for: 10m, crash: web-1 }', 'health-check: haproxy')
  const [, [crashedAt, crashed], [noticedAt, noticed]] = marks
  expect([crashedAt, crashed.includes('unnoticed'), noticed.includes('unnoticed')]).toEqual([600, true, false])
  // Three checks must fail, each after two seconds without an answer and two seconds apart.
  expect(noticedAt - crashedAt).toBeGreaterThanOrEqual(10)
  expect(noticedAt - crashedAt).toBeLessThanOrEqual(12)
})

it('a crash that takes no time is a change, because work is lost all the same', () => {
  expect(surveyed('{ at: 10m, for: 0s, crash: web-2 }').changes.map(({ from }) => from / SECOND)).toEqual([0, 600])
})

it('marks that follow each other closely are one change, and changes divide the whole trial', () => {
  const { changes } = surveyed('{ at: 10m, for: 500ms, crash: web-1 }, { at: 30m, for: 10m, crash: web-2 }')
  expect(changes.map(({ from, to, until }) => [from, to, until].map(time => time / SECOND))).toEqual([
    [0, 0, 600],
    [600, 600.5, 1800],
    [1800, 1800, 2400],
    [2400, 2400, 3600],
  ])
})

it('crashes of equal members are of one kind, and those of unequal members are not', () => {
  const kindsWith = (weight: number) => {
    const policy = `policy: { round-robin: { servers: { web-2: { weight: ${weight} } } } }`
    const plan = compile(
      scenarioOf(`horizon: 1h
nodes: { web: { count: 2, mtbf: 1d, mttr: 1m } }
services: { shop: { on: web, balancer: { ${policy} } } }
workload: { users: { to: shop, arrivals: 10/s } }
traffic: sampled`),
    )
    return new Set(plan.sampling.kinds.slice(0, plan.sources.length)).size
  }
  expect([kindsWith(1), kindsWith(2)]).toEqual([1, 2])
})
