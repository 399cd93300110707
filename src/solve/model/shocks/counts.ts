/** Distributions of a number of nodes, where all sets of one size are equally likely. The index is the number. */
import { binomialDistribution, exp, log, logGamma } from '../../../base/numerics/index.js'
import type { Victims } from '../../../scenario/index.js'

export type Counts = readonly number[]

/** Smaller probabilities are ignored. */
export const NEGLIGIBLE = 1e-40

export function binomialCounts(n: number, p: number): Counts {
  const distribution = binomialDistribution(n, p)
  return [...distribution.subarray(0, distribution.findLastIndex(chance => chance > NEGLIGIBLE) + 1)]
}

export function poisson(mean: number): Counts {
  const found = [exp(-mean)]
  for (let k = 1; mean > 0 && (k <= mean || found[k - 1] > NEGLIGIBLE); k++)
    found.push(exp(k * log(mean) - mean - logGamma(k + 1)))
  return found
}

/** The victims of one shock that are down, if each still is with probability `left`. */
export const victimsLeft = (hits: Victims, nodes: number, left = 1): Counts =>
  hits.kind === 'each' ? binomialCounts(nodes, hits.probability * left) : binomialCounts(hits.count, left)

/** The number among `nodes` − 1 nodes, from that among `nodes`. */
const withoutOne = (counts: Counts, nodes: number): Counts =>
  counts.slice(0, nodes).map((p, k) => (p * (nodes - k) + (counts[k + 1] ?? 0) * (k + 1)) / nodes)

/** Returns a function that gives the number among the nodes that remain beside `taken` given ones. */
export function amongRest(counts: Counts, nodes: number): (taken: number) => Counts {
  const rows = [counts]
  return taken => {
    for (let j = rows.length; j <= taken; j++) rows.push(withoutOne(rows[j - 1], nodes - j + 1))
    return rows[taken]
  }
}

/** Adds a multiple of `counts`, moved up by `offset`. */
export function addTo(sum: number[], counts: Counts, factor: number, offset = 0): number[] {
  while (sum.length < offset + counts.length) sum.push(0)
  for (let k = 0; k < counts.length; k++) sum[offset + k] += factor * counts[k]
  return sum
}

export const scaled = (counts: Counts, factor: number): number[] => counts.map(p => p * factor)
export const totalOf = (counts: Counts): number => counts.reduce((sum, p) => sum + p, 0)

export const trimmed = (counts: Counts): number[] =>
  counts.slice(0, Math.max(1, counts.findLastIndex(p => p > NEGLIGIBLE) + 1))

/** The distribution with these shares for one or more nodes, as far as they fit into 1. */
export function completed(counts: Counts): number[] {
  const some = totalOf(counts.slice(1))
  return [Math.max(0, 1 - some), ...scaled(trimmed(counts).slice(1), 1 / Math.max(1, some))]
}
