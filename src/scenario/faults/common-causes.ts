/** What follows from the keys `probability` and `hits` of a fault. */
import {
  type Distribution,
  equilibriumQuantile,
  exponential,
  mean,
  mixture,
  shifted,
} from '../../base/distributions/index.js'
import type { Fault, Victims } from './faults.js'

/** Whether chance decides that a fault happens when it is due, or which nodes it strikes. */
export const isUncertain = ({ probability, hits }: Pick<Fault, 'probability' | 'hits'>): boolean =>
  probability !== undefined || hits !== undefined

export const hasUncertainFaults = ({ faults }: { readonly faults: readonly Fault[] }): boolean =>
  faults.some(isUncertain)

/**
 * The time to the next occurrence that happens, if `law` is the time to the next of all. It is exact for an exponential
 * distribution. Any other keeps its exact mean and its first occurrence, and the later ones are smoothed.
 */
export function thinned(distribution: Distribution, probability = 1): Distribution {
  const between = mean(distribution)
  if (probability === 1 || !Number.isFinite(between / probability)) return distribution
  if (distribution.kind === 'exponential') return exponential(between / probability)
  const later = shifted(exponential(between / probability - between / 2), 1.5 * between)
  return mixture([
    { weight: probability, law: distribution },
    { weight: 1 - probability, law: later },
  ])
}

/** The share of a victim's downtime that is older than `memoryOf`. */
const FORGOTTEN = 1e-4

/** The age beyond which a shock is taken to have no victims left, for the steps of their repair. */
export const memoryOf = (steps: readonly Distribution[]): number =>
  steps.reduce(
    (sum, distribution) => sum + (mean(distribution) > 0 ? equilibriumQuantile(distribution, 1 - FORGOTTEN) : 0),
    0,
  )

/** The probability that a shock strikes a given one of its nodes. */
export const shareHit = (hits: Victims, nodes: number): number =>
  hits.kind === 'each' ? hits.probability : hits.count / nodes
