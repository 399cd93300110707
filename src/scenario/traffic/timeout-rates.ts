/** How often requests time out at a service, by its own work and queue or by those of the services that it calls. */
import { survival } from '../../base/distributions/index.js'
import { pow, sum } from '../../base/numerics/index.js'
import type { Scenario } from '../scenario.js'
import { calledBy } from './fallbacks.js'
import { type Holder, holdersIn, type Work } from './long-work.js'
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

function ofStalls(holder: Holder, simulated: Simulated): Rates {
  const groups = stallsOf(holder, simulated, 'failure')
  return added(
    groups.map(({ share, stalls, ageOf }) => ({
      all: share * stalls,
      unmet: share * rateOfStalls(holder, simulated.load, ageOf),
    })),
  )
}

function calleesOf(scenario: Scenario, { service }: Holder): Holder[] {
  const called = new Set(calledBy(scenario, service))
  return holdersIn(scenario).filter(one => one.service !== service && called.has(one.service))
}

/**
 * Long work gives the rates by formula, and queues that grow by chance or by a fault give them by the measured latencies.
 * A called service that stalls makes requests fail at all members together.
 */
export function timeoutsInRow(
  scenario: Scenario,
  holder: Holder,
  simulated: Simulated,
): { readonly atOne: Rates; readonly atAll: Rates } {
  const latencies = simulated.latenciesOf(holder.service)
  const missed = (latencies.missedTimeouts * latencies.share) / simulated.length
  const ofQueues = { all: missed, unmet: missed }
  const own = ofStalls(holder, simulated)
  const ofCallees = calleesOf(scenario, holder).map(callee =>
    ofStalls(
      { ...callee, timeout: Math.min(callee.timeout, holder.timeout) },
      { ...simulated, latenciesOf: () => latencies },
    ),
  )
  // The latencies do not tell whose queue it is.
  return ofCallees.length === 0
    ? { atOne: added([own, ofQueues]), atAll: added([]) }
    : { atOne: own, atAll: added([...ofCallees, ofQueues]) }
}

/** The requests with a step that outlasts the timeout in so many attempts. A request keeps its class, and draws its work again. */
export function rateOfTooLong({ works, timeout }: Holder, load: number, attempts: number): number {
  const rateOf = ({ rate, length, speed }: Work): number => rate * pow(survival(length, timeout * speed), attempts)
  return load * sum(works.filter(({ inRow, most }) => inRow === undefined && most >= timeout).map(rateOf))
}

/**
 * Single requests that time out. Calls that hold no slot are not among the works of their caller, so those of the called
 * services count. They are sure to be the caller's own only if nothing else asks those services.
 */
export function singleTimeouts(
  scenario: Scenario,
  holder: Holder,
  load: number,
): { readonly least: number; readonly most: number } {
  const own = rateOfTooLong(holder, load, 1)
  const callees = calleesOf(scenario, holder)
  const ofCallees = callees.map(callee => rateOfTooLong({ ...callee, timeout: holder.timeout }, load, 1))
  const most = Math.max(own, sum(ofCallees))
  const called = new Set(callees.map(({ service }) => service))
  const areOwn = scenario.workloads.every(
    ({ service, caller = -1, timeout }) =>
      !called.has(service) || ((caller === holder.service || called.has(caller)) && timeout >= holder.timeout),
  )
  return { least: areOwn ? most : own, most }
}
