/** Without a stated `lag`, replicas get each write at once. That is the best case, so no target may pass by it. */
import { sum } from '../../../base/numerics/index.js'
import { isAbout, isAboutData, type MetricFamily } from '../../../results/index.js'
import { writesOverlap } from '../../../scenario/consistency/index.js'
import {
  areErasedOnlyTogether,
  dataSubjectOf,
  hasPrimary,
  leaderStruck,
  linesToWrite,
  type Measure,
  natureOf,
  nodesByMember,
  nodesInside,
  nodesStruck,
  replicationOf,
  type Scenario,
  whyFailoversKeepWrites,
} from '../../../scenario/index.js'

/** Why a metric may be worse than it seems, because a lag that the file does not state would raise it; otherwise null. */
export function whyLagIsNeeded(scenario: Scenario, measure: Pick<Measure, 'metric' | 'subject'>): string | null {
  if (!isAboutData(measure)) return null
  const s = dataSubjectOf(scenario, measure)?.service
  if (s === undefined) return null
  const { id, replication } = scenario.services[s]
  if (!replication?.lacksLag || !isAbout(measure.metric, ...familiesRaisedByLag(scenario, s))) return null
  return `${id} does not wait for every replica, and states no \`lag\`; ${lineForLag(scenario, id)}, or \`0s\` for none`
}

export const lineForLag = (scenario: Scenario, id: string): string =>
  `${linesToWrite(scenario, { path: ['services', id, 'replication', 'lag'], value: '100ms' })}, with your own time`

function familiesRaisedByLag(scenario: Scenario, s: number): MetricFamily[] {
  const service = scenario.services[s]
  const replication = replicationOf(service)
  const { copies, acks, readFrom } = replication
  if (acks >= copies) return []
  const readsMayMiss = readFrom !== 'primary' && (readFrom === 'replicas' ? 1 : readFrom) + acks <= copies
  const mayConflict = !hasPrimary(service) && !writesOverlap(replication)
  const mayLose = mayConflict || (hasPrimary(service) && failoverMayLoseLag(scenario, s))
  return [
    ...(readsMayMiss ? (['stale-reads'] as const) : []),
    ...(mayConflict ? (['conflicts'] as const) : []),
    ...(mayLose ? (['lost-data'] as const) : []),
  ]
}

/** The latest writes are only on `acks` members. They are lost if those fail at the same moment and another takes over. */
function failoverMayLoseLag(scenario: Scenario, s: number): boolean {
  const { services, nodes, domains, faults, network } = scenario
  const { acks } = replicationOf(services[s])
  const holders = nodesByMember(services, s).flat()
  if (whyFailoversKeepWrites(services[s]) !== null && areErasedOnlyTogether(scenario, holders)) return false
  const mayFail = faults.length > 0 || [...nodes, ...domains].some(({ failures }) => failures.length > 0)
  // Lost heartbeats can depose a primary without any fault.
  if (acks === 1) return mayFail || network.classes.some(({ loss }) => loss > 0)
  return mostLostAtOnce(scenario, s) >= acks
}

/** The most members that one fault takes away, or several that begin at the same time. */
function mostLostAtOnce(scenario: Scenario, s: number): number {
  const inside = nodesInside(scenario)
  const members = nodesByMember(scenario.services, s)
  const countIn = (struck: readonly number[]): number =>
    members.filter(own => own.some(n => struck.includes(n) || struck.includes(scenario.nodes[n].pod?.home ?? n))).length
  const strikes = scenario.faults.flatMap(({ id, effect, when }) => {
    if (!['stop', 'pause', 'cut'].includes(natureOf(effect.kind))) return []
    const count = countIn(nodesStruck(scenario, effect, inside))
    const starts = when.kind === 'at' ? when.times : [id]
    return starts.map(start => ({ start, count: leaderStruck(effect) < 0 ? count : Math.min(1, count) }))
  })
  const ofFaults = [...Map.groupBy(strikes, ({ start }) => start).values()].map(together =>
    sum(together.map(({ count }) => count)),
  )
  const ofDomains = scenario.domains.map(({ failures }, d) => (failures.length > 0 ? countIn(inside[d]) : 0))
  return [...ofFaults, ...ofDomains].reduce((most, count) => Math.max(most, count), 0)
}
