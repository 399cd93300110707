/**
 * One failed attempt can fail far more requests than its own: it opens a circuit breaker, gets a member excluded so that the
 * others are overloaded and excluded in turn, or starts a retry storm. This bounds such collapses where simulations
 * have had too few of their causes.
 */
import { gammaP, sum } from '../../base/numerics/index.js'
import type { Scenario } from '../scenario.js'
import { attemptsOfBalancer } from './after-timeouts.js'
import { type ExclusionCause, exclusionsByRequests, exclusionsOf, falseAlarms } from './exclusions.js'
import { type Holder, slotsHeld } from './long-work.js'
import { MOST_MISSED } from './queue-tails.js'
import { BUSY_SHARE } from './retries.js'
import { countServing } from './slots.js'
import { getsRepeats, stormOf, timeToDrain, timeUntilRepeat } from './storms.js'
import { ifUnmet, rateOfTooLong, timeoutsInRow } from './timeout-rates.js'
import { overStrains, SEEN, type Simulated } from './unseen-stalls.js'

/** The members that the load needs, in fractions. */
const membersNeeded = (holder: Holder, load: number): number =>
  (holder.lasting * load * slotsHeld(holder)) / (BUSY_SHARE * holder.slots)

/** The first try after an exclusion, or after a breaker has opened, may fail too. */
const ROUNDS = 2

/** An overload that feeds itself may last until the trial ends, which is half the horizon on average. */
const restOfTrial = ({ horizon }: Scenario): number => horizon / 2

/** An overload feeds itself if it gets further members excluded or starts a storm. Any other ends when the queues are empty. */
function lengthOfOverload(scenario: Scenario, s: number, exclusion: number): number {
  const service = scenario.services[s]
  const feedsItself =
    exclusionsOf(service).length > 0 ||
    service.balancer?.check?.work !== undefined ||
    stormOf(scenario, s) !== undefined
  return Math.min(restOfTrial(scenario), feedsItself ? Infinity : exclusion + timeToDrain(scenario, s))
}

/**
 * Exclusions of the length L that begin at the rate r are Poisson distributed with the mean rL. One that finds as many
 * others as the service can spare starts a collapse. If that takes all members, their queues empty and it soon ends.
 */
function byExclusions(scenario: Scenario, holder: Holder, simulated: Simulated): number {
  const { load, length } = simulated
  const service = scenario.services[holder.service]
  const needed = membersNeeded(holder, load)
  // The load of a shard goes only to its own replicas.
  const spare = service.sharding
    ? 0
    : Math.max(0, Math.min(Math.floor(holder.serving - needed), Math.ceil(holder.serving) - 1))
  const byRequests = exclusionsOf(service)
    .filter(({ most }) => most > spare)
    .map(rule => exclusionsByRequests(scenario, holder, simulated, rule, spare))
  const causes = [...byRequests, ...falseAlarms(scenario, holder)]
  const chanceOfOthers = (meanOf: (cause: ExclusionCause) => number): number =>
    spare === 0 ? 1 : gammaP(spare, sum(causes.map(meanOf)))
  const ifLeast = chanceOfOthers(({ sure }) => sure.rate * sure.length)
  const ifMost = chanceOfOthers(one => (one.byChance + one.byStalls.all) * one.length)
  const areChancesMet = sum(causes.map(({ sure }) => sure.rate)) * ifLeast * length >= SEEN
  const shares = causes.map(({ byChance, byStalls, ofSeveral, length: exclusion }) => {
    const rate = (byStalls.unmet + (areChancesMet ? 0 : byChance)) * ifMost + ofSeveral
    const overload = needed > 1 ? lengthOfOverload(scenario, holder.service, exclusion) : 0
    return Math.min(MOST_MISSED / length, rate) * Math.max(ROUNDS * exclusion, overload)
  })
  return sum(shares)
}

/** A proxy that repeats attempts and excludes no member can keep up a storm as its clients can. */
function mayKeepStorm(scenario: Scenario, holder: Holder, load: number): boolean {
  const service = scenario.services[holder.service]
  const { members, each } = attemptsOfBalancer(service)
  const byProxy = exclusionsOf(service).every(({ most }) => most === 0) ? members * each : 1
  if (byProxy > 1 && byProxy * membersNeeded(holder, load) > countServing(service)) return true
  // A sample has a doubt of its own for that, which holds without any timeout.
  if (scenario.traffic !== undefined) return false
  return getsRepeats(scenario, holder.service) && stormOf(scenario, holder.service) !== undefined
}

function byStorms(scenario: Scenario, holder: Holder, simulated: Simulated): number {
  if (!mayKeepStorm(scenario, holder, simulated.load)) return 0
  const timeout = Math.min(holder.timeout, timeUntilRepeat(scenario, holder.service))
  const { atOne, atAll } = timeoutsInRow(scenario, { ...holder, timeout }, simulated, false)
  return Math.min(MOST_MISSED / simulated.length, atOne.unmet + atAll.unmet) * restOfTrial(scenario)
}

/** A stall opens a breaker, and so may the attempts of one long request. */
function byBreakers(scenario: Scenario, holder: Holder, simulated: Simulated): number {
  const { load, length } = simulated
  const breakers = scenario.workloads.flatMap(({ service, breaker }) => (service === holder.service && breaker) || [])
  if (breakers.length === 0) return 0
  const { atOne, atAll } = timeoutsInRow(scenario, holder, simulated, true)
  const rate = atOne.unmet + atAll.unmet + ifUnmet(rateOfTooLong(holder.works, load, 2), length)
  return Math.min(MOST_MISSED / length, rate) * ROUNDS * Math.max(...breakers.map(({ openFor }) => openFor))
}

/** The share of time in the collapses that simulations may lack. */
export const unseenCollapses = (scenario: Scenario, simulated: Simulated): number =>
  simulated.length > 0 && simulated.load > 0
    ? overStrains(scenario, simulated, holder =>
        Math.max(...[byExclusions, byStorms, byBreakers].map(bound => bound(scenario, holder, simulated))),
      )
    : 0
