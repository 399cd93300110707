/** How often requests time out at a service, by its own work and queue or by those of the services that it calls. */
import { survival } from '../../base/distributions/index.js'
import { pow, sum } from '../../base/numerics/index.js'
import type { Scenario } from '../scenario.js'
import { calledBy } from './fallbacks.js'
import { type Holder, holdersIn, timeoutOf, type Work } from './long-work.js'
import { countTimeouts, missedInQueues } from './queue-tails.js'
import { rateOfStalls, type Simulated, stallsOf } from './unseen-stalls.js'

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

/** Long work gives the rates by formula, and queues by the measured latencies. */
function ratesAt(holder: Holder, simulated: Simulated): Rates {
  const { load, length, latenciesOf } = simulated
  const latencies = latenciesOf(holder.service)
  const ofQueues = (missedInQueues(holder, load, latencies) * latencies.share) / length
  const ofStalls = stallsOf(holder, simulated, 'failure').map(({ share, stalls, ageOf }) => ({
    all: share * stalls,
    unmet: share * rateOfStalls(holder, load, ageOf),
  }))
  return added([{ all: ofQueues, unmet: ofQueues }, ...ofStalls])
}

function calleesOf(scenario: Scenario, { service }: Holder): Holder[] {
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

/**
 * Single requests that time out. Calls that hold no slot are not among the works of their caller, so those of the called
 * services count. The formula may count too many, as where a cache spares work, and the simulations those of faults.
 */
export function singleTimeouts(
  scenario: Scenario,
  holder: Holder,
  { load, length, latenciesOf }: Simulated,
): { readonly least: number; readonly most: number } {
  const { workloads, share } = latenciesOf(holder.service)
  const counts = workloads.flatMap(({ workload, simulations }) =>
    simulations.map(one => countTimeouts(timeoutOf(workload), one)),
  )
  // A call that gives up earlier makes no caller time out.
  const ofCalls = calleesOf(scenario, holder).flatMap(({ works }) =>
    works.map(work => ({ ...work, most: work.timeout, timeout: holder.timeout })),
  )
  const most = Math.max(rateOfTooLong(holder.works, load, 1), rateOfTooLong(ofCalls, load, 1))
  return { least: Math.min(most, (sum(counts) * share) / length), most }
}
