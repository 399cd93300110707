/**
 * Scales the sample of requests up to the trials, as a stratified estimate. The failed requests are Σ W p + Σ N x:
 *
 * - The first sum is over settled configurations, each under one load. p is the measured share of requests that fail,
 *   and W the expected number of requests in the time spent there.
 * - The second sum is over classes of changes. N is the number of changes in a class, and x the mean number of failures
 *   in its simulations.
 *
 * The simulation of a change runs on into the settled time after it. That time is subtracted from W, so that it does
 * not count twice. In this file, `place` is an index into `sample.services`, and `part` an index into the workloads
 * that call that service.
 */
import { sum } from '../../../base/numerics/index.js'
import type { Histogram } from '../../../base/statistics/index.js'
import type { TrialSummary, WorkloadSummary } from '../../tallies/index.js'
import { WeightedHistogram, WeightedTally } from '../../tallies/index.js'
import type { SampledClass } from './allocation.js'
import type { TrafficSample } from './sample-traffic.js'
import { type SettledMeasure, sections } from './settled.js'
import type { BaseScenario } from './staged.js'

const SECOND = 1e6

/**
 * The contribution of the sample to the variance of one workload's failures in all trials, with its degrees of freedom.
 */
export interface SampleSpread {
  readonly settled: number
  readonly changes: number
  readonly dof: number
  /** Number of failures in all trials, by origin. */
  readonly failedSettled: number
  readonly failedChanges: number
  /**
   * The largest weight among the configurations and classes in which no simulated request failed. A weight is the
   * number of failures in the trials that one simulated failure would stand for.
   *
   * Poisson counts whose means add up to m are all zero with probability exp(-m), so m < -ln α with confidence 1 - α.
   * Together these configurations and classes therefore hide at most -ln α times the largest weight.
   */
  readonly unseen: number
}

/** The trials with the expected numbers of their requests. They are linear in the counts of the sample. */
export function weighTrials(
  { scenario }: BaseScenario,
  trials: readonly TrialSummary[],
  sample: TrafficSample,
): TrialSummary[] {
  const settledMeans = new Map(sample.classes.map(c => [c, meanSettled(c)]))
  return trials.map((trial, t) => {
    const workloads: WorkloadSummary[] = [...trial.workloads]
    for (const [place, service] of sample.services.entries()) {
      const times = timesLeft(sample, settledMeans, trial.trial, sample.settled[t][place], place)
      const classes = sample.classes.filter(c => c.traffic === service && c.of.counts.has(trial.trial))
      for (const [part, w] of service.load.workloads.entries()) {
        const blend = new WeightedTally()
        for (const [measure, time] of times) blend.add(measure.parts[part].summary, weightOf(measure, part, time))
        for (const c of classes) {
          const weight = (c.of.counts.get(trial.trial) ?? 0) / c.outcomes.length
          for (const outcome of c.outcomes) blend.add(outcome.parts[part], weight)
        }
        workloads[w] = blend.summary(requestsIn(service.load, part, scenario.horizon))
      }
    }
    return { ...trial, workloads }
  })
}

/** Expected number of requests of a workload in one trial. */
function requestsIn(load: TrafficSample['services'][number]['load'], part: number, horizon: number): number {
  let requests = 0
  load.walk(0, horizon, (rates, from, to) => (requests += (rates[part] * (to - from)) / SECOND))
  return requests
}

/** The number of requests in `time` that one simulated request stands for. */
function weightOf(measure: SettledMeasure, part: number, time: number): number {
  const { requests } = measure.parts[part].summary
  return requests > 0 ? (measure.rates[part] * time) / SECOND / requests : 0
}

/** Mean settled time that was simulated after a change of a class, by measurement. */
function meanSettled(c: SampledClass): Map<SettledMeasure, number> {
  const means = new Map<SettledMeasure, number>()
  for (const { settled } of c.outcomes) {
    for (const { band, time } of settled) {
      const measure = c.traffic.measureOf(c.last, band)
      if (measure !== undefined) means.set(measure, (means.get(measure) ?? 0) + time / c.outcomes.length)
    }
  }
  return means
}

/** Settled time without the part that was simulated with the changes. */
function timesLeft(
  { classes, services }: TrafficSample,
  means: ReadonlyMap<SampledClass, ReadonlyMap<SettledMeasure, number>>,
  trial: number,
  times: ReadonlyMap<SettledMeasure, number>,
  place: number,
): Map<SettledMeasure, number> {
  const left = new Map(times)
  for (const c of classes) {
    const count = c.of.counts.get(trial) ?? 0
    if (c.traffic !== services[place] || count === 0) continue
    for (const [measure, time] of means.get(c) ?? []) left.set(measure, (left.get(measure) ?? 0) - count * time)
  }
  return left
}

/** Settled time over all trials without the part that was simulated with the changes. */
function settledTimes(sample: TrafficSample, place: number): Map<SettledMeasure, number> {
  const left = new Map<SettledMeasure, number>()
  for (const trial of sample.settled)
    for (const [measure, time] of trial[place]) left.set(measure, (left.get(measure) ?? 0) + time)
  for (const c of sample.classes) {
    if (c.traffic === sample.services[place])
      for (const [measure, time] of meanSettled(c)) left.set(measure, (left.get(measure) ?? 0) - c.of.count * time)
  }
  return left
}

/**
 * Latencies of all trials, estimated from each section of the sample alone: every eighth batch and every eighth
 * simulation.
 */
export function latencySections(sample: TrafficSample, place: number, part: number): Histogram[] {
  const left = settledTimes(sample, place)
  const classes = sample.classes.filter(c => c.traffic === sample.services[place])
  return Array.from({ length: sections }, (_, s) => {
    const weighted = new WeightedHistogram()
    for (const [measure, time] of left)
      weighted.add(measure.parts[part].sections[s], weightOf(measure, part, time) * sections)
    for (const { of, outcomes } of classes) {
      // With few simulations all sections share them.
      const some = outcomes.length < sections ? outcomes : outcomes.filter((_, i) => i % sections === s)
      for (const outcome of some) weighted.add(outcome.parts[part].latency, of.count / some.length)
    }
    return weighted.whole()
  })
}

/**
 * The variance that the sample adds to the failures of all trials: Σ W² Var p + Σ N² s² / n. The terms add up because
 * their simulations use independent random streams. Var p comes from batch means. s² is the variance of the excess
 * failures among the n simulations of a class (`SampledClass.moments`). It is that of the excess, because the settled
 * time in a simulation is subtracted from W.
 */
export function spreadOfSample(sample: TrafficSample, place: number, part: number): SampleSpread {
  const service = sample.services[place]
  const classes = sample.classes.filter(c => c.traffic === service)
  const left = settledTimes(sample, place)
  const terms: { readonly variance: number; readonly dof: number }[] = []
  let failedSettled = 0
  let unseen = 0
  for (const [measure, time] of left) {
    const { share, variance, dof, summary } = measure.parts[part]
    const weight = (measure.rates[part] * time) / SECOND
    failedSettled += weight * share
    if (share > 0) terms.push({ variance: weight * weight * variance, dof })
    else if (summary.requests > 0) unseen = Math.max(unseen, weight / summary.requests)
  }
  const settled = sum(terms.map(term => term.variance))
  let failedChanges = 0
  for (const c of classes) {
    const { variance } = c.moments(part)
    const n = c.outcomes.length
    const failed = sum(c.outcomes.map(outcome => outcome.parts[part].failed))
    failedChanges += (c.of.count * failed) / n
    if (failed > 0) terms.push({ variance: (c.of.count * c.of.count * variance) / n, dof: Math.max(1, n - 1) })
    else unseen = Math.max(unseen, c.of.count / n)
  }
  const totalVariance = sum(terms.map(term => term.variance))
  // Welch–Satterthwaite: a sum of variances v with ν degrees of freedom each has (Σ v)² / Σ (v² / ν) of them.
  const welchDenominator = sum(terms.map(term => (term.variance * term.variance) / Math.max(1, term.dof)))
  const dof = welchDenominator > 0 ? (totalVariance * totalVariance) / welchDenominator : 1
  return { settled, changes: totalVariance - settled, dof, failedSettled, failedChanges, unseen }
}
