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
 * The share of requests that fail. It is the ratio over trials, as if all requests had been simulated; each trial has
 * the requests that are expected from its configurations. The variance is the sum of that between trials and that of
 * the sample, which are independent.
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
  // Configurations without observed failures raise only the upper end.
  const beyond = -log((1 - level) / 2) * spread.unseen
  const none = { trials: 0, settled: 0, changes: 0 }
  if (!(failed > 0)) {
    const high = requests > 0 ? Math.min(1, beyond / requests) : 1
    const method = `sampled, ${sample.simulated} requests simulated: none failed, exact Poisson bound`
    return { estimate: { value: 0, low: 0, high, level, method }, parts: none, spread }
  }
  const relative = 1 / (failed * failed)
  const over = shares.length > 1 ? logRatioSpread(shares) : spreadOfOne(aroundTheClock(services[0]), failed / requests)
  const parts = { trials: over.variance, settled: spread.settled * relative, changes: spread.changes * relative }
  const own = parts.settled + parts.changes
  const variance = over.variance + own
  const rests = (over.variance * over.variance) / over.dof + (own * own) / spread.dof
  const dof = rests > 0 ? (variance * variance) / rests : 1
  const trials =
    shares.length > 1
      ? `jackknife over ${shares.length} trials`
      : `the ${aroundTheClock(services[0]).outages} outages of one trial`
  const method = `sampled, ${sample.simulated} requests simulated: on the log of the ratio, variance of the ${trials} plus W² var p of ${sample.services[place].measures.size} settled configurations plus N² var x of ${sample.classes.filter(c => c.traffic === sample.services[place]).length} classes of changes; a Poisson bound for those where none failed`
  const interval = logInterval(failed / requests, { variance, dof }, level, method)
  return { estimate: { ...interval, high: Math.min(1, interval.high + beyond / requests) }, parts, spread }
}

/**
 * For a single trial, only its outages show the variance between trials. Up times and outages are assumed to be
 * exponential. The sample alone determines the precision of failures outside of outages.
 */
function spreadOfOne({ outages, downtime, measured }: AllHoursSummary, failed: number): Spread {
  if (outages === 0) return { variance: 0, dof: 1 }
  const together = Math.min(1, downtime / measured / failed)
  return { variance: (together * together * 2) / outages, dof: outages }
}

/**
 * A quantile of the latency. Its variance has two parts: that between trials, which contains no error of the common
 * sample, and that between sections of the sample (sectioning: Asmussen & Glynn 2007, III.5a). They are added on the
 * logarithm, where high quantiles are less skewed. Student's quantile uses the smaller of the two degrees of freedom.
 */
export function sampledLatency(over: Estimate, sample: TrafficSample, w: number, p: number): Estimate {
  const { place, part } = placeOf(sample, w)
  const { value, low, high, level } = over
  const quantiles = latencySections(sample, place, part).flatMap(one =>
    one.count > 0 ? [histogramQuantile(one, p)] : [],
  )
  const n = quantiles.length
  if (n < 2 || !(value > 0)) return over
  const logs = quantiles.map(quantile => log(Math.max(1, quantile) / value))
  const own = studentQuantile((1 + level) / 2, n - 1) * Math.sqrt(sum(logs.map(z => z * z)) / (n - 1) / n)
  const reach = (end: number): number => exp(Math.sqrt(log(end / value) * log(end / value) + own * own))
  const method = `${over.method}, and over ${n} sections of ${sample.simulated} sampled requests`
  return { value, low: low > 0 ? value / reach(low) : 0, high: value * reach(high), level, method }
}
