/** The kinds of failures that the draws of a stratum may have missed. `errors.ts` adds them to the upper end. */
import { coefficientOfVariation } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import { SECOND } from '../../../base/units/index.js'
import {
  arrivalCycle,
  BUSY_SHARE,
  concurrencyOf,
  hasSlowPhases,
  highestUtilization,
  latenciesIn,
  measuredStrains,
  type Scenario,
  type Simulated,
  type Strain,
  unseenStalls,
} from '../../../scenario/index.js'
import { boundCalmShare, remembered } from '../unseen/index.js'
import { countsIn, type RequestGroup } from './counting.js'
import { lengthOfWindows } from './draws.js'
import type { Strata } from './strata.js'
import {
  type ChangeStratum,
  type Draw,
  LENGTHS,
  type LengthMeasure,
  type Occurrence,
  type StateStratum,
} from './stratum.js'

export function boundByFormula(
  { plan }: Strata,
  { settling, condition }: StateStratum,
  { workload }: RequestGroup,
): number {
  if (!settling!.isCalm || condition.isMixed) return 1
  return boundCalmShare(plan, plan.scenario.workloads[workload].service, (s, m) => settling!.busy[s][m])
}

/** A tail so heavy that it has no variance counts as this squared coefficient of variation. */
const MOST_VARIATION = 100

/**
 * The number of requests that fail together. At the utilization ρ a queue forgets its length after about
 * (1 + c²) ρ² / (1 − ρ)² arrivals, where c² is the squared coefficient of variation of the work: that is the relaxation
 * time of its Brownian approximation. A lead-in has outlasted it. Where windows differ in more than chance, one may fail as a whole.
 */
export function sizeOfBursts(strata: Strata, state: StateStratum): number {
  const { scenario } = strata.plan
  const { utilization, longestBacklog, leadIn } = state.settling!
  const rate = sum(state.rates) / SECOND
  if (state.condition.isMixed) return Math.max(1, rate * lengthOfWindows(strata, state))
  const ofPhase = requestsInOverloadingPhase(scenario)
  if (longestBacklog === null) return 1 + ofPhase
  const variation = Math.max(
    1,
    ...scenario.workloads.map(({ serviceTime }) => coefficientOfVariation(serviceTime) || 0),
  )
  const odds = utilization / Math.max(1e-6, 1 - utilization)
  const ofQueue = (1 + Math.min(MOST_VARIATION, variation * variation)) * odds * odds
  const ofCycle = arrivalCycle(scenario) > 0 ? rate * longestBacklog : 0
  return 1 + Math.max(ofPhase, Math.min(rate * leadIn, Math.max(ofQueue, ofCycle)))
}

/** Phases have exponential lengths. So one that outlasts what the queues absorb goes on for another mean length. */
function requestsInOverloadingPhase(scenario: Scenario): number {
  const sizes = scenario.workloads.flatMap(workload =>
    workload.arrivals?.kind === 'phases' && !hasSlowPhases(workload)
      ? workload.arrivals.phases.map(({ rate, mean }) => (rate > workload.rate ? (rate * mean) / SECOND : 0))
      : [],
  )
  const mayOverload = sizes.length > 0 && scenario.services.some((_, s) => highestUtilization(scenario, s) > BUSY_SHARE)
  return mayOverload ? Math.max(...sizes) : 0
}

/** The draws of a state only grow, so their number tells whether a share still holds. */
const knownStalls = remembered<number, StateStratum>()

/** The share of the requests of a state that meet a stall which its windows are too short to show. */
export const shareInUnseenStalls = (strata: Strata, state: StateStratum, harm: 'failure' | 'delay'): number =>
  knownStalls(state, `${harm} ${state.draws.length}`, () =>
    unseenStalls(strata.plan.scenario, simulatedIn(strata, state), harm),
  )

export function simulatedIn(strata: Strata, state: StateStratum): Simulated {
  const { scenario } = strata.plan
  const load = Math.max(...strata.clients.map((w, i) => state.rates[i] / scenario.workloads[w].rate || 0))
  const length = sum(state.draws.map(draw => draw.length))
  const { leadIn, busy } = state.settling!
  const strainsOf = (s: number, usualSlots: number): Strain[] => {
    const service = scenario.services[s]
    // The bound gives each member the slots of the smallest.
    const scaled = busy[s].map((slots, m) => (slots * service.concurrency) / concurrencyOf(service, m))
    return measuredStrains(scaled, usualSlots)
  }
  const parts = state.draws.map(({ counted }) => counted.parts)
  const pools = state.draws.map(({ counted }) => counted.pools)
  return { load, length, leadIn, strainsOf, latenciesOf: latenciesIn(scenario, parts, pools) }
}

/** Lengths within this share of each other count as equal. */
const EQUAL_LENGTHS = 0.01

const longestOf = (draws: readonly Draw[], measure: LengthMeasure): Draw =>
  draws.reduce((most, one) => (one[measure] > most[measure] ? one : most))

/** The longest occurrence of a change with draws, if it is longer than all of them. */
export function findLonger({ draws, longest }: ChangeStratum, measure: LengthMeasure): Occurrence | undefined {
  const one = longest[measure]
  const isLonger =
    one !== undefined && draws.length > 0 && (1 - EQUAL_LENGTHS) * one[measure] > longestOf(draws, measure)[measure]
  return isLonger ? one : undefined
}

/**
 * Harm grows with the length of a change, and may begin only at a timeout that no draw has reached. The occurrences that are
 * longer than every draw fail at most as many requests as the longest of all. This is what they add beyond the longest draw.
 */
export function failuresOfLonger(stratum: ChangeStratum, group: RequestGroup): number {
  const { draws, places, longestDraws, size, count } = stratum
  const failuresIfAllWere = (draw: Draw): number => (countsIn(draw.counted.parts, group).failed * size) / draw.size
  const bounds = LENGTHS.map(measure => {
    const occurrence = findLonger(stratum, measure)
    const longest = occurrence && longestDraws.get(occurrence)
    if (longest === undefined) return 0
    const drawn = longestOf(draws, measure)
    // The places are those of the first trials, and may lack the longest occurrence.
    const longer = places.filter(place => place[measure] > drawn[measure]).length + (places.length < count ? 1 : 0)
    return (longer / places.length) * (failuresIfAllWere(longest) - failuresIfAllWere(drawn))
  })
  return Math.max(0, ...bounds)
}
