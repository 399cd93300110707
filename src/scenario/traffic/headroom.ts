/** A request that already waits, as after a pause or at a busy member, fails by a stall that is shorter than its timeout. */
import { countUpTo, emptyHistogram, type Histogram, mergeHistogram } from '../../base/statistics/index.js'
import type { Scenario } from '../scenario.js'

/** The measured latencies of a service, and the share of them that belongs to the state in question. */
export interface Latencies {
  readonly histogram: Histogram
  readonly share: number
}

/** @param simulations each has the latencies of all workloads */
export function latenciesAt(
  { workloads }: Scenario,
  s: number,
  simulations: readonly (readonly { readonly latency: Histogram }[])[],
): Histogram {
  const all = emptyHistogram()
  for (const [w, { service }] of workloads.entries())
    if (service === s) for (const parts of simulations) mergeHistogram(all, parts[w].latency)
  return all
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
