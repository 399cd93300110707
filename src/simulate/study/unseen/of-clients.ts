import { longRepair } from '../../../base/distributions/renewal/index.js'
import type { Plan } from '../../cluster/index.js'
import { faultProcessesOf } from './fault-timings.js'
import { type MissedCause, missedOf } from './missed.js'

/** Faults of the links of clients that have a domain. They need touch no node, and may fail every request. */
export function ofPlacedClients(plan: Plan, w: number): MissedCause[] {
  const { workloads, horizon } = plan.scenario
  const { domain } = workloads[w]
  if (domain === undefined) return []
  return faultProcessesOf(plan).flatMap(({ source: { link, label }, trials, longRun, ended, cycle }) => {
    if (!link?.ofClients?.[domain]) return []
    const figures = { trials, longRun, begun: trials.rate * horizon, ended, longest: longRepair(cycle) }
    return missedOf({ label, events: 1, exact: false, parts: [], assumed: 0, ...figures })
  })
}
