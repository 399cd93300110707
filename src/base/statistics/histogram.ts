import { type QuantileTable, rankOf } from './quantile.js'

/**
 * Counts whole numbers in buckets that grow with the value. Buckets are exact up to 255, and beyond that at most 1/128
 * of their lower end wide (the log-linear layout of HdrHistogram, Tene 2012). It is plain data, and its state does not
 * depend on the order in which values were recorded or merged.
 */
export interface Histogram {
  count: number
  /** 0 if the histogram is empty, like `max`. */
  min: number
  max: number
  /** The exact sum is sumHigh * 2^27 + sumLow, with sumLow below 2^27. A single number would lose digits. */
  sumHigh: number
  sumLow: number
  /** Index of the bucket of `min`, which is counts[0]. The last element of `counts` is the bucket of `max`. */
  first: number
  counts: number[]
}

const PART = 134217728
const SUB_BUCKETS = 128

export function emptyHistogram(): Histogram {
  return { count: 0, min: 0, max: 0, sumHigh: 0, sumLow: 0, first: 0, counts: [] }
}

/** @throws RangeError unless the value is whole, not negative and at most 2^53 - 1. */
export function record(histogram: Histogram, value: number): void {
  const small = value & (PART - 1)
  if (small !== value || small < histogram.min || small >= histogram.max) return recordAny(histogram, value)
  // The bucket exists, the extremes stay, and 32-bit operations are enough.
  const shift = 24 - Math.clz32(small | 255)
  histogram.counts[shift * SUB_BUCKETS + (small >> shift) - histogram.first]++
  histogram.count++
  histogram.sumLow += small
  if (histogram.sumLow >= PART) addSum(histogram, 0, 0)
}

function recordAny(histogram: Histogram, value: number): void {
  if (!Number.isSafeInteger(value) || value < 0)
    throw new RangeError(`a histogram value must be a whole number, not ${value}`)
  const bucket = bucketOf(value)
  cover(histogram, bucket, bucket)
  histogram.counts[bucket - histogram.first] += 1
  if (histogram.count === 0 || value < histogram.min) histogram.min = value
  if (histogram.count === 0 || value > histogram.max) histogram.max = value
  histogram.count += 1
  const high = Math.floor(value / PART)
  addSum(histogram, high, value - high * PART)
}

/** Adds the counts of `other`, which does not change. */
export function mergeHistogram(histogram: Histogram, other: Histogram): void {
  if (other.count === 0) return
  cover(histogram, other.first, other.first + other.counts.length - 1)
  for (let i = 0; i < other.counts.length; i++) histogram.counts[other.first + i - histogram.first] += other.counts[i]
  histogram.min = histogram.count === 0 ? other.min : Math.min(histogram.min, other.min)
  histogram.max = Math.max(histogram.max, other.max)
  histogram.count += other.count
  addSum(histogram, other.sumHigh, other.sumLow)
}

/** The exact mean of the values, not of their buckets; 0 if the histogram is empty. */
export function histogramMean({ count, sumHigh, sumLow }: Histogram): number {
  return count === 0 ? 0 : (sumHigh * PART + sumLow) / count
}

/**
 * The p-quantile, with the rank of `sampleQuantile`: the middle of its bucket, within 1/256 of the exact value. The
 * smallest and the largest value are exact.
 *
 * @throws RangeError if the histogram is empty or p is outside [0, 1]
 */
export function histogramQuantile(histogram: Histogram, p: number): number {
  if (!(p >= 0 && p <= 1)) throw new RangeError(`a probability must be between 0 and 1, not ${p}`)
  const { count, counts, first, min, max } = histogram
  if (count === 0) throw new RangeError('a quantile needs at least one value')
  const rank = rankOf(p, count)
  if (rank === count) return max
  if (rank === 1) return min
  let seen = counts[0]
  let i = 0
  while (seen < rank) seen += counts[++i]
  return Math.min(Math.max(middleOf(first + i), min), max)
}

/** The number of values in the buckets up to that of `value`. */
export function countUpTo({ counts, first }: Histogram, value: number): number {
  const buckets = Math.max(0, bucketOf(value) - first + 1)
  return counts.slice(0, buckets).reduce((sum, count) => sum + count, 0)
}

/** The range of the values that share the bucket of `value`. */
export function bucketAround({ min, max }: Histogram, value: number): { readonly low: number; readonly high: number } {
  const { low, width } = extentOf(bucketOf(value))
  return { low: Math.max(low, min), high: Math.min(low + width - 1, max) }
}

/** The buckets from the smallest: their middles, and the number of values in each. */
export function bucketsOf({ counts, first }: Histogram): { readonly value: number; readonly count: number }[] {
  return counts.flatMap((count, i) => (count > 0 ? [{ value: middleOf(first + i), count }] : []))
}

/** Null if the histogram is empty. */
export function histogramTable(histogram: Histogram): QuantileTable | null {
  if (histogram.count === 0) return null
  return {
    count: histogram.count,
    mean: histogramMean(histogram),
    min: histogram.min,
    p50: histogramQuantile(histogram, 0.5),
    p90: histogramQuantile(histogram, 0.9),
    p99: histogramQuantile(histogram, 0.99),
    max: histogram.max,
  }
}

/**
 * The bucket of a value. Values below 256 have their own bucket, and each doubling beyond has 128. Bit operations are
 * not possible, because values have 53 bits.
 */
function bucketOf(value: number): number {
  const bits = value < 4294967296 ? 32 - Math.clz32(value) : 64 - Math.clz32(Math.floor(value / 4294967296))
  const shift = Math.max(0, bits - 8)
  return shift * SUB_BUCKETS + Math.floor(value / POWERS[shift])
}

function middleOf(bucket: number): number {
  const { low, width } = extentOf(bucket)
  return low + Math.floor((width - 1) / 2)
}

/** The smallest value of a bucket, and the number of different values in it. */
function extentOf(bucket: number): { readonly low: number; readonly width: number } {
  const shift = Math.max(0, Math.floor(bucket / SUB_BUCKETS) - 1)
  const width = POWERS[shift]
  return { low: (bucket - shift * SUB_BUCKETS) * width, width }
}

const POWERS: readonly number[] = powersOfTwo(46)

function powersOfTwo(count: number): number[] {
  const powers = [1]
  while (powers.length < count) powers.push(2 * powers[powers.length - 1])
  return powers
}

/** Makes room for the buckets from `low` to `high`. */
function cover(histogram: Histogram, low: number, high: number): void {
  const { counts } = histogram
  if (counts.length === 0) histogram.first = low
  if (low < histogram.first) {
    counts.unshift(...new Array<number>(histogram.first - low).fill(0))
    histogram.first = low
  }
  while (histogram.first + counts.length <= high) counts.push(0)
}

function addSum(histogram: Histogram, high: number, low: number): void {
  const lowSum = histogram.sumLow + low
  const carry = lowSum >= PART ? 1 : 0
  histogram.sumLow = lowSum - carry * PART
  histogram.sumHigh += high + carry
  if (!Number.isSafeInteger(histogram.sumHigh)) throw new RangeError('the sum of a histogram overflows')
}
