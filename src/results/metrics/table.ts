/** What each metric is. Code that treats several metrics alike asks this table, and lists no names. */
import type { Unit } from '../comparison.js'

/** The kinds of subjects that metrics have. */
export type SubjectKind = 'service' | 'node' | 'domain' | 'workload' | 'detector'

/** Metrics of one family follow from the same observations. */
export type MetricFamily =
  | 'uptime'
  | 'outages'
  | 'first-outage'
  | 'periods'
  | 'minutes'
  | 'partial'
  | 'leader'
  | 'lost-data'
  | 'conflicts'
  | 'stale-reads'
  | 'durability'
  | 'requests'
  | 'latency'
  | 'balance'
  | 'detector'
  | 'cost'

export interface MetricTraits {
  readonly family: MetricFamily
  readonly subjects: readonly SubjectKind[]
  readonly unit: Unit
  readonly about: string
  /** A typical threshold, for examples. */
  readonly threshold: string
  /** It is written `metric(subject, p99)`, or with `max`. */
  readonly quantile?: true
  /** It is the largest value of all trials. */
  readonly maximum?: true
  /** Of the value in its unit. Availabilities are stored as unavailabilities, so they do not have this. */
  readonly higherIsBetter?: true
  /** It is an amount in this time. */
  readonly per?: 'second' | 'month' | 'year'
  /** It is a share of whole periods of a trial. */
  readonly counts?: 'minute' | 'month' | 'year'
  /** It is a chance over a period that the target may give, by default a year. */
  readonly overPeriod?: true
  /** It takes the word `unplanned`, and then leaves out maintenance. */
  readonly unplanned?: true
  /** What never ends counts as infinitely slow: a failed request, or an incident without a page. */
  readonly infiniteFor?: 'failed requests' | 'missed incidents'
}

/** The metrics of targets, in the order of the reference. */
export const TARGET_METRICS = {
  availability: {
    family: 'uptime',
    subjects: ['service', 'node', 'domain'],
    unit: 'unavailability',
    unplanned: true,
    about: 'share of time in which it is up',
    threshold: '99.95%',
  },
  nines: {
    family: 'uptime',
    subjects: ['service', 'node', 'domain'],
    unit: 'nines',
    higherIsBetter: true,
    unplanned: true,
    about: '−log10 of the unavailability',
    threshold: '3.3',
  },
  downtime: {
    family: 'uptime',
    subjects: ['service'],
    unit: 'duration',
    per: 'year',
    unplanned: true,
    about: 'downtime in a year',
    threshold: '4h',
  },
  outages: {
    family: 'outages',
    subjects: ['service'],
    unit: 'count',
    per: 'year',
    unplanned: true,
    about: 'outages that begin in a year',
    threshold: '12',
  },
  'longest-outage': {
    family: 'outages',
    subjects: ['service'],
    unit: 'duration',
    maximum: true,
    unplanned: true,
    about: 'longest outage of all trials',
    threshold: '15m',
  },
  'mean-outage': {
    family: 'outages',
    subjects: ['service'],
    unit: 'duration',
    unplanned: true,
    about: 'mean length of an outage',
    threshold: '5m',
  },
  'mean-up': {
    family: 'outages',
    subjects: ['service'],
    unit: 'duration',
    higherIsBetter: true,
    about: 'mean time up between outages',
    threshold: '30d',
  },
  'first-outage': {
    family: 'first-outage',
    subjects: ['service'],
    unit: 'duration',
    higherIsBetter: true,
    about:
      'mean time from all up and new to the first outage; `first-outage(shop, 1m)` counts only outages of at least that length',
    threshold: '1y',
  },
  reliability: {
    family: 'first-outage',
    subjects: ['service'],
    unit: 'share',
    higherIsBetter: true,
    overPeriod: true,
    about:
      'chance of a year from all up and new without an outage; `reliability(shop, 5w, 1m)` takes the period and the least length',
    threshold: '90%',
  },
  'outage-length': {
    family: 'outages',
    subjects: ['service'],
    unit: 'duration',
    quantile: true,
    about: 'quantile of the length of outages',
    threshold: '15m',
  },
  failover: {
    family: 'leader',
    subjects: ['service'],
    unit: 'duration',
    quantile: true,
    about: 'quantile of the time from the loss of a leader or primary to the next one; planned transfers do not count',
    threshold: '10s',
  },
  'two-at-once': {
    family: 'leader',
    subjects: ['service'],
    unit: 'duration',
    maximum: true,
    about: 'time in which two members serve at once, in the worst trial',
    threshold: '0s',
  },
  'lost-writes': {
    family: 'lost-data',
    subjects: ['service'],
    unit: 'count',
    per: 'year',
    about: 'acknowledged writes that are lost in a year',
    threshold: '100',
  },
  'data-loss': {
    family: 'lost-data',
    subjects: ['service'],
    unit: 'duration',
    quantile: true,
    about: 'quantile of the time whose writes a failover loses: the RPO; failovers without a loss count as `0s`',
    threshold: '5s',
  },
  conflicts: {
    family: 'conflicts',
    subjects: ['service'],
    unit: 'count',
    per: 'year',
    about: 'keys that two members wrote without knowing of each other, in a year',
    threshold: '10',
  },
  'stale-reads': {
    family: 'stale-reads',
    subjects: ['workload', 'service'],
    unit: 'share',
    about: 'share of answered reads that miss an acknowledged write',
    threshold: '0.1%',
  },
  'months-broken': {
    family: 'periods',
    subjects: ['service', 'workload'],
    unit: 'share',
    counts: 'month',
    unplanned: true,
    about: 'share of months in which it missed its availability target, or else a `good-minutes` target',
    threshold: '10%',
  },
  'years-broken': {
    family: 'periods',
    subjects: ['service', 'workload'],
    unit: 'share',
    counts: 'year',
    unplanned: true,
    about: 'share of years in which it missed its availability target, or else a `good-minutes` target',
    threshold: '5%',
  },
  degraded: {
    family: 'partial',
    subjects: ['service'],
    unit: 'share',
    about: 'share of time in which it is up but lacks a soft dependency',
    threshold: '1%',
  },
  'shards-down': {
    family: 'partial',
    subjects: ['service'],
    unit: 'share',
    about: 'mean share of its shards that lack the replicas they need',
    threshold: '0.001%',
  },
  durability: {
    family: 'durability',
    subjects: ['service'],
    unit: 'unavailability',
    about: 'chance of a year from all new in which erasures destroy none of its data',
    threshold: '99.9999999%',
  },
  'request-availability': {
    family: 'requests',
    subjects: ['workload'],
    unit: 'unavailability',
    about: 'share of requests answered within their deadline',
    threshold: '99.9%',
  },
  'good-minutes': {
    family: 'minutes',
    subjects: ['workload', 'service'],
    unit: 'unavailability',
    counts: 'minute',
    about: 'share of minutes in which less than the given share of requests fails; for a service, of the time',
    threshold: '99.9%',
  },
  goodput: {
    family: 'requests',
    subjects: ['workload'],
    unit: 'count',
    higherIsBetter: true,
    per: 'second',
    about: 'requests answered in time, per second',
    threshold: '150',
  },
  imbalance: {
    family: 'balance',
    subjects: ['service'],
    unit: 'count',
    about: 'work of the busiest member divided by the mean of all',
    threshold: '1.2',
  },
  latency: {
    family: 'latency',
    subjects: ['workload'],
    unit: 'duration',
    quantile: true,
    infiniteFor: 'failed requests',
    about: 'quantile of the time from request to answer',
    threshold: '250ms',
  },
  detection: {
    family: 'detector',
    subjects: ['detector'],
    unit: 'duration',
    quantile: true,
    infiniteFor: 'missed incidents',
    about: 'quantile of the time from a crash to its suspicion',
    threshold: '6s',
  },
  'false-suspicions': {
    family: 'detector',
    subjects: ['detector'],
    unit: 'count',
    per: 'year',
    about: 'suspicions of live nodes in a year, over all pairs',
    threshold: '1',
  },
  'time-to-decide': {
    family: 'leader',
    subjects: ['service'],
    unit: 'duration',
    quantile: true,
    about: 'quantile of the time from the first proposal to the decision (paxos)',
    threshold: '100ms',
  },
} as const satisfies { readonly [name: string]: MetricTraits }

/** Only comparisons know these. The mean latency is written `latency(users, mean)`. */
export const COMPARISON_METRICS = {
  cost: {
    family: 'cost',
    subjects: [],
    unit: 'count',
    per: 'month',
    about: 'cost in a month, with that of outages',
    threshold: '100',
  },
  'mean-latency': {
    family: 'latency',
    subjects: ['workload'],
    unit: 'duration',
    about: 'mean time from request to answer, of answered requests',
    threshold: '100ms',
  },
} as const satisfies { readonly [name: string]: MetricTraits }

export type MetricName = keyof typeof TARGET_METRICS
