/**
 * Distributions with finitely many values. Sums and order statistics of any distributions can be computed with them. A constant
 * is exact. Other distributions keep their mean, and their upper tail to a few per cent of its probability.
 */
import { lowerBound } from '../../numerics/index.js'
import type { Distribution } from '../distribution.js'
import { mean, survivalQuantile } from '../functions.js'
import { momentAbove } from '../partial-moments.js'

export interface Discrete {
  /** Ascending and distinct. They may be negative, and the last one infinite, which stands for never. */
  readonly values: readonly number[]
  /** The probability of each value or a higher one, and a final 0. Small tails keep their digits. */
  readonly tails: readonly number[]
}

export const certainly = (value: number): Discrete => ({ values: [value], tails: [1, 0] })

/** The tail probabilities at which a distribution is sliced: evenly at first, then in steps of a tenth. */
function slicesOf(): number[] {
  const slices = [1]
  for (let tail = 1; tail > 1e-10; slices.push(tail)) tail -= Math.min(1 / 128, tail / 10)
  return [...slices, 0]
}

/** Replaces each slice of a distribution by its mean. */
export function discreteOf(distribution: Distribution): Discrete {
  if (distribution.kind === 'constant') return certainly(distribution.value)
  const tails = slicesOf()
  const isBounded = mean(distribution) < Infinity
  const areas = tails.map(tail =>
    tail === 0 || !isBounded ? 0 : tail === 1 ? mean(distribution) : areaAbove(distribution, tail),
  )
  const sliceMean = (i: number): number =>
    isBounded
      ? (areas[i] - areas[i + 1]) / (tails[i] - tails[i + 1])
      : survivalQuantile(distribution, (tails[i] + tails[i + 1]) / 2)
  return fromWeights(tails.slice(1).map((next, i) => [sliceMean(i), tails[i] - next]))
}

/** The area under the quantile function over the highest share `tail`. */
function areaAbove(distribution: Distribution, tail: number): number {
  const x = survivalQuantile(distribution, tail)
  return momentAbove(distribution, 1, x) + x * (tail - momentAbove(distribution, 0, x))
}

type Weighted = readonly [value: number, weight: number]

const weightsOf = ({ values, tails }: Discrete): Weighted[] => values.map((x, i) => [x, tails[i] - tails[i + 1]])

/** Neighbours within one slice become one value at their mean, so that sums of sums stay small. */
function fromWeights(weighted: Weighted[]): Discrete {
  const slices = weighted.length > 1000 ? slicesOf() : []
  const values: number[] = []
  const tails = [0]
  for (const [value, weight] of weighted.sort((a, b) => (a[0] < b[0] ? 1 : a[0] > b[0] ? -1 : 0))) {
    if (!(weight > 0)) continue
    const last = values.length - 1
    const tail = tails[last + 1] + weight
    const isInSlice = last >= 0 && values[last] < Infinity && tail <= (slices.at(-1) ?? 0)
    if (isInSlice) values[last] += ((value - values[last]) * weight) / (tail - tails[last])
    if (isInSlice || value === values[last]) {
      tails[last + 1] = tail
    } else {
      values.push(value)
      tails.push(tail)
      while (slices.length > 1 && slices[slices.length - 1] <= tail) slices.pop()
    }
  }
  tails[values.length] = 1
  return { values: values.reverse(), tails: tails.reverse() }
}

/** P(X > x). */
export function chanceAbove({ values, tails }: Discrete, x: number): number {
  const i = lowerBound(values, x)
  return tails[values[i] === x ? i + 1 : i]
}

/** The mean of X, or of a function of it. */
export const discreteMean = (of: Discrete, valueAt = (x: number): number => x): number =>
  weightsOf(of).reduce((sum, [x, weight]) => sum + valueAt(x) * weight, 0)

/** The distribution of A + B, or with `sign` −1 of A − B, for independent draws. */
export function discreteSum(a: Discrete, b: Discrete, sign: 1 | -1 = 1): Discrete {
  const others = weightsOf(b)
  return fromWeights(weightsOf(a).flatMap(([x, p]) => others.map(([y, q]): Weighted => [x + sign * y, p * q])))
}

/** The distribution of the k-th smallest of independent draws, one of each. With fewer than k, it is never. */
export function kthSmallest(draws: readonly Discrete[], k: number): Discrete {
  if (draws.length < k) return certainly(Infinity)
  if (draws.length === 1) return draws[0]
  let before = 1
  return fromWeights(
    allValuesOf(draws).map((x): Weighted => {
      // The chances that 0, 1, … k − 1 draws are at most x.
      const counts = new Float64Array(k)
      counts[0] = 1
      for (const draw of draws) {
        const above = chanceAbove(draw, x)
        for (let i = k - 1; i >= 0; i--) counts[i] = counts[i] * above + (i > 0 ? counts[i - 1] * (1 - above) : 0)
      }
      const tail = counts.reduce((sum, chance) => sum + chance, 0)
      const weight = before - tail
      before = tail
      return [x, weight]
    }),
  )
}

/** The values of all these distributions, ascending and distinct. */
export const allValuesOf = (all: readonly Discrete[]): number[] => [
  ...Float64Array.from(new Set([...new Set(all)].flatMap(({ values }) => values))).sort(),
]
