import { SECOND } from '../../base/units/index.js'
import { STATISTICS } from './aggregations.js'
import { type GaugeWindow, gaugeOf, type Series, type SeriesSample, windowOf } from './series.js'

/** The value of a function for the window of one series; null if it has none. */
export type RangeFunction = (series: Series, from: number, to: number, parameter: number) => number | null

/** The difference of the last and first sample, extended towards the edges of the window. */
function extrapolated(kind: 'rate' | 'increase' | 'delta'): RangeFunction {
  return (series, from, to) => {
    const window = windowOf(series, from, to)
    if (window === null || window.count < 2) return null
    const { first, last, count, beforeResets } = window
    const difference = last.value - first.value + (kind === 'delta' ? 0 : beforeResets)
    const covered = (last.time - first.time) / SECOND
    const gap = covered / (count - 1)
    const extension = (distance: number): number => (distance >= gap * 1.1 ? gap / 2 : distance)
    let before = extension((first.time - from) / SECOND)
    // A counter was never negative.
    if (kind !== 'delta' && difference > 0 && first.value >= 0)
      before = Math.min(before, covered * (first.value / difference))
    const factor = (covered + before + extension((to - last.time) / SECOND)) / covered
    return difference * (kind === 'rate' ? factor / ((to - from) / SECOND) : factor)
  }
}

function ofLastTwo(compute: (before: SeriesSample, last: SeriesSample) => number): RangeFunction {
  return (series, from, to) => {
    const last = windowOf(series, from, to)?.last
    const before = last === undefined ? undefined : windowOf(series, from, last.time - 1)?.last
    return before === undefined ? null : compute(before, last!)
  }
}

function ofGauge(compute: (window: GaugeWindow) => number): RangeFunction {
  return (series, from, to) => {
    const window = gaugeOf(series, from, to)
    return window === null ? null : compute(window)
  }
}

function ofValues(compute: (values: readonly number[], parameter: number) => number): RangeFunction {
  return (series, from, to, parameter) => {
    const values = series.samples(from, to).map(({ value }) => value)
    return values.length === 0 ? null : compute(values, parameter)
  }
}

export const RANGE_FUNCTIONS: Readonly<Record<string, RangeFunction>> = {
  rate: extrapolated('rate'),
  increase: extrapolated('increase'),
  delta: extrapolated('delta'),
  irate: ofLastTwo((a, b) => (b.value < a.value ? b.value : b.value - a.value) / ((b.time - a.time) / SECOND)),
  idelta: ofLastTwo((a, b) => b.value - a.value),
  changes: ofGauge(({ changes }) => changes),
  resets: ofValues(values => values.filter((value, i) => value < values[i - 1]).length),
  sum_over_time: ofGauge(({ sum }) => sum),
  avg_over_time: ofGauge(({ sum, count }) => sum / count),
  min_over_time: ofGauge(({ min }) => min),
  max_over_time: ofGauge(({ max }) => max),
  stddev_over_time: ofValues(STATISTICS.stddev),
  stdvar_over_time: ofValues(STATISTICS.stdvar),
  quantile_over_time: ofValues(STATISTICS.quantile),
  count_over_time: (series, from, to) => windowOf(series, from, to)?.count ?? null,
  present_over_time: (series, from, to) => (windowOf(series, from, to) === null ? null : 1),
  first_over_time: (series, from, to) => windowOf(series, from, to)?.first.value ?? null,
  last_over_time: (series, from, to) => windowOf(series, from, to)?.last.value ?? null,
}
