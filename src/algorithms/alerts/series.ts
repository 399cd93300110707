import { lowerBound } from '../../base/numerics/index.js'
import { MINUTE } from '../../base/units/index.js'
import type { Labels } from './labels.js'

/** An instant selector ignores samples of this age or older. */
export const LOOK_BACK = 5 * MINUTE

export interface SeriesSample {
  readonly time: number
  readonly value: number
}

/** What `rate` and `increase` need of the samples in a window. */
export interface SampleWindow {
  readonly first: SeriesSample
  readonly last: SeriesSample
  readonly count: number
  /** The sum of the values before each drop. It is 0 for a counter that is never reset. */
  readonly beforeResets: number
}

/** What `changes` and the common `_over_time` functions need of the samples in a window. */
export interface GaugeWindow {
  readonly count: number
  readonly sum: number
  readonly min: number
  readonly max: number
  /** The number of samples that differ from the one before. */
  readonly changes: number
}

/**
 * A series as the evaluator reads it. A window holds the samples after `from`, up to and including `to`, and `from` may
 * be negative. Samples up to the time of an evaluation must not change afterwards, because results are cached.
 */
export interface Series {
  readonly labels: Labels
  /** The newest sample up to `time`. Null if there is none, or if the series has become stale since. */
  latest(time: number): SeriesSample | null
  /** Oldest first. */
  samples(from: number, to: number): readonly SeriesSample[]
  /** Spares the listing of samples. Null for an empty window. */
  window?(from: number, to: number): SampleWindow | null
  /** Spares the listing of samples. Null for an empty window. */
  gauge?(from: number, to: number): GaugeWindow | null
}

export function windowOf(series: Series, from: number, to: number): SampleWindow | null {
  if (series.window !== undefined) return series.window(from, to)
  const samples = series.samples(from, to)
  if (samples.length === 0) return null
  let beforeResets = 0
  for (let i = 1; i < samples.length; i++)
    if (samples[i].value < samples[i - 1].value) beforeResets += samples[i - 1].value
  return { first: samples[0], last: samples.at(-1)!, count: samples.length, beforeResets }
}

export function gaugeOf(series: Series, from: number, to: number): GaugeWindow | null {
  if (series.gauge !== undefined) return series.gauge(from, to)
  const values = series.samples(from, to).map(({ value }) => value)
  return values.length === 0 ? null : summaryOf(values)
}

/** The extremes are NaN only if all values are. The sum is compensated, as that of Prometheus is. */
export function summaryOf(values: readonly number[]): GaugeWindow {
  let sum = values[0]
  let lost = 0
  let min = values[0]
  let max = values[0]
  let changes = 0
  for (let i = 1; i < values.length; i++) {
    const value = values[i]
    const next = sum + value
    lost += Math.abs(sum) >= Math.abs(value) ? sum - next + value : value - next + sum
    sum = next
    if (value < min || Number.isNaN(min)) min = value
    if (value > max || Number.isNaN(max)) max = value
    if (value !== values[i - 1] && !Object.is(value, values[i - 1])) changes++
  }
  return { count: values.length, sum: Number.isFinite(sum) ? sum + lost : sum, min, max, changes }
}

/** A series from a list in the order of time. A value of null marks the series as stale. */
export function listedSeries(
  labels: Labels,
  list: readonly { readonly time: number; readonly value: number | null }[],
): Series {
  const isSample = (one: (typeof list)[number] | undefined): one is SeriesSample => one != null && one.value !== null
  const times = list.map(({ time }) => time)
  const countUpTo = (time: number): number => lowerBound(times, time + 1)
  return {
    labels,
    latest(time) {
      const newest = list[countUpTo(time) - 1]
      return isSample(newest) ? newest : null
    },
    samples: (from, to) => list.slice(countUpTo(from), countUpTo(to)).filter(isSample),
  }
}
