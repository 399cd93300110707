import { sum } from '../../../base/numerics/index.js'
import { nines, yearLength } from '../../../base/units/index.js'
import type { Estimate, MetricName } from '../../../results/index.js'
import { countedYear, dataSubjectOf, type Measure, metrics, objectivesOf, pagerAt } from '../../../scenario/index.js'
import { startsDown, trialCount } from '../estimates/batch.js'
import { decisionsOf, failoversOf, lossWindowsOf, numberOf } from '../estimates/durations.js'
import * as estimates from '../estimates/index.js'
import { initialTransientOf } from '../estimates/initial-transient.js'
import { objectiveOf } from '../estimates/objectives.js'
import { subjectOf } from '../estimates/subject.js'
import { forcedFirst, forcedFirstOf, forcedOf, forcedRate } from '../forced/index.js'
import { type StudyTrials, summariesOf, timesOf } from '../run/study-trials.js'
import { withoutMaintenanceFor } from '../run/unplanned.js'
import { boundUnseenFaults, causes, isUnseen, mayLoseBesideBackup, rangeWith } from '../unseen/index.js'
import { conflicts, dataLoss, lostWrites, staleReads } from './data.js'
import { lossOfData } from './durability.js'
import { failoverQuantile } from './failovers.js'
import { firstOutage } from './first-outage.js'
import { lostWithBackup, worseLoss } from './restores.js'
import { shardsDown } from './shards.js'
import { badMinutes, judgesPeriods, periodsMissing } from './slas.js'
import { goodput, imbalance, latencyQuantile, requestUnavailability } from './traffic.js'
import {
  degradedShare,
  domainUnavailability,
  downShare,
  exactForService,
  exactMeanForService,
  nodeUnavailability,
  unavailability,
} from './unavailability.js'

type MeasureAtLevel = Measure & { readonly level: number }

type Evaluate = (study: StudyTrials, expectation: MeasureAtLevel, at: number) => Estimate | null

/** One estimate for each metric. A metric without an entry does not compile. */
const values: { readonly [M in Exclude<MetricName, 'nines'>]: Evaluate } = {
  availability: unavailabilityOfAny,
  downtime: (study, e, s) => scaled(downShare(study, s, e.level), countedYear(study.plan.scenario, s)),
  outages: (study, { level }, s) =>
    estimates.perYear(
      service(study, s).map(t => t.outages - startsDown(t)),
      service(study, s).map(t => t.measured),
      countedYear(study.plan.scenario, s),
      level,
    ),
  'longest-outage': (study, { level }, s) => {
    const lengths = service(study, s).map(t => t.longest?.length ?? 0)
    const longest = lengths.reduce((most, length) => Math.max(most, length), 0)
    return estimates.exactly(longest, level, `longest of ${trialCount(study.trials)} trials`)
  },
  'mean-outage': (study, { level }, s) => estimates.meanOutage(service(study, s), level),
  'mean-up': (study, { level }, s) => estimates.meanUp(service(study, s), level, initialTransientOf(study.plan, s)),
  'first-outage': firstOutage,
  reliability: firstOutage,
  'outage-length': (study, e, s) => estimates.outageLength(service(study, s), e.quantile, e.level),
  failover: (study, e, s) => failoverQuantile(service(study, s), e.quantile, e.level),
  'two-at-once': (study, { level }, s) => {
    const most = service(study, s).reduce(
      (most, t) => Math.max(most, t.counted ? (t.counted.worstDual?.dual ?? 0) : t.dual),
      0,
    )
    return estimates.exactly(most, level, `worst of ${trialCount(study.trials)} trials`)
  },
  'lost-writes': (study, { level }, s) => (hasBackup(study, s) ? lostWithBackup : lostWrites)(study, s, level),
  'data-loss': (study, e, s) => dataLoss(study, s, e.quantile, e.level),
  conflicts: (study, { level }, s) => conflicts(study, s, level),
  'stale-reads': (study, e) => staleReads(study, dataSubjectOf(study.plan.scenario, e)!, e.level),
  'time-to-decide': (study, e, s) => estimates.quantileOf(service(study, s).map(decisionsOf), e.quantile, e.level),
  degraded: (study, { level }, s) => degradedShare(study, s, level),
  'shards-down': (study, { level }, s) => shardsDown(study, s, level),
  durability: (study, { level }, s) => lossOfData(study, s, level),
  imbalance: (study, { level }, s) => imbalance(study, s, level),
  'months-broken': (study, e, s) => shareBroken(study, e, s, 'months'),
  'years-broken': (study, e, s) => shareBroken(study, e, s, 'years'),
  'good-minutes': (study, e) => badMinutes(study, e, e.errorShare!, e.level),
  'request-availability': (study, { level }, w) => requestUnavailability(study, w, level),
  goodput: (study, { level }, w) => goodput(study, w, level),
  latency: (study, e, w) => latencyQuantile(study, w, e.quantile, e.level),
  detection: ({ plan, trials }, { quantile, level }, d) => {
    const pager = pagerAt(plan.scenario, d)
    const summaries = trials.map(t => t.detectors[d])
    if (pager !== undefined) return estimates.pageDelay(pager, summaries, quantile, level)
    return estimates.histogramEstimate(
      summaries.map(({ detection }) => detection),
      quantile,
      level,
    )
  },
  'false-suspicions': (study, { level }, d) => falseSuspicions(study, d, level),
}

/** These estimates allow for rare faults themselves, because reports show them also without an expectation. */
const knowsRare: ReadonlySet<string> = new Set<MetricName>([
  'availability',
  'downtime',
  'degraded',
  'shards-down',
  'request-availability',
  'goodput',
])

/** These follow from the outages of their service alone, and so are exact where those are not random. */
const exactOf: { readonly [M in MetricName]?: typeof exactForService } = {
  outages: exactForService,
  'months-broken': exactForService,
  'years-broken': exactForService,
  'mean-outage': exactMeanForService,
  'mean-up': exactMeanForService,
}

/**
 * The estimate for the metric of an expectation; null if there is too little data. Its interval allows for the faults
 * that the trials cannot have seen often enough.
 */
export function measured(study: StudyTrials, expectation: MeasureAtLevel): Estimate | null {
  const { plan } = study
  if (expectation.unplanned) {
    const own = withoutMaintenanceFor(study, expectation)
    return measured(own.study, own.measure)
  }
  const metric = expectation.metric as MetricName
  if (metric === 'nines') return inNines(measured(study, { ...expectation, metric: 'availability' })!)
  const first = forcedFirstOf(study, expectation)
  if (first !== null) return forcedFirst(study, first, expectation.level)
  const { place } = subjectOf(plan.scenario, expectation)
  if (metric !== 'data-loss' || !hasBackup(study, place)) return withUnseenFaults(study, expectation, place)
  const ofFailovers = mayLoseBesideBackup(plan, place) ? withUnseenFaults(study, expectation, place) : null
  return worseLoss(study, place, expectation.quantile, expectation.level, ofFailovers)
}

function withUnseenFaults(study: StudyTrials, expectation: MeasureAtLevel, place: number): Estimate | null {
  const { plan, trials } = study
  const metric = expectation.metric as keyof typeof values
  const forced = metric === 'outages' ? forcedOf(study, place) : null
  const estimate = forced ? forcedRate(study, forced, expectation.level) : values[metric](study, expectation, place)
  const exact = expectation.ofWorkload ? undefined : exactOf[metric]
  const seen = estimate && (exact?.(study, place, estimate) ?? estimate)
  if (seen === null || study.seenOnly === true) return seen
  const unseen = boundUnseenFaults(plan, expectation)
  const count = study.assumedTrials ?? trialCount(trials)
  const missed = unseen.missed.filter(
    cause =>
      isUnseen(cause, count) && (cause.cutOff ? study.longRun === true : forced === null && !knowsRare.has(metric)),
  )
  if (missed.length === 0) return seen
  const { low, high } = rangeWith(unseen, missed, {
    ...seen,
    trials: count,
    counted: true,
    events: () =>
      eventsOf(study, metric, pagerAt(plan.scenario, metric === 'detection' ? place : -1)?.service ?? place) /
      trialCount(trials),
    at: quantile => values[metric](study, { ...expectation, quantile }, place),
  })
  if (low === seen.low && high === seen.high) return seen
  const { unit } = metrics.find(({ name }) => name === metric)!
  const which = missed.some(({ cutOff }) => cutOff) ? 'that the horizon cuts off' : 'too rare to be seen'
  const most = unit === 'share' || unit === 'unavailability' ? 1 : Number.MAX_VALUE
  return { ...seen, low, high: Math.min(most, high), method: `${seen.method}; with faults ${which}` }
}

/** The number of lengths behind a mean or a quantile of a service. */
function eventsOf(study: StudyTrials, metric: MetricName, s: number): number {
  if (metric === 'data-loss') return sum(service(study, s).map(t => numberOf(lossWindowsOf(t))))
  return service(study, s).reduce((sum, t) => sum + (metric === 'failover' ? numberOf(failoversOf(t)) : t.outages), 0)
}

function unavailabilityOfAny(study: StudyTrials, expectation: MeasureAtLevel): Estimate {
  const { level } = expectation
  const { kind, place } = subjectOf(study.plan.scenario, expectation)
  if (kind === 'service') return unavailability(study, place, level)
  return kind === 'node' ? nodeUnavailability(study, place, level) : domainUnavailability(study, place, level)
}

function shareBroken(
  study: StudyTrials,
  measure: MeasureAtLevel,
  s: number,
  period: 'months' | 'years',
): Estimate | null {
  const { scenario } = study.plan
  const { level } = measure
  if (judgesPeriods(scenario, measure))
    return periodsMissing(study, measure, period, objectivesOf(scenario, measure), level)?.share ?? null
  const objective = objectiveOf(study.plan.scenario, s)
  if (objective === null) return null
  return (
    estimates.periodsOf(service(study, s), estimates.brokenPeriods(study.plan, s, period, objective), level)?.share ??
    null
  )
}

const service = (study: StudyTrials, s: number) => summariesOf(study.trials, s)
const hasBackup = ({ plan }: StudyTrials, s: number): boolean => plan.scenario.services[s].backup !== undefined

function scaled({ value, low, high, level, method }: Estimate, by: number): Estimate {
  return { value: value * by, low: low * by, high: high * by, level, method }
}

/** The number of nines without any downtime is infinite; 99 is used instead. */
const mostNines = 99

function inNines({ value, low, high, level, method }: Estimate): Estimate {
  const most = (u: number): number => Math.min(mostNines, nines(u))
  return { value: most(value), low: most(high), high: most(low), level, method }
}

/** False suspicions per year. A partition, or lost or late messages, cause many at once. */
function falseSuspicions(study: StudyTrials, d: number, level: number): Estimate {
  const { trials, plan, seenOnly } = study
  const { horizon, calendar } = plan.scenario
  const bursts =
    seenOnly === true || pagerAt(plan.scenario, d) ? [] : causes.suspicions(plan, d).filter(({ cutOff }) => !cutOff)
  const together = {
    size: bursts.reduce((most, { events }) => Math.max(most, events), 1),
    expected: sum(bursts.map(({ rate, events }) => rate * events)) * horizon * trialCount(trials),
  }
  const counts = trials.map(t => t.detectors[d].falseSuspicions)
  return estimates.perYear(counts, timesOf(study), yearLength(calendar), level, together)
}
