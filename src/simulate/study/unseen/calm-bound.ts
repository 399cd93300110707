/**
 * A bound by formula on the share of requests that fail in a system with far more slots than work. A sample would need
 * 3.7 million requests to show a share below one in a million.
 *
 * A request fails there only by an ordinary error, by a draw beyond its timeout, or after a wait. While none waits, each
 * member is an M/G/∞ queue, whose number of requests is Poisson whatever the service times (Palm's theorem). With the
 * mean a, at least c slots are occupied with a chance of at most exp(−a) (e a / c)ᶜ (Chernoff's bound).
 */
import { exp, log, sum } from '../../../base/numerics/index.js'
import {
  calledBy,
  concurrencyOf,
  countServing,
  followsReplication,
  hasLeader,
  highestUtilization,
  keepsLog,
  ordinaryFailureBounds,
  policyTraits,
  type Scenario,
  type Service,
} from '../../../scenario/index.js'
import type { Plan } from '../../cluster/index.js'
import type { FaultGroup } from './fault-groups.js'
import { type MissedCause, remembered } from './missed.js'

/** The mean is raised by this factor and this many slots, for its error and for retries. */
const MARGIN = { factor: 1.25, slots: 1 }

/** Whether requests reach the members of a service one by one, evenly, and need nothing but a slot. */
function isPlain(service: Service): boolean {
  const { balancer, calls, cache, sharding, of } = service
  const isEven = balancer === null || ('policy' in balancer.config && policyTraits(balancer).symmetry !== 'none')
  const callsSingly = calls?.stages.flat().every(({ requests, each }) => requests === 1 && !each) ?? true
  const hasData = (cache ?? sharding ?? of) !== undefined || keepsLog(service) || followsReplication(service)
  return (
    isEven &&
    !balancer?.sticky &&
    callsSingly &&
    !hasData &&
    balancer?.check?.work === undefined &&
    balancer?.connectTimeout === undefined
  )
}

function isCovered({ services, workloads, network }: Scenario): boolean {
  const arePoisson = workloads.every(({ arrivals, hedge }) => hedge === undefined && arrivals?.kind !== 'phases')
  return (
    arePoisson && network.classes.every(({ loss }) => loss === 0) && workloads.every(w => isPlain(services[w.service]))
  )
}

/** The mean number of occupied slots of a member. */
type BusySlots = (service: number, member: number) => number

function chanceOfWait({ services }: Scenario, s: number, busy: BusySlots): number {
  return services[s].members.reduce((most, _, m) => {
    const mean = MARGIN.factor * busy(s, m) + MARGIN.slots
    const slots = concurrencyOf(services[s], m)
    return Math.max(most, mean >= slots ? 1 : exp(slots - mean + slots * log(mean / slots)))
  }, 0)
}

const ordinaryBounds = remembered<readonly number[] | null>()

/** The share of the requests to service `s`; 1 where the formula does not hold. No request must go to a member with a fault. */
export function boundCalmShare(plan: Plan, s: number, busy: BusySlots): number {
  const { scenario } = plan
  const ordinary = ordinaryBounds(plan, '', () => (isCovered(scenario) ? ordinaryFailureBounds(scenario) : null))
  if (ordinary === null) return 1
  const called = calledBy(scenario, s)
  const visits = scenario.workloads.filter(({ service }) => called.includes(service))
  const own = Math.max(0, ...scenario.workloads.map(({ service }, w) => (service === s ? ordinary[w] : 0)))
  return Math.min(1, own + sum(visits.map(({ service }) => chanceOfWait(scenario, service, busy))))
}

/** The chance that any attempt of a request waits; 1 where the formula does not hold. */
export const boundChanceOfWait = ({ scenario }: Plan, busy: BusySlots): number =>
  isCovered(scenario) ? sum(scenario.workloads.map(({ service }) => chanceOfWait(scenario, service, busy))) : 1

/** The same at the peak, while each service lacks up to `lost` members and its balancer knows it. Formulas count the outages. */
function boundWithout(plan: Plan, s: number, lost: number): number {
  const { scenario } = plan
  const avoidsDead = (service: Service): boolean =>
    service.members.length < 2 || hasLeader(service) || service.balancer?.check !== undefined
  if (plan.sampling === null || scenario.kubernetes !== undefined) return 1
  if (!calledBy(scenario, s).every(one => avoidsDead(scenario.services[one]))) return 1
  return boundCalmShare(plan, s, (one, m) => {
    const service = scenario.services[one]
    const serving = countServing(service)
    return (highestUtilization(scenario, one) * concurrencyOf(service, m) * serving) / Math.max(1, serving - lost)
  })
}

/** The members that one fault of a group stops; infinite if it does anything else. */
const membersStopped = ({ timed: { source } }: FaultGroup): number =>
  source.effect.kind === 'crash' || source.effect.kind === 'power' ? source.nodes.length : Infinity

/**
 * A crash that the other members absorb fails requests until it is noticed or failed over, and not until its repair.
 * Only runs with sampled traffic need this, because their trials are few for a month.
 */
export function withoutRepair(plan: Plan, s: number, group: FaultGroup): FaultGroup {
  const lost = membersStopped(group)
  const share = lost === Infinity ? 1 : boundWithout(plan, s, lost)
  if (share === 1) return group
  const { part, after } = group.bound
  return { ...group, bound: { ...group.bound, part: part * share, after: after + 2 * plan.sampling!.quiet } }
}

/** The same for `count` or more faults at once. Each higher number is a cause of its own too. */
export function withoutRepairs(
  plan: Plan,
  s: number,
  groups: readonly FaultGroup[],
  cause: MissedCause,
  count: number,
): MissedCause {
  const lost = count * Math.max(0, ...groups.map(membersStopped))
  const share = lost === Infinity ? 1 : boundWithout(plan, s, lost)
  if (share === 1) return cause
  const after = Math.max(...groups.map(({ bound }) => bound.after)) + 2 * plan.sampling!.quiet
  return { ...cause, share: Math.min(cause.share, cause.share * share + cause.rate * after) }
}
