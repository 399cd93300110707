/**
 * The share of requests that are not answered in time. Requests within a trial are correlated, so the interval is a
 * jackknife over trials, on the log of the ratio of failed to all requests. That needs two trials and a failure.
 * Without a failure the interval is Clopper–Pearson over all requests, and a single trial uses `ofOneTrial`.
 */
import { clopperPearson, ratioInterval, unavailabilityInterval } from '../../../base/statistics/index.js'
import type { Estimate } from '../../../results/index.js'
import type { AllHoursSummary, WorkloadSummary } from '../../tallies/index.js'
import { atMostOne } from './trials.js'

type Counts = Pick<WorkloadSummary, 'requests' | 'failed'>

/** Null if there was no request. `services` is used only for a single trial. */
export function requestUnavailability(
  summaries: readonly Counts[],
  level: number,
  services: readonly AllHoursSummary[] = [],
): Estimate | null {
  // Counts of a weighted sample are not whole.
  const requests = Math.round(summaries.reduce((sum, s) => sum + s.requests, 0))
  const failed = Math.round(summaries.reduce((sum, s) => sum + s.failed, 0))
  if (requests === 0) return null
  const betweenTrials = ratioInterval(
    summaries.map(s => ({ numerator: s.failed, denominator: s.requests })),
    level,
  )
  return atMostOne(
    betweenTrials ??
      (failed === 0 ? clopperPearson(0, requests, level) : ofOneTrial(failed, requests, services, level)),
  )
}

/**
 * Requests that fail in the same outage are not independent, so the failures are split in two. Those in outages,
 * estimated as the requests times the share of downtime, get the interval of an unavailability with that many outages.
 * The others count as independent, and get a Clopper–Pearson interval. The ends of the two intervals are added.
 */
function ofOneTrial(failed: number, requests: number, services: readonly AllHoursSummary[], level: number): Estimate {
  const [{ downtime, measured, outages } = { downtime: 0, measured: 1, outages: 0 }] = services
  const failedInOutages = Math.min(failed, Math.round((requests * downtime) / measured))
  if (failedInOutages === 0 || failedInOutages === requests) return clopperPearson(failed, requests, level)
  const outsideOutages = clopperPearson(failed - failedInOutages, requests, level)
  const inOutages = unavailabilityInterval(
    { trials: [{ downtime: failedInOutages, measured: requests, outages }] },
    level,
  )
  const low = outsideOutages.low + inOutages.low
  const high = outsideOutages.high + inOutages.high
  return { value: failed / requests, low, high, level, method: `${outsideOutages.method} beside ${outages} outages` }
}
