import type { Stream } from '../../../base/random/index.js'
import type { LoadReport } from '../contract.js'

/** The pool of answers to probes (Wydrowski et al., NSDI 2024, section 4). Plain data. */
export interface ProbePool {
  /** Oldest first, at most one for each server. */
  probes: PrequalProbe[]
  /** Requests in flight in the latest answers: in order of arrival, and in ascending order. */
  readonly recent: number[]
  readonly sorted: number[]
  /** Whether the worst or the oldest result is removed next. */
  worstNext: boolean
}

export interface PrequalProbe {
  readonly server: number
  /** As the server reported, plus one for each request that was sent by this result since. */
  inFlight: number
  /** µs. */
  readonly latency: number
  /** When the answer arrived, µs. */
  readonly at: number
  /** Remaining uses, possibly with a fraction; null: no limit. */
  left: number | null
}

/**
 * The number of latest answers from which the distribution of requests in flight is estimated. The paper does not give
 * a value.
 */
const window = 64

export const newPool = (): ProbePool => ({ probes: [], recent: [], sorted: [], worstNext: true })

/**
 * b_reuse = max(1, (1 + δ) / ((1 − m/n) r_probe − r_remove)) (section 4): the number of uses of a result, so that the
 * pool receives more results than it loses. If the divisor is not positive, as with 24 servers or fewer at the paper's
 * rates, no number of uses is enough: null, no limit.
 */
export function usesOf(
  delta: number,
  pool: number,
  servers: number,
  probesPerQuery: number,
  removedPerQuery: number,
): number | null {
  const gain = (1 - pool / servers) * probesPerQuery - removedPerQuery
  return gain > 0 ? Math.max(1, (1 + delta) / gain) : null
}

/**
 * Adds an answer. It replaces an older one of the same server. This follows from the formula, in which a share m/n of
 * the answers adds none. If the pool is full, the oldest result leaves it.
 */
export function recordProbe(
  pool: ProbePool,
  server: number,
  report: LoadReport,
  now: number,
  uses: number | null,
  most: number,
): void {
  const { inFlight, latency } = report
  pool.probes = pool.probes.filter(probe => probe.server !== server)
  pool.probes.push({ server, inFlight, latency, at: now, left: uses })
  if (pool.probes.length > most) pool.probes.shift()
  pool.recent.push(inFlight)
  pool.sorted.splice(placeIn(pool.sorted, inFlight), 0, inFlight)
  if (pool.recent.length <= window) return
  const [gone] = pool.recent.splice(0, 1)
  pool.sorted.splice(placeIn(pool.sorted, gone), 1)
}

/** The index of the first value that is not less. */
function placeIn(sorted: readonly number[], value: number): number {
  let low = 0
  let high = sorted.length
  while (low < high) {
    const middle = Math.floor((low + high) / 2)
    if (sorted[middle] < value) low = middle + 1
    else high = middle
  }
  return low
}

/** A server with more requests in flight than this is hot: the quantile of the latest answers. */
export function hotAbove({ sorted }: ProbePool, quantile: number): number {
  return sorted.length === 0 ? 0 : sorted[Math.floor(quantile * (sorted.length - 1))]
}

/**
 * The hot-cold lexicographic rule: the lowest latency among cold servers; if all are hot, the fewest requests in
 * flight.
 */
export function bestOf(probes: readonly PrequalProbe[], limit: number): PrequalProbe {
  return probes.reduce((best, probe) => (rank(probe, best, limit) < 0 ? probe : best))
}

/** Below 0 if `a` is the better result. */
function rank(a: PrequalProbe, b: PrequalProbe, limit: number): number {
  const hot = a.inFlight > limit
  const heat = Number(hot) - Number(b.inFlight > limit)
  if (heat !== 0) return heat
  return hot ? a.inFlight - b.inFlight : a.latency - b.latency
}

/**
 * Accounts for a request that is sent by a probe result. Its server has one more request in flight, and the result one
 * use less. A fraction of a use counts as one use with that probability, which keeps the mean (section 4: randomly
 * rounded).
 */
export function use(pool: ProbePool, probe: PrequalProbe, stream: Stream): void {
  probe.inFlight++
  if (probe.left === null) return
  probe.left--
  if (probe.left > 0 && probe.left < 1) probe.left = stream.unit() < probe.left ? 1 : 0
  if (probe.left <= 0) drop(pool, probe)
}

/**
 * Removes the worst and the oldest result in turn. Good results are used up, so without this the pool would keep only
 * results that are never chosen. The worst result is the last by the rule of choice (section 4).
 */
export function removeOne(pool: ProbePool, limit: number): void {
  if (pool.probes.length === 0) return
  const worst = (a: PrequalProbe, b: PrequalProbe) => (rank(b, a, limit) > 0 ? b : a)
  drop(pool, pool.worstNext ? pool.probes.reduce(worst) : pool.probes[0])
  pool.worstNext = !pool.worstNext
}

function drop(pool: ProbePool, gone: PrequalProbe): void {
  pool.probes = pool.probes.filter(probe => probe !== gone)
}
