/** The kinds of subjects that metrics have. */
export type SubjectKind = 'service' | 'node' | 'domain' | 'workload' | 'detector'

/**
 * The unit in which a metric's values are written and compared. Values of `unavailability` are written as
 * availabilities.
 */
export type MetricUnit = 'unavailability' | 'duration' | 'share' | 'count' | 'nines'

export interface Metric<N extends string = string> {
  readonly name: N
  readonly subjects: readonly SubjectKind[]
  /** Whether it is a quantile: `metric(subject, p99)`, or `max`. */
  readonly quantile: boolean
  readonly unit: MetricUnit
  readonly about: string
  readonly example: string
}

/** Whether a higher value in the metric's unit is better. Availabilities are stored as unavailabilities. */
export const isHigherBetter = (name: string): boolean =>
  ['nines', 'mean-up', 'goodput', 'first-outage', 'reliability'].includes(name)

function metric<N extends string>(
  name: N,
  subjects: readonly SubjectKind[],
  unit: MetricUnit,
  about: string,
  value: string,
  quantile = false,
): Metric<N> {
  const argument = quantile ? ', p99' : name === 'good-minutes' ? ', 5%' : ''
  const better = unit === 'unavailability' || isHigherBetter(name) ? '>=' : '<='
  const subject = { service: 'shop', node: 'web-1', domain: 'a', workload: 'shoppers', detector: 'watch' }[subjects[0]]
  return { name, subjects, unit, about, quantile, example: `${name}(${subject}${argument}) ${better} ${value}` }
}

const known = [
  metric('availability', ['service', 'node', 'domain'], 'unavailability', 'share of time in which it is up', '99.95%'),
  metric('nines', ['service', 'node', 'domain'], 'nines', '−log10 of the unavailability', '3.3'),
  metric('downtime', ['service'], 'duration', 'downtime in a year', '4h'),
  metric('outages', ['service'], 'count', 'outages that begin in a year', '12'),
  metric('longest-outage', ['service'], 'duration', 'longest outage of all trials', '15m'),
  metric('mean-outage', ['service'], 'duration', 'mean length of an outage', '5m'),
  metric('mean-up', ['service'], 'duration', 'mean time up between outages', '30d'),
  metric(
    'first-outage',
    ['service'],
    'duration',
    'mean time from all up and new to the first outage; `first-outage(shop, 1m)` counts only outages of at least that length',
    '1y',
  ),
  metric(
    'reliability',
    ['service'],
    'share',
    'chance of a year from all up and new without an outage; `reliability(shop, 5w, 1m)` takes the period and the least length',
    '90%',
  ),
  metric('outage-length', ['service'], 'duration', 'quantile of the length of outages', '15m', true),
  metric(
    'failover',
    ['service'],
    'duration',
    'quantile of the time from the loss of a leader or primary to the next one; planned transfers do not count',
    '10s',
    true,
  ),
  metric('two-at-once', ['service'], 'duration', 'time in which two members serve at once, in the worst trial', '0s'),
  metric('lost-writes', ['service'], 'count', 'acknowledged writes that are lost in a year', '100'),
  metric(
    'data-loss',
    ['service'],
    'duration',
    'quantile of the time whose writes a failover loses: the RPO; failovers without a loss count as `0s`',
    '5s',
    true,
  ),
  metric(
    'conflicts',
    ['service'],
    'count',
    'keys that two members wrote without knowing of each other, in a year',
    '10',
  ),
  metric(
    'stale-reads',
    ['workload', 'service'],
    'share',
    'share of answered reads that miss an acknowledged write',
    '0.1%',
  ),
  metric(
    'months-broken',
    ['service', 'workload'],
    'share',
    'share of months in which it missed its availability target, or else a `good-minutes` target',
    '10%',
  ),
  metric(
    'years-broken',
    ['service', 'workload'],
    'share',
    'share of years in which it missed its availability target, or else a `good-minutes` target',
    '5%',
  ),
  metric('degraded', ['service'], 'share', 'share of time in which it is up but lacks a soft dependency', '1%'),
  metric('shards-down', ['service'], 'share', 'mean share of its shards that lack the replicas they need', '0.001%'),
  metric(
    'durability',
    ['service'],
    'unavailability',
    'chance of a year from all new in which erasures destroy none of its data',
    '99.9999999%',
  ),
  metric(
    'request-availability',
    ['workload'],
    'unavailability',
    'share of requests answered within their deadline',
    '99.9%',
  ),
  metric(
    'good-minutes',
    ['workload', 'service'],
    'unavailability',
    'share of minutes in which less than the given share of requests fails; for a service, of the time',
    '99.9%',
  ),
  metric('goodput', ['workload'], 'count', 'requests answered in time, per second', '150'),
  metric('imbalance', ['service'], 'count', 'work of the busiest member divided by the mean of all', '1.2'),
  metric('latency', ['workload'], 'duration', 'quantile of the time from request to answer', '250ms', true),
  metric('detection', ['detector'], 'duration', 'quantile of the time from a crash to its suspicion', '6s', true),
  metric('false-suspicions', ['detector'], 'count', 'suspicions of live nodes in a year, over all pairs', '1'),
  metric(
    'time-to-decide',
    ['service'],
    'duration',
    'quantile of the time from the first proposal to the decision (paxos)',
    '100ms',
    true,
  ),
]

export type MetricName = (typeof known)[number]['name']

/** All metrics that `expect` supports. */
export const metrics: readonly Metric[] = known

/** Comparisons also know this metric, which has no subject. */
export const COST: Metric<'cost'> = {
  name: 'cost',
  subjects: [],
  quantile: false,
  unit: 'count',
  about: 'cost in a month, with that of outages',
  example: 'difference(cost) <= 100',
}

/** Comparisons can also rank by this metric, which is written `latency(users, mean)`. */
export const MEAN_LATENCY: Metric<'mean-latency'> = {
  name: 'mean-latency',
  subjects: ['workload'],
  quantile: false,
  unit: 'duration',
  about: 'mean time from request to answer, of answered requests',
  example: 'latency(shoppers, mean) <= 100ms',
}

/** Whether the subject of a metric is a workload. */
export const isOfWorkload = (measure: { readonly metric: string; readonly ofWorkload?: true }): boolean =>
  measure.ofWorkload === true || metricNamed(measure.metric).subjects.join() === 'workload'

/** The metric with a name that has been checked. */
export const metricNamed = (name: string): Metric => [...metrics, MEAN_LATENCY].find(one => one.name === name) ?? COST

export type Period = 'month' | 'year'

/** Metrics that count whole months or years of a trial. */
const periods: { readonly [metric: string]: Period } = { 'months-broken': 'month', 'years-broken': 'year' }

/** The period that a metric counts; null for other metrics. */
export const periodOf = (metric: string): Period | null => (Object.hasOwn(periods, metric) ? periods[metric] : null)
