/**
 * Says for each metric which causes can change it, and by how much. A cause has the rate λ and takes the share u of the
 * time. It adds u to an unavailability, for example, and u times a year to the downtime of a year. Bad minutes and
 * broken periods also use Markov's inequality. `metric-range.ts` applies these amounts to the interval of the trials.
 */

import { MINUTE, monthLength, yearLength } from '../../../base/units/index.js'
import type { MetricName } from '../../../results/index.js'
import {
  calledBy,
  countedShare,
  hasPrimary,
  longestRequest,
  type Measure,
  objectivesOf,
  offeredLoad,
  pagerAt,
  peakFactor,
  type Scenario,
  serviceWithHours,
} from '../../../scenario/index.js'
import type { Plan } from '../../cluster/index.js'
import { type MetricSubject, subjectOf } from '../estimates/subject.js'
import { unplannedPlanOf } from '../estimates/unplanned-plan.js'
import { causes } from './causes.js'
import { faultProcessesOf } from './fault-timings.js'
import { FOREVER, type MissedCause } from './missed.js'
import { ofPlacedClients } from './of-clients.js'
import { ofConnections } from './of-connections.js'
import { boundUnseenLosses, boundUnseenStaleReads, failoverLossesBesideBackup, writesAffectedBy } from './of-data.js'
import { areMissesAnswered, ofRefills } from './of-recoveries.js'
import { boundUnseenOutages } from './of-replicas.js'
import { TIMEOUTS } from './of-requests.js'
import { boundUnseenRestores } from './of-restores.js'

/** A metric with its subject. */
export interface TargetMetric extends MetricSubject {
  readonly scenario: Scenario
  readonly measure: Measure
}

/** How a cause that trials lack would change a metric. */
export type ChangeForm = Sum | Mean | Values

/** It adds an amount, which may be negative. */
export interface Sum {
  readonly kind: 'sum'
  adds(cause: MissedCause, target: TargetMetric): number
  /** The value of the metric without any fault; 0 by default. */
  ideal?(target: TargetMetric): number
  /** True if it may also take as much away. */
  readonly eitherWay?: true
  /** What the interval of a study counts. Such an interval allows for single events that it has not seen. */
  readonly counts?: 'events' | 'periods'
}

/** The events of the cause change the mean length of an outage, or the mean time between outages. */
export interface Mean {
  readonly kind: 'mean'
  readonly of: 'outage' | 'up'
}

/** It adds values to those of a quantile. A metric without a quantile is their maximum. */
export interface Values {
  readonly kind: 'values'
  largest(cause: MissedCause, target: TargetMetric): number
  /** Their share of all values. If absent, there is one value for each event. */
  share?(cause: MissedCause, target: TargetMetric): number
}

interface Change {
  causes(plan: Plan, subject: MetricSubject): readonly MissedCause[]
  readonly form: ChangeForm
}

const of =
  (list: keyof typeof causes): Change['causes'] =>
  (plan, { place }) =>
    (list === 'outages' ? boundUnseenOutages : causes[list])(plan, place)

const ofAny: Change['causes'] = (plan, subject) =>
  of(subject.kind === 'node' || subject.kind === 'domain' ? subject.kind : 'outages')(plan, subject)

const ofWorkload: Change['causes'] = (plan, { place }) => [
  ...causes.requests(plan, plan.scenario.workloads[place].service),
  ...ofPlacedClients(plan, place),
  ...(areMissesAnswered(plan.scenario, place) ? [] : ofRefills(plan, place)),
]

/** Latency and imbalance also change with uneven connections that fail no request. */
const ofLoad = (plan: Plan, s: number): MissedCause[] =>
  calledBy(plan.scenario, s).flatMap(one => ofConnections(plan, one, 'load'))

const ofLatency: Change['causes'] = (plan, subject) => [
  ...ofWorkload(plan, subject),
  ...(areMissesAnswered(plan.scenario, subject.place) ? ofRefills(plan, subject.place) : []),
  ...ofLoad(plan, plan.scenario.workloads[subject.place].service),
]

const ofBalance: Change['causes'] = (plan, { place }) => [...causes.requests(plan, place), ...ofLoad(plan, place)]

const ofEither: Change['causes'] = (plan, subject) =>
  (subject.kind === 'workload' ? ofWorkload : of('outages'))(plan, subject)

const ofLosses: Change['causes'] = (plan, { place }) => boundUnseenLosses(plan, place)

const ofRestores: Change['causes'] = (plan, { place }) =>
  boundUnseenRestores(plan, faultProcessesOf(plan), place, 'writes')

/** The quantiles of `data-loss` over restores have a bound whatever the trials lack, so only failovers count here. */
const ofWindows: Change['causes'] = (plan, { place }) =>
  (plan.scenario.services[place].backup === undefined ? boundUnseenLosses : failoverLossesBesideBackup)(plan, place)

const writesAYear: ChangeForm = {
  kind: 'sum',
  adds: (cause, { scenario, place }) =>
    writesAffectedBy(cause, scenario.services[place]) * yearLength(scenario.calendar),
}
/** The part of a period that a metric counts. */
const counted = (length: typeof monthLength, { scenario, measure }: TargetMetric): number =>
  length(scenario.calendar) * countedShare(scenario.services[serviceWithHours(scenario, measure)])

const share: ChangeForm = { kind: 'sum', adds: cause => cause.share }
const perYear: ChangeForm = {
  kind: 'sum',
  counts: 'events',
  adds: ({ rate, events }, target) => rate * events * counted(yearLength, target),
}
const lengths: Values = { kind: 'values', largest: ({ longest }) => longest }
const lengthsByTime: ChangeForm = { ...lengths, share: cause => cause.share }

/**
 * An upper bound for the share of minutes that a cause of share u and rate λ makes bad. It is the lower of two bounds.
 * A bad minute uses up `errorShare` of a minute's failures, which gives u / errorShare. And an outage touches at most
 * two minutes more than it lasts, which gives u + 2 min × λ.
 *
 * For example, an outage of 1 s in each 1,000 min with an `errorShare` of 5% has the bounds 0.033% and 0.20%.
 */
const badMinutes = ({ share: u, rate, longest, events }: MissedCause, errorShare: number): number =>
  Math.min(1, u / errorShare, Math.max(u, rate * longest) + 2 * MINUTE * rate * events)

/**
 * An upper bound for the share of periods of length P that a cause of share u and rate λ breaks. It is the lower of two
 * bounds. The cause touches at most u + λ P of all periods. And it uses up a budget b by itself in at most u / b of
 * them (Markov's inequality). For example, an outage of 10 min a year and a budget of 0.1% a month give 8.3% and 1.9%.
 */
const brokenPeriods = (lengthOf: typeof monthLength): ChangeForm => ({
  kind: 'sum',
  counts: 'periods',
  adds: (cause, target) => {
    const budgetShares = objectivesOf(target.scenario, target.measure).map(
      ({ errorShare, allowed }) => (errorShare === undefined ? cause.share : badMinutes(cause, errorShare)) / allowed,
    )
    const byBudget = budgetShares.length === 0 ? cause.share : budgetShares.reduce((a, b) => a + b)
    return Math.min(1, cause.share + cause.rate * counted(lengthOf, target), byBudget)
  },
})

/** No answer takes longer than its client waits. */
function longestWait(_: MissedCause, { scenario, place }: TargetMetric): number {
  const workload = scenario.workloads[place]
  const { retries, deadline = Infinity, orders } = workload
  return Math.min(deadline, longestRequest(workload) + (retries + 1) * (orders?.pause ?? 0))
}

/** Requests in an outage fail, and have no latency. Only those around its end are answered late. */
const answeredLate = (cause: MissedCause, target: TargetMetric): number =>
  cause.exact ? Math.min(cause.share, cause.rate * TIMEOUTS * longestWait(cause, target)) : cause.share

const offeredRate = ({ scenario, place }: TargetMetric): number => scenario.workloads[place].rate

/**
 * A bound on the change of `imbalance`. During a fault, a member may do the work of all n, or keep all its c slots
 * busy where the whole load fills b. So a cause of share u changes it by at most n × min(1, u × max(1, c / b)).
 */
function unbalancing(cause: MissedCause, { scenario, place }: TargetMetric): number {
  const { members, concurrency: fewest, slots = [] } = scenario.services[place]
  const concurrency = Math.max(fewest, ...slots)
  const busySlots = offeredLoad(scenario, place) / peakFactor(scenario)
  return members.length * Math.min(1, cause.share * Math.max(1, busySlots > 0 ? concurrency / busySlots : 1))
}

/** Each metric, the causes behind it, and how they change it. A metric without an entry does not compile. */
const changes: { readonly [M in MetricName]: Change } = {
  availability: { causes: ofAny, form: share },
  // Nines are computed from the unavailability.
  nines: { causes: ofAny, form: share },
  downtime: {
    causes: of('outages'),
    form: { kind: 'sum', adds: (cause, target) => cause.share * counted(yearLength, target) },
  },
  outages: { causes: of('outages'), form: perYear },
  'longest-outage': { causes: of('outages'), form: lengths },
  'outage-length': { causes: of('outages'), form: lengths },
  'mean-outage': { causes: of('outages'), form: { kind: 'mean', of: 'outage' } },
  'mean-up': { causes: of('outages'), form: { kind: 'mean', of: 'up' } },
  // These are about new systems, and their intervals allow for outages that did not occur.
  'first-outage': { causes: () => [], form: share },
  reliability: { causes: () => [], form: share },
  durability: { causes: () => [], form: share },
  failover: { causes: of('failovers'), form: lengths },
  'two-at-once': { causes: of('twoLeaders'), form: lengths },
  'lost-writes': {
    causes: (plan, subject) => [...ofLosses(plan, subject), ...ofRestores(plan, subject)],
    form: writesAYear,
  },
  'data-loss': { causes: ofWindows, form: lengths },
  conflicts: {
    causes: (plan, subject) => (hasPrimary(plan.scenario.services[subject.place]) ? [] : ofLosses(plan, subject)),
    form: writesAYear,
  },
  'stale-reads': { causes: (plan, { place }) => boundUnseenStaleReads(plan, place), form: share },
  'time-to-decide': { causes: of('decisions'), form: lengthsByTime },
  'months-broken': { causes: ofEither, form: brokenPeriods(monthLength) },
  'years-broken': { causes: ofEither, form: brokenPeriods(yearLength) },
  'good-minutes': {
    causes: ofEither,
    form: { kind: 'sum', adds: (cause, { measure }) => badMinutes(cause, measure.errorShare!) },
  },
  degraded: { causes: of('degrading'), form: share },
  'shards-down': { causes: of('shards'), form: share },
  'request-availability': { causes: ofWorkload, form: share },
  goodput: {
    causes: ofWorkload,
    form: { kind: 'sum', adds: (cause, target) => -cause.share * offeredRate(target), ideal: offeredRate },
  },
  latency: { causes: ofLatency, form: { kind: 'values', largest: longestWait, share: answeredLate } },
  imbalance: { causes: ofBalance, form: { kind: 'sum', eitherWay: true, adds: unbalancing, ideal: () => 1 } },
  detection: { causes: of('detection'), form: lengthsByTime },
  'false-suspicions': { causes: of('suspicions'), form: perYear },
}

const ofWatched: Change['causes'] = (plan, { place }) => causes.outages(plan, pagerAt(plan.scenario, place)!.service)

/** An outage that no trial had may never page, or may page in vain. */
const ofPagers: { readonly [metric: string]: Change } = {
  detection: { causes: ofWatched, form: { kind: 'values', largest: () => FOREVER } },
  'false-suspicions': { causes: ofWatched, form: perYear },
}

/** What trials may lack of a metric, whatever their number. */
export interface UnseenFaults {
  readonly missed: readonly MissedCause[]
  readonly form: ChangeForm
  readonly target: TargetMetric
  /** The quantile of a metric of values; 1 for the maximum. */
  readonly quantile: number
}

export function boundUnseenFaults(whole: Plan, measure: Measure): UnseenFaults {
  const plan = measure.unplanned ? unplannedPlanOf(whole) : whole
  const subject = subjectOf(plan.scenario, measure)
  const isPager = subject.kind === 'detector' && pagerAt(plan.scenario, subject.place) !== undefined
  const { causes: behind, form } = isPager ? ofPagers[measure.metric] : changes[measure.metric as MetricName]
  return {
    missed: behind(plan, subject),
    form,
    target: { ...subject, scenario: plan.scenario, measure },
    quantile: measure.quantile || 1,
  }
}
