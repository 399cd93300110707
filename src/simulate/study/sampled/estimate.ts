/**
 * Confidence intervals for the failed share of sampled requests. They have two errors, which are treated as
 * independent: the trials differ in their faults, and all trials share one finite sample.
 *
 * The failed share is F / R, the failed requests of all trials over all their requests. Its interval is Student's t on
 * ln(F / R), with the variance V = Vt + Vs:
 *
 * - Vt is the variance between trials, by the jackknife, with νt degrees of freedom.
 * - Vs = Var F / F² is the variance from the sample, moved to the log scale by the delta method, with νs degrees of
 *   freedom.
 *
 * V has V² / (Vt² / νt + Vs² / νs) degrees of freedom (Welch–Satterthwaite). What the sample may have missed, and what it
 * has not simulated, raises the upper end. That end is at most what it would be if changes failed all the requests that they meet. The lower end lacks the failures that are only assumed.
 */
import { sum } from '../../../base/numerics/index.js'
import { logInterval, logRatioSpread, type Spread } from '../../../base/statistics/index.js'
import type { Estimate } from '../../../results/index.js'
import { hasRandomFaults } from '../estimates/random-faults.js'
import type { RequestGroup } from './counting.js'
import { addUpErrors, atWorst, boundUnseen, type SampleError } from './errors.js'
import type { Strata, TrafficSample } from './strata.js'
import { StateStratum } from './stratum.js'

/** Vt. */
export function spreadBetweenTrials(strata: Strata, { parts, failed }: SampleError): Spread {
  if (!(failed > 0)) return { variance: 0, dof: 1 }
  if (strata.courses.length === 1) return spreadOfOneTrial(strata, parts, failed)
  const shares = strata.loads.map(({ ofWorkloads }) => ({ numerator: 0, denominator: sum(ofWorkloads) }))
  for (const { stratum, failed: ofStratum } of parts)
    for (const [t, size] of stratum.sizes) shares[t].numerator += (ofStratum * size) / stratum.size
  return logRatioSpread(shares)
}

/**
 * Vt for a single trial. A Poisson number n of faults with exponential lengths has a sum with the relative variance
 * 2 / n. So a stratum with n places and the share s of the failures adds 2 s² / n.
 */
function spreadOfOneTrial({ plan }: Strata, parts: SampleError['parts'], failed: number): Spread {
  const isOfFault = ({ stratum }: SampleError['parts'][number]): boolean =>
    !(stratum instanceof StateStratum) || stratum.condition.harm > 0
  const ofFaults = hasRandomFaults(plan) ? parts.filter(one => one.failed > 0 && isOfFault(one)) : []
  const variance = sum(ofFaults.map(one => (2 * (one.failed / failed) * (one.failed / failed)) / one.stratum.count))
  return { variance, dof: Math.max(1, sum(ofFaults.map(({ stratum }) => stratum.count))) }
}

const known = new WeakMap<TrafficSample, Map<string, SampleError>>()

export function errorInSample(sample: TrafficSample, group: RequestGroup): SampleError {
  const errors = known.get(sample) ?? new Map<string, SampleError>()
  known.set(sample, errors)
  const key = `${group.workload} ${group.class} ${group.slowerThan}`
  if (!errors.has(key)) errors.set(key, addUpErrors(sample.strata, group))
  return errors.get(key)!
}

/**
 * The errors that an interval allows for. One of them alone tells whether more trials or more draws would help. `draws` is
 * the error of the sample without what it may have missed.
 */
export type ErrorSources = 'both' | 'trials' | 'sample' | 'draws'

/** The share of a group of requests that fail, of `requests` in all trials. */
export function sampledUnavailability(
  sample: TrafficSample,
  group: RequestGroup,
  requests: number,
  level: number,
  sources: ErrorSources = 'both',
): Estimate {
  const error = errorInSample(sample, group)
  const trials = sample.strata.courses.length
  const between = trials > 1 ? `jackknife over ${trials} trials` : 'faults of one trial'
  const how =
    error.failed > 0
      ? `on the log of the ratio, variance of the ${between} plus that of the sample; a Poisson bound where few failed`
      : 'none failed, Poisson bound'
  const method = `sampled, ${sample.simulated} requests simulated in ${error.parts.length} strata: ${how}`
  return { ...intervalOfFailures(sample.strata, error, requests, level, sources), level, method }
}

type Ends = Pick<Estimate, 'value' | 'low' | 'high'>

export function intervalOfFailures(
  strata: Strata,
  error: SampleError,
  requests: number,
  level: number,
  sources: ErrorSources,
): Ends {
  const seen = intervalOfSeen(strata, error, requests, level, sources)
  if (sources === 'trials' || sources === 'draws') return seen
  const highOf = (one: SampleError, { high }: Ends): number =>
    requests > 0 ? high + boundUnseen(one.parts, level) / requests + one.unknown : 1
  // With one or two draws, Student's t reaches far beyond the requests that a change can fail at all.
  const worst = atWorst(strata, error)
  const high = Math.min(1, highOf(error, seen), highOf(worst, intervalOfSeen(strata, worst, requests, level, sources)))
  const seenShare = Math.max(0, 1 - sum(error.parts.map(({ assumed }) => assumed)) / (error.failed || 1))
  return { value: seen.value, low: seenShare * seen.low, high }
}

function intervalOfSeen(
  strata: Strata,
  error: SampleError,
  requests: number,
  level: number,
  sources: ErrorSources,
): Ends {
  const { failed } = error
  if (!(failed > 0)) return { value: 0, low: 0, high: 0 }
  const ofTrials =
    sources === 'sample' || sources === 'draws' ? { variance: 0, dof: 1 } : spreadBetweenTrials(strata, error)
  const ofSample = sources === 'trials' ? 0 : error.variance / (failed * failed)
  const variance = ofTrials.variance + ofSample
  const denominator = (ofTrials.variance * ofTrials.variance) / ofTrials.dof + (ofSample * ofSample) / error.dof
  const dof = denominator > 0 ? (variance * variance) / denominator : 1
  return logInterval(Math.min(1, failed / requests), { variance, dof }, level, '')
}

/** The failed share of a workload, in which the strata with a scale count only in part. */
export function failuresBeyondShared(
  sample: TrafficSample,
  workload: number,
  scales: ReadonlyMap<string, number> | undefined,
  level: number,
  sources: ErrorSources,
): Ends {
  const { strata } = sample
  const error = scales === undefined ? errorInSample(sample, { workload }) : addUpErrors(strata, { workload }, scales)
  const sent = strata.sent[strata.clients.indexOf(workload)] ?? error.requests
  return intervalOfFailures(strata, error, sent, level, sources)
}
