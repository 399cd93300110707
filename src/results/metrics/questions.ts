/** What other code asks about a metric or a target. Stored results name their metrics as text. */
import { COMPARISON_METRICS, type MetricFamily, type MetricName, type MetricTraits, TARGET_METRICS } from './table.js'

const ALL: ReadonlyMap<string | undefined, MetricTraits> = new Map(
  Object.entries({ ...TARGET_METRICS, ...COMPARISON_METRICS }),
)

/** A result of a later version may name a metric that this one lacks. It has no traits. */
export const traitsOf = (metric: string | undefined): Partial<MetricTraits> => ALL.get(metric) ?? {}

/** The upper end of a range that has no other bound. */
export function largestValueOf(metric: string): number {
  const { unit } = traitsOf(metric)
  return unit === 'share' || unit === 'unavailability' ? 1 : Number.MAX_VALUE
}

export function isAbout(metric: string | undefined, ...families: readonly MetricFamily[]): boolean {
  const { family } = traitsOf(metric)
  return family !== undefined && families.includes(family)
}

interface Named {
  readonly metric: string
  readonly ofWorkload?: true
}

/** These follow from the rates of `Replication.load`, so they need no requests. */
export const isAboutData = (measure?: Named): boolean =>
  isAbout(measure?.metric, 'lost-data', 'conflicts', 'stale-reads')

/** Whether it is about the time from all up and new to the first outage. */
export const isAboutFirstOutage = ({ metric }: Named): boolean => isAbout(metric, 'first-outage')

/** Whether it is a number of writes that are lost, by a failover or in a conflict. */
export const countsWrites = (metric: string): boolean => isAboutData({ metric }) && traitsOf(metric).unit === 'count'

/** Whether its subject is a workload. */
export const isOfWorkload = ({ metric, ofWorkload }: Named): boolean =>
  ofWorkload === true || traitsOf(metric).subjects?.join() === 'workload'

export const needsRequests = (measure: Named): boolean => isAbout(measure.metric, 'balance') || isOfWorkload(measure)

/** Whether it is a quantile of all requests, in which the failed ones count as infinitely slow. */
export const countsFailed = (metric: string): boolean => traitsOf(metric).infiniteFor === 'failed requests'

export const isMaximum = ({ metric, quantile }: Named & { readonly quantile: number }): boolean =>
  quantile === 1 || traitsOf(metric).maximum === true

/** A difference of two availabilities is hard to read, so comparisons print it as downtime. */
export const isShownAsDowntime = ({ metric }: Named): boolean => metric === 'availability'

/** Those with this metric and, if one is given, this subject. */
export const withMetric = <T extends Named & { readonly subject: string }>(
  all: readonly T[],
  metric: MetricName,
  subject?: string,
): T[] => all.filter(one => one.metric === metric && (subject === undefined || one.subject === subject))

type Target = Named & { readonly op: string }

/** Whether a target is a least availability: the usual SLO. */
export const promisesAvailability = ({ metric, op }: Target): boolean => metric === 'availability' && op.startsWith('>')

/** Whether a target demands a good value. One may also demand that a design is bad. */
export function demandsGood({ metric, op }: Target): boolean {
  const { unit, higherIsBetter = false } = traitsOf(metric)
  return op.startsWith('>') === (unit === 'unavailability' || higherIsBetter)
}

/** Whether less downtime helps to meet a target. */
export const limitsDowntime = (target: Target): boolean => isAbout(target.metric, 'uptime') && demandsGood(target)

/** Whether fewer lost writes help to meet a target. */
export const limitsLosses = (target: Target): boolean => isAbout(target.metric, 'lost-data') && demandsGood(target)

/** Whether advice for a target comes from short runs of the changed file. Its figure depends on more than downtime. */
export const isJudgedByRuns = (target: Target): boolean =>
  (target.metric === 'request-availability' || isAbout(target.metric, 'latency', 'periods', 'minutes')) &&
  demandsGood(target)
