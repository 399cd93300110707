/**
 * Bounds the requests that fail in rare peaks of traffic. A phase that takes the share s of the time and lasts m on
 * average begins at the rate s / m. It has s times its arrival rate over the mean arrival rate of all requests.
 */
import { sum } from '../../../base/numerics/index.js'
import type { Scenario } from '../../../scenario/index.js'
import { boundUnseenCause, type MissedCause } from './missed.js'

/** One exponential length in twenty exceeds this many means. */
const LONG_PHASE_MEANS = 3

/**
 * Phases of arrivals above the usual rate may overload these services. Trials may lack them as they lack a fault. All
 * requests of such a phase may fail: its share of time, times its rate over the mean rate. For example, a phase
 * that takes 1% of the time at five times the mean rate has 5% of the requests.
 */
export function peaksOn({ workloads, horizon }: Scenario, services: readonly number[]): MissedCause[] {
  return workloads.flatMap(({ id, service, arrivals, rate: meanRate }) => {
    if (arrivals?.kind !== 'phases' || !services.includes(service)) return []
    const totalWeight = sum(arrivals.phases.map(({ share, mean }) => share ?? mean))
    return arrivals.phases.flatMap((phase, p) => {
      if (phase.rate <= meanRate) return []
      const timeShare = (phase.share ?? phase.mean) / totalWeight
      // `share` counts requests, not time. A trial begins within the phase with the chance `timeShare`.
      const trials = { rate: timeShare / phase.mean, share: (timeShare * phase.rate) / meanRate }
      const figures = {
        trials,
        longRun: trials,
        begun: timeShare + trials.rate * horizon,
        ended: 0,
        longest: LONG_PHASE_MEANS * phase.mean,
      }
      return boundUnseenCause({
        label: `phase ${p + 1} of ${id}`,
        events: 1,
        exact: false,
        parts: [],
        assumed: 0,
        ...figures,
      })
    })
  })
}
