import { sum } from '../../../base/numerics/index.js'
import { type Lengths, lengthTable, type QuantileTable, quantileTable, rankOf } from '../../../base/statistics/index.js'
import type { ServiceOrBatch } from './batch.js'
import { type BinnedLengths, countIn, lengthsIn, pooledLengths, sumIn } from './binned-lengths.js'

/** Lengths that all ended: each one of a trial, or the histograms of a batch. */
export type Durations = readonly number[] | BinnedLengths

export const isBinned = (durations: Durations): durations is BinnedLengths => !Array.isArray(durations)

export const failoversOf = (one: ServiceOrBatch): Durations => one.counted?.failovers ?? one.failovers
export const decisionsOf = (one: ServiceOrBatch): Durations => one.counted?.decisions ?? one.decisions
export const lossWindowsOf = (one: ServiceOrBatch): Durations =>
  one.counted?.losses ?? one.replication?.losses.map(({ window }) => window) ?? []

/** Those of all trials together. */
export function pooled(all: readonly Durations[]): Durations {
  if (all.length > 0 && all.every(isBinned)) return pooledLengths(all)
  const joined: number[] = []
  for (const values of all as readonly (readonly number[])[]) for (const value of values) joined.push(value)
  return joined
}

export const numberOf = (all: Durations): number => (isBinned(all) ? countIn(all) : all.length)

export const timeOf = (all: Durations): number => (isBinned(all) ? sumIn(all) : sum(all))

export const asLengths = (all: Durations): Lengths[] =>
  isBinned(all) ? lengthsIn(all) : all.map(length => ({ length, count: 1, ended: true }))

/** Null without a length. */
export const tableOf = (all: Durations): QuantileTable | null =>
  isBinned(all) ? lengthTable([lengthsIn(all)], sumIn(all) / countIn(all)) : quantileTable(all)

/** The quantiles of at least one length. */
export function quantilesOf(all: Durations, shares: readonly number[]): number[] {
  if (!isBinned(all)) {
    const sorted = new Float64Array(all).sort()
    return shares.map(p => sorted[rankOf(p, sorted.length) - 1])
  }
  const lengths = lengthsIn(all)
  const count = countIn(all)
  return shares.map(p => {
    let left = rankOf(p, count)
    return lengths.find(one => (left -= one.count) <= 0)!.length
  })
}
