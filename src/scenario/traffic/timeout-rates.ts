/** How often requests time out at a service, by its own work, queue and links, or by those of the services that it calls. */
import { survival } from '../../base/distributions/index.js'
import { pow, sum } from '../../base/numerics/index.js'
import type { Scenario } from '../scenario.js'
import { calledBy } from './fallbacks.js'
import { type Holder, holdersIn, type Work } from './long-work.js'
import { missedInQueues } from './queue-tails.js'
import { orderedSteps } from './request-links.js'
import { exposedTo, rateOfStalls, SEEN, type Simulated, stallsOf } from './unseen-stalls.js'

/** Occasions in a microsecond on which several requests in a row time out. */
export interface Rates {
  readonly all: number
  /** Those of them of which the simulations have had too few. */
  readonly unmet: number
}

const added = (rates: readonly Rates[]): Rates => ({
  all: sum(rates.map(({ all }) => all)),
  unmet: sum(rates.map(({ unmet }) => unmet)),
})

export const ifUnmet = (rate: number, length: number): number => (rate * length < SEEN ? rate : 0)

/**
 * One late message or write holds up all that follow it on its link or disk, however many slots the member has. They time
 * out, or arrive together and are more than the member has room for.
 */
function rateOfHoldUps(scenario: Scenario, holder: Holder, simulated: Simulated): number {
  const { load } = simulated
  const works = orderedSteps(scenario, holder)
  const untilFull = ((holder.queue + holder.slots) * holder.serving) / (load * holder.rate)
  // A shorter one fails only requests that are about to time out, which the tail of the queue covers.
  const shortest = holder.timeout / 8
  const rates = exposedTo({ ...holder, works, queue: Infinity }, simulated, 'failure').flatMap(({ share, leastOf }) =>
    works.map(
      work => share * work.rate * survival(work.length, Math.min(Math.max(leastOf(work), shortest), untilFull)),
    ),
  )
  return load * sum(rates)
}

/** Long work and late messages give the rates by formula, and queues by the measured latencies. */
function ratesAt(scenario: Scenario, holder: Holder, simulated: Simulated): Rates {
  const { load, length, latenciesOf } = simulated
  const latencies = latenciesOf(holder.service)
  const ofQueues = (missedInQueues(holder, load, latencies) * latencies.share) / length
  const ofStalls = stallsOf(holder, simulated, 'failure').map(({ share, stalls, ageOf }) => ({
    all: share * stalls,
    unmet: share * rateOfStalls(holder, load, ageOf),
  }))
  const further = ofQueues + rateOfHoldUps(scenario, holder, simulated)
  return added([{ all: further, unmet: further }, ...ofStalls])
}

export function calleesOf(scenario: Scenario, { service }: Holder): Holder[] {
  const called = new Set(calledBy(scenario, service))
  return holdersIn(scenario).filter(one => one.service !== service && called.has(one.service))
}

/**
 * A called service that stalls makes requests fail at all members together.
 *
 * @param countsErrors whether error answers count too, as after a full queue or the timeout of a call
 */
export function timeoutsInRow(
  scenario: Scenario,
  holder: Holder,
  simulated: Simulated,
  countsErrors: boolean,
): { readonly atOne: Rates; readonly atAll: Rates } {
  const ratesOf = (one: Holder): Rates =>
    ratesAt(
      scenario,
      countsErrors
        ? { ...one, timeout: Math.min(one.timeout, holder.timeout) }
        : { ...one, timeout: holder.timeout, queue: Infinity },
      simulated,
    )
  return { atOne: ratesOf(holder), atAll: added(calleesOf(scenario, holder).map(ratesOf)) }
}

/** The requests with a step that outlasts the timeout in so many attempts. A request keeps its class, and draws its work again. */
export function rateOfTooLong(works: readonly Work[], load: number, attempts: number): number {
  const rateOf = ({ rate, length, speed, timeout }: Work): number =>
    rate * pow(survival(length, timeout * speed), attempts)
  return load * sum(works.filter(({ inRow, most, timeout }) => inRow === undefined && most >= timeout).map(rateOf))
}
