/**
 * Confidence intervals for a latency quantile in which failed requests count as infinitely slow.
 *
 * If more than 1 - p of the requests fail, the quantile p is infinite: p99 is so if over 1% fail. Near that point the
 * linearised interval of `evidence.ts` does not hold, so an interval is also computed from ranks (Woodruff's method).
 * With Q for the quantile function of all requests, s for the share of them that are slower than Q(p) or failed, and
 * [low, high] for the interval of s, it is
 *
 *   [Q(p + low - s), Q(p + high - s)]
 */

import { sum } from '../../base/numerics/index.js'
import { pooledRatio } from '../../base/statistics/decisions/index.js'
import { relativeHalfWidth } from '../../base/statistics/index.js'
import { type Estimate, INFINITE_LATENCY, ROUGH } from '../../results/index.js'
import type { DoubtEffect } from '../study/index.js'
import { type Digest, differenceBetween, Evidence, estimateOf, trialsToSee } from './evidence.js'
import { HALF_BUCKET, pooled, quantileOf } from './latencies.js'
import type { Estimator } from './observing.js'
import { NO_REACHES } from './sample-errors.js'

/** What is known about a latency of one variant. */
export class LatencyEvidence extends Evidence {
  /** The share of the same requests that failed. */
  readonly failures: Evidence
  /** False for a baseline that does not say how many requests failed. Its latency may be higher than it seems. */
  complete = true
  readonly #quantile: number
  #beyond: { readonly share: Evidence; readonly sorted: [number, number][] } | null = null

  constructor(estimator: Estimator, digest: Digest, quantile: number, failures = new Evidence(() => null, null, '')) {
    super(estimator, null, digest)
    this.failures = failures
    this.#quantile = quantile
  }

  override clear(): void {
    super.clear()
    this.#beyond = null
  }

  /**
   * An interval that may end among the failed requests; null if too little was seen. It takes the interval of the share
   * of requests beyond the quantile, and reads the latencies at its ends (Woodruff's method).
   */
  byRanks(level: number): Estimate | null {
    const value = this.after(this.trials)?.value
    if (value === undefined) return null
    const method = `ranks of all requests, ${this.trials} trials`
    if (this.#quantile === 1)
      return value === INFINITE_LATENCY ? { value, low: value, high: value, level, method } : estimateOf(this, level)
    const { share, sorted } = this.#shareBeyond(value)
    const beyond = estimateOf(share, level)!
    const [low, high] = [beyond.low, beyond.high].map(end => quantileOf(sorted, this.#quantile + end - beyond.value))
    const { below, above } = this.sample?.reachesAt(level) ?? NO_REACHES
    const widened = (end: number, by: number): number => {
      const { chance, missed } = by < 0 ? below : above
      return end === INFINITE_LATENCY ? end : Math.max(0, end + by * (end * HALF_BUCKET + this.error + chance + missed))
    }
    const unbounded = this.rareRise === INFINITE_LATENCY
    return { value, low: widened(low, -1), high: unbounded ? INFINITE_LATENCY : widened(high, 1), level, method }
  }

  /**
   * How far the quantile p rises if a further share f of the requests fails, whatever their latency; `INFINITE_LATENCY`
   * if it reaches the failed ones. Only 1 - f of the requests below any latency remain, so Q(p) becomes Q(p / (1 - f)).
   */
  riseBy(share: number): number {
    const value = this.after(this.trials)?.value
    if (value === undefined || this.#quantile === 1 || value === INFINITE_LATENCY) return 0
    if (this.#quantile + share >= 1) return INFINITE_LATENCY
    const risen = quantileOf(this.#shareBeyond(value).sorted, this.#quantile / (1 - share))
    return risen === INFINITE_LATENCY ? risen : risen - value
  }

  /** The kinds of outages that fail requests, and are too rare for the trials. */
  get rareOutages(): DoubtEffect[] {
    return this.failures.kinds.filter(kind => trialsToSee(kind) > this.trials)
  }

  /** How far the rare outages together might raise the quantile. */
  get rareRise(): number {
    return this.riseBy(sum(this.rareOutages.map(({ effect }) => effect)))
  }

  #shareBeyond(value: number) {
    if (this.#beyond?.share.trials === this.trials) return this.#beyond
    const isBeyond = (latency: number): boolean => latency > value || latency === INFINITE_LATENCY
    const observations = this.observations.map(trial => {
      const counts = (which: (latency: number) => boolean): number =>
        sum(trial.filter((_, i) => i % 2 === 1 && which(trial[i - 1])))
      return [counts(isBeyond), counts(() => true)]
    })
    const { kinds, error, sample } = this.failures
    const share = Object.assign(new Evidence(pooledRatio, null, ''), { observations, kinds, error, sample })
    this.#beyond = { share, sorted: pooled(this.observations) }
    return this.#beyond
  }
}

export const isInfinite = (evidence: Evidence): boolean => evidence.after(evidence.trials)?.value === INFINITE_LATENCY

/** The share of failed requests behind a latency; 0 for other metrics. */
export const failedShareOf = (evidence: Evidence): number =>
  evidence instanceof LatencyEvidence ? (evidence.failures.after(evidence.trials)?.value ?? 0) : 0

/** The interval of any metric; null if too little was seen. */
export function boundsOf(evidence: Evidence, level: number): Estimate | null {
  const ranks = evidence instanceof LatencyEvidence ? evidence.byRanks(level) : null
  if (ranks?.high === INFINITE_LATENCY) return ranks
  const found = estimateOf(evidence, level)
  return found && evidence instanceof LatencyEvidence ? { ...found, high: found.high + evidence.rareRise } : found
}

/**
 * The relative half-width of the 95% interval, divided by `ROUGH`. So a figure is rough if this is above 1. It is 0 if
 * the figure comes from a formula or side runs, or has no finite interval.
 */
export function roughnessOf(evidence: Evidence): number {
  const estimate = evidence.needsTrials ? boundsOf(evidence, 0.95) : null
  return estimate === null || estimate.high === INFINITE_LATENCY ? 0 : relativeHalfWidth(estimate) / ROUGH
}

/** The kinds of outages that fail the requests of one variant more, with their effects on a difference of latencies. */
export function outagesBehind(a: Evidence, b: Evidence): DoubtEffect[] {
  if (!(a instanceof LatencyEvidence && b instanceof LatencyEvidence)) return []
  const kinds = differenceBetween(a.failures, b.failures)?.kinds ?? []
  return kinds.map(kind => ({ ...kind, effect: kind.effect > 0 ? a.riseBy(kind.effect) : -b.riseBy(-kind.effect) }))
}

/** A difference of latencies of which one may be infinite. */
export interface OpenDifference {
  readonly estimate: Estimate
  /** Whether both are infinite, so that no number of trials would tell them apart. */
  readonly hopeless: boolean
  /** A kind of outage that is too rare for the trials, and by itself makes a latency infinite; null for none. */
  readonly unseen: DoubtEffect | null
}

/**
 * The difference of two latencies of which at least one has no finite upper bound; otherwise null.
 *
 * The trials are not paired. Each latency gets an interval with half the risk of error (Bonferroni), and the difference
 * runs from `a.low - b.high` to `a.high - b.low`.
 */
export function openDifference(a: Evidence, b: Evidence, level: number): OpenDifference | null {
  if (!(a instanceof LatencyEvidence && b instanceof LatencyEvidence)) return null
  const [x, y] = [a, b].map(side => side.byRanks((1 + level) / 2))
  if (x === null || y === null || Math.max(x.high, y.high) < INFINITE_LATENCY) return null
  // Computes p - q, where `INFINITE_LATENCY` stands for infinity. `ifBoth` is the result if both are infinite.
  const minus = (p: number, q: number, ifBoth: number): number =>
    p < INFINITE_LATENCY ? (q < INFINITE_LATENCY ? p - q : -q) : q < INFINITE_LATENCY ? p : ifBoth
  const estimate = {
    value: minus(x.value, y.value, 0),
    low: minus(x.low, y.high, -INFINITE_LATENCY),
    high: minus(x.high, y.low, INFINITE_LATENCY),
    level,
    method: 'difference of two intervals by ranks',
  }
  const [unseen = null] = [a, b].flatMap(side =>
    side.rareOutages.filter(kind => side.riseBy(kind.effect) === INFINITE_LATENCY),
  )
  return { estimate, hopeless: Math.min(x.low, y.low) === INFINITE_LATENCY, unseen }
}
