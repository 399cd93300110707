/** A request that already waits, as after a pause or at a busy member, fails by a stall that is shorter than its timeout. */
import { pow } from '../../base/numerics/index.js'
import {
  countUpTo,
  emptyHistogram,
  type Histogram,
  histogramQuantile,
  mergeHistogram,
} from '../../base/statistics/index.js'
import type { Scenario } from '../scenario.js'

/** Simulations can be trusted to have met an event of which they expect so many. */
export const SEEN = 10

/** They lack an event of which they expect so many with a chance of e⁻⁴, which is 2%. */
export const MOST_MISSED = 4

/** The measured latencies of a service, and the share of them that belongs to the state in question. */
export interface Latencies {
  readonly histogram: Histogram
  readonly share: number
  /** How often requests may time out in as many simulations, beyond what these have shown. */
  readonly missedTimeouts: number
}

/** What one simulation has counted of a workload. */
interface Answers {
  readonly latency: Histogram
  readonly errors: readonly { readonly kind: string }[]
}

/** The highest of many latencies varies by about a tenth between runs. */
const MARGIN_ON_HIGHEST = 1.25

/**
 * The tail of a queue's waits is exponential, whatever makes it grow. If one of n latencies exceeds the median by x, then
 * n^(1 − t / x) of them exceed it by t. An answer after the timeout came from a retry, and is left out.
 */
function extrapolatedTimeouts(histogram: Histogram, timeout: number): number {
  const count = countUpTo(histogram, Math.floor(Math.min(timeout, histogram.max)))
  if (count === 0) return 0
  const [median, highest] = [count / 2, count - 0.5].map(rank => histogramQuantile(histogram, rank / histogram.count))
  return highest > median ? pow(count, 1 - (timeout - median) / (MARGIN_ON_HIGHEST * (highest - median))) : 0
}

/** Timeouts that come from a queue have answers just before them. Those of a lost message or a dead member have none. */
function queueReaches(timeout: number, { latency, errors }: Answers): boolean {
  const timesOut = latency.max >= timeout || errors.some(({ kind }) => kind === 'timeout' || kind === 'expired')
  return timesOut && countUpTo(latency, Math.floor(timeout)) > countUpTo(latency, Math.floor((7 / 8) * timeout))
}

/** @param simulations each has the answers of all workloads */
export function latenciesAt(
  { workloads }: Scenario,
  s: number,
  simulations: readonly (readonly Answers[])[],
): Latencies {
  const histogram = emptyHistogram()
  let missed = 0
  for (const [w, workload] of workloads.entries()) {
    if (workload.service !== s) continue
    const own = emptyHistogram()
    for (const parts of simulations) mergeHistogram(own, parts[w].latency)
    mergeHistogram(histogram, own)
    const timeout = Math.min(workload.timeout, workload.deadline ?? Infinity)
    for (const time of new Set([timeout, workload.hedge ?? timeout])) {
      const reaching = simulations.filter(parts => queueReaches(time, parts[w])).length
      if (reaching < Math.min(SEEN, simulations.length)) missed += extrapolatedTimeouts(own, time)
    }
  }
  return { histogram, share: 1, missedTimeouts: Math.min(MOST_MISSED, missed) }
}

/** So many of the requests have used up to `used` of their time. */
export interface UsedTime {
  readonly used: number
  readonly share: number
}

/** Latencies are rounded up to these parts of the limit, from the highest. */
const STEPS = [1, 7 / 8, 3 / 4, 5 / 8, 1 / 2, 3 / 8, 1 / 4, 1 / 8, 1 / 16, 1 / 64, 1 / 256]

/**
 * It is not known in which state the highest latencies occur, so each state gets them.
 *
 * @param limit the delay from which a request fails
 * @param timeout an answer that took longer came from a retry, which had a timeout of its own
 */
export function usedTimes({ histogram, share }: Latencies, limit: number, timeout: number): UsedTime[] {
  const all = countUpTo(histogram, Math.floor(Math.min(timeout, histogram.max)))
  if (all === 0 || limit === Infinity) return [{ used: 0, share: 1 }]
  const shareAbove = (time: number): number => Math.min(1, (1 - countUpTo(histogram, Math.floor(time)) / all) / share)
  const above = [0, ...STEPS.slice(1).map(step => shareAbove(step * limit)), 1]
  return STEPS.map((step, i) => ({
    used: Math.min(step * limit, histogram.max),
    share: above[i + 1] - above[i],
  })).filter(one => one.share > 0)
}
