import { expect, it } from 'vitest'
import { exponential } from '../../../src/base/distributions/index.js'
import { SeedTree } from '../../../src/base/random/index.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { compile } from '../../../src/simulate/cluster/index.js'
import { unavailabilities } from '../../../src/simulate/study/estimates/index.js'
import { kindsOfDomains, kindsOfNodes } from '../../../src/simulate/study/metrics/equivalent-nodes.js'
import type { ComponentSummary } from '../../../src/simulate/tallies/index.js'
import { outagesOf, unavailabilityOf } from '../../base/statistics/renewal.js'

const HOUR = 3_600_000_000

it('the interval of the worst of many equal nodes holds the truth that they share', () => {
  const unit = { up: exponential(1000 * HOUR), down: exponential(10 * HOUR) }
  const horizon = 1000 * HOUR
  const tree = new SeedTree('equal nodes')
  let covered = 0
  for (let study = 0; study < 60; study++) {
    const stream = tree.stream(`${study}`)
    const trial = (): ComponentSummary => {
      const outages = outagesOf(unit, horizon, stream)
      return { measured: horizon, downtime: outages.reduce((sum, o) => sum + o.length, 0), failures: outages.length }
    }
    const nodes = Array.from({ length: 20 }, () => Array.from({ length: 20 }, trial))
    const estimates = unavailabilities(nodes, trial => trial, new Array<number>(20).fill(0), 0.95)
    const worst = estimates.reduce((most, one) => (one.value > most.value ? one : most))
    expect(worst.low).toBeLessThanOrEqual(worst.value)
    expect(worst.high).toBeGreaterThanOrEqual(worst.value)
    if (worst.low <= unavailabilityOf(unit) && unavailabilityOf(unit) <= worst.high) covered++
  }
  // Of 57 expected, chance gives fewer than 50 once in 6,000; intervals of single nodes hold it for the worst in about 43.
  expect(covered).toBeGreaterThanOrEqual(50)
})

it('knows which nodes and domains are alike', () => {
  const { scenario, problems } = loadScenario(
    `version: 1
name: alike
horizon: 1d
zones: { a: { mtbf: 1y, mttr: 1h }, b: { mtbf: 1y, mttr: 1h }, c: { mtbf: 2y, mttr: 1h } }
nodes:
  web: { count: 6, spread: zone, mtbf: 30d, mttr: 1h }
  db: { count: 2, mtbf: 30d, mttr: 1h }
faults:
  bad-disk: { crash: web-4, every: 10d, for: 1h }
`,
    'alike.yaml',
  )
  expect(problems).toEqual([])
  const plan = compile(scenario!)
  const { nodes, domains } = plan.scenario
  const groups = (ids: readonly { readonly id: string }[], kinds: readonly number[]): string[] =>
    [...new Set(kinds)].map(kind => ids.flatMap(({ id }, i) => (kinds[i] === kind ? [id] : [])).join(' '))
  expect(groups(nodes, kindsOfNodes(plan))).toEqual(['web-1 web-2 web-5', 'web-3 web-6', 'web-4', 'db-1 db-2'])
  expect(groups(domains, kindsOfDomains(plan))).toEqual(['a b', 'c'])
})
