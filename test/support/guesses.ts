/** Systems with ranges whose downtime has a closed form, and records that are drawn without the simulator. */
import { SeedTree } from '../../src/base/random/index.js'
import { loadScenario, type Scenario } from '../../src/scenario/index.js'
import type { Original } from '../../src/scenario/variants/index.js'

export function fileOf(text: string): { readonly scenario: Scenario; readonly original: Original } {
  const { scenario, original, problems } = loadScenario(text, 'shop.yaml')
  if (scenario === null) throw new Error(JSON.stringify(problems[0].message))
  return { scenario, original: original! }
}

export interface ClosedForm {
  readonly name: string
  readonly text: string
  /** The unavailability. `between` draws one value of a range, in hours. */
  down(between: (from: number, to: number) => number): number
}

const shop = (system: string, ...targets: readonly number[]): string =>
  `version: 1\nname: Shop\nhorizon: 1y\n${system}\nexpect: [${targets.map(one => `'availability(shop) >= ${one}%'`)}]\n`

export const oneServer = (mtbf: string): string =>
  shop(`nodes: { web: { mtbf: ${mtbf}, mttr: 30m } }\nservices: { shop: { on: web } }`, 99.8)

const down = (mtbf: number, mttr: number): number => mttr / (mtbf + mttr)

export const CLOSED_FORMS: readonly ClosedForm[] = [
  {
    name: 'one server, two outages a year',
    text: shop(
      `nodes: { db: { mtbf: { uncertain: 150d..200d }, mttr: { uncertain: 30m..6h } } }
services: { shop: { on: db } }`,
      99.85,
      99.9,
      99.94,
    ),
    down: between => down(between(3600, 4800), between(0.5, 6)),
  },
  {
    name: 'a pair with one named repair time',
    text: shop(
      `values: { repair: { uncertain: 2h..24h } }
nodes: { a: { mtbf: { uncertain: 5d..40d }, mttr: $repair }, b: { mtbf: 10d, mttr: $repair } }
services: { shop: { on: [a, b] } }`,
      99.5,
      99.9,
    ),
    down(between) {
      const repair = between(2, 24)
      return down(between(120, 960), repair) * down(240, repair)
    },
  },
  {
    name: 'three in series, two with ranges',
    text: shop(
      `nodes:
  web: { mtbf: { uncertain: 5d..60d }, mttr: { uncertain: 1m..30m } }
  db: { mtbf: { uncertain: 30d..365d }, mttr: { uncertain: 10m..4h } }
  cache: { mtbf: 1d, mttr: 10s }
services: { db: { on: db }, cache: { on: cache }, shop: { on: web, depends-on: [db, cache] } }`,
      99.8,
      99.9,
    ),
    down(between) {
      const web = down(between(120, 1440), between(1 / 60, 0.5))
      const db = down(between(720, 8760), between(1 / 6, 4))
      return 1 - (1 - web) * (1 - db) * (1 - down(24, 1 / 360))
    },
  },
]

/** The share of 100,000 independent draws whose unavailability is within a limit. */
export function plainShare(form: ClosedForm, limit: number): number {
  const stream = new SeedTree('plain').stream('draws')
  const between = (from: number, to: number): number => from + (to - from) * stream.unit()
  let meeting = 0
  for (let draw = 0; draw < 100_000; draw++) if (form.down(between) <= limit) meeting++
  return meeting / 100_000
}

/** The outages of a part with exponential times up and down, in microseconds. */
export function drawnRecord(
  seed: string,
  { mtbf, mttr }: { readonly mtbf: number; readonly mttr: number },
  period: number,
): { readonly start: number; readonly length: number }[] {
  const stream = new SeedTree(seed).stream('record')
  const exponential = (mean: number): number => -mean * Math.log(1 - stream.unit())
  const outages = []
  for (let start = exponential(mtbf); start < period; start += exponential(mtbf)) {
    const length = Math.min(exponential(mttr), period - start)
    outages.push({ start, length })
    start += length
  }
  return outages
}
