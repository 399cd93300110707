import { clopperPearson, ratioInterval, unavailabilityInterval } from '../../../base/statistics/index.js'
import type { Estimate } from '../../../results/index.js'
import type { AllHoursSummary, WorkloadSummary } from '../../tallies/index.js'
import { atMostOne } from './trials.js'

type Counts = Pick<WorkloadSummary, 'requests' | 'failed'>

/**
 * Share of requests not answered in time. Requests within a trial are correlated, so the interval is computed over
 * trials. For a single trial it is computed from its outages and the failed requests outside of them.
 */
export function requestUnavailability(
  summaries: readonly Counts[],
  level: number,
  services: readonly AllHoursSummary[] = [],
): Estimate | null {
  // Counts of a weighted sample are not whole.
  const requests = Math.round(summaries.reduce((sum, s) => sum + s.requests, 0))
  const failed = Math.round(summaries.reduce((sum, s) => sum + s.failed, 0))
  if (requests === 0) return null
  const over = ratioInterval(
    summaries.map(s => ({ numerator: s.failed, denominator: s.requests })),
    level,
  )
  return atMostOne(
    over ?? (failed === 0 ? clopperPearson(0, requests, level) : ofOneTrial(failed, requests, services, level)),
  )
}

/** Requests that fail in the same outage are one event. */
function ofOneTrial(failed: number, requests: number, services: readonly AllHoursSummary[], level: number): Estimate {
  const [{ downtime, measured, outages } = { downtime: 0, measured: 1, outages: 0 }] = services
  const together = Math.min(failed, Math.round((requests * downtime) / measured))
  if (together === 0 || together === requests) return clopperPearson(failed, requests, level)
  const alone = clopperPearson(failed - together, requests, level)
  const inOutages = unavailabilityInterval({ trials: [{ downtime: together, measured: requests, outages }] }, level)
  const [low, high] = [alone.low + inOutages.low, alone.high + inOutages.high]
  return { value: failed / requests, low, high, level, method: `${alone.method} beside ${outages} outages` }
}
