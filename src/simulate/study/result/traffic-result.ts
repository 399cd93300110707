import { byText } from '../../../base/numerics/index.js'
import { type Histogram, histogramTable, type QuantileTable } from '../../../base/statistics/index.js'
import type { CallResult, ClassResult, MemberResult, TrafficResult, WorkloadResult } from '../../../results/index.js'
import type { Workload } from '../../../scenario/index.js'
import { causeOfRequest } from '../../cluster/index.js'
import type { ClassTally, MemberTally, PeakTally, WorkloadSummary } from '../../tallies/index.js'
import { trialCount } from '../estimates/batch.js'
import * as estimates from '../estimates/index.js'
import { goodput, imbalanceOfWork, requestUnavailability, talliesOf } from '../metrics/traffic.js'
import { type StudyTrials, total } from '../run/study-trials.js'
import { boundUnrecovered } from '../verdicts/overload-doubts.js'
import { equalCausesOfRequests } from './equal-causes.js'
import { slasOf } from './sla-results.js'
import { rangeInTrials } from './trial-range.js'

function keysOf(members: readonly MemberTally[]): Pick<MemberResult, 'keys'> {
  if (members.every(({ hits }) => hits === undefined)) return {}
  const hits = total(members, m => m.hits ?? 0)
  return {
    keys: { lookUps: hits + total(members, m => m.misses ?? 0), hits, moved: total(members, m => m.moved ?? 0) },
  }
}

/** The figures of one workload over all trials. */
export function workloadResult(study: StudyTrials, w: number, level: number): WorkloadResult {
  const { scenario } = study.plan
  const { id, service, classes, domain, hedge } = scenario.workloads[w]
  const summaries = study.trials.map(t => t.workloads[w])
  const errors = new Map<string, number>()
  for (const s of summaries) for (const { kind, count } of s.errors) errors.set(kind, (errors.get(kind) ?? 0) + count)
  const closely = summaries.some(({ charges }) => charges !== undefined)
  const equalCauses = equalCausesOfRequests(study.plan, w, summaries)
  const unrecovered = boundUnrecovered(study, w)
  const worst = summaries
    .map((one, t) => one.worst ?? { trial: study.trials[t].trial, failed: one.failed })
    .reduce((most, one) => (one.failed > most.failed ? one : most))
  return {
    id,
    service: scenario.services[service].id,
    ...(domain !== undefined && { domain: scenario.domains[domain].id }),
    requests: whole(total(summaries, s => s.requests)),
    failed: whole(total(summaries, s => s.failed)),
    unavailability: requestUnavailability(study, w, level) ?? estimates.exactly(0, level, 'no request'),
    latency: merged(summaries.map(s => s.latency)),
    errors: rounded([...errors].sort(([a], [b]) => byText(a, b))).map(([kind, count]) => ({ kind, count })),
    ...(closely && { goodput: goodput(study, w, level) }),
    ...(closely && classes !== undefined && { classes: classes.map((_, c) => classResult(study, w, c, level)) }),
    ...(closely && { charges: chargesOf(study, summaries) }),
    ...(hedge !== undefined && { hedged: whole(total(summaries, s => s.hedged ?? 0)) }),
    ...retriesOf(scenario.workloads[w], summaries),
    ...(unrecovered !== null && { unrecovered }),
    ...(worst.failed > 0 && { worstTrial: worst.trial }),
    ...(study.sample === undefined &&
      rangeInTrials(
        study,
        summaries.map(s => s.failed),
      )),
    ...(equalCauses.length > 0 && { equalCauses }),
    ...slasOf(study, { subject: id, ofWorkload: true }, level),
  }
}

function retriesOf({ retryBudget }: Workload, summaries: readonly WorkloadSummary[]): Pick<WorkloadResult, 'retries'> {
  if (summaries.some(({ retrying }) => retrying === undefined)) return {}
  const denied = whole(total(summaries, s => s.retrying!.denied))
  return { retries: { made: whole(total(summaries, s => s.retrying!.retries)), ...(retryBudget && { denied }) } }
}

/** The same for requests from one service to another. */
export function callResult(study: StudyTrials, w: number, level: number): CallResult {
  const { services, workloads } = study.plan.scenario
  const caller = services[workloads[w].caller ?? 0].id
  const cancelled = whole(total(study.trials, ({ workloads: all }) => all[w].cancelled ?? 0))
  const tallies = study.trials.flatMap(({ workloads: all }) => all[w].breaker ?? [])
  const breaker = {
    opened: whole(total(tallies, one => one.opened)),
    rejected: whole(total(tallies, one => one.rejected)),
  }
  return { ...workloadResult(study, w, level), caller, cancelled, ...(tallies.length > 0 && { breaker }) }
}

function classResult(study: StudyTrials, w: number, c: number, level: number): ClassResult {
  const { classes = [] } = study.plan.scenario.workloads[w]
  const trials = study.trials.map(t => t.workloads[w])
  const tallies = trials.flatMap(({ classes }): ClassTally[] => (classes === undefined ? [] : [classes[c]]))
  const summaries = tallies.map(({ answered, failed }) => ({ requests: answered + failed, failed }))
  return {
    id: classes[c].id,
    requests: whole(total(summaries, s => s.requests)),
    failed: whole(total(summaries, s => s.failed)),
    unavailability: requestUnavailability(study, w, level, c) ?? estimates.exactly(0, level, 'no request'),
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
  return rounded([...counts])
    .sort(([a, m], [b, n]) => n - m || a - b)
    .map(([cause, requests]) => ({ ...causeOfRequest(plan, cause), requests }))
}

/** The figures of a service's balancer; undefined if they were not measured. */
export function trafficOf({ plan, trials }: StudyTrials, s: number, level: number): TrafficResult | undefined {
  const tallies = talliesOf(trials, s)
  if (tallies.length === 0) return undefined
  const { horizon, nodes, services } = plan.scenario
  const { members, concurrency } = services[s]
  const measured = horizon * trialCount(trials.filter(t => t.services[s].attempts !== undefined))
  const present = members
    .map((n, m) => {
      const own = tallies.map(tally => tally.members[m])
      return { n, own, time: measured - total(own, t => t.absent ?? 0) }
    })
    .filter(({ time }) => time > 0)
  const busiest = tallies.flatMap(tally => tally.busiest ?? [])
  const results = present.map(({ n, own, time }): MemberResult => {
    const busy = total(own, t => t.busy)
    return {
      id: nodes[n].id,
      attempts: total(own, t => t.sent),
      failed: total(own, t => t.failed),
      // A pod finishes its requests after it has left the endpoints.
      utilization: busy / Math.max(time * concurrency, busy),
      latency: merged(own.map(t => t.latency)),
      ...keysOf(own),
      ...(busiest.length > 0 && { connections: (total(own, t => t.connections ?? 0) * horizon) / measured }),
    }
  })
  const presence = present.map(({ time }) => time / measured)
  const areAllPresent = presence.length === members.length && presence.every(share => share === 1)
  const hasInterval = plan.sampling === null && (areAllPresent || busiest.length > 0)
  const interval = hasInterval ? imbalanceOfWork(tallies, level) : null
  const ratios =
    busiest.length > 0
      ? { attempts: peakRatio(busiest.map(one => one.attempts)), work: peakRatio(busiest.map(one => one.work)) }
      : {
          attempts: peak(
            results.map((r, m) => r.attempts / presence[m]),
            presence,
          ),
          work: peak(
            results.map(r => r.utilization),
            presence,
          ),
        }
  return {
    attempts: total(tallies, t => total(t.members, m => m.sent)),
    refused: total(tallies, t => t.refused),
    repeated: total(tallies, t => t.repeated),
    waits: merged(tallies.map(t => t.waits)),
    latency: merged(tallies.flatMap(({ members: all }) => all.map(m => m.latency))),
    imbalance: { ...ratios, ...(interval !== null && { interval }) },
    members: results,
  }
}

/** The maximum divided by the weighted mean; 1 if all values are zero. */
function peak(values: readonly number[], weights: readonly number[]): number {
  const sum = values.reduce((all, value, i) => all + value * weights[i], 0)
  return sum > 0 ? (values.reduce((most, value) => Math.max(most, value), 0) * total(weights, one => one)) / sum : 1
}

/** The same for the busiest member of each trial. */
function peakRatio(tallies: readonly PeakTally[]): number {
  const means = total(tallies, tally => tally.mean)
  return means > 0 ? total(tallies, tally => tally.peak) / means : 1
}

/** Counts of a weighted sample are not whole. */
const whole = Math.round

/** Rounds counts such that each running total is within a half of the exact one. Zeros are dropped. */
function rounded<Key>(counts: readonly (readonly [Key, number])[]): (readonly [Key, number])[] {
  let exact = 0
  return counts.flatMap(([key, count]) => {
    const own = whole(exact + count) - whole(exact)
    exact += count
    return own > 0 ? [[key, own] as const] : []
  })
}

const merged = (histograms: readonly Histogram[]): QuantileTable | null =>
  histogramTable(estimates.mergedHistogram(histograms))
