/** A request that already waits, as after a pause or at a busy member, fails by a stall that is shorter than its timeout. */
import { sum } from '../../base/numerics/index.js'
import { countUpTo, emptyHistogram, type Histogram, mergeHistogram } from '../../base/statistics/index.js'
import type { Scenario, Workload } from '../scenario.js'

/** What one simulation has counted of a workload. */
export interface Answers {
  readonly latency: Histogram
  readonly errors: readonly { readonly kind: string; readonly count: number }[]
}

export interface MeasuredWorkload {
  readonly workload: Workload
  readonly simulations: readonly Answers[]
  readonly histogram: Histogram
}

/** The measured latencies of a service, and the share of them that belongs to the state in question. */
export interface Latencies {
  readonly histogram: Histogram
  readonly workloads: readonly MeasuredWorkload[]
  readonly share: number
  /** The attempts that failed at its members, also those that a retry made good; infinite if they were not counted. */
  readonly failedAttempts: number
  /** The same for those that found a queue full. */
  readonly overflows: number
}

/** What one simulation has counted of a service. */
interface Attempts {
  readonly attempts?: { readonly members: readonly { readonly failed: number }[] } | null
  readonly overflows?: number
}

function merged(histograms: readonly Histogram[]): Histogram {
  const all = emptyHistogram()
  for (const one of histograms) mergeHistogram(all, one)
  return all
}

/**
 * The latencies of each service, which are added up when they are first needed.
 *
 * @param all for each simulation, the answers of all workloads
 * @param pools for each simulation, the attempts at all services
 */
export function latenciesIn(
  scenario: Scenario,
  all: readonly (readonly Answers[])[],
  pools?: readonly (readonly Attempts[])[],
): (s: number) => Latencies {
  const known: Latencies[] = []
  const measure = (s: number): Latencies => {
    const workloads = scenario.workloads.flatMap((workload, w) => {
      if (workload.service !== s) return []
      const simulations = all.map(parts => parts[w])
      return { workload, simulations, histogram: merged(simulations.map(({ latency }) => latency)) }
    })
    const failures = pools?.map(one => sum(one[s].attempts?.members.map(({ failed }) => failed) ?? [Infinity]))
    const failedAttempts = sum(failures ?? [Infinity])
    const overflows = sum(pools?.map(one => one[s].overflows ?? 0) ?? [Infinity])
    return {
      histogram: merged(workloads.map(({ histogram }) => histogram)),
      workloads,
      share: 1,
      failedAttempts,
      overflows,
    }
  }
  return s => (known[s] ??= measure(s))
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
