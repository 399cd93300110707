import { isProven, unavailabilityAllowedBy } from '../../results/index.js'
import { countedYear, type Expectation, type Scenario } from '../../scenario/index.js'

/** The targets of a service that limit its downtime. */
export interface DowntimeTarget {
  /** The unavailability that the strictest of them allows. */
  readonly allowed: number
  isMetBy(unavailability: number): boolean
}

const bySubject = new WeakMap<Scenario, ReadonlyMap<string, readonly Expectation[]>>()

/** Null if the service has no such target. */
export function downtimeTarget(scenario: Scenario, s: number): DowntimeTarget | null {
  if (!bySubject.has(scenario)) {
    bySubject.set(
      scenario,
      Map.groupBy(scenario.expectations, ({ subject }) => subject),
    )
  }
  const own = bySubject.get(scenario)!.get(scenario.services[s].id) ?? []
  const all = own.flatMap(one => (one.unplanned === undefined ? (limitOf(one, countedYear(scenario, s)) ?? []) : []))
  if (all.length === 0) return null
  return { allowed: Math.min(...all.map(({ allowed }) => allowed)), isMetBy: u => all.every(one => one.isMetBy(u)) }
}

function limitOf({ metric, op, threshold }: Expectation, year: number): DowntimeTarget | null {
  const allowed = unavailabilityAllowedBy({ metric, op, threshold }, year)
  if (allowed === null) return null
  return {
    allowed,
    isMetBy: u => isProven({ unit: 'share', op: op.endsWith('=') ? '<=' : '<', threshold: allowed }, u),
  }
}
