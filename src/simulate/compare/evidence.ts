/**
 * The estimate of one metric of one variant, and the confidence interval of the difference between two variants.
 *
 * Each estimate is linearised: its error is nearly the sum of one term for each trial, the influence of that trial.
 * Trials with the same number share their random draws (common random numbers), so the influences of two variants are
 * subtracted trial by trial. With d[i] for these n differences, the infinitesimal jackknife gives
 *
 *   variance = n / (n - 1) · Σ d[i]² + grain²
 *
 * The grain is what one more event, such as an outage, would add to a value. The interval is Student's. `intervalOf`
 * widens it for skewness, for the resolution (the error that further trials do not reduce) and for rare outages.
 * `sample-errors.ts` has what sampled traffic adds.
 */

import { normalQuantile, sum } from '../../base/numerics/index.js'
import {
  FIRST_LOOK,
  halfWidth,
  type Linearised,
  nextLook,
  type TrialObservation,
} from '../../base/statistics/decisions/index.js'
import { type Spread, spreadOf } from '../../base/statistics/index.js'
import { type Estimate, INFINITE_LATENCY } from '../../results/index.js'
import { areApart, type DoubtAmounts, type DoubtEffect, enoughOutages, type ForcedValue } from '../study/index.js'
import type { Estimator } from './observing.js'
import { joinReaches, type Reaches, reachesOfDifference, type SampledMetric, type SamplePair } from './sample-errors.js'

/** A metric by importance sampling, with the faults that it lacks. */
export interface ForcedEvidence extends ForcedValue {
  readonly kinds: readonly DoubtEffect[]
  /** As `Evidence.interval`; absent in a baseline. */
  readonly interval?: (level: number) => Estimate | null
}

/** Up to this number each trial has its own observation. Later trials may be summed in batches. */
const SINGLE_TRIALS = 4096

const NO_DOUBTS: DoubtAmounts = { effects: [], limits: [] }

/**
 * Whether a batch ends with this trial. A batch has one trial up to trial 4096, two up to 8192, four up to 16384, and
 * so on. A batch also ends at each look, which is an interim check of the comparison. The ends depend only on the
 * number of the trial, so all variants have the same batches, and these can be paired like single trials.
 */
function endsBatch(trial: number): boolean {
  let size = 1
  let look = 0
  while (size * SINGLE_TRIALS < trial) size *= 2
  while (look < trial) look = nextLook(look)
  return trial % size === 0 || trial === look
}

/** A function puts it off, because that of a large system takes as long as a few trials, and advice needs none. */
export type Digest = string | (() => string)

/** One metric of one variant: the observation of each trial, for pairing, and the interval and doubts of `run`. */
export class Evidence {
  /** The value by formula, or null. */
  readonly exact: number | null
  #digest: Digest
  /** In order of trials. The later ones of a long comparison may be sums of several. */
  observations: TrialObservation[] = []
  /** The doubts of `run` about the trials so far; null if they show too little. */
  findDoubts: () => DoubtAmounts | null = () => NO_DOUBTS
  /** The interval of `run`; null for a metric that a comparison defines otherwise. */
  interval: ((level: number) => Estimate | null) | null = null
  /** Its sample of requests, which all trials share. */
  sample: SampledMetric | null = null
  /** A baseline that is not run again has only this half-width for the error of its sample. */
  error = 0
  /** The estimate by importance sampling (side runs); null unless the trials have too few events. */
  forced: ForcedEvidence | null = null
  /** For each observation from number `SINGLE_TRIALS` on, its last trial. Empty unless they are added up. */
  readonly #ends: number[] = []
  readonly #estimator: Estimator
  readonly #known = new Map<number, Linearised | null>()
  #doubts: { readonly trials: number; readonly found: DoubtAmounts | null } | null = null

  constructor(estimator: Estimator, exact: number | null, digest: Digest) {
    this.#estimator = estimator
    this.exact = exact
    this.#digest = digest
  }

  /** Equal for variants that describe the same system. */
  get digest(): string {
    if (typeof this.#digest === 'function') this.#digest = this.#digest()
    return this.#digest
  }

  get trials(): number {
    return this.#ends.at(-1) ?? this.observations.length
  }

  /** Forgets the trials, because another sample has given them other requests. */
  clear(): void {
    this.observations = []
    this.#known.clear()
    this.#ends.length = 0
    this.#doubts = null
  }

  /** Adds the next trial. With `adds` it may join the latest observation, so that memory hardly grows. */
  add(observation: TrialObservation, adds: boolean): void {
    const { observations, trials } = this
    if (adds && !endsBatch(trials)) {
      observations.push(observations.pop()!.map((total, i) => total + observation[i]))
      this.#ends.pop()
    } else {
      observations.push(observation)
    }
    if (adds && trials >= SINGLE_TRIALS) this.#ends.push(trials + 1)
  }

  /** Whether the metric has no other source than the trials. */
  get needsTrials(): boolean {
    return this.exact === null && this.forced === null
  }

  get doubts(): DoubtAmounts | null {
    if (this.#doubts?.trials !== this.trials) this.#doubts = { trials: this.trials, found: this.findDoubts() }
    return this.#doubts.found
  }

  /** The rare faults and other doubts that the trials may lack, each with its effect on the metric. */
  get kinds(): readonly DoubtEffect[] {
    return this.doubts?.effects ?? []
  }

  set kinds(effects: readonly DoubtEffect[]) {
    this.findDoubts = () => ({ effects, limits: [] })
    this.#doubts = null
  }

  /** The estimate from the first trials; null if they show too little. */
  after(trials: number): Linearised | null {
    if (trials < 2 || this.doubts === null) return null
    if (!this.#known.has(trials)) {
      const count = this.#ends.length === 0 ? trials : Math.min(trials, SINGLE_TRIALS)
      const batches = this.#ends.findLastIndex(end => end <= trials) + 1
      this.#known.set(trials, this.#estimator(this.observations.slice(0, count + batches)))
    }
    return this.#known.get(trials) ?? null
  }
}

/** The metric of one variant minus that of another. */
export interface PairedDifference extends Spread {
  readonly value: number
  /** Third cumulant divided by the variance: the rate at which the variance grows with the value. */
  readonly skew: number
  /** The larger of the two values. */
  readonly size: number
  /** 0 if the difference is exact. */
  readonly trials: number
  /** Whether trials of both were used. Otherwise a formula stands for one or both. */
  readonly paired: boolean
  /** Whether side runs stand for one or both. */
  readonly forced?: boolean
  /** Whether the variants were equal in every trial. */
  readonly equal: boolean
  /** The error that further trials do not reduce, such as the width of the buckets of a histogram. */
  readonly resolution: number
  /** What the trials lack, with its effects on the difference. */
  readonly kinds: readonly DoubtEffect[]
  /** The variance without pairing, divided by that with it; null if unpaired, or if pairing leaves no variance. */
  readonly pairing: number | null
  /** Present if a side has sampled requests. */
  readonly samples?: SamplePair
}

/**
 * The degrees of freedom where side runs give all the variance. Their standard error rests on at least so many trials.
 */
const FORCED_DOF = 40

/** Formulas that add the same terms in another order differ by less than this share. */
const ROUNDING = 1e-12

/**
 * The metric of `a` minus that of `b`; null if too little was seen.
 *
 * If a variant has a formula or side runs as well as trials, there are two estimates: one from paired trials, and one
 * in which the formula or the side runs replace the trials. The one with the narrower 95% interval is used.
 */
export function differenceBetween(a: Evidence, b: Evidence): PairedDifference | null {
  if (a.exact !== null && b.exact !== null) return exactDifference(a.exact, b.exact)
  const paired = differenceAfter(a, b, Math.min(a.trials, b.trials), true)
  if (paired?.equal && a.digest === b.digest) return exactDifference(paired.size, paired.size)
  if (a.needsTrials && b.needsTrials) return paired
  const unpaired = differenceAfter(a, b, a.needsTrials ? a.trials : b.needsTrials ? b.trials : FIRST_LOOK, false)
  if (unpaired === null || paired === null) return unpaired ?? paired
  const [pairedInterval, unpairedInterval] = [paired, unpaired].map(difference => intervalOf(difference, 0.95))
  // Rare outages that both variants have cancel in the paired estimate by the effects that formulas give them. If side
  // runs give a disjoint interval, those effects were too rough, and the side runs are used.
  const isRefuted = unpaired.forced === true && areApart(pairedInterval, unpairedInterval)
  return pairedInterval.high - pairedInterval.low < unpairedInterval.high - unpairedInterval.low && !isRefuted
    ? paired
    : unpaired
}

function exactDifference(a: number, b: number): PairedDifference {
  const size = Math.max(a, b)
  const value = Math.abs(a - b) <= ROUNDING * size ? 0 : a - b
  const certain = { variance: 0, dof: 1, skew: 0, resolution: 0, kinds: [], pairing: null }
  return { value, size, trials: 0, paired: false, equal: value === 0, ...certain }
}

/** The difference by the first trials. Unless they are `paired`, a formula or side runs take the place of a variant's. */
export function differenceAfter(a: Evidence, b: Evidence, trials: number, paired: boolean): PairedDifference | null {
  const [x, y] = [a, b].map(side => {
    const { value, kinds = [] } = side.exact === null && side.forced !== null ? side.forced : { value: side.exact }
    if (!paired && value !== null) return { value, influences: [], grain: 0, resolution: 0, kinds }
    const found = side.after(trials)
    return found === null ? null : { ...found, resolution: found.resolution + side.error, kinds: side.kinds }
  })
  if (x === null || y === null) return null
  const length = Math.max(x.influences.length, y.influences.length) || Math.min(trials, SINGLE_TRIALS)
  const influences = Array.from({ length }, (_, i) => (x.influences[i] ?? 0) - (y.influences[i] ?? 0))
  const { variance, dof } = spreadOf(influences)
  const unpairedVariance = paired ? spreadOf(x.influences).variance + spreadOf(y.influences).variance : 0
  // Variants may differ only in trials that have not occurred yet. So the variance allows for one more event.
  const grain = Math.max(x.grain, y.grain)
  // The side runs of two variants share their draws at most in part, so they count as independent.
  const sideRunVariance = paired
    ? 0
    : sum([a, b].map(({ forced }) => (forced ? forced.standardError * forced.standardError : 0)))
  const unshared = a.sample && b.sample && [a.sample.beside(b.sample), b.sample.beside(a.sample)]
  const cancels = unshared?.[0] != null
  const value = cancels ? unshared[0]!.value - unshared[1]!.value : x.value - y.value
  return {
    value,
    ...((a.sample ?? b.sample) && { samples: cancels ? [unshared[0], unshared[1]] : [a.sample, b.sample] }),
    size: Math.max(x.value, y.value),
    variance: variance + grain * grain + sideRunVariance,
    dof: variance === 0 && sideRunVariance > 0 ? FORCED_DOF : dof,
    skew: variance === 0 ? 0 : sum(influences.map(z => z * z * z)) / variance,
    trials,
    paired,
    ...(sideRunVariance > 0 && { forced: true }),
    equal: x.value === y.value && variance + sideRunVariance === 0,
    resolution: x.resolution + y.resolution,
    kinds: netEffects(x.kinds, y.kinds),
    pairing: paired && variance > ROUNDING * unpairedVariance ? unpairedVariance / variance : null,
  }
}

/** Outages with rates this close are seen in both variants, or in neither. */
const SAME_RATE = 0.1

/**
 * Effects of a known size add their mean to the difference, whichever faults they come from. So two of them cancel,
 * unless trials may have seen one and not the other. A fault without a formula may spare one variant, and never cancels.
 */
const mayCancel = (a: DoubtEffect, b: DoubtEffect): boolean =>
  a.atMost !== true &&
  b.atMost !== true &&
  a.cutOff === b.cutOff &&
  Math.abs(a.perTrial - b.perTrial) <= SAME_RATE * a.perTrial

/**
 * The effects on `a` minus those on `b`. Each effect on `a` is merged with the one on `b` that cancels most of it, if
 * any may. For example, effects of 5 on `a` and 3 on `b` at the same rate leave one effect of 2.
 */
function netEffects(a: readonly DoubtEffect[], b: readonly DoubtEffect[]): DoubtEffect[] {
  const unmatchedOfB = b.map(kind => ({ ...kind, effect: -kind.effect }))
  const netOfA = a.map(kind => {
    const remainder = ({ effect }: DoubtEffect): number => Math.abs(kind.effect + effect)
    const [closest] = unmatchedOfB.filter(other => mayCancel(kind, other)).sort((x, y) => remainder(x) - remainder(y))
    if (closest === undefined) return kind
    unmatchedOfB.splice(unmatchedOfB.indexOf(closest), 1)
    return {
      ...(Math.abs(kind.effect) >= Math.abs(closest.effect) ? kind : closest),
      effect: kind.effect + closest.effect,
    }
  })
  return [...netOfA, ...unmatchedOfB]
}

/** The number of trials in which a kind of outage is expected `enoughOutages` times, so that it is no longer rare. */
export const trialsToSee = ({ perTrial, cutOff }: DoubtEffect): number =>
  cutOff === true ? Number.MAX_SAFE_INTEGER : Math.ceil(enoughOutages / perTrial)

/** The fault that these trials lack and that widens an interval most, if it does so more than chance does. */
export function largestUnseen(all: readonly Evidence[]): DoubtEffect | null {
  const unseen = all.flatMap(evidence => {
    const difference = evidence.exact === null ? differenceBetween(evidence, ZERO) : null
    if (difference === null) return []
    return difference.kinds.filter(
      kind => trialsToSee(kind) > difference.trials && Math.abs(kind.effect) > halfWidth(difference, 0.95),
    )
  })
  return unseen.sort((a, b) => Math.abs(b.effect) - Math.abs(a.effect))[0] ?? null
}

/**
 * How far the trials let the true difference lie from its estimate.
 *
 * Trials with too little downtime also show too little variance. So, as in a score interval, the end on the skewed side
 * uses the variance that would hold if that end were the truth. At a distance r from the estimate, the variance is
 * larger by skew · r. With h for Student's half-width and z for the normal quantile, r solves
 *
 *   r² = h² + z² · skew · r,  so  r = shift + √(h² + shift²),  where shift = z² · skew / 2.
 *
 * The other end stays at h. Each kind of outage that is too rare for the trials moves one end
 * by its effect: the lower end if that is negative, and otherwise the upper end.
 */
export function reachesOfTrials(difference: PairedDifference, level: number): Reaches {
  const half = halfWidth(difference, level)
  const z = normalQuantile((1 + level) / 2)
  const rare = difference.kinds.filter(kind => trialsToSee(kind) > difference.trials)
  const [below, above] = [-1, 1].map(sign => {
    const shift = (z * z * Math.max(0, sign * difference.skew)) / 2
    const missed = sum(rare.map(({ effect }) => Math.max(0, sign * effect)))
    return { chance: shift + Math.sqrt(half * half + shift * shift), missed }
  })
  return { below, above }
}

/** The confidence interval of a difference, with the errors of its trials and samples, and its resolution. */
export function intervalOf(difference: PairedDifference, level: number): Estimate {
  const { value, trials, samples, resolution } = difference
  if (trials === 0) return { value, low: value, high: value, level, method: 'exact', basis: 'exact' }
  const ofTrials = reachesOfTrials(difference, level)
  const ofSamples = samples && reachesOfDifference(samples, level)
  const reachTo = (end: keyof Reaches): number => {
    const { chance, missed } = ofSamples ? joinReaches(ofTrials[end], ofSamples[end]) : ofTrials[end]
    return chance + resolution + missed
  }
  const method = difference.forced
    ? 'importance sampling'
    : `${difference.paired ? 'paired ' : ''}jackknife, ${trials} trials`
  const bounded = (end: number): number => Math.max(-INFINITE_LATENCY, Math.min(INFINITE_LATENCY, end))
  return {
    value,
    low: bounded(value - reachTo('below')),
    high: bounded(value + reachTo('above')),
    level,
    method,
  }
}

/** An exact 0. The difference to it is the metric itself, so one variant can use the code for two. */
const ZERO = new Evidence(() => null, 0, '')

/** The interval of the metric itself; null if too little was seen. */
export function estimateOf(evidence: Evidence, level: number): Estimate | null {
  const difference = differenceBetween(evidence, ZERO)
  if (difference === null) return null
  const ofRun = difference.forced ? evidence.forced?.interval : difference.trials > 0 ? evidence.interval : null
  const found = ofRun?.(level) ?? intervalOf(difference, level)
  return { ...found, low: Math.max(0, found.low) }
}
