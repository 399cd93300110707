/**
 * Bounds the requests that fail because the links of their clients do. Every request may fail while such a fault lasts,
 * so the bound has the rate and the share of time of the fault itself.
 */
import { longRepair } from '../../../base/distributions/renewal/index.js'
import type { Plan } from '../../cluster/index.js'
import { faultProcessesOf } from './fault-timings.js'
import { boundUnseenCause, type MissedCause } from './missed.js'

/** The causes for workload `w`, if its clients are in a domain. Such a fault need not touch any node. */
export function ofPlacedClients(plan: Plan, w: number): MissedCause[] {
  const { workloads, horizon } = plan.scenario
  const { domain } = workloads[w]
  if (domain === undefined) return []
  return faultProcessesOf(plan).flatMap(({ source: { link, label }, trials, longRun, ended, cycle }) => {
    if (!link?.ofClients?.[domain]) return []
    const figures = { trials, longRun, begun: trials.rate * horizon, ended, longest: longRepair(cycle) }
    return boundUnseenCause({ label, events: 1, exact: false, parts: [], assumed: 0, ...figures })
  })
}
