/** The numbers and names of the causes of failed requests, and sets of them. */
import { ascending, type Charge, type ChargeSets } from '../../tallies/index.js'
import type { ServiceIndex } from '../world/indices.js'
import type { Cause, Plan } from '../world/plan.js'

/** Causes of failed requests for which no fault is responsible. Their numbers follow those of all other causes. */
const requestCauses: readonly Cause[] = [
  { id: 'load', label: 'load' },
  { id: 'message-loss', label: 'lost messages' },
]

/** Returns the cause number of overload. */
export const overload = (plan: Plan): number => plan.causes.length
/** Returns the cause number of a message that was lost without a fault. */
export const messageLoss = (plan: Plan): number => plan.causes.length + 1

/** Returns the cause number of the errors of a service. A member that has more than others is a cause of its own. */
export function ownErrors({ causes, scenario: { services } }: Plan, s: ServiceIndex, member = -1): number {
  const { errors = [] } = services[s]
  const standsOut = errors.some(share => share < errors[member])
  return causes.length + requestCauses.length + s + (standsOut ? (member + 1) * services.length : 0)
}

/** Causes of timeouts in which no queue was long. Stored trials name causes by number, so these came after all others, and failovers after them. */
const slowCauses: readonly Cause[] = [
  { id: 'service-time', label: 'long service times' },
  { id: 'network-latency', label: 'network latency' },
]

function firstSlowCause(plan: Plan): number {
  const { services, nodes } = plan.scenario
  return ownErrors(plan, 0) + (nodes.length + 1) * services.length
}

export const longServiceTime = (plan: Plan): number => firstSlowCause(plan)
export const networkLatency = (plan: Plan): number => firstSlowCause(plan) + 1

/** The cause number of the failovers of a service. */
export const failoversAt = (plan: Plan, s: ServiceIndex): number => firstSlowCause(plan) + slowCauses.length + s

/** Returns the cause of a failed request by its number. */
export function causeOfRequest(plan: Plan, cause: number): Cause {
  if (cause >= failoversAt(plan, 0)) {
    const { id } = plan.scenario.services[cause - failoversAt(plan, 0)]
    return { id: `${id}/failover`, label: `failovers of ${id}` }
  }
  if (cause >= firstSlowCause(plan)) return slowCauses[cause - firstSlowCause(plan)]
  if (cause < ownErrors(plan, 0)) return plan.causes[cause] ?? requestCauses[cause - plan.causes.length]
  const { services, nodes } = plan.scenario
  const place = cause - ownErrors(plan, 0)
  const { id, members } = services[place % services.length]
  if (place < services.length) return { id: `${id}/errors`, label: `errors of ${id}` }
  const node = nodes[members[Math.floor(place / services.length) - 1]].id
  return { id: `${id}/errors/${node}`, label: `errors of ${id} on ${node}` }
}

/** Whether a fault or an operation is among these causes, and not only load or ordinary errors. */
export const isOfFault = (plan: Plan, sets: ChargeSets): boolean =>
  sets.some(set => set.some(({ cause }) => cause < plan.causes.length || cause >= failoversAt(plan, 0)))

/** Returns the causes of all lists once each, ascending. Most lists are empty. */
export function unionOf(lists: readonly (readonly number[])[]): readonly number[] {
  const all: number[] = []
  for (const list of lists) for (let i = 0; i < list.length; i++) all.push(list[i])
  return ascending(all)
}

/** Returns a single set, whose causes share the charge equally. */
export function sharedBy(causes: readonly number[]): ChargeSets {
  return [causes.map((cause): Charge => ({ cause, phase: 'repair' }))]
}
