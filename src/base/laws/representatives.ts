import { mean, quantile } from './distribution.js'
import type { Law } from './law.js'
import { momentBelow } from './partial-moments.js'

/**
 * Replaces a law by `count` values with equal probability. They are the means of slices of equal probability, so their
 * mean is that of the law.
 */
export function representatives(law: Law, count: number): number[] {
  if (law.kind === 'constant') return [law.value]
  const values: number[] = []
  let before = 0
  for (let i = 1; i <= count; i++) {
    const upTo = i === count ? mean(law) : belowQuantile(law, i / count)
    values.push((upTo - before) * count)
    before = upTo
  }
  return values
}

/** The area under the quantile function over [0, p]. */
function belowQuantile(law: Law, p: number): number {
  const x = quantile(law, p)
  return momentBelow(law, 1, x, true) + x * (p - momentBelow(law, 0, x, true))
}
