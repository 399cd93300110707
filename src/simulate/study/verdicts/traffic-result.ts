import {
  clopperPearson,
  type Histogram,
  histogramTable,
  peakInterval,
  type QuantileTable,
} from '../../../base/statistics/index.js'
import type {
  CallResult,
  ClassResult,
  Estimate,
  MemberResult,
  TrafficResult,
  WorkloadResult,
} from '../../../results/index.js'
import { causeOfRequest } from '../../cluster/index.js'
import type { BalancerTally, ClassTally, MemberTally, WorkloadSummary } from '../../tallies/index.js'
import * as estimates from '../estimates/index.js'
import { summariesOf } from '../run/packed-trials.js'
import type { StudyTrials } from '../run/study-trials.js'
import { sampledLatency, sampledUnavailability } from '../sampled/index.js'
import { causes } from '../unseen/index.js'
import { rareAmong, withRare } from './rare.js'
import { unavailability } from './unavailability.js'

const SECOND = 1_000_000

function keysOf(members: readonly MemberTally[]): Pick<MemberResult, 'keys'> {
  if (members.every(({ hits }) => hits === undefined)) return {}
  const hits = total(members, m => m.hits ?? 0)
  return { keys: { lookUps: hits + total(members, m => m.misses ?? 0), hits } }
}

/** The figures of one workload over all trials. */
export function workloadResult(study: StudyTrials, w: number, level: number): WorkloadResult {
  const { scenario } = study.plan
  const { id, service, classes } = scenario.workloads[w]
  const summaries = study.trials.map(t => t.workloads[w])
  const errors = new Map<string, number>()
  for (const s of summaries) for (const { kind, count } of s.errors) errors.set(kind, (errors.get(kind) ?? 0) + count)
  const closely = summaries.some(({ charges }) => charges !== undefined)
  return {
    id,
    service: scenario.services[service].id,
    requests: whole(total(summaries, s => s.requests)),
    failed: whole(total(summaries, s => s.failed)),
    unavailability: requestUnavailability(study, w, level) ?? estimates.exactly(0, level, 'no request'),
    latency: merged(summaries.map(s => s.latency)),
    errors: [...errors].sort(([a], [b]) => (a < b ? -1 : 1)).map(([kind, count]) => ({ kind, count: whole(count) })),
    ...((closely || study.sample !== undefined) && { goodput: goodput(study, w, level) }),
    ...((closely || study.sample !== undefined) &&
      classes !== undefined && { classes: classes.map((_, c) => classResult(study, w, c, level)) }),
    ...(closely && { charges: chargesOf(study, summaries) }),
  }
}

/** The same for requests from one service to another. */
export function callResult(study: StudyTrials, w: number, level: number): CallResult {
  const { services, workloads } = study.plan.scenario
  const caller = services[workloads[w].caller ?? 0].id
  const cancelled = total(study.trials, ({ workloads: all }) => all[w].cancelled ?? 0)
  return { ...workloadResult(study, w, level), caller, cancelled }
}

/** Share of requests of a workload that were not answered in time. */
export function requestUnavailability(study: StudyTrials, w: number, level: number): Estimate | null {
  const { trials, sample, plan } = study
  const summaries = trials.map(t => t.workloads[w])
  const { service } = plan.scenario.workloads[w]
  const services = trials.map(t => t.services[service])
  if (sample === undefined) return failedShare(study, service, summaries, level)
  return failedTogether(study, service, sampledUnavailability(summaries, services, sample, w, level).estimate)
}

function failedShare(
  study: StudyTrials,
  s: number,
  counts: readonly Pick<WorkloadSummary, 'requests' | 'failed'>[],
  level: number,
): Estimate | null {
  const services = summariesOf(study.trials, s)
  const seen = estimates.requestUnavailability(counts, level, services)
  return seen === null ? null : failedTogether(study, s, seen)
}

/**
 * Requests fail together, in outages. If none failed, a further outage might still fail some. The bound follows from
 * the number of outages without failures, and from faults that are too rare for the study.
 */
function failedTogether(study: StudyTrials, s: number, seen: Estimate): Estimate {
  const { level } = seen
  const outages = summariesOf(study.trials, s).reduce((sum, t) => sum + t.outages, 0)
  const harmless = seen.value === 0 && outages > 0
  const inOutages = harmless ? clopperPearson(0, outages, level).high * unavailability(study, s, level).high : 0
  const bounded =
    inOutages > seen.high ? { ...seen, high: inOutages, method: `no request failed in ${outages} outages` } : seen
  const rare = rareAmong(study, causes.requests(study.plan, s), s)
  // A rare fault adds only the requests that would not have failed without it.
  return withRare(bounded, bounded.high, { ...rare, unavailability: (1 - bounded.high) * rare.unavailability })
}

/** A quantile of the time from request to answer. */
export function latencyQuantile({ trials, sample }: StudyTrials, w: number, p: number, level: number): Estimate | null {
  const over = estimates.histogramEstimate(
    trials.map(t => t.workloads[w].latency),
    p,
    level,
  )
  return over === null || sample === undefined ? over : sampledLatency(over, sample, w, p)
}

/** Requests answered in time per second. Its interval includes the uncertainty of the failed share. */
export function goodput(study: StudyTrials, w: number, level: number): Estimate {
  const { trials, plan } = study
  const answered = trials.map(({ workloads }) => whole(workloads[w].requests - workloads[w].failed))
  const seen = estimates.perYear(answered, plan.scenario.horizon, SECOND, level)
  const failed = requestUnavailability(study, w, level)
  if (failed === null || failed.value === 1) return seen
  const offered = seen.value / (1 - failed.value)
  const [low, high] = [offered * (1 - failed.high), offered * (1 - failed.low)]
  return { ...seen, low: Math.min(seen.low, low), high: Math.max(seen.high, high) }
}

function classResult(study: StudyTrials, w: number, c: number, level: number): ClassResult {
  const { service, classes = [] } = study.plan.scenario.workloads[w]
  const trials = study.trials.map(t => t.workloads[w])
  const tallies = trials.flatMap(({ classes }): ClassTally[] => (classes === undefined ? [] : [classes[c]]))
  const summaries = tallies.map(({ answered, failed }) => ({ requests: answered + failed, failed }))
  return {
    id: classes[c].id,
    requests: whole(total(summaries, s => s.requests)),
    failed: whole(total(summaries, s => s.failed)),
    unavailability: failedShare(study, service, summaries, level) ?? estimates.exactly(0, level, 'no request'),
    latency: merged(tallies.map(tally => tally.latency)),
  }
}

function chargesOf(
  { plan }: StudyTrials,
  summaries: readonly WorkloadSummary[],
): NonNullable<WorkloadResult['charges']> {
  const counts = new Map<number, number>()
  for (const { charges = [] } of summaries)
    for (const { cause, count } of charges) counts.set(cause, (counts.get(cause) ?? 0) + count)
  return [...counts]
    .sort(([a, m], [b, n]) => n - m || a - b)
    .map(([cause, requests]) => ({ ...causeOfRequest(plan, cause), requests }))
}

/** The figures of a service's balancer; undefined if they were not measured. */
export function trafficOf({ plan, trials }: StudyTrials, s: number, level: number): TrafficResult | undefined {
  const tallies = talliesOf(trials, s)
  if (tallies.length === 0) return undefined
  const { horizon, nodes, services } = plan.scenario
  const { members, concurrency } = services[s]
  const time = horizon * tallies.length * concurrency
  const results = members.map((n, m): MemberResult => {
    const own = tallies.map(tally => tally.members[m])
    return {
      id: nodes[n].id,
      attempts: total(own, t => t.sent),
      failed: total(own, t => t.failed),
      utilization: total(own, t => t.busy) / time,
      latency: merged(own.map(t => t.latency)),
      ...keysOf(own),
    }
  })
  const interval = imbalanceOfWork(tallies, level)
  return {
    attempts: total(results, r => r.attempts),
    refused: total(tallies, t => t.refused),
    repeated: total(tallies, t => t.repeated),
    waits: merged(tallies.map(t => t.waits)),
    latency: merged(tallies.flatMap(({ members: all }) => all.map(m => m.latency))),
    imbalance: {
      attempts: peak(results.map(r => r.attempts)),
      work: peak(results.map(r => r.utilization)),
      ...(interval !== null && { interval }),
    },
    members: results,
  }
}

/** Work of the busiest member divided by the mean of all; null if it was not measured, or for fewer than two trials. */
export function imbalance({ trials }: StudyTrials, s: number, level: number): Estimate | null {
  const tallies = talliesOf(trials, s)
  const idle = tallies.every(({ members }) => members.every(({ busy }) => busy === 0))
  if (tallies.length > 0 && idle) return estimates.exactly(1, level, 'no member did any work')
  return imbalanceOfWork(tallies, level)
}

function imbalanceOfWork(tallies: readonly BalancerTally[], level: number): Estimate | null {
  return peakInterval(
    tallies.map(({ members }) => members.map(({ busy }) => busy)),
    level,
  )
}

function talliesOf(trials: StudyTrials['trials'], s: number): BalancerTally[] {
  return summariesOf(trials, s).flatMap(t => t.attempts ?? [])
}

/** The maximum divided by the mean; 1 if all values are zero. */
function peak(values: readonly number[]): number {
  const sum = values.reduce((all, value) => all + value, 0)
  return sum > 0 ? (values.reduce((most, value) => Math.max(most, value), 0) * values.length) / sum : 1
}

/** Counts of a weighted sample are not whole. */
const whole = Math.round

const merged = (histograms: readonly Histogram[]): QuantileTable | null =>
  histogramTable(estimates.mergedHistogram(histograms))

function total<T>(all: readonly T[], pick: (one: T) => number): number {
  return all.reduce((sum, one) => sum + pick(one), 0)
}
