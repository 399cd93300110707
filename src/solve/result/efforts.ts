/** Who gets how much work. Every service gets its figures, but lists and searches must not grow with the square of a system. */
import { type Scenario, servicesUsed } from '../../scenario/index.js'
import { downtimeTarget, Search, WorkPool } from '../advice/index.js'
import { isLargeSystem, type Model } from '../model/index.js'

export interface Effort {
  readonly s: number
  /** Whether its causes, components, families and domains are listed. */
  readonly isListed: boolean
  /** Its part of the work for first outages and months that no target asks for; null for none. */
  readonly overTime: number | null
  /** Each starts a search: for single changes and the next nine, and for the steps to a missed target. */
  searchChanges(): Search
  searchAdvice(): Search
}

/** In a small system, the work for the changes of all services, and for the advice of each. */
const WORK_FOR_CHANGES = 400_000
const WORK_FOR_ADVICE = 200_000
/** With more targets, they share the work of so many. */
const MOST_SHARES = 3
/** A service with a target, or one that no other depends on, gets this many times the work of the others. */
const MAIN_WEIGHT = 10

/** The same in a large system. */
const POOLS = {
  changes: { work: 20_000, designs: 4, leastDesigns: 6 },
  advice: { work: 27_000, designs: 19, leastDesigns: 12 },
}
/** The lists of a large system have so many components together, and so many for each of the system. */
const LISTED = { components: 10_000, perComponent: 10 }
/** The services of a large system that get figures over time without a target on them. */
const MOST_OVER_TIME = 8

function weightsOf({ services, expectations }: Scenario): number[] {
  const needed = new Set(services.flatMap(servicesUsed))
  const subjects = new Set(expectations.map(({ subject }) => subject))
  return services.map(({ id }, s) => (!needed.has(s) || subjects.has(id) ? MAIN_WEIGHT : 1))
}

/**
 * The efforts in the order in which the services must be solved.
 *
 * @param searches whether any work goes into changes and advice
 */
export function effortsOf(model: Model, searches: boolean): Iterable<Effort> {
  const { scenario } = model
  const weights = weightsOf(scenario)
  const whole = weights.reduce((sum, weight) => sum + weight, 0)
  if (isLargeSystem(scenario)) return ofLargeSystem(model, weights, searches)
  const shares = Math.max(1, scenario.expectations.length / MOST_SHARES)
  return weights.map((weight, s) => ({
    s,
    isListed: true,
    overTime: weight / whole,
    searchChanges: () => new Search(s, searches ? (WORK_FOR_CHANGES * weight) / whole : 0),
    searchAdvice: () => new Search(s, searches ? WORK_FOR_ADVICE / shares : 0),
  }))
}

/** Services that miss a target come first, then those with any target, and then those that no other depends on. */
function* ofLargeSystem(model: Model, weights: readonly number[], searches: boolean): Generator<Effort> {
  const { scenario, structure } = model
  const places = new Map(scenario.expectations.map(({ subject }, i) => [subject, i] as const).reverse())
  const all = weights.map((weight, s) => ({
    s,
    weight,
    isMissed: downtimeTarget(scenario, s)?.isMetBy(model.total(s)) === false,
    place: places.get(scenario.services[s].id) ?? scenario.expectations.length,
  }))
  all.sort((a, b) => Number(b.isMissed) - Number(a.isMissed) || a.place - b.place || b.weight - a.weight)
  const [changes, advice] = [POOLS.changes, POOLS.advice].map(size => new WorkPool(scenario, size))
  const whole = weights.reduce((sum, weight) => sum + weight, 0)
  let weightLeft = whole
  let missedLeft = all.filter(({ isMissed }) => isMissed).length
  let room = LISTED.components + LISTED.perComponent * model.components.length
  for (const [i, { s, weight, isMissed }] of all.entries()) {
    // The answer is about the first one.
    const share = Math.max(weight / weightLeft, i === 0 ? 1 / 2 : 0)
    yield {
      s,
      isListed: room > 0,
      overTime: i < MOST_OVER_TIME ? weight / whole : null,
      searchChanges: () => (searches ? changes.startSearch(s, share) : new Search(s, 0)),
      searchAdvice: () => (searches ? advice.startSearch(s, missedLeft > 1 ? 2 / 3 : 1) : new Search(s, 0)),
    }
    if (room > 0) room -= model.ask(structure.serviceDown(s)).components.length
    weightLeft -= weight
    if (isMissed) missedLeft--
  }
}
