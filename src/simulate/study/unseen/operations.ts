/**
 * Bounds for operations, such as rolling restarts. A recurring one that no trial reaches may take all of the time. One
 * that stops machines counts as a fault: at the rate λ, with n batches that last L in all, it has the rate n λ and
 * takes λ L of the time.
 */
import { sum } from '../../../base/numerics/index.js'
import { hasLeader, rateOf, type Scenario } from '../../../scenario/index.js'
import { absencesOf, machineOf, type ShareAndRate } from '../../../solve/model/outage-kinds/index.js'
import type { Plan } from '../../cluster/index.js'
import { boundUnseenCause, type MissedCause } from './missed.js'

/** The operations that can disturb any of these services. Formulas know the downtime of restarts without a leader. */
export function operationsOn(scenario: Scenario, places: readonly number[], consequence: 'downtime' | 'requests') {
  const { services, operations = [], restarts = [], kubernetes } = scenario
  const disturbs = ({ service }: { readonly service: number }): boolean =>
    places.includes(service) && (consequence === 'requests' || hasLeader(services[service]))
  const hasPods = places.some(s => services[s].pods !== undefined)
  return [...[...operations, ...restarts].filter(disturbs), ...(hasPods ? (kubernetes?.orders ?? []) : [])]
}

/** Recurring operations that no trial reaches. No formula says what they do, so they may take all of the time. */
export function lateOperations(
  plan: Plan,
  places: readonly number[],
  consequence: 'downtime' | 'requests',
): MissedCause[] {
  const { scenario, withoutMaintenance } = plan
  return operationsOn(scenario, places, consequence).flatMap(({ id, times, recurs, planned }) => {
    if (recurs === undefined || times.length > 0 || (planned && withoutMaintenance)) return []
    const rate = rateOf(recurs)
    return boundUnseenCause({
      label: id,
      trials: { rate: 0, share: 0 },
      longRun: { rate, share: 1 },
      begun: 0,
      ended: 0,
      events: scenario.nodes.length,
      longest: 1 / rate,
      exact: false,
      parts: [],
      assumed: 0,
    })
  })
}

/** An operation as a fault that occurs once for each batch. */
interface OperationAsFault {
  readonly label: string
  readonly count: 1
  readonly trials: ShareAndRate
  readonly longRun: ShareAndRate
  readonly longest: number
  /** The most machines of a batch. */
  readonly members: number
  /** When it begins, and how long all batches take; absent if it recurs. */
  readonly schedule?: { readonly times: readonly number[]; readonly length: number }
}

/** The operations that take away the machines of these nodes. */
export function operationsTaking(scenario: Scenario, among: readonly number[]): OperationAsFault[] {
  const machines = new Set(among.map(n => machineOf(scenario, n)))
  return absencesOf(scenario).flatMap(({ id, times, recurs, batches }): OperationAsFault[] => {
    const struck = batches.map(({ nodes }) => nodes.filter(n => machines.has(n)).length)
    const lengths = batches.filter((_, i) => struck[i] > 0).map(({ length }) => length)
    const figuresAt = (rate: number): ShareAndRate => ({
      rate: rate * lengths.length,
      share: Math.min(1, rate * sum(lengths)),
    })
    const trials = figuresAt(times.filter(time => time < scenario.horizon).length / scenario.horizon)
    const longRun = recurs === undefined ? trials : figuresAt(rateOf(recurs))
    if (longRun.rate === 0) return []
    const schedule = recurs === undefined ? { times, length: sum(batches.map(({ length }) => length)) } : undefined
    const longest = Math.max(...lengths)
    return [{ label: id, count: 1, trials, longRun, longest, members: Math.max(...struck), schedule }]
  })
}
