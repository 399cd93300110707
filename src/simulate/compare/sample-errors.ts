/**
 * What a sample of requests adds to the error of a metric. All trials of a variant share it, so their spread lacks it.
 *
 * Each end of an interval has two parts. Chance is independent between two variants and their trials, so those parts add
 * as squares (the method of variance estimates recovery; Zou and Donner, Statistics in Medicine 27, 2008). What a sample
 * may have missed or has only assumed is a bound, and is added as it is, to the end that it concerns.
 */
import { sum } from '../../base/numerics/index.js'
import { countsFailed, type Estimate, isAbout } from '../../results/index.js'
import type { Measure } from '../../scenario/index.js'
import {
  type ErrorSources,
  failuresBeyondShared,
  measured,
  type Narrowing,
  requestDigest,
  type StratumScales,
  type StudyTrials,
  scaleShared,
} from '../study/index.js'
import { failuresOf, latencyOf } from './measures.js'

export interface Reach {
  readonly chance: number
  readonly missed: number
}

/** How far the truth may lie below and above an estimate. */
export interface Reaches {
  readonly below: Reach
  readonly above: Reach
}

const NONE: Reach = { chance: 0, missed: 0 }
export const NO_REACHES: Reaches = { below: NONE, above: NONE }

type Ends = Pick<Estimate, 'value' | 'low' | 'high'>

function reachesOf(intervalBy: (sources: ErrorSources) => Ends | null): Reaches {
  const byChance = intervalBy('draws')
  const whole = intervalBy('sample')
  if (byChance === null || whole === null) return NO_REACHES
  const split = (all: number, ofChance: number): Reach => {
    const chance = Math.max(0, Math.min(all, ofChance))
    return { chance, missed: Math.max(0, all - chance) }
  }
  return {
    below: split(whole.value - whole.low, byChance.value - byChance.low),
    above: split(whole.high - whole.value, byChance.high - byChance.value),
  }
}

/** A mean is the integral of the quantile function. The midpoint rule approximates it by these 20 quantiles. */
const QUANTILES = Array.from({ length: 20 }, (_, i) => (i + 0.5) / 20)

/** One metric of one variant, as its sample gives it. */
export class SampledMetric {
  readonly #study: StudyTrials
  readonly #measure: Measure
  readonly #workload: number
  /** Present if the strata that it shares with another variant are left out. */
  readonly #scales: StratumScales | undefined
  readonly #reaches = new Map<number, Reaches>()
  readonly #beside = new Map<SampledMetric, SampledMetric | null>()

  constructor(study: StudyTrials, measure: Measure, scales?: StratumScales) {
    this.#study = study
    this.#measure = measure
    this.#workload = study.plan.scenario.workloads.findIndex(({ id }) => id === measure.subject)
    this.#scales = scales
  }

  /** The failures that another variant does not share; null if nothing is known to cancel. */
  beside(other: SampledMetric): SampledMetric | null {
    if (!this.#beside.has(other)) {
      const own = this.#study
      const twin = other.#study
      const mayShare =
        this.#measure.metric === 'request-availability' &&
        own.trials.length === twin.trials.length &&
        requestDigest(own.plan.scenario) === requestDigest(twin.plan.scenario)
      const scales = mayShare ? scaleShared(own.sample!.strata, twin.sample!.strata) : null
      this.#beside.set(other, scales && new SampledMetric(own, this.#measure, scales))
    }
    return this.#beside.get(other)!
  }

  get value(): number {
    return this.#interval(0.95, 'draws')?.value ?? 0
  }

  reachesAt(level: number): Reaches {
    if (!this.#reaches.has(level)) {
      this.#reaches.set(
        level,
        reachesOf(sources => this.#interval(level, sources)),
      )
    }
    return this.#reaches.get(level)!
  }

  /** What further draws must do, so that these shares of the two parts of its error are left. */
  narrowing({ chance, missed }: Reach): Narrowing[] {
    const workload = this.#workload
    if (workload < 0) return []
    const slowerThan = isAbout(this.#measure.metric, 'latency') ? [Math.floor(this.value)] : []
    const groups = [{ workload }, ...slowerThan.map(time => ({ workload, slowerThan: time }))]
    return groups.map(group => ({ group, scales: this.#scales, chance, missed }))
  }

  #interval(level: number, errorOf: ErrorSources): Ends | null {
    const measure = this.#measure
    if (measure.metric === 'request-availability')
      return failuresBeyondShared(this.#study.sample!, this.#workload, this.#scales, level, errorOf)
    const seen = (one: Measure): Ends | null => measured({ ...this.#study, seenOnly: true, errorOf }, { ...one, level })
    if (countsFailed(measure.metric)) return amongAll(measure, seen)
    if (!isAbout(measure.metric, 'latency')) return seen(measure)
    const all = QUANTILES.map(quantile => seen(latencyOf(measure.subject, quantile)))
    const meanOf = (end: keyof Ends): number => sum(all.map(one => one?.[end] ?? 0)) / all.length
    return { value: meanOf('value'), low: meanOf('low'), high: meanOf('high') }
  }
}

/**
 * The interval of a quantile of all requests, from intervals of the answered ones. If a share f of the requests fails,
 * the quantile p of all is the quantile p / (1 - f) of the answers. For example, with 0.5% failed, p99 is about p99.5
 * of the answers. The ends of the interval use the ends of the interval of f.
 */
function amongAll(latency: Measure, seen: (measure: Measure) => Ends | null): Ends | null {
  const failed = seen(failuresOf(latency.subject))
  if (failed === null) return null
  const [low, value, high] = [failed.low, failed.value, failed.high].map(share => {
    const quantile = latency.quantile / (1 - share)
    return quantile < 1 || latency.quantile === 1 ? seen({ ...latency, quantile: Math.min(1, quantile) }) : null
  })
  // Where the quantile reaches the failed requests, the interval has no upper end anyway.
  return value === null ? low : { ...value, low: (low ?? value).low, high: (high ?? value).high }
}

export const joinReaches = (x: Reach, y: Reach): Reach => ({
  chance: Math.sqrt(x.chance * x.chance + y.chance * y.chance),
  missed: x.missed + y.missed,
})

/** The samples of the two sides of a difference. A side without one has null. */
export type SamplePair = readonly [first: SampledMetric | null, second: SampledMetric | null]

/** The second side is subtracted, so what may raise it lowers the difference. */
export function reachesOfDifference(pair: SamplePair, level: number): Reaches {
  const [a, b] = pair.map(side => side?.reachesAt(level) ?? NO_REACHES)
  return { below: joinReaches(a.below, b.above), above: joinReaches(a.above, b.below) }
}
