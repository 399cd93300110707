/** A long request leaves a larger backlog at the peak of the load, and while other members are away or slow. */
import { sum } from '../../../base/numerics/index.js'
import {
  connectedTo,
  hasSlowPhases,
  isProtocol,
  peakRate,
  type Scenario,
  unseenStalls,
} from '../../../scenario/index.js'
import type { Plan } from '../../cluster/index.js'
import { trialCount } from '../estimates/batch.js'
import type { StudyTrials } from '../run/study-trials.js'
import { operationsTaking } from '../unseen/index.js'
import { faultsOn } from './unstated-requests.js'

/** The share of time in the stalls of these services that trials with all requests may lack. */
export function unseenStallsOfRun(
  { plan, trials }: StudyTrials,
  services: readonly number[],
  harm: 'failure' | 'long-delay',
): number {
  const { scenario } = plan
  const load = lastingPeak(scenario)
  // The trials have met the requests of the mean load, so they count as shorter ones at the peak.
  const atPeak = { load, length: (trialCount(trials) * scenario.horizon) / load, leadIn: scenario.horizon }
  const shares = services.map(s => {
    const faults = faultsOn(plan, s)
    const absences = operationsTaking(scenario, scenario.services[s].members).map(({ longRun }) => longRun)
    const strained = Math.min(1, sum([...faults, ...absences].map(({ share }) => share)))
    const factors = faults.map(({ source: { effect } }) => (effect.kind === 'slow' ? effect.factor : 1))
    const strain = { serving: countRemainingMembers(plan, s), slowdown: factors.reduce((a, b) => Math.max(a, b), 1) }
    const own = { ...atPeak, services: [s] }
    const usual = unseenStalls(scenario, own, harm)
    return usual + strained * (unseenStalls(scenario, { ...own, strainOf: () => strain }, harm) - usual)
  })
  return Math.min(1, sum(shares))
}

/** The most by which a rate exceeds its mean, apart from short bursts, which even out within a backlog. */
function lastingPeak({ workloads }: Scenario): number {
  const varying = workloads.filter(one => one.arrivals?.kind === 'profile' || hasSlowPhases(one))
  return Math.max(1, ...varying.map(one => peakRate(one) / one.rate || 1))
}

/** The members that serve while the largest fault or operation lasts that leaves any. Pods can share a node, and connections a member. */
export function countRemainingMembers({ scenario, sources }: Plan, s: number): number {
  const { members, pods, redundancy, sharding } = scenario.services[s]
  if (pods !== undefined || sharding !== undefined || isProtocol(redundancy) || connectedTo(scenario, s).length > 0)
    return 1
  const own = new Set(members)
  const struck = sources.map(({ nodes, services }) => (services.includes(s) ? nodes.filter(n => own.has(n)).length : 0))
  const away = [...struck, ...restartsOf(scenario, s)].filter(count => count < members.length)
  return Math.max(1, members.length - away.reduce((most, count) => Math.max(most, count), 1))
}

const restartsOf = ({ restarts = [] }: Scenario, s: number): number[] =>
  restarts.filter(({ service }) => service === s).map(({ atOnce }) => atOnce)
