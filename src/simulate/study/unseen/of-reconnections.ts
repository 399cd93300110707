/**
 * Upper bounds on what follows when a primary restarts in place, and its replicas connect again only at intervals.
 *
 * Members stop at the rate λ, and a stopped primary is back before it is replaced with at most the chance p. It is then
 * without replicas for the time w. So restarts have the rate λ p, and a further fault of rate μ meets one at the rate
 * λ p w μ. `solve/model/replication/reconnections.ts` has the derivation.
 */
import { mean } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import { controllersOf, reconnectIntervalOf, refusesStale, replicationOf } from '../../../scenario/index.js'
import { chanceToKeepRole, timeWithoutReplicas } from '../../../solve/model/outage-kinds/index.js'
import type { Plan } from '../../cluster/index.js'
import { failoverBound } from './failover-bound.js'
import { type MemberFault, memberFaultsOf } from './member-faults.js'
import { boundUnseenCause, type MissedCause, unknownEffect } from './missed.js'

type View = 'trials' | 'longRun'

/** The restarts in place after one kind of fault. */
interface Restarts {
  readonly fault: MemberFault
  rateIn(view: View): number
}

function restartsOf(plan: Plan, s: number): Restarts[] {
  const service = plan.scenario.services[s]
  if (reconnectIntervalOf(service) === 0) return []
  // A supervisor may start a process again long before the fault's own repair, and a crew on call may respond
  // sooner than the fault's cycle says.
  const hasKnownLengths =
    controllersOf(plan.scenario).length === 0 && !plan.scenario.crews?.some(({ onCall }) => onCall !== undefined)
  const stops = memberFaultsOf(plan, s).filter(({ nature }) => nature === 'stop' || nature === 'erase')
  return stops.map(fault => {
    const chance = chanceToKeepRole(service, (hasKnownLengths && fault.cycle?.repair) || [], failoverBound(plan, s))
    return { fault, rateIn: view => fault.count * fault[view].rate * chance }
  })
}

function boundCause(plan: Plan, label: string, rateIn: (view: View) => number, length: number): MissedCause[] {
  const figuresIn = (view: View) => ({ rate: rateIn(view), share: Math.min(1, rateIn(view) * length) })
  if (rateIn('longRun') === 0) return []
  const begun = rateIn('trials') * plan.scenario.horizon
  const ended = length < plan.scenario.horizon ? begun : 0
  const figures = { trials: figuresIn('trials'), longRun: figuresIn('longRun'), begun, ended, longest: length }
  return boundUnseenCause({ ...unknownEffect, label, ...figures })
}

/** The faults that strike before the replicas have reconnected. `lengthOf` gives the time that each affects. */
function ofFurtherFaults(plan: Plan, s: number, lengthOf: (further: MemberFault) => number): MissedCause[] {
  const window = timeWithoutReplicas(plan.scenario.services[s])
  const restarts = restartsOf(plan, s)
  return memberFaultsOf(plan, s).flatMap(further => {
    // Two faults at given times meet in every trial or in none.
    const firsts = restarts.filter(
      ({ fault }) => !(fault.isScheduled && further.isScheduled && further.trials.rate > 0),
    )
    const shareIn = (view: View): number => Math.min(1, window * sum(firsts.map(({ rateIn }) => rateIn(view))))
    const label = `${further.label} before the replicas reconnect to a restarted source`
    return boundCause(plan, label, view => shareIn(view) * further.count * further[view].rate, lengthOf(further))
  })
}

/** A failover in that time loses the writes since the restart. */
export const lossesBeforeReconnection = (plan: Plan, s: number): MissedCause[] =>
  ofFurtherFaults(plan, s, () => timeWithoutReplicas(plan.scenario.services[s]))

/** Writes stall until the fall-back. With `stale: refuse`, no replica takes over in that time. */
export function stallsBeforeReconnection(plan: Plan, s: number): MissedCause[] {
  const service = plan.scenario.services[s]
  const { fallBack } = replicationOf(service)
  const stall = Math.min(timeWithoutReplicas(service), fallBack === undefined ? Infinity : mean(fallBack))
  const unscheduled = restartsOf(plan, s).filter(({ fault }) => !(fault.isScheduled && fault.trials.rate > 0))
  return [
    ...unscheduled.flatMap(({ fault, rateIn }) =>
      boundCause(plan, `${fault.label}, until the replicas reconnect`, rateIn, stall),
    ),
    ...(refusesStale(service) ? ofFurtherFaults(plan, s, ({ longest }) => longest) : []),
  ]
}
