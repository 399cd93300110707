/**
 * The confidence interval of a quantile of the latency. The p-quantile is at most x exactly if at most the share 1 − p of
 * the answers is slower than x. That share has an interval like the failed share, with the same bounds for what the
 * sample has not met. So the quantile lies among the x whose interval contains 1 − p (inversion of a test).
 */
import type { Estimate } from '../../../results/index.js'
import { longestRequest } from '../../../scenario/index.js'
import { type ErrorSources, errorInSample, intervalOfFailures } from './estimate.js'
import type { TrafficSample } from './strata.js'

/** The relative width of a bucket of a histogram. The counts are the same within it. */
const RESOLUTION = 1 / 128

/** @param seen the p-quantile of the trials, with the level of its interval */
export function sampledLatency(
  seen: Estimate,
  sample: TrafficSample,
  w: number,
  p: number,
  sources: ErrorSources = 'both',
): Estimate {
  const { value, level } = seen
  const slowerThan = (x: number): Pick<Estimate, 'low' | 'high'> => {
    const error = errorInSample(sample, { workload: w, slowerThan: x })
    return intervalOfFailures(sample.strata, error, error.requests, level, sources)
  }
  const { workloads, horizon } = sample.strata.plan.scenario
  const longest = Math.max(value, longestRequest(workloads[w]))
  const limit = Math.max(value, Math.min(longest, horizon))
  const high = findNearest(value, limit, x => slowerThan(x).high <= 1 - p)
  return {
    value,
    low: findNearest(value, 0, x => slowerThan(x).low > 1 - p),
    high: high < limit ? Math.min(longest, Math.ceil((1 + RESOLUTION) * high)) : longest,
    level,
    method: `sampled, ${sample.simulated} requests simulated: the times for which the interval of the share of slower answers contains that of the quantile`,
  }
}

/** By bisection, the whole number nearest to `from` that is an end of the interval; `limit` if there is none before it. */
function findNearest(from: number, limit: number, isEnd: (x: number) => boolean): number {
  if (isEnd(from)) return from
  let inside = from
  let end = limit
  while (Math.abs(end - inside) > Math.max(1, (RESOLUTION / 2) * inside)) {
    // Latencies spread over many powers of ten, so this halves their ratio.
    const middle = Math.round(Math.sqrt((inside + 1) * (end + 1)) - 1)
    if (isEnd(middle)) end = middle
    else inside = middle
  }
  return end
}
