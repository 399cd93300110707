/**
 * One timeout can fail far more requests than its own: it opens a circuit breaker, gets a member excluded so that the
 * others are overloaded and excluded in turn, or starts a retry storm. This bounds such collapses where simulations
 * have had too few of their causes.
 */
import { survival } from '../../base/distributions/index.js'
import { gammaP, pow, sum } from '../../base/numerics/index.js'
import type { Scenario } from '../scenario.js'
import { attemptsOfBalancer, countsSingleTimeouts, exclusionOf, mostExcluded } from './after-timeouts.js'
import { MOST_MISSED, SEEN } from './headroom.js'
import { type Holder, holdersIn, slotsHeld, type Work } from './long-work.js'
import { BUSY_SHARE } from './retries.js'
import { countServing } from './slots.js'
import { getsRepeats, patienceAt, stormOf } from './storms.js'
import { overStrains, rateOfStalls, type Simulated, stallsOf } from './unseen-stalls.js'

/** Occasions in a microsecond on which requests time out at a member. */
interface Rates {
  readonly all: number
  /** Those of them of which the simulations have had too few. */
  readonly unmet: number
}

/** Long work gives them by formula. Queues that grow by chance or by a fault give them by the measured latencies. */
function timeoutsInRow(holder: Holder, simulated: Simulated): Rates {
  const { load, length, latenciesOf } = simulated
  const { missedTimeouts, share } = latenciesOf(holder.service)
  const ofQueues = (missedTimeouts * share) / length
  const groups = stallsOf(holder, simulated, 'failure')
  return {
    all: ofQueues + sum(groups.map(one => one.share * one.stalls)),
    unmet: ofQueues + sum(groups.map(one => one.share * rateOfStalls(holder, load, one.ageOf))),
  }
}

/** The requests whose own work lasts beyond the timeout in so many attempts. A request keeps its class, and draws its work again. */
function rateOfTooLong({ works, timeout }: Holder, load: number, attempts: number): number {
  const rateOf = ({ rate, length, speed }: Work): number => rate * pow(survival(length, timeout * speed), attempts)
  return load * sum(works.filter(({ inRow }) => inRow === undefined).map(rateOf))
}

const ifUnmet = (rate: number, length: number): number => (rate * length < SEEN ? rate : 0)

/** The members that the load needs, in fractions. */
const membersNeeded = (holder: Holder, load: number): number =>
  (holder.lasting * load * slotsHeld(holder)) / (BUSY_SHARE * holder.slots)

/** An overload that feeds itself may last until the trial ends, which is half the horizon on average. */
const restOfTrial = ({ horizon }: Scenario): number => horizon / 2

/**
 * Exclusions of the length L that begin at the rate r are Poisson distributed with the mean rL. One that finds as many
 * others as the service can spare starts a collapse. If that takes all members, their queues empty and it soon ends.
 */
function byExclusions(scenario: Scenario, holder: Holder, simulated: Simulated): number {
  const { load, length } = simulated
  const service = scenario.services[holder.service]
  const exclusion = exclusionOf(service)
  if (exclusion === 0) return 0
  const needed = membersNeeded(holder, load)
  const spare = Math.max(0, Math.min(Math.floor(holder.serving - needed), Math.ceil(holder.serving) - 1))
  if (mostExcluded(service) <= spare) return 0
  const chanceOfOthers = (rate: number): number => (spare === 0 ? 1 : gammaP(spare, rate * exclusion))
  const inRow = timeoutsInRow(holder, simulated)
  const single = countsSingleTimeouts(service) ? rateOfTooLong(holder, load, 1) : 0
  const areSinglesMet = single * chanceOfOthers(single) * length >= SEEN
  const byCoincidence = (inRow.unmet + (areSinglesMet ? 0 : single)) * chanceOfOthers(inRow.all + single)
  // A request of a long class may time out at one member after the other. Those are mostly not slow.
  const well = holdersIn(scenario).find(one => one.service === holder.service)!
  const byOneRequest = spare > 0 && single > 0 ? ifUnmet(rateOfTooLong(well, load, spare + 1), length) : 0
  const rate = Math.min(MOST_MISSED / length, byCoincidence + byOneRequest)
  return rate * (needed <= 1 ? exclusion : Math.max(exclusion, restOfTrial(scenario)))
}

/** A proxy that repeats attempts and excludes no member can keep up a storm as its clients can. */
function mayKeepStorm(scenario: Scenario, holder: Holder, load: number): boolean {
  const service = scenario.services[holder.service]
  const { members, each } = attemptsOfBalancer(service)
  const byProxy = exclusionOf(service) === 0 ? members * each : 1
  if (byProxy > 1 && byProxy * membersNeeded(holder, load) > countServing(service)) return true
  return getsRepeats(scenario, holder.service) && stormOf(scenario, holder.service) !== undefined
}

function byStorms(scenario: Scenario, holder: Holder, simulated: Simulated): number {
  if (!mayKeepStorm(scenario, holder, simulated.load)) return 0
  const timeout = Math.min(holder.timeout, patienceAt(scenario, holder.service))
  const { unmet } = timeoutsInRow({ ...holder, timeout }, simulated)
  return Math.min(MOST_MISSED / simulated.length, unmet) * restOfTrial(scenario)
}

/** A stall opens a breaker, and so may the attempts of one long request. */
function byBreakers({ workloads }: Scenario, holder: Holder, simulated: Simulated): number {
  const { load, length } = simulated
  const breakers = workloads.flatMap(({ service, breaker }) => (service === holder.service && breaker) || [])
  if (breakers.length === 0) return 0
  const attempts = breakers.some(({ minimum, failures }) => minimum * failures <= 1) ? 1 : 2
  const rate = timeoutsInRow(holder, simulated).unmet + ifUnmet(rateOfTooLong(holder, load, attempts), length)
  return Math.min(MOST_MISSED / length, rate) * Math.max(...breakers.map(({ openFor }) => openFor))
}

/** The share of time in the collapses that simulations may lack. */
export const unseenCollapses = (scenario: Scenario, simulated: Simulated): number =>
  simulated.length > 0
    ? overStrains(scenario, simulated, holder =>
        Math.max(...[byExclusions, byStorms, byBreakers].map(bound => bound(scenario, holder, simulated))),
      )
    : 0
