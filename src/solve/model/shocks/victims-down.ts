/** How many victims of a source of shocks are down at once, in the long run. */
import {
  type Distribution,
  equilibriumSurvival,
  mean,
  survival,
  survivalQuantile,
} from '../../../base/distributions/index.js'
import { exp, tailsOf } from '../../../base/numerics/index.js'
import type { Victims } from '../../../scenario/index.js'
import {
  addTo,
  amongRest,
  binomialCounts,
  type Counts,
  completed,
  NEGLIGIBLE,
  poisson,
  scaled,
  totalOf,
  trimmed,
  victimsLeft,
} from './counts.js'

/** Rates and times are in the unit of `duration`. */
export interface ShockProcess {
  readonly hits: Victims
  readonly nodes: number
  readonly duration: Distribution
  readonly rate: number
  /** The time from one shock to the next, with the factor that converts it; null for a Poisson process. */
  readonly gap: { readonly law: Distribution; readonly factor: number } | null
}

export interface VictimsDown {
  /** The share of time with each number of victims down. */
  readonly shares: Counts
  /** A distribution that the true one is not below. */
  readonly least: Counts
  /** The truth is not above `shares`, except for this share of time. */
  readonly unknown: number
  /** For each number, the rate at which it is reached or passed from below. */
  readonly rates: Counts
}

/** The limit of the work, in multiplications. */
const MOST_WORK = 1e8

/** About how many overlapping shocks a sum needs if their mean number is this. It serves only to estimate the work. */
export const countShocksToAdd = (mean: number): number => 15 + 2 * mean

/** Null beyond the limit of the work, and if the duration has no mean. */
export function victimsDown(process: ShockProcess): VictimsDown | null {
  const { hits, nodes, duration, rate, gap } = process
  const struck = victimsLeft(hits, nodes)
  const shocks = countShocksToAdd(rate * mean(duration))
  if (!(shocks * Math.min(nodes, shocks * struck.length) * struck.length <= MOST_WORK)) return null
  const fresh = amongRest(struck, nodes)
  const exactly = (shares: Counts): VictimsDown => ({ shares, least: shares, unknown: 0, rates: ratesOf(shares) })
  const ratesOf = (shares: Counts): Counts => {
    const rates = [0]
    for (const [j, share] of shares.entries()) addTo(rates, tailsOf(fresh(j)).slice(1), rate * share, j + 1)
    return rates
  }
  if (gap === null && duration.kind === 'exponential') return exactly(byChain(rate * duration.mean, nodes, fresh))
  const ages = agesOf(process)
  if (gap === null && hits.kind === 'count' && hits.count === 1) {
    // Each node has a Poisson process of its own, and is down while its last hit lasts.
    const own = rate / nodes
    return exactly(
      binomialCounts(nodes, totalOf(ages.map(({ age, length, left }) => own * length * exp(-own * age) * left))),
    )
  }
  const over = (weightOf: (age: number) => number): number[] =>
    ages.reduce<number[]>(
      (sum, { age, length, left }) => addTo(sum, victimsLeft(hits, nodes, left), rate * length * weightOf(age)),
      [0],
    )
  const alone = over(() => 1)
  const together = unionOf(alone, nodes)
  if (gap === null && duration.kind === 'constant') return exactly(together)
  const isLatest = (age: number): number => (gap === null ? exp(-rate * age) : survival(gap.law, age / gap.factor))
  const least = completed(over(isLatest))
  if (gap === null) return { ...exactly(together), least }
  // The estimate has as much of the overlaps of a Poisson process as these gaps allow.
  const unknown = totalOf(over(age => 1 - isLatest(age)).slice(1))
  const part = unknown && Math.min(1, unknown / totalOf(over(age => 1 - exp(-rate * age)).slice(1)))
  const shares = trimmed(addTo(scaled(completed(alone), 1 - part), together, part))
  // A shock finds victims of earlier ones only as often as they overlap.
  return { shares, least, unknown, rates: ratesOf(trimmed(addTo([1 - part], together, part))) }
}

/**
 * The Markov chain for exponential durations. Victims return one at a time, so each number is left downwards as often
 * as shocks reach or pass it.
 *
 * @param load shocks in one mean duration
 */
function byChain(load: number, nodes: number, fresh: (down: number) => Counts): Counts {
  let shares = [1]
  let reached = [0]
  for (let k = 1; k <= nodes; k++) {
    addTo(reached, tailsOf(fresh(k - 1)).slice(1), load * shares[k - 1], k)
    shares.push((reached[k] ?? 0) / k)
    if (shares[k] > 1) [shares, reached] = [scaled(shares, 1 / shares[k]), scaled(reached, 1 / shares[k])]
    if (shares[k] < NEGLIGIBLE) break
  }
  return trimmed(scaled(shares, 1 / totalOf(shares)))
}

/**
 * The nodes of a Poisson number of shocks together. It is exact if a node stays down until all its hits are over, and
 * so for a constant duration. Otherwise it is an upper bound.
 *
 * @param alone the mean number of shocks that have each number of victims left
 */
export function unionOf(alone: Counts, nodes: number): Counts {
  const lasting = totalOf(alone.slice(1))
  if (lasting === 0) return [1]
  const fresh = amongRest(trimmed([0, ...scaled(alone.slice(1), 1 / lasting)]), nodes)
  const sum: number[] = []
  let down: Counts = [1]
  for (const weight of poisson(lasting)) {
    addTo(sum, down, weight)
    down = trimmed(down.reduce<number[]>((next, p, j) => (p > NEGLIGIBLE ? addTo(next, fresh(j), p, j) : next), []))
  }
  return trimmed(sum)
}

/** Points and weights of Gauss–Legendre quadrature from −1 to 1. */
export const QUADRATURE = [
  [0, 0.5688888888888889],
  [0.5384693101056831, 0.47862867049936647],
  [-0.5384693101056831, 0.47862867049936647],
  [0.906179845938664, 0.23692688505618908],
  [-0.906179845938664, 0.23692688505618908],
] as const

/** Values of a survival function between which it is smooth enough. They are closer towards both ends. */
export const LEVELS = ((): number[] => {
  const levels = Array.from({ length: 31 }, (_, i) => (i + 1) / 32)
  for (let small = 1 / 64; small > 1e-13; small /= 2) levels.push(small, ...(small > 1e-6 ? [1 - small] : []))
  return [...levels, 1 - 1e-15]
})()

/** A point of a quadrature over the age of a shock. `left` is the probability that a victim is still down. */
interface Age {
  readonly age: number
  readonly length: number
  readonly left: number
}

function agesOf({ duration, gap }: ShockProcess): Age[] {
  const own = LEVELS.map(level => survivalQuantile(duration, level))
  const last = Math.max(...own)
  const gaps = gap === null ? [] : LEVELS.map(level => gap.factor * survivalQuantile(gap.law, level))
  const edges = [...new Set([0, ...own, ...gaps.filter(age => age < last)])].sort((a, b) => a - b)
  const ages = edges.slice(1).flatMap((to, i) => {
    const half = (to - edges[i]) / 2
    return QUADRATURE.map(([at, weight]): Age => {
      const age = to - half + at * half
      return { age, length: weight * half, left: survival(duration, age) }
    })
  })
  // A heavy tail has a part of its mean beyond all edges.
  const left = survival(duration, last)
  return left > 0
    ? [...ages, { age: last, length: (mean(duration) * equilibriumSurvival(duration, last)) / left, left }]
    : ages
}
