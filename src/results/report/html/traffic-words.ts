import { sum } from '../../../base/numerics/index.js'
import type { FaultSpan, TrafficOverTime, TrafficSeries } from '../../index.js'
import { named } from '../document/html-elements.js'
import { type Content, html } from '../drawing/markup.js'
import { duration } from '../format/numbers.js'

/** A value for each interval; null where there is none. */
export type Values = readonly (number | null)[]

export const failedShareOf = ({ failed, requests }: TrafficSeries): number => sum(failed) / sum(requests)

/** The items with the lowest and the highest value. */
export function extremes<T>(all: readonly T[], value: (item: T) => number): readonly [T, T] {
  const sorted = all.toSorted((a, b) => value(a) - value(b))
  return [sorted[0], sorted[sorted.length - 1]]
}

interface Peak {
  readonly value: number
  /** Index of its interval. */
  readonly at: number
}

/** The first of the highest values; 0 if there is no value. */
export const peakOf = (values: Values): Peak =>
  values.reduce<Peak>((peak, value, at) => (value !== null && value > peak.value ? { value, at } : peak), {
    value: 0,
    at: 0,
  })

/** A time of the trial, as the time axis has it. */
export const sinceStart = ({ from }: TrafficOverTime, time: number): string => duration(time - from)

export const startText = ({ interval }: TrafficOverTime, at: number): string => duration(at * interval)

export const faultText = ({ kind, subject, state }: FaultSpan): Content =>
  html`${kind !== 'node' && `${kind} `}${named(subject)} ${state}`

/** The faults of the most nodes first, and of these the longest. */
export const bySize = (faults: readonly FaultSpan[]): FaultSpan[] =>
  faults.toSorted((a, b) => b.size - a.size || b.to - b.from - (a.to - a.from))

export const errorsOf = ({ failed, requests }: TrafficSeries): Values =>
  requests.map((count, i) => (count === 0 ? null : failed[i] / count))

/** The active fault that began last before the end of an interval. Else an operation, if nothing has followed it. */
export function faultAt(
  { from, interval }: TrafficOverTime,
  { faults }: TrafficSeries,
  at: number,
): FaultSpan | undefined {
  const start = from + at * interval
  const begun = faults.filter(fault => fault.from < start + interval)
  const last = begun.at(-1)
  return (
    begun.findLast(fault => fault.to > fault.from && fault.to > start) ??
    (last?.kind === 'operation' ? last : undefined)
  )
}

/** Says when an interval is: ` while web-1 is slow`. It claims no cause. */
export function whenText(traffic: TrafficOverTime, series: TrafficSeries, at: number): Content {
  const fault = faultAt(traffic, series, at)
  if (fault === undefined) return null
  return fault.kind === 'operation' ? html` after ${named(fault.subject)}` : html` while ${faultText(fault)}`
}

/** Names a series, unless it is the only one. */
export const withName = ({ series }: TrafficOverTime, { name }: TrafficSeries): Content =>
  series.length > 1 && html` for ${named(name)}`
