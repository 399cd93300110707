import { binomialTail } from '../../../base/numerics/index.js'

/** The availability of k of n replicas with a common cause. */
export interface Replicas {
  readonly n: number
  /** Number of replicas that are needed. */
  readonly k: number
  readonly unavailability: number
}

/** How many of n replicas are needed. */
export type Needed = number | 'majority'

/**
 * The unavailability of k of n replicas by the beta-factor model (Fleming 1975; NUREG/CR-4780, section 3.1). A share β
 * of a replica's unavailability u is common to all replicas, which are then down together. The rest r is independent,
 * so 1 − u = (1 − βu)(1 − r). The result is βu + (1 − βu) P(n − k + 1 or more of n are down at r). Books use r = (1 −
 * β)u, which differs by βu².
 *
 * @throws RangeError for an invalid share or number
 */
export function replicasUnavailability(unavailability: number, beta: number, k: number, n: number): number {
  for (const share of [unavailability, beta]) {
    if (!(share >= 0 && share <= 1)) throw new RangeError(`a share must be between 0 and 1, not ${share}`)
  }
  if (!(Number.isInteger(k) && Number.isInteger(n) && k >= 1 && k <= n))
    throw new RangeError(`${k} of ${n} replicas is impossible`)
  const common = beta * unavailability
  const own = common === 1 ? 1 : ((1 - beta) * unavailability) / (1 - common)
  return common + (1 - common) * binomialTail(n, n - k + 1, own)
}

/** Useful numbers of replicas in ascending order. For a majority these are only odd numbers. */
export function replicaSeries(unavailability: number, beta: number, needed: Needed, rows: number): Replicas[] {
  return Array.from({ length: rows }, (_, i) => {
    const n = needed === 'majority' ? 2 * i + 1 : needed + i
    const k = needed === 'majority' ? i + 1 : needed
    return { n, k, unavailability: replicasUnavailability(unavailability, beta, k, n) }
  })
}

/** Maximum number of replicas to consider. */
export const MOST_REPLICAS = 1000

/**
 * The smallest number of replicas with an unavailability of at most `target`. Null if no number is enough. Then the
 * common cause alone exceeds the target, or a majority of parts that are mostly down gets worse with each of them.
 */
export function replicasFor(unavailability: number, beta: number, needed: Needed, target: number): Replicas | null {
  for (const row of replicaSeries(unavailability, beta, needed, MOST_REPLICAS)) {
    if (row.unavailability <= target) return row
  }
  return null
}
