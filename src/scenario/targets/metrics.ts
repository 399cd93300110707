/** The metrics as the language and its reference show them. `results/metrics/table.ts` defines them. */
import {
  COMPARISON_METRICS,
  demandsGood,
  type MetricTraits,
  type SubjectKind,
  TARGET_METRICS,
  traitsOf,
  type Unit,
} from '../../results/index.js'

/**
 * The unit in which a metric's values are written and compared. Values of `unavailability` are written as
 * availabilities.
 */
export type MetricUnit = Unit

export interface Metric<N extends string = string> {
  readonly name: N
  readonly subjects: readonly SubjectKind[]
  /** Whether it is a quantile: `metric(subject, p99)`, or `max`. */
  readonly quantile: boolean
  readonly unit: MetricUnit
  readonly about: string
  readonly example: string
}

function described<N extends string>(name: N, traits: MetricTraits): Metric<N> {
  const { subjects, unit, about, quantile = false } = traits
  const argument = quantile ? ', p99' : traits.counts === 'minute' ? ', 5%' : ''
  const op = demandsGood({ metric: name, op: '>=' }) ? '>=' : '<='
  const subject = { service: 'shop', node: 'web-1', domain: 'a', workload: 'shoppers', detector: 'watch' }[subjects[0]]
  return { name, subjects, unit, about, quantile, example: `${name}(${subject}${argument}) ${op} ${traits.threshold}` }
}

/** All metrics that `expect` supports. */
export const metrics: readonly Metric[] = Object.entries(TARGET_METRICS).map(([name, traits]) =>
  described(name, traits),
)

export const COST: Metric<'cost'> = {
  ...described('cost', COMPARISON_METRICS.cost),
  example: 'difference(cost) <= 100',
}

export const MEAN_LATENCY: Metric<'mean-latency'> = {
  ...described('mean-latency', COMPARISON_METRICS['mean-latency']),
  example: 'latency(shoppers, mean) <= 100ms',
}

/** The metric with a name that has been checked. */
export const metricNamed = (name: string): Metric => [...metrics, MEAN_LATENCY].find(one => one.name === name) ?? COST

export type Period = 'month' | 'year'

/** The months or years that a metric counts; null for other metrics. */
export function periodOf(metric: string): Period | null {
  const { counts = null } = traitsOf(metric)
  return counts === 'minute' ? null : counts
}
