import { log } from '../../../base/numerics/index.js'
import type { Estimate } from '../../../results/index.js'
import type { Measure } from '../../../scenario/index.js'
import { metricNamed } from '../../../scenario/variants/index.js'

/** The interval of a metric if what it counts, such as downtime, may be so many times less and more. */
export function scaledBounds({ metric }: Measure, before: Estimate, less: number, more: number): Estimate {
  const { low, high } = before
  const { unit } = metricNamed(metric)
  if (unit === 'nines')
    return { ...before, low: Math.max(0, low - log(more) / Math.LN10), high: high - log(less) / Math.LN10 }
  const most = unit === 'share' || unit === 'unavailability' ? 1 : Number.MAX_VALUE
  return { ...before, low: low * less, high: Math.min(most, high * more) }
}
