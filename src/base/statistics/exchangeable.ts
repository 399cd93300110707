import { exp, log, sum } from '../numerics/index.js'

/** The amounts of the parts in one independent sample. Parts without an entry have none. */
export type Amounts = readonly (readonly [part: number, amount: number])[]

/** Parts that are exchangeable are divided with at most this probability. The bound is not tight, so it is rarer. */
const SIGNIFICANCE = 0.01

/** Parts stay together unless one has this many times the total of another. With enough samples any difference shows. */
const NOTABLE = 1.2

/**
 * Divides parts into groups whose amounts differ only by chance, the group with the largest amounts first.
 *
 * If parts are exchangeable, each of them is equally likely to have any of the amounts of a sample. Chernoff's bound
 * for that permutation distribution limits how far a part's sum lies from the mean, whatever the distribution of the
 * amounts, and Bonferroni's correction allows for the number of parts. A group that fails this test is cut where the
 * means of the two sides differ most, and each side is tested again (Scott & Knott 1974). Square roots keep a few large
 * amounts from hiding a difference.
 */
export function exchangeableGroups(parts: readonly number[], samples: readonly Amounts[]): number[][] {
  const count = parts.length
  if (count < 2) return [[...parts]]
  const sums = new Map(parts.map(part => [part, 0]))
  const totals = new Map(sums)
  const rows: number[][] = []
  for (const sample of samples) {
    const own = sample.filter(([part]) => sums.has(part))
    for (const [part, amount] of own) {
      sums.set(part, sums.get(part)! + Math.sqrt(amount))
      totals.set(part, totals.get(part)! + amount)
    }
    if (own.length > 0) rows.push(own.map(([, amount]) => Math.sqrt(amount)))
  }
  const ascending = [...totals.values()].sort((a, b) => a - b)
  if (ascending[count - 1] < NOTABLE * ascending[0]) return [[...parts]]
  const mean = sum([...sums.values()]) / count
  const sorted = [...sums].sort(([a, x], [b, y]) => y - x || a - b)
  const extremes = [sorted[0][1] - mean, sorted[count - 1][1] - mean]
  if (extremes.every(deviation => 2 * count * tailBound(rows, count, deviation) > SIGNIFICANCE)) return [[...parts]]
  const cut = bestCut(sorted.map(([, total]) => total - mean))
  const larger = new Set(sorted.slice(0, cut).map(([part]) => part))
  return [true, false].flatMap(side =>
    exchangeableGroups(
      parts.filter(part => larger.has(part) === side),
      samples,
    ),
  )
}

/** Relative to the squares, smaller variances are errors of rounding. */
const ROUNDING = 1e-12

/**
 * The probability, at most, that a sum of one random value from each row deviates this far from its mean, in the same
 * direction. Each row has `count` values, of which the zeros are left out.
 */
function tailBound(rows: readonly (readonly number[])[], count: number, deviation: number): number {
  const means = rows.map(row => sum(row) / count)
  const squares = sum(rows.map(row => sum(row.map(value => value * value)))) / count
  const variance = squares - sum(means.map(mean => mean * mean))
  // A deviation within two standard deviations is never rare enough, so the exponentials are not needed.
  if (variance <= ROUNDING * squares || deviation * deviation < 4 * variance) return 1
  const boundAt = (slope: number): number => {
    const logMoments = rows.map((row, r) => {
      const zeros = row.length === count ? 0 : (count - row.length) * exp(-slope * means[r])
      return log((zeros + sum(row.map(value => exp(slope * (value - means[r]))))) / count)
    })
    return exp(sum(logMoments) - slope * deviation)
  }
  // Every slope gives a bound. The first is the best one for a normal distribution.
  const bounds = [1, 0.5, 0.1].map(factor => boundAt((factor * deviation) / variance))
  return Math.min(1, ...bounds.filter(Number.isFinite))
}

/** The number of first values that maximises the variance between them and the rest. The values sum to 0. */
function bestCut(descending: readonly number[]): number {
  let best = 1
  let highest = -1
  let first = 0
  for (let size = 1; size < descending.length; size++) {
    first += descending[size - 1]
    const between = (first * first) / (size * (descending.length - size))
    if (between > highest) {
      best = size
      highest = between
    }
  }
  return best
}
