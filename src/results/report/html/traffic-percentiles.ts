import { line } from 'd3-shape'
import { exp, log10, sum } from '../../../base/numerics/index.js'
import { histogramQuantile } from '../../../base/statistics/index.js'
import { inPercent } from '../../../base/units/index.js'
import type { TrafficOverTime, TrafficSeries } from '../../index.js'
import { figure, named } from '../document/html-elements.js'
import { type Content, html } from '../drawing/markup.js'
import { tickLabels } from '../drawing/row-charts.js'
import { duration } from '../format/numbers.js'
import { shareText } from '../format/percent-text.js'
import { cut } from '../format/width.js'
import { gridLines, keyEntry, stretched } from './traffic-panels.js'
import { latencyScale } from './traffic-scales.js'
import { extremes, failedShareOf, withName } from './traffic-words.js'

const TOP = 18
const HEIGHT = 220
const POINTS = 60
/** The percentiles with one to four nines. */
const NINES = [0.9, 0.99, 0.999, 0.9999]
/** A percentile is drawn if this many requests lie beyond it. */
const FEWEST_BEYOND = 10
/** A timeout or a target above this multiple of the slowest answer would flatten the curves. */
const MOST_HEADROOM = 4

/** A percentile of all requests, among which the failed ones are the slowest. Null if it is one of those. */
function percentileOf({ latency, requests }: TrafficSeries, p: number): number | null {
  const rank = p * sum(requests)
  return latency.count === 0 || rank > latency.count ? null : histogramQuantile(latency, rank / latency.count)
}

const percentileName = (p: number): string => (p === 1 ? 'max' : `p${inPercent(p)}`)

/** The latency by percentile, as HdrHistogram plots it: each nine gets the same width. */
export function percentileFigure(traffic: TrafficOverTime): Content {
  const all = traffic.series.filter(({ latency }) => latency.count > 0)
  const fewest = Math.min(...all.map(({ requests }) => sum(requests)))
  const answered = 1 - Math.min(...all.map(failedShareOf))
  // The axis ends with the first nine that no curve reaches.
  const nines = NINES.filter((p, i) => Math.round((1 - p) * fewest) >= FEWEST_BEYOND && (NINES[i - 1] ?? 0) <= answered)
  if (all.length === 0 || nines.length === 0) return null
  const curves = all.map(series => curveOf(series, nines.length))
  const slowest = Math.max(...curves.map(({ points }) => points[points.length - 1][1]))
  const limits = limitsOf(all).filter(({ limit }) => limit <= MOST_HEADROOM * slowest)
  const medians = all.map(({ latency }) => histogramQuantile(latency, 0.5))
  const heights = limits.map(({ limit }) => limit)
  const up = latencyScale(Math.min(...medians, ...heights), Math.max(slowest, ...heights))
  const pixel = (percent: number): number => TOP + HEIGHT * (1 - Math.max(0, percent) / 100)
  const y = (latency: number): number => pixel(up.at(latency))
  const marked = [0.5, ...nines]
  const ticks = marked.map(p => ({ at: (-100 * log10(1 - p)) / nines.length, label: percentileName(p) }))
  const path = line<Point>(
    ([at]) => at,
    ([, latency]) => y(latency),
  ).digits(1)
  const shapes = [
    gridLines(up, pixel),
    ticks.map(({ at }) => html`<line class="rule" x1="${at}%" x2="${at}%" y1="${TOP}" y2="${TOP + HEIGHT}"/>`),
    limitLines(limits, y),
    stretched(
      TOP + HEIGHT,
      curves.map(
        ({ points }, i) =>
          html`<path class="line series-${i + 1}" d="${path(points.filter(([, latency]) => up.at(latency) >= 0))}"/>`,
      ),
    ),
    curves.map(({ points, fails }, i) => {
      const [at, latency] = points[points.length - 1]
      return fails && html`<circle class="end series-${i + 1}" cx="${at}%" cy="${y(latency)}" r="4"/>`
    }),
    tickLabels(ticks, TOP + HEIGHT + 18),
  ]
  const ends = curves.some(({ fails }) => fails) && ', so a curve ends in a dot where they begin'
  const names =
    all.length > 1 &&
    html`<span class="entries">${all.map(({ name }, i) => keyEntry(`line series-${i + 1}`, named(name)))}</span>`
  const cell = (latency: number | null): string => (latency === null ? 'failed' : duration(latency))
  return html`<div class="traffic">${figure(
    {
      finding: [
        traffic.extent !== 'trial' && `In this window of ${duration(traffic.to - traffic.from)}, `,
        findingOf(traffic, all, nines[1] ?? nines[0]),
      ],
      key: html`Latency by percentile of all requests in the charts above. Failed ones count as the slowest${ends}.${names}`,
      titles: ['', ...marked.map(percentileName), 'timeout'],
      rows: all.map(series => [
        named(series.name),
        ...marked.map(p => cell(percentileOf(series, p))),
        duration(series.timeout),
      ]),
    },
    { height: TOP + HEIGHT + 24, shapes },
  )}</div>`
}

/** Percent of the width, and latency. */
type Point = readonly [number, number]

function curveOf(series: TrafficSeries, nines: number): { readonly points: Point[]; readonly fails: boolean } {
  const points: Point[] = []
  for (let i = 0; i <= POINTS; i++) {
    const latency = percentileOf(series, 1 - exp((-Math.LN10 * nines * i) / POINTS))
    if (latency === null) {
      points.push([(-100 * log10(failedShareOf(series))) / nines, series.latency.max])
      return { points, fails: true }
    }
    points.push([(100 * i) / POINTS, latency])
  }
  return { points, fails: false }
}

interface Limit {
  readonly limit: number
  readonly label: string
}

/** Targets first. A limit that not all series have names its owner. */
function limitsOf(all: readonly TrafficSeries[]): Limit[] {
  const own = all.map(({ name, targets, timeout }) => [
    ...targets.map(({ quantile, limit }) => ({
      name,
      limit,
      isTarget: true,
      label: `target: ${percentileName(quantile)} ≤ ${duration(limit)}`,
    })),
    { name, limit: timeout, isTarget: false, label: `timeout ${duration(timeout)}` },
  ])
  return [...new Map(own.flat().map(one => [one.label, one])).values()]
    .sort((a, b) => Number(b.isTarget) - Number(a.isTarget))
    .map(({ limit, label }) => {
      const owners = own.flat().filter(one => one.label === label)
      const of = owners.length > 1 ? ` for ${owners.length} of ${all.length}` : ` for ${cut(owners[0].name, 20, '…')}`
      return { limit, label: owners.length < all.length ? label + of : label }
    })
}

/** A line whose label would cover an earlier one is left out. */
function limitLines(limits: readonly Limit[], y: (latency: number) => number): Content {
  const taken: number[] = []
  return limits.map(({ limit, label }) => {
    if (taken.some(height => Math.abs(height - y(limit)) < 15)) return null
    taken.push(y(limit))
    return html`<line class="threshold" x2="100%" y1="${y(limit)}" y2="${y(limit)}"/><text class="halo" x="4" y="${y(limit) - 5}">${label}</text>`
  })
}

function findingOf(traffic: TrafficOverTime, all: readonly TrafficSeries[], p: number): Content {
  const order = (series: TrafficSeries): number =>
    percentileOf(series, p) ?? Number.MAX_SAFE_INTEGER * failedShareOf(series)
  const [best, worst] = extremes(all, order)
  const [fastest, slowest] = [best, worst].map(series => percentileOf(series, p))
  if (fastest === null) {
    const median = percentileOf(best, 0.5)
    const failed = shareText(failedShareOf(best))
    if (median === null) return html`${failed} of the requests fail${withName(traffic, best)}`
    return html`50% of the requests are answered within ${duration(median)}${withName(traffic, best)}, and ${failed} fail`
  }
  const first = html`${inPercent(p)}% of the requests are answered within ${duration(fastest)}`
  if (slowest === null)
    return html`${first}${withName(traffic, best)};${withName(traffic, worst)}, ${shareText(failedShareOf(worst))} fail`
  if (duration(slowest) === duration(fastest)) return first
  return html`${first}${withName(traffic, best)} and within ${duration(slowest)}${withName(traffic, worst)}`
}
