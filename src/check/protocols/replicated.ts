/** What `nines check` makes of a service with `replication`. */
import {
  modelWithoutPrimary,
  modelWithPrimary,
  type ReplicationModel,
} from '../../algorithms/protocols/replication/index.js'
import { quantile } from '../../base/distributions/index.js'
import { DAY, MILLISECOND, SECOND } from '../../base/units/index.js'
import { countsWrites, isAbout } from '../../results/index.js'
import { clocksDiffer } from '../../scenario/consistency/index.js'
import {
  checkedMembers,
  checksReplication,
  failoverRulesOf,
  hasPrimary,
  replicationOf,
  type Scenario,
  type Service,
} from '../../scenario/index.js'

export const membersOfCheck = ({ services, nodes }: Scenario, s: number): string[] =>
  checkedMembers(
    services,
    s,
    nodes.map(({ id }) => id),
  )

/** Null for a service whose own protocol is checked. */
export function modelOf(scenario: Scenario, s: number): ReplicationModel | null {
  const service = scenario.services[s]
  if (!checksReplication(service)) return null
  const { copies, acks, fallBack, awaits, readFrom, hints, preset } = replicationOf(service)
  const names = membersOfCheck(scenario, s).slice(0, hasPrimary(service) ? -1 : undefined)
  // The times of a counterexample then fit those of the file.
  const wait = fallBack === undefined ? 5 * SECOND : Math.round(quantile(fallBack, 0.5) / MILLISECOND) * MILLISECOND
  const common = { names, acks, timeout: Math.min(DAY, Math.max(30 * MILLISECOND, wait)) }
  if (!hasPrimary(service)) {
    const isSkewed = hasSkewedClocks(scenario, service)
    return modelWithoutPrimary({ ...common, readFrom: readFrom as number, hasHints: hints > 0, isSkewed })
  }
  const mostInSync = preset === 'patroni' && acks > 1 && awaits === 'first' ? acks : copies
  return modelWithPrimary({
    ...common,
    ...failoverRulesOf(service),
    readFrom,
    awaitsFirst: awaits === 'first',
    mostInSync,
  })
}

const hasSkewedClocks = (scenario: Scenario, { members }: Service): boolean =>
  members.length > 1 && clocksDiffer(scenario, members)

/** The properties that the targets of a scenario demand of service `s`: those that allow no loss, or no stale read. */
export function demandedOf({ services, workloads, expectations }: Scenario, s: number): string[] {
  const { id } = services[s]
  return expectations.flatMap(({ metric, subject, op, threshold, quantile }) => {
    if (threshold > 0 || !op.startsWith('<')) return []
    if (isAbout(metric, 'stale-reads')) {
      return (services[workloads.find(({ id }) => id === subject)?.service ?? -1]?.id ?? subject) === id
        ? ['fresh-reads']
        : []
    }
    const isOfLoss = countsWrites(metric) || (isAbout(metric, 'lost-data') && quantile === 1)
    return isOfLoss && subject === id ? ['durability'] : []
  })
}
