import { lowerBound, sum } from '../../../base/numerics/index.js'
import {
  bucketAround,
  bucketsOf,
  emptyHistogram,
  type Histogram,
  histogramMean,
  type Lengths,
  lengthMean,
  lengthQuantile,
  mergeHistogram,
  record,
} from '../../../base/statistics/index.js'
import type { Estimate } from '../../../results/index.js'

/**
 * The lengths of a batch in histograms: one below the first edge, one at it, one up to the next, and so on. Each knows
 * its extremes exactly. So with the thresholds of targets as edges, no bucket hides on which side a length lies.
 */
export interface BinnedLengths {
  /** Ascending. */
  readonly edges: readonly number[]
  readonly ended: Histogram[]
  readonly censored: Histogram[]
}

export const noLengths = (edges: readonly number[]): BinnedLengths => ({ edges, ended: [], censored: [] })

function placeOf(edges: readonly number[], length: number): number {
  const edge = lowerBound(edges, length)
  return 2 * edge + (edge < edges.length && edges[edge] === length ? 1 : 0)
}

function histogramAt(histograms: Histogram[], place: number): Histogram {
  while (histograms.length <= place) histograms.push(emptyHistogram())
  return histograms[place]
}

export function addLength(binned: BinnedLengths, length: number, ended = true): void {
  const whole = Math.ceil(length)
  record(histogramAt(ended ? binned.ended : binned.censored, placeOf(binned.edges, whole)), whole)
}

/** Adds `more` to `all`, or to new histograms. */
export function addLengths(all: BinnedLengths | undefined, more: BinnedLengths): BinnedLengths {
  const merged = all ?? noLengths(more.edges)
  for (const kind of ['ended', 'censored'] as const)
    for (const [place, histogram] of more[kind].entries()) mergeHistogram(histogramAt(merged[kind], place), histogram)
  return merged
}

export const pooledLengths = (all: readonly BinnedLengths[]): BinnedLengths =>
  all.reduce(addLengths, noLengths(all[0].edges))

export const countIn = ({ ended, censored }: BinnedLengths): number =>
  sum([...ended, ...censored].map(({ count }) => count))

/** The sum of the lengths themselves, not of their buckets. */
export const sumIn = ({ ended, censored }: BinnedLengths): number =>
  sum([...ended, ...censored].map(histogram => histogram.count * histogramMean(histogram)))

/** The extremes of each histogram, and the middles of their buckets for the other lengths. */
export function lengthsIn(binned: BinnedLengths): Lengths[] {
  const of = (histogram: Histogram, ended: boolean): Lengths[] => {
    const { min, max, count } = histogram
    if (min === max) return count === 0 ? [] : [{ length: min, count, ended }]
    const inner = bucketsOf(histogram).map(({ value, count }, i, { length }) => ({
      length: Math.min(Math.max(value, min), max),
      count: count - (i === 0 ? 1 : 0) - (i === length - 1 ? 1 : 0),
      ended,
    }))
    return [{ length: min, count: 1, ended }, ...inner.filter(one => one.count > 0), { length: max, count: 1, ended }]
  }
  return [...binned.ended.flatMap(one => of(one, true)), ...binned.censored.flatMap(one => of(one, false))]
}

/**
 * `lengthsIn`, scaled so that the lengths have their exact sum. Otherwise many equal lengths that lie off the middle of
 * their bucket would bias a mean.
 */
function withExactSum(binned: BinnedLengths): Lengths[] {
  const lengths = lengthsIn(binned)
  const scale = sumIn(binned) / sum(lengths.map(({ length, count }) => length * count)) || 1
  return lengths.map(({ length, count, ended }) => ({ length: length * scale, count, ended }))
}

/** `lengthMean` of batches. */
export function binnedMean(batches: readonly BinnedLengths[], level: number): Estimate | null {
  const all = withExactSum(pooledLengths(batches))
  return lengthMean({ all, parts: batches.map(batch => () => withExactSum(batch)) }, level)
}

/** `lengthQuantile` of batches. Each end of the interval is moved outwards to the edge of its bucket. */
export function binnedQuantile(batches: readonly BinnedLengths[], p: number, level: number): Estimate | null {
  const all = pooledLengths(batches)
  const found = lengthQuantile({ all: lengthsIn(all), parts: batches.map(batch => () => lengthsIn(batch)) }, p, level)
  const around = (length: number) => bucketAround(all.ended[placeOf(all.edges, length)], length)
  return found && { ...found, low: found.low && around(found.low).low, high: around(found.high).high }
}
