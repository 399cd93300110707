import { describe, expect, it } from 'vitest'
import { folder, server } from '../../support/comparing.js'
import { costly } from '../../support/costly.js'
import { sized } from '../../support/effort.js'

const { json, nines } = folder({
  'ranges.yaml': server('', 'mtbf: { uncertain: 20d..40d }, mttr: { uncertain: 1h..3h }'),
  'a.yaml': `version: 1
name: Intervals
horizon: 30d
start: steady
zones: { z: { mtbf: 20d, mttr: 2h } }
nodes: { web: { in: z, mtbf: 10d, mttr: 6h }, db: { mtbf: 15d, mttr: 1h } }
services: { shop: { on: web, depends-on: { store: soft } }, store: { on: db } }
workload: { users: { to: shop, arrivals: { poisson: 4/w }, service: { exponential: 10ms } } }
costs: { per-node-month: 10, per-outage-hour: 100 }
expect: [availability(shop) >= 97%, downtime(shop) <= 9d, outages(shop) <= 50, degraded(shop) <= 1%]
`,
})

const metrics = ['availability(shop)', 'downtime(shop)', 'outages(shop)', 'cost', 'latency(users,p50)']
const curves = metrics
  .slice(0, sized(2, 5))
  .map(by => `compare a.yaml --vary web.mttr=1h..9h --points 3 --trials 4 --by ${by}`)
const run = 'run a.yaml --trials 4'
const ranking = 'compare a.yaml --vary web.mttr=1h,9h --trials 4'
const influence = 'compare ranges.yaml --what-matters --points 20'

/** All objects with two ends, at any depth. */
function estimatesIn(node): { low: number; value: number; high: number }[] {
  if (typeof node !== 'object' || node === null) return []
  return [...('low' in node && 'high' in node ? [node] : []), ...Object.values(node).flatMap(estimatesIn)]
}

const SECONDS = { us: 1e-6, ms: 1e-3, s: 1, m: 60, h: 3600, d: 86_400, w: 604_800, y: 31_536_000 }

/** A number, a percentage, or a duration of several words. */
function amountOf(text: string): number {
  if (text === 'inf') return Infinity
  const words = [...text.replaceAll(',', '').matchAll(/([\d.]+)([a-z]*)/g)]
  const size = words.reduce((sum, [, digits, unit]) => sum + Number(digits) * (unit === '' ? 1 : SECONDS[unit]), 0)
  return text.startsWith('-') ? -size : size
}

const AMOUNT = String.raw`[-+]?\d[\d,.]*[a-z]*(?: \d+[a-z]+)?`
const INTERVAL = new RegExp(String.raw`(${AMOUNT})(?:%|/s)?(?: a \w+)? \(\d+% CI ([^–)]+)(?:–| to )([^)]+)\)`, 'g')

const IN_COLUMNS = new RegExp(String.raw`(${AMOUNT})(?: {2,}| \| )(${AMOUNT})–(${AMOUNT})`, 'g')

/** The low end, the estimate and the high end of each `estimate (95% CI low–high)`, and of the same in two columns. */
const intervalsIn = (report: string): number[][] =>
  [...report.replaceAll('\\', '').replace(/\s+/g, ' ').matchAll(INTERVAL), ...report.matchAll(IN_COLUMNS)].map(
    ([, value, low, high]) => [low, value, high].map(amountOf),
  )

async function csv(line: string): Promise<Record<string, string>[]> {
  const { out } = await nines(`${line} --format csv`)
  const [titles, ...rows] = out
    .trim()
    .split('\n')
    .map(row => row.split(/,(?=(?:[^"]*"[^"]*")*[^"]*$)/))
  return rows.map(row => Object.fromEntries(titles.map((title, i) => [title, row[i]])))
}

const isOrdered = ([low, value, high, ...more]: number[]) => low <= value && value <= high && more.length === 0

describe.each(sized(['1'], ['1', '2', '3']))('with the seed %s', seed => {
  const seeded = (line: string) => `${line} --seed ${seed}`
  const results = new Map()
  const resultOf = (line: string) => results.get(line) ?? results.set(line, json(seeded(line))).get(line)

  costly.each([run, ranking, influence, ...curves])(
    'every estimate of `%s` is between its ends in JSON',
    async line => {
      const all = estimatesIn(await resultOf(line)).map(({ low, high, value = low }) => [low, value, high])
      expect(all.some(([low, , high]) => low < high)).toBe(true)
      expect(all.filter(ends => !isOrdered(ends))).toEqual([])
    },
  )

  costly.each([run, ranking, ...sized([], [influence, ...curves.slice(1, 3)])])(
    'and of `%s` in text and Markdown',
    async line => {
      for (const format of ['text', 'markdown']) {
        const all = intervalsIn((await nines(`${seeded(line)} --details --format ${format}`)).out)
        expect(all.length, format).toBeGreaterThan(0)
        expect(
          all.filter(ends => !isOrdered(ends)),
          format,
        ).toEqual([])
      }
    },
  )

  costly.each(curves)('the CSV of `%s` has the intervals of the JSON, in order', async line => {
    const { variants, by } = await resultOf(line)
    const wanted = variants.map(({ estimate: { low, value, high } }) => {
      if (by.unit === 'unavailability') return [1 - high, 1 - value, 1 - low]
      return [low, value, high].map(x =>
        by.unit !== 'duration' ? x : x === Number.MAX_SAFE_INTEGER ? Infinity : x / 1e6,
      )
    })
    const rows = await csv(seeded(line))
    expect(rows.map(({ low, value, high }) => [low, value, high].map(Number))).toEqual(wanted)
  })

  it('the CSV of influences has the intervals of the JSON', async () => {
    const { inputs } = await resultOf(influence)
    const rows = await csv(seeded(influence))
    for (const index of ['total', 'first'])
      expect(rows.map(row => [row[`${index}_low`], row[index], row[`${index}_high`]].map(Number))).toEqual(
        inputs.map(({ [index]: { low, value, high } }) => [low, value, high]),
      )
  })

  costly.each([`${run} --fidelity full`, ranking])(
    'the trials in the CSV of `%s` average to the estimate of the JSON',
    async line => {
      const { services, variants = [{ ...services[0], name: null }] } = await resultOf(line)
      const rows = await csv(seeded(line))
      for (const { name, unavailability } of variants) {
        const own = rows.filter(row => row.service === 'shop' && row.variant === (name ?? row.variant))
        const mean = (cell: (row) => number) => own.reduce((sum, row) => sum + cell(row), 0) / own.length
        expect(mean(row => 1 - row.availability)).toBeCloseTo(unavailability.value, 12)
        expect(mean(row => row.downtime_s / row.measured_s)).toBeCloseTo(unavailability.value, 12)
        expect(mean(row => row.latency_p99_s - row.latency_p50_s)).toSatisfy(gap =>
          name === null ? gap > 0 : gap >= 0,
        )
        for (const { downtime_s, outages, longest_outage_s } of own)
          expect([downtime_s / outages, longest_outage_s, downtime_s].map(Number)).toSatisfy(isOrdered)
      }
    },
  )
})
