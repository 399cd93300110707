/**
 * Confidence intervals for the failed share and the latency of a workload whose requests were sampled by
 * configurations. Both have two errors, which are treated as independent: the trials differ in their faults, and all
 * trials share one finite sample of requests (`weigh.ts`).
 *
 * The failed share is F / R, the failed requests of all trials over all their requests. Its interval is Student's t on
 * ln(F / R), with the variance V = Vt + Vs:
 *
 * - Vt is the variance between trials, by the jackknife, with νt degrees of freedom.
 * - Vs = Var F / F² is the variance from the sample, moved to the log scale by the delta method, with νs degrees of
 *   freedom.
 *
 * V has V² / (Vt² / νt + Vs² / νs) degrees of freedom (Welch–Satterthwaite).
 */
import { exp, log, studentQuantile, sum } from '../../../base/numerics/index.js'
import { histogramQuantile, logInterval, logRatioSpread, type Spread } from '../../../base/statistics/index.js'
import type { Estimate } from '../../../results/index.js'
import { type AllHoursSummary, aroundTheClock, type ServiceSummary, type WorkloadSummary } from '../../tallies/index.js'
import type { TrafficSample } from './sample-traffic.js'
import { latencySections, type SampleSpread, spreadOfSample } from './weigh.js'

/** The sources of the variance of a workload's failed share, on the logarithm of the share. */
export interface VarianceParts {
  readonly trials: number
  readonly settled: number
  readonly changes: number
}

export interface SampledEstimate {
  readonly estimate: Estimate
  readonly parts: VarianceParts
  readonly spread: SampleSpread
}

/** The service of a workload in the sample, and the index of the workload among those that call the service. */
function placeOf(sample: TrafficSample, w: number): { readonly place: number; readonly part: number } {
  const place = sample.services.findIndex(({ load }) => load.workloads.includes(w))
  return { place, part: sample.services[place].load.workloads.indexOf(w) }
}

/**
 * The share of the requests of workload `w` that fail. Each of `summaries` has the requests that are expected from the
 * configurations and changes of one trial.
 */
export function sampledUnavailability(
  summaries: readonly WorkloadSummary[],
  services: readonly ServiceSummary[],
  sample: TrafficSample,
  w: number,
  level: number,
): SampledEstimate {
  const { place, part } = placeOf(sample, w)
  const spread = spreadOfSample(sample, place, part)
  const shares = summaries.map(({ failed, requests }) => ({ numerator: failed, denominator: requests }))
  const failed = sum(shares.map(share => share.numerator))
  const requests = sum(shares.map(share => share.denominator))
  // Parts of the sample without a failure have no variance, so a Poisson bound on their failures raises the upper end.
  // See `SampleSpread.unseen`.
  const unseenBound = -log((1 - level) / 2) * spread.unseen
  const none = { trials: 0, settled: 0, changes: 0 }
  if (!(failed > 0)) {
    const high = requests > 0 ? Math.min(1, unseenBound / requests) : 1
    const method = `sampled, ${sample.simulated} requests simulated: none failed, exact Poisson bound`
    return { estimate: { value: 0, low: 0, high, level, method }, parts: none, spread }
  }
  const toLogScale = 1 / (failed * failed)
  const betweenTrials =
    shares.length > 1 ? logRatioSpread(shares) : spreadOfOne(aroundTheClock(services[0]), failed / requests)
  const parts = {
    trials: betweenTrials.variance,
    settled: spread.settled * toLogScale,
    changes: spread.changes * toLogScale,
  }
  const sampleVariance = parts.settled + parts.changes
  const variance = betweenTrials.variance + sampleVariance
  const welchDenominator =
    (betweenTrials.variance * betweenTrials.variance) / betweenTrials.dof +
    (sampleVariance * sampleVariance) / spread.dof
  const dof = welchDenominator > 0 ? (variance * variance) / welchDenominator : 1
  const trials =
    shares.length > 1
      ? `jackknife over ${shares.length} trials`
      : `the ${aroundTheClock(services[0]).outages} outages of one trial`
  const method = `sampled, ${sample.simulated} requests simulated: on the log of the ratio, variance of the ${trials} plus W² var p of ${sample.services[place].measures.size} settled configurations plus N² var x of ${sample.classes.filter(c => c.traffic === sample.services[place]).length} classes of changes; a Poisson bound for those where none failed`
  const interval = logInterval(failed / requests, { variance, dof }, level, method)
  return { estimate: { ...interval, high: Math.min(1, interval.high + unseenBound / requests) }, parts, spread }
}

/**
 * Vt for a single trial, from its n outages. With a Poisson number of exponential outages, the downtime has the
 * relative variance 2 / n. If a share s of the failed requests falls in outages, the failures therefore have the
 * relative variance 2 s² / n. The error of the other failures is left to Vs.
 */
function spreadOfOne({ outages, downtime, measured }: AllHoursSummary, failedShare: number): Spread {
  if (outages === 0) return { variance: 0, dof: 1 }
  const shareInOutages = Math.min(1, downtime / measured / failedShare)
  return { variance: (shareInOutages * shareInOutages * 2) / outages, dof: outages }
}

/**
 * Widens the interval between trials for the p-quantile q of the latency by the error of the sample, which all trials
 * share. That error comes from sectioning (Asmussen & Glynn 2007, III.5a): each of n sections of the sample gives its
 * own quantile qᵢ, and the half-width is t √(Σ ln²(qᵢ / q) / (n (n - 1))), where t is Student's quantile with n - 1
 * degrees of freedom.
 *
 * On each side, the two half-widths are combined as the root of the sum of their squares. This is done on the log
 * scale, where high quantiles are less skewed.
 */
export function sampledLatency(betweenTrials: Estimate, sample: TrafficSample, w: number, p: number): Estimate {
  const { place, part } = placeOf(sample, w)
  const { value, low, high, level } = betweenTrials
  const quantiles = latencySections(sample, place, part).flatMap(one =>
    one.count > 0 ? [histogramQuantile(one, p)] : [],
  )
  const n = quantiles.length
  if (n < 2 || !(value > 0)) return betweenTrials
  const logDeviations = quantiles.map(quantile => log(Math.max(1, quantile) / value))
  const sampleHalfWidth =
    studentQuantile((1 + level) / 2, n - 1) * Math.sqrt(sum(logDeviations.map(z => z * z)) / (n - 1) / n)
  const factorTo = (end: number): number =>
    exp(Math.sqrt(log(end / value) * log(end / value) + sampleHalfWidth * sampleHalfWidth))
  const method = `${betweenTrials.method}, and over ${n} sections of ${sample.simulated} sampled requests`
  return { value, low: low > 0 ? value / factorTo(low) : 0, high: value * factorTo(high), level, method }
}
