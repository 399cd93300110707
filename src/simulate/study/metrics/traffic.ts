/** Estimates for the requests of a workload and for the balancer of a service. */
import { clopperPearson, peakInterval, ratioInterval } from '../../../base/statistics/index.js'
import { SECOND } from '../../../base/units/index.js'
import type { Estimate } from '../../../results/index.js'
import { aroundTheClock, type BalancerTally } from '../../tallies/index.js'
import * as estimates from '../estimates/index.js'
import { type StudyTrials, summariesOf, timesOf, total } from '../run/study-trials.js'
import { sampledLatency, sampledUnavailability } from '../sampled/index.js'
import { causes, ofPlacedClients } from '../unseen/index.js'
import { rareAmong, withRare } from './rare.js'
import { ofAllHours } from './unavailability.js'

/** Share of the requests of workload `w`, or of its class `c`, that were not answered in time. */
export function requestUnavailability(study: StudyTrials, w: number, level: number, c?: number): Estimate | null {
  const { trials, sample, plan } = study
  const counts = trials.map(({ workloads }) => {
    if (c === undefined) return workloads[w]
    const { answered, failed } = workloads[w].classes![c]
    return { requests: answered + failed, failed }
  })
  const requests = total(counts, one => one.requests)
  const services = summariesOf(trials, plan.scenario.workloads[w].service).map(aroundTheClock)
  const seen =
    sample === undefined
      ? estimates.requestUnavailability(counts, level, services)
      : sampledUnavailability(sample, { workload: w, class: c }, requests, level, study.errorOf)
  return seen && failedTogether(study, w, seen)
}

/**
 * Requests fail together, in outages. If none failed, a further outage might still fail some. The bound follows from
 * the number of outages without failures, and from faults that are too rare for the study.
 */
function failedTogether(study: StudyTrials, w: number, seen: Estimate): Estimate {
  const { service: s } = study.plan.scenario.workloads[w]
  const { level } = seen
  const outages = summariesOf(study.trials, s).reduce((sum, t) => sum + aroundTheClock(t).outages, 0)
  const harmless = seen.value === 0 && outages > 0
  const inOutages = harmless ? clopperPearson(0, outages, level).high * ofAllHours(study, s, level).high : 0
  const bounded =
    inOutages > seen.high ? { ...seen, high: inOutages, method: `no request failed in ${outages} outages` } : seen
  const rare = rareAmong(study, [...causes.requests(study.plan, s), ...ofPlacedClients(study.plan, w)], s)
  // A rare fault adds only the requests that would not have failed without it.
  return withRare(bounded, bounded.high, { ...rare, unavailability: (1 - bounded.high) * rare.unavailability })
}

/** A quantile of the time from request to answer. */
export function latencyQuantile(
  { trials, sample, errorOf }: StudyTrials,
  w: number,
  p: number,
  level: number,
): Estimate | null {
  const seen = estimates.histogramEstimate(
    trials.map(t => t.workloads[w].latency),
    p,
    level,
  )
  return seen && sample !== undefined ? sampledLatency(seen, sample, w, p, errorOf) : seen
}

/** Requests answered in time per second. Its interval includes the uncertainty of the failed share. */
export function goodput(study: StudyTrials, w: number, level: number): Estimate {
  const answered = study.trials.map(({ workloads }) => Math.round(workloads[w].requests - workloads[w].failed))
  const seen = estimates.perYear(answered, timesOf(study), SECOND, level)
  const failed = requestUnavailability(study, w, level)
  if (failed === null || failed.value === 1) return seen
  const offered = seen.value / (1 - failed.value)
  const low = offered * (1 - failed.high)
  const high = offered * (1 - failed.low)
  return { ...seen, low: Math.min(seen.low, low), high: Math.max(seen.high, high) }
}

/** Work of the busiest member divided by the mean of all; null if it was not measured, or for fewer than two trials. */
export function imbalance({ trials }: StudyTrials, s: number, level: number): Estimate | null {
  const tallies = talliesOf(trials, s)
  const idle = tallies.every(({ members }) => members.every(({ busy }) => busy === 0))
  if (tallies.length > 0 && idle) return estimates.exactly(1, level, 'no member did any work')
  return imbalanceOfWork(tallies, level)
}

/** With connections, the busiest member of each trial counts. Its ratio lies between 1 and the number of members. */
function ofBusiest(tallies: readonly BalancerTally[], level: number): Estimate | null {
  const shares = tallies.map(({ busiest }) => ({ numerator: busiest!.work.peak, denominator: busiest!.work.mean }))
  const ratio = ratioInterval(shares, level)
  if (ratio === null) return null
  const low = Math.min(ratio.value, Math.max(1, ratio.low))
  const high = Math.max(ratio.value, Math.min(tallies[0].members.length, ratio.high))
  return { ...ratio, low, high, method: `the busiest member of each trial; ${ratio.method}` }
}

export function imbalanceOfWork(tallies: readonly BalancerTally[], level: number): Estimate | null {
  if (tallies[0]?.busiest !== undefined) return ofBusiest(tallies, level)
  return peakInterval(
    tallies.map(({ members }) => members.map(({ busy }) => busy)),
    level,
  )
}

export function talliesOf(trials: StudyTrials['trials'], s: number): BalancerTally[] {
  return summariesOf(trials, s).flatMap(t => t.attempts ?? [])
}
