import { afterAll, describe, expect, it } from 'vitest'
import type { Estimate, RunResult } from '../../src/results/index.js'
import { loadScenario } from '../../src/scenario/index.js'
import { runStudy } from '../../src/simulate/study/index.js'
import { sized } from '../support/effort.js'
import { commandOf, measuredPage, percent } from '../support/measured-page.js'

const page = measuredPage(
  'Coverage of confidence intervals when outages are rare',
  `Made by ${commandOf('rare-outages')}: intervals at 95% over 100 runs each. The unavailability of each system is known, and its largest outages
are rarely seen in a run. "Too low" counts intervals that are wholly below the true value. The last column counts runs that pass a target
although the true value misses it by a tenth.`,
)
afterAll(() => page.write('rare-outages'))

interface Case {
  readonly name: string
  /** A scenario without `version` and `name`. */
  readonly text: string
  readonly truth: number
  readonly trials: number
  readonly precision?: number
  readonly pick: (result: RunResult) => Estimate
}

const site = `horizon: 1y
start: steady
zones: { a: { mtbf: 25y, mttr: 3d } }
nodes: { web: { in: a, mtbf: 30d, mttr: 10m } }
services: { web: { on: web } }
`
const down = (up: number, repair: number): number => repair / (up + repair)
const either = (a: number, b: number): number => a + b - a * b
const HOUR = 1 / 24
const siteDown = either(down(25 * 365, 3), down(30, HOUR / 6))

const pair = `horizon: 1y
start: steady
zones: { a: { mtbf: 5y, mttr: 2d }, b: { mtbf: 5y, mttr: 2d } }
nodes: { web: { count: 2, spread: zones, mtbf: 30d, mttr: 4h } }
services: { web: { on: web, needs: any } }
`
const member = either(down(5 * 365, 2), down(30, 4 * HOUR))

const requests = (traffic: string): string => `horizon: 10m
start: steady
${traffic}nodes: { web: { mtbf: 5d, mttr: 30m } }
services: { web: { on: web } }
workload: { u: { to: web, arrivals: { poisson: 1/s } } }
`

const brownOut = `horizon: 10m
start: steady
nodes: { web: { count: 2 } }
services: { web: { on: web } }
workload: { u: { to: web, arrivals: { poisson: 1/s }, service: { constant: 50ms }, timeout: 1s } }
faults: { brown-out: { mtbf: 30d, for: 6h, slow: web, factor: 100 } }
`
const patched = (horizon: string): string => `horizon: ${horizon}
nodes: { db: { mtbf: 60d, mttr: 10m } }
services: { db: { on: db } }
faults: { patching: { every: 30d, for: 1h, crash: db } }
expect: [availability(db) >= 99.865%]
`
const patchedDown = either(down(30, HOUR), down(60, HOUR / 6))

const ofPromise = ({ expectations }: RunResult): Estimate => expectations[0].observed!
const ofService = ({ services }: RunResult): Estimate => services[0].unavailability
const ofRequests = ({ workloads }: RunResult): Estimate => workloads[0].unavailability

const cases: readonly Case[] = [
  { name: 'a site lost once in 25 years', text: site, truth: siteDown, trials: 20, pick: ofService },
  { name: 'the same, until ± 20 %', text: site, truth: siteDown, trials: 10_000, precision: 0.2, pick: ofService },
  { name: 'two servers in two zones', text: pair, truth: member * member, trials: 20, pick: ofService },
  {
    name: 'the server itself, with its zone',
    text: site,
    truth: siteDown,
    trials: 20,
    pick: r => r.nodes[0].unavailability,
  },
  { name: 'requests, 200 minutes', text: requests(''), truth: down(5, HOUR / 2), trials: 20, pick: ofRequests },
  {
    name: 'requests, sampled',
    text: requests('traffic: sampled\n'),
    truth: down(5, HOUR / 2),
    trials: 20,
    pick: ofRequests,
  },
  { name: 'requests in a brown-out', text: brownOut, truth: down(30, 6 * HOUR), trials: 20, pick: ofRequests },
  ...['30d', '59d'].map(horizon => {
    const name = `monthly patching, new start, horizon ${horizon}`
    return { name, text: patched(horizon), truth: patchedDown, trials: 100, pick: ofPromise }
  }),
]

describe('rare outages', () => {
  const rows: string[][] = []

  it.each(cases)('$name', async ({ name, text, truth, trials, precision = 0, pick }) => {
    const { scenario } = loadScenario(`version: 1\nname: rare\n${text}`, 'rare.yaml')
    // Stopping at a precision has the lowest coverage, so it keeps more of its runs.
    const studies = sized(precision > 0 ? 40 : 20, 100)
    let [covered, low, wrong] = [0, 0, 0]
    for (let i = 0; i < studies; i++) {
      const found = pick(
        await runStudy(scenario!, { workers: 1, file: '', seed: `rare ${i}`, trials, precision, fidelity: 'full' }),
      )
      if (found.low <= truth * (1 + 1e-9) && truth <= found.high * (1 + 1e-9)) covered++
      if (found.high < truth * (1 - 1e-9)) low++
      if (found.high < truth / 1.1) wrong++
    }
    rows.push([name, `${studies}`, percent(covered / studies), percent(low / studies), percent(wrong / studies)])
    // 2.3 standard errors below 95 %, which is 90 % at full size.
    expect(covered / studies).toBeGreaterThanOrEqual(0.95 - 2.29 * Math.sqrt((0.95 * 0.05) / studies))
  })

  afterAll(() =>
    page.table(
      'Rare outages',
      'Systems start in the steady state, unless they say otherwise. The true value is that of the long run.',
      ['system', 'runs', 'covered', 'too low', 'wrong passes'],
      rows,
    ),
  )
})
