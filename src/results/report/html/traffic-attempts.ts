import { sum } from '../../../base/numerics/index.js'
import { SECOND } from '../../../base/units/index.js'
import type { TrafficOverTime, TrafficSeries } from '../../index.js'
import { named } from '../document/html-elements.js'
import { type Content, html } from '../drawing/markup.js'
import { duration, grouped, threeDigits } from '../format/numbers.js'
import { keyEntry, panelsFigure } from './traffic-panels.js'
import { fromZero } from './traffic-scales.js'
import { extremes, peakOf, startText, whenText, withName } from './traffic-words.js'

/** A chart is worth its place if retries add this share to the requests of some interval. */
const NOTABLE = 0.05
/** In a retry storm, retries add this share to the requests, and most requests fail. */
const STORM = 0.5

/** Attempts, new requests and successful responses a second. In a retry storm the first rise while the last fall. */
export function attemptsFigure(traffic: TrafficOverTime): Content {
  const all = traffic.series
  const peakRatio = (series: TrafficSeries) => peakOf(ratiosOf(series))
  const [, worst] = extremes(all, series => peakRatio(series).value)
  const peak = peakRatio(worst)
  if (peak.value < 1 + NOTABLE) return null
  const { from, to, interval } = traffic
  const perSecond = (counts: readonly number[]): number[] =>
    counts.map((count, i) => (count * SECOND) / Math.min(interval, to - from - i * interval))
  const panels = all.map(series => ({
    series,
    summary: `${overallOf(series)} attempts per request`,
    layers: [
      { style: 'area errors', values: perSecond(attemptsOf(series)), floor: perSecond(begunOf(series)) },
      { style: 'line errors', values: perSecond(attemptsOf(series)) },
      { style: 'line p99', values: perSecond(series.requests.map((count, i) => count - series.failed[i])) },
      { style: 'line p50', values: perSecond(begunOf(series)) },
    ],
  }))
  const [, lasting] = extremes(all, series => stormAfterFaults(traffic, series))
  const outlasts = stormAfterFaults(traffic, lasting)
  const isEndless = lasting.faults.some(fault => fault.to + outlasts > to - interval)
  return panelsFigure(
    traffic,
    {
      measure: 'attempts',
      finding:
        outlasts > 2 * interval
          ? html`A retry storm${withName(traffic, lasting)} outlasts the last fault by ${isEndless ? 'at least ' : ''}${duration(outlasts)}`
          : html`Attempts reach ${peak.value.toFixed(1)} times the new requests${withName(traffic, worst)}${whenText(traffic, worst, peak.at)}`,
      key: html`The lines show how many requests the clients send in a second. ${keyEntry('line errors', 'attempts')}${keyEntry('line p50', 'new requests')}${keyEntry('line p99', 'successful responses')}`,
      titles: ['', 'retries', 'attempts per request', 'highest', 'at'],
      rows: all.map(series => [
        named(series.name),
        grouped(sum(series.retrying?.retries ?? [])),
        overallOf(series),
        peakRatio(series).value.toFixed(2),
        startText(traffic, peakRatio(series).at),
      ]),
    },
    panels,
    fromZero(
      Math.max(...panels.flatMap(({ layers }) => layers.map(({ values }) => peakOf(values).value))),
      rate => `${rate >= 1000 ? `${rate / 1000}k` : threeDigits(rate)}/s`,
    ),
  )
}

const begunOf = ({ retrying, requests }: TrafficSeries): readonly number[] => retrying?.begun ?? requests

const attemptsOf = (series: TrafficSeries): number[] =>
  begunOf(series).map((count, i) => count + (series.retrying?.retries[i] ?? 0))

const overallOf = (series: TrafficSeries): string =>
  (sum(attemptsOf(series)) / Math.max(1, sum(begunOf(series)))).toFixed(2)

function ratiosOf(series: TrafficSeries): (number | null)[] {
  const attempts = attemptsOf(series)
  return begunOf(series).map((count, i) => (count === 0 ? null : attempts[i] / count))
}

/** The time for which a storm continues without a break after the last fault has ended; 0 without faults. */
function stormAfterFaults({ from, interval }: TrafficOverTime, series: TrafficSeries): number {
  if (series.faults.length === 0) return 0
  const first = Math.ceil((Math.max(...series.faults.map(({ to }) => to)) - from) / interval)
  const ratios = ratiosOf(series)
  const isStorm = (i: number): boolean => (ratios[i] ?? 0) > 1 + STORM && series.failed[i] > series.requests[i] / 2
  let end = first
  while (isStorm(end)) end++
  return (end - first) * interval
}
