import { sum } from '../../../base/numerics/index.js'
import { histogramQuantile } from '../../../base/statistics/index.js'
import type { FaultSpan, TrafficOverTime, TrafficSeries } from '../../index.js'
import { aside, folded, named, table } from '../document/html-elements.js'
import { type Content, html } from '../drawing/markup.js'
import { duration, grouped } from '../format/numbers.js'
import { roundedShareText, shareText } from '../format/percent-text.js'
import { attemptsFigure } from './traffic-attempts.js'
import { loadFigure } from './traffic-load.js'
import { keyEntry, panelsFigure } from './traffic-panels.js'
import { percentileFigure } from './traffic-percentiles.js'
import { fromZero, latencyScale } from './traffic-scales.js'
import {
  errorsOf,
  extremes,
  failedShareOf,
  faultText,
  peakOf,
  sinceStart,
  startText,
  whenText,
  withName,
} from './traffic-words.js'

/** Errors and latency over one time axis. Series stand side by side. */
export function outcomeFigures(traffic: TrafficOverTime | undefined): Content {
  if (traffic === undefined) return null
  if (traffic.series.length === 0)
    return aside(`There are no charts over time: a short replay of trial ${traffic.trial} reaches no request.`)
  const constant = constantLatencyOf(traffic)
  return [
    errorFigure(traffic),
    constant === null && latencyFigure(traffic),
    aside([
      sourceText(traffic),
      constant !== null && ` Every successful request takes about ${duration(constant, 2)}.`,
    ]),
  ]
}

/** What explains those outcomes: attempts and load over the same time, then the distribution of latency. */
export function loadFigures(traffic: TrafficOverTime | undefined): Content {
  if (traffic === undefined || traffic.series.length === 0) return null
  return [
    attemptsFigure(traffic),
    loadFigure(traffic),
    faultTable(traffic),
    constantLatencyOf(traffic) === null && percentileFigure(traffic),
  ]
}

/** Charts of a latency that does not vary would be level lines. Null if it varies. */
function constantLatencyOf({ series }: TrafficOverTime): number | null {
  const all = series.map(({ latency }) => latency).filter(({ count }) => count > 0)
  const least = Math.min(...all.map(({ min }) => min))
  const most = Math.max(...all.map(({ max }) => max))
  return all.length > 0 && most <= 1.05 * least ? most : null
}

/** Which trial the charts show, and how much of it. */
function sourceText(traffic: TrafficOverTime): Content {
  const { trial, worstFor, extent, from, to, interval, series, omitted } = traffic
  const whose = series.length > 1 && worstFor !== null && html` for ${named(worstFor)}`
  const which = html`trial ${trial}${worstFor !== null && html`, which has the most failed requests${whose}`}`
  const length = duration(to - from)
  const sentences = {
    trial: html`The charts show ${which}.`,
    start: html`The charts show only the first ${length} of ${which}. The rest was not replayed.`,
    episode: [
      series.some(({ faults }) => faults.length > 0)
        ? html`The charts show ${length} around the worst fault of ${which}.`
        : html`The charts show ${length} of ${which}. No fault is active.`,
      from > 0 && ` Time 0 is about ${duration(from)} into the trial.`,
      ' The requests are a sample that was simulated for these charts.',
    ],
  }
  const more = omitted > 0 && ` They have room for ${series.length} of ${series.length + omitted}.`
  const hasNoErrors = series.every(one => failedShareOf(one) === 0)
  return html`${sentences[extent]}${more} Each point stands for ${duration(interval)}.${hasNoErrors && ' No request fails in this time.'}`
}

function errorFigure(traffic: TrafficOverTime): Content {
  const all = traffic.series
  const [best, worst] = extremes(all, failedShareOf)
  if (failedShareOf(worst) === 0) return null
  const peak = peakOf(errorsOf(worst))
  const fewest = failedShareOf(best) === 0 ? 'has none' : `has the fewest, ${shareText(failedShareOf(best))} in all`
  const other = failedShareOf(best) < 0.9 * failedShareOf(worst) && html`; ${named(best.name)} ${fewest}`
  return panelsFigure(
    traffic,
    {
      finding: html`Errors reach ${shareText(peak.value)}${withName(traffic, worst)}${whenText(traffic, worst, peak.at)}${other}`,
      measure: 'errors',
      key: 'The charts show the share of requests that fail.',
      titles: ['', 'requests', 'failed', 'share', 'highest share', 'at'],
      rows: all.map(series => {
        const { value, at } = peakOf(errorsOf(series))
        const counts = [series.requests, series.failed].map(values => grouped(sum(values)))
        return [
          named(series.name),
          ...counts,
          shareText(failedShareOf(series)),
          shareText(value),
          value === 0 ? '' : startText(traffic, at),
        ]
      }),
    },
    all.map(series => ({
      series,
      summary: failedShareOf(series) === 0 ? 'none fail' : `${shareText(failedShareOf(series))} fail`,
      layers: [
        { style: 'area errors', values: errorsOf(series), floor: [], hasSteps: true },
        { style: 'line errors', values: errorsOf(series), hasSteps: true },
      ],
    })),
    fromZero(Math.max(...all.map(series => peakOf(errorsOf(series)).value)), share => roundedShareText(share, 3)),
  )
}

function latencyFigure(traffic: TrafficOverTime): Content {
  const all = traffic.series.filter(({ latency }) => latency.count > 0)
  if (all.length === 0) return null
  const [best, worst] = extremes(all, ({ p99 }) => peakOf(p99).value)
  const [lowest, highest] = [best, worst].map(({ p99 }) => peakOf(p99))
  const overall = ({ latency }: TrafficSeries, p: number): string => duration(histogramQuantile(latency, p))
  const isFlat = all.every(({ p99 }) => p99.every(value => value === null || value > 0.9 * highest.value))
  // Where over 1% fail, the p99 of the others flatters, because the slow requests are those that fail.
  const isFlattered = (series: TrafficSeries): boolean => failedShareOf(series) > 0.01
  const isLower = lowest.value < 0.9 * highest.value && !isFlattered(best)
  const other = isLower && html`, and ${duration(lowest.value)}${withName(traffic, best)}`
  const caveat = all.length > 1 && all.some(isFlattered) && ' Slow requests that fail are missing here.'
  const summarize = (series: TrafficSeries): string =>
    isFlattered(series)
      ? `${shareText(failedShareOf(series))} fail · p99 of the rest ${overall(series, 0.99)}`
      : `p50 ${overall(series, 0.5)} · p99 ${overall(series, 0.99)}`
  return panelsFigure(
    traffic,
    {
      finding: isFlat
        ? `p99 stays near ${duration(highest.value)}`
        : html`p99 reaches ${duration(highest.value)}${withName(traffic, worst)}${whenText(traffic, worst, highest.at)}${other}`,
      measure: 'latency',
      key: html`The charts show the latency of successful requests.${caveat} ${keyEntry('line p99', 'p99')}${keyEntry('line p50', 'p50')}`,
      titles: ['', 'failed', 'p50', 'p99', 'highest p99', 'at'],
      rows: all.map(series => {
        const { value, at } = peakOf(series.p99)
        return [
          named(series.name),
          shareText(failedShareOf(series)),
          overall(series, 0.5),
          overall(series, 0.99),
          duration(value),
          startText(traffic, at),
        ]
      }),
    },
    all.map(series => ({
      series,
      summary: summarize(series),
      layers: [
        { style: 'line p50', values: series.p50 },
        { style: 'line p99', values: series.p99 },
      ],
    })),
    latencyScale(Math.min(...all.flatMap(({ p50 }) => p50.filter(value => value !== null))), highest.value),
  )
}

/** Plots have room for the names of few faults. */
function faultTable(traffic: TrafficOverTime): Content {
  const keyOf = ({ subject, state, from, to }: FaultSpan): string => JSON.stringify([subject, state, from, to])
  const all = [...new Map(traffic.series.flatMap(({ faults }) => faults).map(fault => [keyOf(fault), fault])).values()]
  const rows = all
    .sort((a, b) => a.from - b.from)
    .map(fault => [
      faultText(fault),
      sinceStart(traffic, fault.from),
      fault.to === fault.from ? '' : duration(fault.to - fault.from),
    ])
  return folded('Faults and operations in these charts', table({ titles: ['', 'from', 'for'], rows }))
}
