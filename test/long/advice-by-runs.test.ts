// Applies each ticked change for a target on requests, latency, months or minutes, and runs the file with a new seed.

import { readdirSync, readFileSync } from 'node:fs'
import { afterAll, expect, it } from 'vitest'
import { withAdvice } from '../../src/app/library/advice/index.js'
import { missesTarget } from '../../src/app/library/advice/of-targets.js'
import { SeedTree } from '../../src/base/random/index.js'
import { isJudgedByRuns } from '../../src/results/index.js'
import { loadScenario } from '../../src/scenario/index.js'
import { runStudy } from '../../src/simulate/study/index.js'
import { everyNth } from '../support/costly.js'
import { CURABLE } from '../support/curable-systems.js'
import { FULL_SIZE, sized } from '../support/effort.js'
import { commandOf, measuredPage } from '../support/measured-page.js'

/** Two tiers under load with random troubles. The target asks for a third of what the first run has. */
function drawSystem(seed: string): { text: string; metric: string } {
  const random = new SeedTree(seed).stream('advice')
  const pick = <T>(...all: T[]): T => all[random.below(all.length)]
  const metric = pick('requests', 'requests', 'requests', 'latency', 'months', 'minutes')
  const isLong = metric === 'months' || metric === 'minutes' || (metric === 'requests' && pick(true, false))
  const often = isLong ? 'mtbf: 10d, mttr: 1h' : 'mtbf: 10m, mttr: 1m'
  const [rate, work] = [pick(10, 20, 40), pick(20, 50, 100)]
  const count = pick(2, 3, 4)
  const slots = Math.max(1, Math.round((rate * work) / 1000 / count / pick(0.2, 0.4, metric === 'latency' ? 0.9 : 0.6)))
  const grey = metric === 'latency' ? `, failures: { grey: { ${often}, effect: slow, factor: 8 } }` : ''
  const check = pick(
    '',
    'health-check: haproxy',
    'health-check: aws-alb',
    'health-check: { heartbeat: 2s, detector: { timeout: 9s } }',
  )
  const store = pick(
    'on: pg, concurrency: 50, standby: { promotion: 30s }',
    `on: pg, concurrency: 50, standby: { manual: ${isLong ? '20m' : '40s'} }`,
    'availability: 99.999%, errors: 0.3%',
    'on: pg, concurrency: 50, balancer: { health-check: haproxy }',
  )
  const release = pick(
    '',
    '',
    `operations: { release: { every: ${isLong ? '1d' : '2m'}, service: shop, restart: { drain: false, down: 5s } } }`,
  )
  const text = `version: 1
name: Generated
${isLong ? `horizon: ${metric === 'months' ? '1y' : '30d'}\ntrials: 20\ntraffic: sampled` : 'horizon: 10m\ntrials: 10'}
nodes: { web: { count: ${count}, ${often}${grey} }${store.includes('pg') ? `, pg: { count: 2, ${often} }` : ''} }
services:
  shop: { on: web, concurrency: ${slots}, queue: 10, balancer: { ${check} }, calls: [{ to: db, timeout: 200ms }] }
  db: { ${store} }
workload: { users: { to: shop, arrivals: ${rate}/s, service: { exponential: ${work}ms }, timeout: 3s } }
${release}
`
  return { text, metric }
}

async function withMissedTarget({ text, metric }): Promise<string> {
  const minutes = metric === 'minutes' ? 'expect: ["good-minutes(users, 5%) >= 99%"]' : ''
  const { workloads, expectations } = await runStudy(loadScenario(text + minutes, 'a.yaml').scenario, { workers: 1 })
  const [{ unavailability, latency }] = workloads
  const good = (share: number): string => `${(100 - 100 * share).toFixed(7)}%`
  const targets = {
    requests: () => [`request-availability(users) >= ${good(unavailability.value / 3)}`],
    latency: () => [`latency(users, p99) <= ${Math.round(latency.p99 / 1500)}ms`],
    months: () => [`request-availability(users) >= ${good(unavailability.value * 1.3)}`, 'months-broken(users) <= 5%'],
    minutes: () => [`good-minutes(users, 5%) >= ${good(expectations[0].observed.value / 3)}`],
  }[metric]()
  return `${text}expect: ${JSON.stringify(targets)}\n`
}

const counts = { generated: tally(), curable: tally(), shipped: tally() }

function tally() {
  return { missed: 0, advised: 0, ticked: 0, ticks: 0, passed: 0, failed: 0, near: 0 }
}

async function applyTicks(file, count): Promise<void> {
  const result = await withAdvice(await runStudy(file.scenario, { workers: 1 }), file)
  for (const [t, target] of result.expectations.entries()) {
    if (!isJudgedByRuns(target) || !missesTarget(target)) continue
    const changes = [...(target.advice?.steps ?? []), ...(target.advice?.alternatives ?? [])].filter(
      one => !one.isBound,
    )
    const ticks = changes.filter(({ meets }) => meets)
    count.missed++
    count.advised += Number(changes.length > 0)
    count.ticked += Number(ticks.length > 0)
    for (const change of ticks) {
      const { scenario } = file.draft.withEdits(change.edits)
      const { verdict, observed } = (await runStudy(scenario, { workers: 1, seed: 'another' })).expectations[t]
      const { value = change.unavailability, margin = change.margin, high = change.high } = change.latency ?? {}
      const isNear = observed.low <= high && observed.high >= value - margin
      count.ticks++
      count.passed += Number(verdict === 'pass')
      count.failed += Number(verdict === 'fail')
      count.near += Number(isNear)
      expect(verdict, change.instruction).not.toBe('fail')
      expect(isNear, `${change.instruction}: ${observed.value} for ${value}`).toBe(true)
    }
  }
}

const SEEDS = Array.from({ length: 30 }, (_, i) => `${i + 1}`)

it.each(sized(everyNth(10, SEEDS), SEEDS))(
  'the ticks for generated system %s hold',
  { timeout: 300_000 },
  async seed => {
    await applyTicks(loadScenario(await withMissedTarget(drawSystem(seed)), 'a.yaml'), counts.generated)
  },
)

const CURED = sized(Object.values(CURABLE).slice(0, 1), Object.values(CURABLE))

it('nine of ten systems that one change cures get a tick', { timeout: 900_000 }, async () => {
  for (const text of CURED) await applyTicks(loadScenario(text, 'a.yaml'), counts.curable)
  expect(counts.curable.missed).toBe(CURED.length)
  expect(counts.curable.ticked).toBeGreaterThanOrEqual(0.9 * CURED.length)
})

const loadShipped = (name: string, variant?: string) =>
  loadScenario(readFileSync(`scenarios/${name}`, 'utf8'), `scenarios/${name}`, { variant })

const SHIPPED = readdirSync('scenarios').filter(
  name => FULL_SIZE && name.endsWith('.yaml') && loadShipped(name).scenario?.expectations.some(isJudgedByRuns),
)

it.runIf(FULL_SIZE).each(SHIPPED)('the ticks for %s hold', { timeout: 300_000 }, async name => {
  // An example meets its own targets, and its variants show the designs that miss them.
  for (const variant of loadShipped(name).scenario.variants ?? [undefined]) {
    await applyTicks(loadShipped(name, variant), counts.shipped)
  }
})

afterAll(() => {
  const page = measuredPage(
    'Advice on requests',
    `Made by ${commandOf('advice-by-runs')}. It applies each ticked change for a missed target on requests, latency, months or minutes, and runs the changed file with another seed.`,
  )
  page.table(
    'Ticks',
    'The generated systems have two tiers under load, and may have no cure. The curable ones are ordinary systems for which one change is enough. A figure is near the promised one if their intervals overlap.',
    ['systems', 'missed targets', 'with a change', 'with a tick', 'ticks', 'passed', 'failed', 'near'],
    Object.entries(counts).map(([name, count]) => [name, ...Object.values(count).map(String)]),
  )
  page.write('request-advice')
})
