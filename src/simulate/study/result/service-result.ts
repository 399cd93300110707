import {
  type BudgetUse,
  type CauseShare,
  type Estimate,
  kindsOf,
  type OutageDetail,
  type OutageRef,
  type OutageSummary,
  type PeriodsBroken,
  type ServiceResult,
  UNPLANNED_FIELDS,
  type UnplannedResult,
  withMetric,
} from '../../../results/index.js'
import { countedMonth, describeService, hasUnrepairedParts, hoursField, realTimeAt } from '../../../scenario/index.js'
import { instantStepFields, toleranceFields } from '../../../solve/model/index.js'
import type { OutageRecord } from '../../tallies/index.js'
import type { ServiceOrBatch } from '../estimates/batch.js'
import { addWindows, byPeriod } from '../estimates/by-period.js'
import { decisionsOf, failoversOf, pooled, tableOf } from '../estimates/durations.js'
import * as estimates from '../estimates/index.js'
import { initialTransientOf } from '../estimates/initial-transient.js'
import { objectiveOf } from '../estimates/objectives.js'
import { countedOutageRate } from '../metrics/failovers.js'
import { withLongDraws } from '../metrics/long-draws.js'
import { shardsDown } from '../metrics/shards.js'
import { hasRandomOutages, variesOverTime } from '../metrics/timing-of-faults.js'
import { degradedShare, exactForService, exactMeanForService, unavailability } from '../metrics/unavailability.js'
import { type StudyTrials, summariesOf, total } from '../run/study-trials.js'
import { unplannedStudyOf } from '../run/unplanned.js'
import { durabilityField } from './durability-result.js'
import { equalCausesOfDowntime } from './equal-causes.js'
import { failoverFields } from './failover-result.js'
import { forcingField } from './forcing-result.js'
import { healthOf } from './health-result.js'
import { monthlyDowntimeOf } from './monthly-downtime.js'
import { causesOfOutage, phasesOf, phasesOfOutage } from './outage.js'
import { reactionsOf } from './reactions.js'
import { replicationFields } from './replication-result.js'
import { slasOf } from './sla-results.js'
import { trafficOf } from './traffic-result.js'
import { rangeInTrials } from './trial-range.js'
import { waitsOfCauses } from './waits-of-causes.js'

/** The figures of one service over all trials. */
export function serviceResult(study: StudyTrials, s: number, level: number): ServiceResult {
  const { scenario } = study.plan
  const summaries = summariesOf(study.trials, s)
  const u = withLongDraws(study, s, unavailability(study, s, level))
  const stored = u.low === u.high ? unavailability({ ...study, asRandom: true }, s, level) : u
  const objective = objectiveOf(scenario, s)
  const traffic = trafficOf(study, s, level)
  const health = healthOf(study, s)
  const { of, readsOf, dependsOn } = scenario.services[s]
  const soft = dependsOn.some(d => d.kind === 'soft')
  const equalCauses = equalCausesOfDowntime(study.plan, s, summaries)
  const causes = causesOf(study, s, summaries)
  const monthlyDowntime = monthlyDowntimeOf(study.plan, s, summaries, objective)
  return {
    id: scenario.services[s].id,
    ...describeService(scenario.services[s]),
    ...(of !== undefined && { of: of.map(member => scenario.services[member].id) }),
    ...(readsOf !== undefined && { readsOf: scenario.services[readsOf].id }),
    ...(dependsOn.length > 0 && { dependsOn: dependsOn.map(({ service }) => scenario.services[service].id) }),
    ...(hasUnrepairedParts(scenario, s) && { withoutRepair: true }),
    ...hoursField(scenario, s),
    unavailability: stored,
    ...(u.low === u.high && stored.low < stored.high && { exact: true }),
    ...(u.value === 0 && u.high > 0 && !hasRandomOutages(study.plan, s) && { weakBound: true }),
    ...forcingField(study, s, level),
    degraded: soft ? degradedShare(study, s, level) : null,
    ...(scenario.services[s].sharding !== undefined && { shardsDown: shardsDown(study, s, level) }),
    ...durabilityField(study, s, level),
    outages: outagesOf(study, s, summaries, level),
    phases: phasesOf(summaries),
    downtime: total(summaries, t => t.downtime),
    measured: total(summaries, t => t.measured),
    causes,
    ...(equalCauses.length > 0 && { equalCauses, kinds: kindsOf({ causes, equalCauses }) }),
    budget: objective === null ? null : budgetOf(objective, u, countedMonth(scenario, s)),
    months: objective === null ? null : brokenOf(study, s, 'months', objective, level),
    ...(objective !== null && { years: brokenOf(study, s, 'years', objective, level) }),
    downtimeByMonth: byPeriod(
      study.plan,
      'months',
    )(summaries.reduce<number[]>((sums, t) => addWindows(sums, t.windows), [])),
    ...(variesOverTime(study.plan, s) && { variesOverTime: true }),
    ...(monthlyDowntime !== undefined && { monthlyDowntime }),
    ...slasOf(study, { subject: scenario.services[s].id }, level),
    failover: tableOf(pooled(summaries.map(failoversOf))),
    ...failoverFields(study.plan, s, summaries),
    ...reactionsOf(summaries),
    ...toleranceFields(scenario, s),
    ...instantStepFields(scenario, s, other => countedOutageRate(study, other)),
    ...(scenario.services[s].forecastFactor && { forecastFactor: scenario.services[s].forecastFactor }),
    ...replicationFields(study, s, level),
    decision: tableOf(pooled(summaries.map(decisionsOf))),
    ...rangeInTrials(
      study,
      summaries.map(t => t.downtime),
    ),
    dual: total(summaries, t => t.dual),
    ...worstDualOf(study, s),
    ...(traffic !== undefined && { traffic }),
    ...(health !== undefined && { health }),
    ...(study.plan.plannedCauses.size > 0 &&
      !study.plan.withoutMaintenance && { unplanned: unplannedResult(study, s, level) }),
  }
}

function unplannedResult(study: StudyTrials, s: number, level: number): UnplannedResult {
  const fields = Object.entries(serviceResult(unplannedStudyOf(study, s), s, level))
  return Object.fromEntries(fields.filter(([key]) => UNPLANNED_FIELDS.some(field => field === key))) as UnplannedResult
}

function worstDualOf({ plan: { scenario }, trials }: StudyTrials, s: number): Pick<ServiceResult, 'worstDual'> {
  const { id } = scenario.services[s]
  if (withMetric(scenario.expectations, 'two-at-once', id).length === 0) return {}
  const duals = trials.map(
    ({ trial, services: { [s]: one } }) => one.counted?.worstDual ?? { trial, start: one.firstDual, dual: one.dual },
  )
  const { trial, start } = duals.reduce((worst, one) => (one.dual > worst.dual ? one : worst))
  return start === undefined ? {} : { worstDual: { trial, start } }
}

function outagesOf(study: StudyTrials, s: number, summaries: readonly ServiceOrBatch[], level: number): OutageSummary {
  const transient = initialTransientOf(study.plan, s)
  const { mean, table } = estimates.outageLengths(summaries, level)
  const exact = (estimate: Estimate | null): Estimate | null =>
    estimate && (exactMeanForService(study, s, estimate) ?? estimate)
  const longest = longestOf(study, summaries)
  const withRealStart = <T extends OutageRef>(outage: T): T => ({
    ...outage,
    start: realTimeAt(study.plan.scenario.services[s], outage.start),
  })
  return {
    count: total(summaries, t => t.outages),
    censored: total(summaries, t => t.censored),
    meanUp: exact(estimates.meanUp(summaries, level, transient)),
    meanOutage: exact(mean),
    meanBetweenStarts: exact(estimates.meanBetweenStarts(summaries, level, transient)),
    lengths: table,
    longest: longest && withRealStart(longest),
    worst: worstOf(study, summaries).map(withRealStart),
  }
}

function longestOf({ trials }: StudyTrials, summaries: readonly ServiceOrBatch[]): OutageRef | null {
  let longest: OutageRef | null = null
  for (let t = 0; t < trials.length; t++) {
    const found = summaries[t].longest
    if (found !== null && (longest === null || found.length > longest.length)) {
      longest = { trial: found.trial ?? trials[t].trial, start: found.start, length: found.length }
    }
  }
  return longest
}

const worstShown = 5

/** The longest outages of all trials. Equally long ones are in order of time. */
function worstOf({ plan, trials }: StudyTrials, summaries: readonly ServiceOrBatch[]): OutageDetail[] {
  const worst: { readonly trial: number; readonly record: OutageRecord }[] = []
  const isShort = (length: number): boolean =>
    worst.length === worstShown && length <= worst[worstShown - 1].record.length
  for (let t = 0; t < trials.length; t++) {
    if (isShort(summaries[t].longest?.length ?? 0)) continue
    for (const record of summaries[t].records) {
      if (isShort(record.length)) continue
      const shorter = worst.findIndex(other => other.record.length < record.length)
      const place = shorter < 0 ? worst.length : shorter
      worst.splice(place, 0, { trial: record.trial ?? trials[t].trial, record })
      worst.length = Math.min(worst.length, worstShown)
    }
  }
  return worst.map(({ trial, record }) => ({
    trial,
    start: record.start,
    length: record.length,
    censored: record.censored,
    phases: phasesOfOutage(record),
    causes: causesOfOutage(plan, record),
  }))
}

function causesOf(study: StudyTrials, s: number, summaries: readonly ServiceOrBatch[]): CauseShare[] {
  const { plan } = study
  const waitsOf = waitsOfCauses(study, s)
  const byCause = new Map<number, { downtime: number; outages: number }>()
  for (const { causes } of summaries) {
    for (const { cause, downtime, led } of causes) {
      const known = byCause.get(cause) ?? { downtime: 0, outages: 0 }
      byCause.set(cause, { downtime: known.downtime + downtime, outages: known.outages + led })
    }
  }
  return [...byCause]
    .sort(([a, x], [b, y]) => y.downtime - x.downtime || a - b)
    .map(([cause, share]) => ({
      ...plan.causes[cause],
      ...share,
      ...(plan.plannedCauses.has(cause) && { planned: true as const }),
      ...waitsOf(cause),
    }))
}

function budgetOf(objective: number, u: Estimate, month: number): BudgetUse {
  const expected = { ...u, value: u.value * month, low: u.low * month, high: u.high * month }
  return { objective, window: 'month', windowLength: month, allowed: objective * month, expected }
}

function brokenOf(
  study: StudyTrials,
  s: number,
  period: 'months' | 'years',
  objective: number,
  level: number,
): PeriodsBroken | null {
  const { plan, trials } = study
  const found = estimates.periodsOf(summariesOf(trials, s), estimates.brokenPeriods(plan, s, period, objective), level)
  if (found === null) return null
  return {
    total: found.total,
    broken: found.broken,
    objective,
    share: exactForService(study, s, found.share) ?? found.share,
  }
}
