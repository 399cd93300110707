// Holds the forecast of `calc history` to the years that followed.
//
// FOLDER has a list of incidents NAME.csv for each service, and periods.json with the time that each list covers, such as
// { "shop": ["2021-01-01", "2026-01-01"] }. A record ends at each anniversary of the first day that leaves a whole year.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { messageOf } from '../../src/base/diagnostics/index.js'
import { type IncidentList, readIncidents } from '../../src/base/incidents/index.js'
import { normalCdf, normalQuantile, sum } from '../../src/base/numerics/index.js'
import { YEAR } from '../../src/base/units/index.js'
import type { DowntimeForecast, IncidentHistory, Trend } from '../../src/results/index.js'
import { DRIFT } from '../../src/solve/calculator/history/forecast.js'
import { historyOf } from '../../src/solve/calculator/history/index.js'
import { median } from '../support/machine.js'
import { markdownTable } from '../support/markdown-table.js'

/** A forecast, and the downtime that followed. */
interface Pair {
  readonly name: string
  readonly forecast: DowntimeForecast
  readonly trend: Trend | null
  readonly real: number
}

/** Zero has no logarithm, so a smaller share of the median counts as this one. */
const LEAST_RATIO = 1 / 50
/** The targets allow these multiples of the median. */
const MULTIPLES = [0.5, 1, 2]
const DRIFTS = [0, 0.6, DRIFT, 1.2]

const [folder] = process.argv.slice(2)
if (folder === undefined) {
  console.error('usage: npm run bench -- forecast FOLDER')
  process.exit(2)
}

function orThrow<T extends IncidentList | IncidentHistory>(result: T | Parameters<typeof messageOf>[0]): T {
  if ('code' in result) throw new Error(messageOf(result))
  return result
}

function addMonths(day: string, months: number): number {
  const date = new Date(day)
  return 1000 * date.setUTCMonth(date.getUTCMonth() + months)
}

const periods: Record<string, [string, string]> = JSON.parse(readFileSync(join(folder, 'periods.json'), 'utf8'))

const findPairs = (months: number): Pair[] =>
  Object.entries(periods).flatMap(([name, [first, last]]) => {
    const list = orThrow<IncidentList>(readIncidents(readFileSync(join(folder, `${name}.csv`), 'utf8'), name))
    const pairs: Pair[] = []
    for (let end = Math.max(12, months); addMonths(first, end + 12) <= addMonths(last, 0); end += 12) {
      const to = addMonths(first, end)
      const { forecast, trend } = orThrow<IncidentHistory>(
        historyOf(list, { from: addMonths(first, end - months), to }),
      )
      const real = orThrow<IncidentHistory>(historyOf(list, { from: to, to: to + YEAR })).downtime
      if (typeof forecast !== 'string') pairs.push({ name, forecast, trend, real })
    }
    return pairs
  })

const mean = (values: readonly number[]): number => sum(values) / values.length
const percent = (share: number): string => `${Math.round(100 * share)}%`
const logRatio = ({ forecast, real }: Pair): number => Math.log(Math.max(LEAST_RATIO, real / forecast.median))

function summarize(months: number, pairs: readonly Pair[], drift: number): string[] {
  const spreads = pairs.map(({ forecast }) => Math.sqrt(forecast.spread ** 2 - DRIFT ** 2 + drift ** 2))
  const widths = spreads.map(spread => normalQuantile(0.9) * spread)
  const errors = pairs.map(logRatio)
  const above = errors.filter((error, i) => error > widths[i]).length
  const below = errors.filter((error, i) => error < -widths[i]).length
  // The interval score of a range of 80%: its width, and ten times the distance of a miss.
  const score = mean(errors.map((error, i) => 2 * widths[i] + 10 * Math.max(0, Math.abs(error) - widths[i])))
  const meeting = MULTIPLES.map(Math.log).map(limit => {
    const said = mean(spreads.map(spread => normalCdf(limit / spread)))
    return `${percent(said)} / ${percent(mean(errors.map(error => Number(error <= limit))))}`
  })
  const inside = percent(1 - (above + below) / pairs.length)
  const factor = Math.exp(median(widths)).toFixed(1)
  return [months, drift, pairs.length, inside, above, below, factor, score.toFixed(2), ...meeting].map(String)
}

const byMonths = [12, 6, 24].map(months => ({ months, pairs: findPairs(months) })).filter(one => one.pairs.length > 0)
const titles = ['months', 'drift', 'pairs', 'inside', 'above', 'below', 'factor', 'score', 'half', 'once', 'twice']
const rows = byMonths.flatMap(({ months, pairs }) => DRIFTS.map(drift => summarize(months, pairs, drift)))
const ofYears = byMonths.find(({ months }) => months === 12)?.pairs ?? []
const misses = ofYears
  .filter(({ forecast, real }) => real < forecast.low || real > forecast.high)
  .map(({ name, forecast, real }) => `${name} ${(real / forecast.median).toPrecision(2)}`)
const ofTrends = (['rising', 'none', 'falling'] as const).flatMap(trend => {
  const pairs = byMonths.flatMap(one => one.pairs).filter(pair => pair.trend === trend)
  return pairs.length === 0
    ? []
    : [`${trend} ${Math.exp(median(pairs.map(logRatio))).toFixed(2)} (${pairs.length} pairs)`]
})

console.log(`${markdownTable([titles, ...rows])}

The product has a drift of ${DRIFT}. "Factor" is the median of the range's upper end divided by its middle. A lower score is better.
The last columns have targets of half, once and twice the record's downtime: the mean chance that was given, and the share that met it.

Years outside the range after a record of 12 months, as real downtime / median: ${misses.join(', ')}.
The median of that ratio after a trend in 24 months: ${ofTrends.join(', ')}.`)
