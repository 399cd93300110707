import { sum } from '../../../base/numerics/index.js'
import type { Scenario } from '../../../scenario/index.js'
import { type MissedCause, missedOf } from './missed.js'

/** One exponential length in twenty exceeds this many means. */
const LONG = 3

/**
 * Phases of arrivals above the usual rate may overload these services. Trials may lack them as they lack a fault. All
 * requests of such a phase may fail: its share of time, times its rate over the mean rate.
 */
export function peaksOn({ workloads, horizon }: Scenario, services: readonly number[]): MissedCause[] {
  return workloads.flatMap(({ id, service, arrivals, rate: usual }) => {
    if (arrivals?.kind !== 'phases' || !services.includes(service)) return []
    const whole = sum(arrivals.phases.map(({ share, mean }) => share ?? mean))
    return arrivals.phases.flatMap((phase, p) => {
      if (phase.rate <= usual) return []
      const time = (phase.share ?? phase.mean) / whole
      // It has more than its share of the requests. A trial begins in it with its share of time.
      const trials = { rate: time / phase.mean, share: (time * phase.rate) / usual }
      const figures = {
        trials,
        longRun: trials,
        begun: time + trials.rate * horizon,
        ended: 0,
        longest: LONG * phase.mean,
      }
      return missedOf({ label: `phase ${p + 1} of ${id}`, events: 1, exact: false, parts: [], assumed: 0, ...figures })
    })
  })
}
