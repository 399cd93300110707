/**
 * Decides how often to simulate each class of changes, by Neyman allocation with unequal costs (Neyman 1934; Cochran,
 * Sampling Techniques, 1977, section 5.5).
 *
 * A class has N changes in all trials and n simulations. One simulation costs c requests, and its excess failures have
 * the standard deviation σ. The estimate of all excess failures then has the variance Σ (N σ)² / n. The cheapest way to
 * bring that down to a target V is n = (N σ / √c) Σ (N σ √c) / V, with the sum over all classes.
 */
import { sum } from '../../../base/numerics/index.js'
import type { TransientClass } from './classes.js'
import type { ServiceTraffic } from './measures-of-traffic.js'
import type { SettledBehaviour, TransientOutcome, TransientTask } from './transient.js'

/** A class of changes with its simulations. */
export class SampledClass {
  readonly of: TransientClass
  readonly traffic: ServiceTraffic
  readonly outcomes: TransientOutcome[] = []

  constructor(of: TransientClass, traffic: ServiceTraffic) {
    this.of = of
    this.traffic = traffic
  }

  /** The last configuration of the change. */
  get last(): string {
    return this.of.configurations[this.of.configurations.length - 1]
  }

  /** The tasks that raise the number of simulations to `n`: the occurrences in random order, then all of them again. */
  upTo(n: number): TransientTask[] {
    const { kept, key, service } = this.of
    return Array.from({ length: Math.max(0, n - this.outcomes.length) }, (_, more): TransientTask => {
      const i = this.outcomes.length + more
      // Each occurrence keeps its own members, so the mean of a class does not rest on their symmetry.
      const { trial, start, configurations, offsets, owned, length } = kept[i % kept.length]
      const replicate = Math.floor(i / kept.length) + 1
      const usual = this.#usual()
      const name = [key, trial, start, replicate]
      return { kind: 'transient', service, configurations, offsets, start, owned, length, usual, name }
    })
  }

  #usual(): SettledBehaviour[] {
    const { traffic } = this
    return [...traffic.bands.keys()].flatMap(band => {
      const measure = traffic.measureOf(this.last, band)
      if (measure === undefined || measure.unsettled !== '') return []
      const parts = measure.parts.map(({ share, dispersion, open, openDeviation }) => {
        return { share, dispersion, open, openDeviation }
      })
      return [{ band, parts }]
    })
  }

  /**
   * For each simulation, the failures beyond those that the last configuration would have had in the simulated settled
   * time.
   */
  excess(part: number): number[] {
    return this.outcomes.map(({ parts, settled }) => {
      const usual = sum(
        settled.map(({ band, time }) => {
          const measure = this.traffic.measureOf(this.last, band)
          return measure === undefined ? 0 : (measure.parts[part].share * measure.rates[part] * time) / SECOND
        }),
      )
      return parts[part].failed - usual
    })
  }

  /**
   * The mean and the sample variance of the excess failures of one simulation. A few simulations can agree by chance,
   * so the variance is at least (failures + 1) / n: that of a Poisson count, had the n simulations seen one more
   * failure. A single simulation x has no sample variance. It gets x², which errs upwards: E x² = Var x + (E x)².
   */
  moments(part: number): { readonly mean: number; readonly variance: number } {
    const values = this.excess(part)
    const n = values.length
    const mean = sum(values) / n
    const squares = sum(values.map(value => (value - mean) * (value - mean)))
    const failures = sum(this.outcomes.map(({ parts }) => parts[part].failed))
    return { mean, variance: Math.max(n > 1 ? squares / (n - 1) : mean * mean, (failures + 1) / n) }
  }

  /** Mean number of requests in a simulation. */
  get cost(): number {
    return Math.max(1, sum(this.outcomes.map(({ simulated }) => simulated)) / this.outcomes.length)
  }
}

const SECOND = 1e6

/** This share of the failures is a fifth of the usual precision. */
const NEGLIGIBLE_FAILURES = 0.01
/** Classes with more of the changes are always repeated, because only some simulations may show a lasting overload. */
const RARE_CHANGES = 0.05
/** Student's t falls from 4.3 with three simulations to 2.4 with eight, and only slowly after that. */
const MOST_PILOTS = 8
/** Further pilots divide about this many requests, which take under a second, among the classes of a service. */
const PILOT_REQUESTS = 100_000

/**
 * The number of pilot simulations, which give the first estimate of σ, for the classes of one service that have one
 * each. A variance needs at least two. A rare class gets no more if it would be negligible even if all its requests
 * failed. Judging it by its own failures would keep the results that are low by chance, and so bias the estimate.
 */
export function pilots(
  classes: readonly SampledClass[],
  targets: readonly PrecisionTarget[],
): Map<SampledClass, number> {
  const changes = sum(classes.map(c => c.of.count))
  const wanted = new Map<SampledClass, number>()
  for (const c of classes) {
    const { count, starts } = c.of
    const [{ parts }] = c.outcomes
    const isNegligible = targets.every(
      ({ part, failed }) => count * parts[part].requests <= NEGLIGIBLE_FAILURES * failed,
    )
    // With `starts`, months or minutes are counted, and their bootstrap needs two simulations.
    if (isNegligible && count < RARE_CHANGES * changes && starts.length === 0) continue
    const share = Math.max(count / changes, 1 / classes.length)
    const further = Math.floor((share * PILOT_REQUESTS) / c.cost)
    wanted.set(c, Math.min((count >= 3 ? 3 : 2) + further, MOST_PILOTS))
  }
  return wanted
}

/**
 * The maximum number of simulations of a class. It is low for a rare change, because the variance between trials then
 * dominates that of the simulations.
 */
const mostOf = ({ count }: TransientClass): number => Math.min(512, 8 + 4 * count)

/** The target V for one workload. `part` is its index among the workloads that call the service. */
export interface PrecisionTarget {
  readonly part: number
  readonly variance: number
  /** The estimated failures of all trials. */
  readonly failed: number
}

/** Whether Σ (N σ)² / n is at most V. */
export const meetsTarget = (classes: readonly SampledClass[], { part, variance }: PrecisionTarget): boolean =>
  sum(classes.map(c => (c.of.count * c.of.count * c.moments(part).variance) / c.outcomes.length)) <= variance

/**
 * The new number of simulations for each class that needs more. A number at most doubles in one call, because a few
 * simulations say little about σ. Empty if all targets are met, or if the classes that need more are at their maximum.
 */
export function allocate(
  classes: readonly SampledClass[],
  targets: readonly PrecisionTarget[],
): Map<SampledClass, number> {
  const wanted = new Map<SampledClass, number>()
  for (const { part, variance: target } of targets.filter(one => !meetsTarget(classes, one))) {
    const weightedDeviations = classes.map(c => c.of.count * Math.sqrt(c.moments(part).variance))
    const costRoots = classes.map(c => Math.sqrt(c.cost))
    const scale = sum(weightedDeviations.map((deviation, i) => deviation * costRoots[i])) / target
    for (const [i, c] of classes.entries()) {
      const ideal = Math.ceil((weightedDeviations[i] / costRoots[i]) * scale)
      const n = Math.min(ideal, 2 * c.outcomes.length, mostOf(c.of))
      if (n > Math.max(c.outcomes.length, wanted.get(c) ?? 0)) wanted.set(c, n)
    }
  }
  return wanted
}
