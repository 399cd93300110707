/** A service is up while enough members are. Its requests may fail all the same, and the verdict does not see them. */
import { inPercent } from '../../../base/units/index.js'
import { CONTRADICTED, isAbout, type Note, type RunResult, unavailabilityAllowedBy } from '../../../results/index.js'
import { type Scenario, yearCountedBy } from '../../../scenario/index.js'

/** A warning for each service that meets its targets on downtime, while a workload fails more than they allow. */
export function contradictionNotes(
  scenario: Scenario,
  { expectations, workloads, services }: Pick<RunResult, 'expectations' | 'workloads' | 'services'>,
): Note[] {
  return services.flatMap(({ id, downtime, measured }): Note[] => {
    const budgets = scenario.expectations.flatMap((target, i) => {
      const allowed = target.subject === id ? unavailabilityAllowedBy(target, yearCountedBy(scenario, target)) : null
      return allowed === null ? [] : [{ allowed, isMet: expectations[i].verdict === 'pass' }]
    })
    if (budgets.length === 0 || budgets.some(({ isMet }) => !isMet)) return []
    // Trials may be down for longer than the formula that decided, and their requests then fail with them.
    const explained = Math.max(Math.min(...budgets.map(({ allowed }) => allowed)), downtime / measured)
    const isAsked = (workload: string): boolean =>
      expectations.some(({ subject, metric }) => subject === workload && isAbout(metric, 'requests'))
    const [worst] = workloads
      .filter(({ service, id: workload }) => service === id && !isAsked(workload))
      // A count of n chance events has the standard deviation √n.
      .filter(({ failed, unavailability: { value } }) => value * (1 - 2 / Math.sqrt(failed)) > explained)
      .sort((a, b) => b.unavailability.value - a.unavailability.value)
    if (worst === undefined) return []
    const share = `${inPercent(worst.unavailability.value, 2)}% of the requests of ${worst.id} fail`
    const message = `${id} counts as up, but ${share}, which is more than its error budget; add a target on request-availability(${worst.id})`
    return [{ code: CONTRADICTED, severity: 'warning', message, services: [id] }]
  })
}
