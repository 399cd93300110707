/**
 * For each metric, an observer reduces a trial to a few numbers, and an estimator turns those of all trials into a
 * value with the influence of each trial. `evidence.ts` computes intervals from these. Most observations have one of
 * two forms:
 *
 * - `[numerator, denominator, events]` for a ratio of sums (`pooledRatio`). For example, unavailability is `[downtime,
 *   measured time, outages]`. The events give the effect of one more event, and are left out if the numerator counts
 *   them.
 * - `[value, count, value, count, …]` for a quantile of the values of all trials (`pooledQuantile`).
 */
import { log, sum } from '../../base/numerics/index.js'
import {
  type Linearised,
  pooledQuantile,
  pooledRatio,
  type TrialObservation,
} from '../../base/statistics/decisions/index.js'
import { bucketsOf, type Histogram } from '../../base/statistics/index.js'
import { nines, SECOND } from '../../base/units/index.js'
import {
  countsFailed,
  isAbout,
  isAboutFirstOutage,
  isMaximum,
  type MetricName,
  needsRequests,
  traitsOf,
} from '../../results/index.js'
import {
  countedUntil,
  dataSubjectOf,
  type Measure,
  serviceWithHours,
  writeRateOf,
  yearCountedBy,
} from '../../scenario/index.js'
import { MEAN_LATENCY } from '../../scenario/variants/index.js'
import { Model, outagePrices, runningCost } from '../../solve/model/index.js'
import type { Plan } from '../cluster/index.js'
import {
  byPeriod,
  findDisasters,
  lostIn,
  mayLoseBesideBackup,
  objectiveOf,
  readsIn,
  slaObserverOf,
  subjectOf,
  unplannedOf,
  unplannedPlanOf,
} from '../study/index.js'
import { type ReplicationTally, type ServiceSummary, type TrialSummary, timeInOutages } from '../tallies/index.js'
import { lossEstimator, lossObserver } from './durability.js'
import { firstOutageEstimator, firstOutageObserver } from './first-outage.js'
import { countingFailed, HALF_BUCKET, hasFailed, isPageDelay, withFailed } from './latencies.js'
import { failoverQuantile, withSecondKind, worseQuantile } from './two-quantiles.js'

/** Reduces a trial to what it says about one metric. */
export type Observer = (trial: TrialSummary) => TrialObservation
/** Null if too little was seen. */
export type Estimator = (trials: readonly TrialObservation[]) => Linearised | null

interface Subject {
  readonly plan: Plan
  readonly measure: Measure
  readonly kind: string
  readonly place: number
  /** Length of a trial in years. */
  readonly years: number
}

const ofService =
  (observe: (service: ServiceSummary, years: number) => TrialObservation) =>
  ({ place, years }: Subject): Observer =>
  trial =>
    observe(trial.services[place], years)

const ofData =
  (place: number, observe: (tally: ReplicationTally) => TrialObservation): Observer =>
  trial =>
    observe(trial.services[place].replication!)

/** The outages that began during the trial. */
const begun = ({ outages, downAtStart }: ServiceSummary): number => outages - (downAtStart ? 1 : 0)
const eachOnce = (values: readonly number[]): TrialObservation => values.flatMap(value => [value, 1])
const buckets = (histogram: Histogram): TrialObservation =>
  bucketsOf(histogram).flatMap(({ value, count }) => [value, count])

/** One observer for each metric. A metric without an entry does not compile. */
const observers: {
  readonly [M in Exclude<MetricName, 'good-minutes' | 'first-outage' | 'reliability'>]: (subject: Subject) => Observer
} = {
  availability: downShare,
  nines: downShare,
  downtime: ofService((s, years) => [s.downtime, years, s.outages]),
  outages: ofService((s, years) => [begun(s), years]),
  'longest-outage': ofService(s => [s.longest?.length ?? 0, 1, Math.min(1, s.outages)]),
  'mean-outage': ofService(s => [timeInOutages(s), s.outages - s.censored, s.outages]),
  'mean-up': ofService(s => [s.measured - timeInOutages(s), begun(s), begun(s)]),
  'outage-length': ofService(s => [...eachOnce(s.records.map(({ length }) => length)), ...buckets(s.dropped)]),
  failover: ofService(s => withSecondKind(eachOnce(s.failovers), s.failoversCutShort ?? [])),
  'two-at-once': ofService(s => [s.dual, 1, Math.min(1, s.dual)]),
  'lost-writes': ({ plan, place, years }) => {
    const { replication, backup } = plan.scenario.services[place]
    const scale = replication && backup && writeRateOf(replication) === 0 ? writeRateOf(backup) || 1 : 1
    return ({ services }) => {
      const { replication: tally, durability } = services[place]
      const lost = tally === undefined ? 0 : scale * lostIn(replication!, tally)
      const events = tally?.losses.filter(({ window }) => window > 0).length || Math.min(1, lost)
      return [lost + (durability?.restores?.writes ?? 0), years, events + (durability?.restores?.windows.count ?? 0)]
    }
  },
  'data-loss': ({ plan, place }) => {
    const windowsIn = ({ services }: TrialSummary): number[] =>
      services[place].replication?.losses.map(({ window }) => window) ?? []
    if (plan.scenario.services[place].backup === undefined) return trial => eachOnce(windowsIn(trial))
    const countsFailovers = mayLoseBesideBackup(plan, place)
    return trial =>
      withSecondKind(
        buckets(trial.services[place].durability!.restores!.windows),
        countsFailovers ? windowsIn(trial) : [],
      )
  },
  conflicts: ({ place, years }) => ofData(place, ({ conflicts }) => [conflicts, years, Math.min(1, conflicts)]),
  'stale-reads': ({ plan, place, measure }) => {
    const { loads } = dataSubjectOf(plan.scenario, measure)!
    return ofData(place, tally => {
      const { stale, answered } = readsIn(tally, loads)
      return [stale, answered, stale]
    })
  },
  'time-to-decide': ofService(s => eachOnce(s.decisions)),
  degraded: ofService(s => [s.degraded, s.measured, Math.min(1, s.degraded)]),
  'shards-down': ofService(({ shardDowntime = 0, measured, outages }) => [
    shardDowntime,
    measured,
    shardDowntime && outages,
  ]),
  durability: ({ plan, place }) => lossObserver(plan, place),
  // The busy time of the busiest member, divided by the mean of all members: n · maximum / sum.
  imbalance: ofService(({ attempts }) => {
    const busy = attempts?.members.map(member => member.busy) ?? []
    return [busy.length * busy.reduce((a, b) => Math.max(a, b), 0), sum(busy)]
  }),
  'months-broken': subject => brokenShare(subject, 'months'),
  'years-broken': subject => brokenShare(subject, 'years'),
  'request-availability':
    ({ place }) =>
    ({ workloads }) => [workloads[place].failed, workloads[place].requests],
  goodput:
    ({ place }) =>
    ({ workloads, measured }) => [workloads[place].requests - workloads[place].failed, measured / SECOND],
  latency:
    ({ place }) =>
    trial =>
      buckets(trial.workloads[place].latency),
  detection:
    ({ place }) =>
    trial =>
      buckets(trial.detectors[place].detection),
  'false-suspicions':
    ({ place, years }) =>
    trial => [trial.detectors[place].falseSuspicions, years],
}

export function observerOf(plan: Plan, measure: Measure): Observer {
  if (measure.metric === 'cost') return totalCost(plan)
  if (measure.metric === MEAN_LATENCY.name) return meanLatency(plan, measure)
  if (isAboutFirstOutage(measure)) return firstOutageObserver(plan, measure)
  const ofSla = slaObserverOf(plan, measure)
  if (ofSla !== null) return ofSla
  if (measure.unplanned) return withoutMaintenance(plan, measure)
  if ('hasDisastersByFormula' in measure) return downShareBesideDisasters(plan, measure)
  const { scenario } = plan
  const counted = countedUntil(scenario.services[serviceWithHours(scenario, measure)] ?? {}, scenario.horizon)
  const subject = { plan, measure, ...subjectOf(scenario, measure), years: counted / yearCountedBy(scenario, measure) }
  const observe = observers[measure.metric as keyof typeof observers](subject)
  const reduce: Observer = measure.quantile < 1 ? observe : trial => maximumOf(observe(trial))
  if (isPageDelay(plan.scenario, measure)) {
    return trial =>
      withFailed(reduce(trial), trial.detectors[subject.place].undetected + trial.detectors[subject.place].open)
  }
  if (!countsFailed(measure.metric)) return reduce
  return trial => withFailed(reduce(trial), trial.workloads[subject.place].failed)
}

function withoutMaintenance(plan: Plan, { unplanned: _, ...measure }: Measure): Observer {
  const observe = observerOf(unplannedPlanOf(plan), measure)
  return trial => observe({ ...trial, services: trial.services.map(unplannedOf) })
}

function meanLatency({ scenario }: Plan, { subject }: Measure): Observer {
  const place = scenario.workloads.findIndex(({ id }) => id === subject)
  return ({ workloads }) => {
    const { latency } = workloads[place]
    return [sum(bucketsOf(latency).map(({ value, count }) => value * count)), latency.count, latency.count]
  }
}

/**
 * Reduces a list of values and counts to its largest value, as a ratio with the denominator 1. The estimate is then the
 * mean of the maxima of trials. The maximum of a whole study would grow with its trials, and has no interval.
 */
function maximumOf(values: TrialObservation): TrialObservation {
  const most = values.reduce((a, b, i) => (i % 2 === 0 ? Math.max(a, b) : a), 0)
  return [most, 1, Math.min(1, most)]
}

function downShare({ kind, place }: Subject): Observer {
  return trial => {
    const part = (kind === 'service' ? trial.services : kind === 'node' ? trial.nodes : trial.domains)[place]
    if (!('outages' in part)) return [part.downtime, part.measured, part.failures]
    return [part.downtime, part.measured - (part.excluded?.downtime ?? 0), part.outages]
  }
}

/** The availability of a service, with the mean share of its disasters in place of those that a trial has had. */
export const withDisastersByFormula = (measure: Measure): Measure & { readonly hasDisastersByFormula: true } => ({
  ...measure,
  hasDisastersByFormula: true,
})

/** After the three numbers of a ratio comes the downtime that follows the disasters, and that their formula lacks. */
function downShareBesideDisasters(plan: Plan, measure: Measure): Observer {
  const { place } = subjectOf(plan.scenario, measure)
  const disasters = findDisasters(plan, place)
  return ({ services }) => {
    const service = services[place]
    const time = service.measured - (service.excluded?.downtime ?? 0)
    const downtime = service.downtime - disasters.downtimeIn(service) + disasters.unavailability * time
    return [downtime, time, service.outages, disasters.aftermathIn(service)]
  }
}

/** Observes `[periods with more downtime than the objective allows, all periods]`. */
function brokenShare({ plan, place }: Subject, period: 'months' | 'years'): Observer {
  const objective = objectiveOf(plan.scenario, place) ?? 1
  const ends = plan[period].map(boundary => countedUntil(plan.scenario.services[place], boundary))
  const add = byPeriod(plan, period)
  return trial => {
    const { windows, excluded } = trial.services[place]
    const downtimes = add(windows)
    const planned = excluded && add(excluded.windows)
    return [
      downtimes.filter((downtime, p) => downtime > objective * (ends[p + 1] - ends[p] - (planned?.[p] ?? 0))).length,
      downtimes.length,
    ]
  }
}

/** The cost of outages as a ratio, followed by the running cost, which is the same in every trial. */
function totalCost({ scenario }: Plan): Observer {
  const prices = outagePrices(scenario)
  const running = runningCost(new Model(scenario))?.running ?? 0
  return ({ services, measured }) => {
    const lost = sum(prices.map(({ s, price }) => price * services[s].downtime * (measured / services[s].measured)))
    return [lost, measured, sum(prices.map(({ s }) => services[s].outages)), running]
  }
}

/** Whether the sum of the observations of some trials can stand for them. */
export const isRatioOfSums = (measure: Measure): boolean =>
  measure.quantile === 0 &&
  !isMaximum(measure) &&
  measure.metric !== 'durability' &&
  !isAboutFirstOutage(measure) &&
  !needsRequests(measure)

export function estimatorOf({ metric, quantile }: Measure): Estimator {
  if (isAboutFirstOutage({ metric })) return firstOutageEstimator(metric)
  if (metric === 'durability') return lossEstimator
  const quantileOf = metric === 'data-loss' ? worseQuantile : metric === 'failover' ? failoverQuantile : pooledQuantile
  const estimator: Estimator = trials => {
    const found = quantile > 0 && quantile < 1 ? quantileOf(trials, quantile) : pooledRatio(trials)
    if (found === null) return null
    if (isAbout(metric, 'latency') || traitsOf(metric).infiniteFor)
      return { ...found, resolution: found.value * HALF_BUCKET }
    if (metric === 'cost') return { ...found, value: found.value + trials[0][3] }
    return metric === 'nines' ? inNines(found) : found
  }
  if (metric === 'detection')
    return trials => (trials.some(hasFailed) ? countingFailed(estimator, quantile) : estimator)(trials)
  return countsFailed(metric) ? countingFailed(estimator, quantile) : estimator
}

/**
 * Converts an unavailability u to nines, -log10(u), by the delta method: errors are multiplied by the derivative, which
 * is -1 / (u · ln 10). Null for u = 0.
 */
function inNines({ value, influences, grain }: Linearised): Linearised | null {
  if (value === 0) return null
  const slope = 1 / (value * log(10))
  return { value: nines(value), influences: influences.map(z => -z * slope), grain: grain * slope, resolution: 0 }
}
