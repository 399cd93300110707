/** A long request leaves a larger backlog at the peak of the load, at a busier member, and while others are away or slow. */
import { sum } from '../../../base/numerics/index.js'
import { SECOND } from '../../../base/units/index.js'
import {
  connectedTo,
  hasSlowPhases,
  isProtocol,
  type Latencies,
  latenciesIn,
  measuredStrains,
  memberCountOf,
  peakRate,
  type Scenario,
  type Simulated,
  type Strain,
} from '../../../scenario/index.js'
import type { Plan } from '../../cluster/index.js'
import { trialCount } from '../estimates/batch.js'
import { talliesOf } from '../metrics/traffic.js'
import { type StudyTrials, total } from '../run/study-trials.js'
import { changesInSample, workInSample } from '../sampled/index.js'
import type { ServingState } from './member-disturbances.js'
import { memberStatesOf } from './member-states.js'

/** At this utilization a slow member fails its requests, or its balancer avoids it, or the slowdown soon ends. */
const OVERLOADED = 1.5

/** The part of a study whose stalls are in question, and the time for which it was simulated. */
interface SimulatedPart {
  readonly share: number
  readonly length: number
  readonly leadIn: number
  readonly latenciesOf: (s: number) => Latencies
}

/** The share of time in some harm that simulations of one state may lack. */
type Bound = (simulated: Simulated) => number

/** Adds up a bound over the states of these services. In a sample, those of its changes count. */
export function unseenInRun(study: StudyTrials, services: readonly number[], bound: Bound): number {
  const { plan, trials, sample } = study
  const { traffic, horizon } = plan.scenario
  if (traffic !== undefined && sample === undefined) return 0
  const latenciesOf = latenciesIn(
    plan.scenario,
    trials.map(({ workloads }) => workloads),
    sample ? undefined : trials.map(one => one.services),
  )
  const part: SimulatedPart = sample
    ? { ...changesInSample(sample.strata), leadIn: plan.sampling!.full.leadIn, latenciesOf }
    : { share: 1, length: trialCount(trials) * horizon, leadIn: horizon, latenciesOf }
  return part.share > 0
    ? Math.min(
        1,
        total(services, s => unseenAtService(study, part, s, bound)),
      )
    : 0
}

/**
 * No fault may count twice. The measured work shows the members that were away on average, so those are added again.
 * It also shows which were slow, so a slow state goes by the numbers of requests.
 */
function unseenAtService(study: StudyTrials, part: SimulatedPart, s: number, bound: Bound): number {
  const { plan, trials, sample } = study
  const { scenario } = plan
  const service = scenario.services[s]
  const count = memberCountOf(service)
  const load = lastingPeak(scenario)
  const measured = trialCount(trials) * scenario.horizon
  const tallies = sample ? workInSample(sample.strata, s) : talliesOf(trials, s).map(({ members }) => members)
  const busy = service.members.map((_, m) => total(tallies, members => members[m]?.busy ?? 0) / measured)
  const sent = service.members.map((_, m) => total(tallies, members => members[m]?.sent ?? 0))
  const shareOfPeak = Math.min(1, measuredLoad(study, s) / load)
  const { states } = memberStatesOf(plan, s)
  const meanAway = total(states, ({ share, away }) => share * away)
  const utilization = sum(busy) / (count * service.concurrency * total(states, one => one.share * one.slowdown))
  const mostBusy = busy.reduce((a, b) => Math.max(a, b), 0)

  const strainsIn = ({ away, slowdown }: ServingState, usualSlots: number): Strain[] => {
    const withAway = (usual: Strain): Strain => {
      const remaining = Math.min(count, usual.serving + meanAway) - away
      return { ...usual, serving: Math.max(1, Math.min(usual.serving, remaining)) }
    }
    if (slowdown === 1) return measuredStrains(busy, usualSlots * shareOfPeak).map(withAway)
    // The slow members may be those that get the most requests.
    const ofSlow = ({ share, serving }: Strain): Strain => ({
      share: share * Math.max(1, count / serving),
      serving,
      slowdown,
      // A request that begins in an overload still takes longer. Its backlog meets the member's mean load.
      ...(slowdown * utilization >= OVERLOADED && {
        meanSlowdown: Math.max(1, (mostBusy * serving) / (usualSlots * shareOfPeak) || 1),
      }),
    })
    return measuredStrains(sent, 0).map(ofSlow).map(withAway)
  }
  return total(states, state => {
    const share = Math.min(state.share, part.share)
    const simulated = {
      load,
      // The trials have met the requests of the mean load, so they count as shorter ones at the peak.
      length: (share / part.share) * (part.length / load),
      leadIn: part.leadIn,
      services: [s],
      strainsOf: (_: number, usualSlots: number): Strain[] => strainsIn(state, usualSlots),
      latenciesOf: (of: number): Latencies => ({ ...part.latenciesOf(of), share }),
    }
    return share * bound(simulated)
  })
}

/** The requests that came to a service, over those at its mean rate. A rush makes members busier, and no request longer. */
function measuredLoad({ plan: { scenario }, trials }: StudyTrials, s: number): number {
  const own = [...scenario.workloads.keys()].filter(w => scenario.workloads[w].service === s)
  const expected = (total(own, w => scenario.workloads[w].rate) * trialCount(trials) * scenario.horizon) / SECOND
  return total(own, w => total(trials, ({ workloads }) => workloads[w].requests)) / expected || 0
}

/** The most by which a rate exceeds its mean, apart from short bursts, which even out within a backlog. */
function lastingPeak({ workloads }: Scenario): number {
  const varying = workloads.filter(one => one.arrivals?.kind === 'profile' || hasSlowPhases(one))
  return Math.max(1, ...varying.map(one => peakRate(one) / one.rate || 1))
}

/** The members that serve while the most are away. Pods can share a node, and connections a member. */
export function countRemainingMembers(plan: Plan, s: number): number {
  const { members, pods, redundancy, sharding } = plan.scenario.services[s]
  const isUneven = pods !== undefined || sharding !== undefined || connectedTo(plan.scenario, s).length > 0
  if (isUneven || isProtocol(redundancy)) return 1
  return Math.max(1, members.length - Math.max(1, memberStatesOf(plan, s).mostAway))
}
