/** Outages in which enough members are up, and a primary waits for one that has left or is not ready. */

import { constant, mean, quantile } from '../../../base/distributions/index.js'
import { nodesByMember, type Replication, refusesStale, type Scenario, writtenIndex } from '../../../scenario/index.js'
import { awaitingOf, resyncOf } from '../replication/awaited.js'
import { LONG_QUANTILE } from '../shared-limits.js'
import { type OutageKind, variantOf } from './outage-kind.js'

/** @param cutsIn the outages of the structure of the service in a scenario */
export function stallKinds(scenario: Scenario, s: number, cutsIn: (changed: Scenario) => OutageKind[]): OutageKind[] {
  const written = writtenIndex(scenario, s)
  const service = scenario.services[written]
  const replication = awaitingOf(service)
  if (replication === null || (written !== s && replication.readFrom !== 'primary')) return []
  const { copies, acks, minAcks, fallBack, awaits } = replication
  const needing = (needed: number, from = scenario): Scenario => {
    const changed: Replication = { ...replication, acks: Math.max(2, needed), minAcks: needed, fallBack: constant(0) }
    return { ...from, services: from.services.with(s, { ...from.services[s], replication: changed }) }
  }
  const usual = cutsIn(scenario)
  const beyond = (kinds: readonly OutageKind[], tag: string, how: string, factor = 1): OutageKind[] =>
    kinds.flatMap(kind => {
      const same = usual.find(({ key }) => key === kind.key)
      const unavailability = factor * (kind.unavailability - (same?.unavailability ?? 0))
      const variant = variantOf(kind, `${tag}:${service.id}`, `, while ${service.id} ${how}`)
      // Outages that only last longer are seen as often as the usual ones.
      return unavailability > 0 ? [{ ...variant, unavailability, rate: factor * kind.rate }] : []
    })
  const resync = resyncOf(service)
  const copying = resync > 0 ? withLongerBoots(scenario, written, resync) : scenario
  const toAsk = Math.min(copies - acks + 1, refusesStale(service) ? copies : minAcks)
  const needed = written === s ? minAcks : 1
  const candidates = toAsk > needed && fallBack === undefined ? cutsIn(needing(toAsk)) : []
  const withoutCandidate = beyond(candidates, 'no-candidate', 'has no member that may take over', 1 / toAsk)
  if (written !== s) return withoutCandidate
  const copiers = resync > 0 && minAcks > 1 ? beyond(cutsIn(copying), 'resync', 'waits for a replica that copies') : []
  if (fallBack === undefined || (acks === minAcks && awaits === undefined)) return [...withoutCandidate, ...copiers]
  const share = awaits === 'first' ? acks / copies : 1
  const stalls = cutsIn(needing(awaits === 'first' ? copies : acks, copying)).map(kind => ({
    ...variantOf(kind, `fall-back:${service.id}`, `, until ${service.id} falls back`),
    rate: share * kind.rate,
    unavailability: share * Math.min(kind.unavailability, kind.rate * mean(fallBack)),
    longest: Math.min(kind.longest, quantile(fallBack, LONG_QUANTILE)),
  }))
  return [...copiers, ...stalls]
}

/** For a write, a member that copies is like one that still boots. */
function withLongerBoots(scenario: Scenario, s: number, resync: number): Scenario {
  const own = new Set(nodesByMember(scenario.services, s).flat())
  const nodes = scenario.nodes.map((node, n) =>
    own.has(n) ? { ...node, boot: constant(mean(node.boot) + resync) } : node,
  )
  return { ...scenario, nodes }
}
