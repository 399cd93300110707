import type { Distribution } from './distribution.js'
import { mean, quantile } from './functions.js'
import { momentBelow } from './partial-moments.js'

/**
 * Replaces a distribution by `count` values with equal probability. They are the means of slices of equal probability, so their
 * mean is that of the distribution.
 */
export function representatives(distribution: Distribution, count: number): number[] {
  if (distribution.kind === 'constant') return [distribution.value]
  const values: number[] = []
  let before = 0
  for (let i = 1; i <= count; i++) {
    const upTo = i === count ? mean(distribution) : belowQuantile(distribution, i / count)
    values.push((upTo - before) * count)
    before = upTo
  }
  return values
}

/** The area under the quantile function over [0, p]. */
function belowQuantile(distribution: Distribution, p: number): number {
  const x = quantile(distribution, p)
  return momentBelow(distribution, 1, x, true) + x * (p - momentBelow(distribution, 0, x, true))
}
