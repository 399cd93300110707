import type { CausingFault } from '../../results/index.js'
import {
  domainStruck,
  type Fault,
  leaderStruck,
  nodesStruck,
  providerFaultId,
  type Scenario,
  shareHit,
} from '../../scenario/index.js'
import type { Layout } from './structure/layout.js'

/** What a fault of the file strikes. */
export function namedFault(
  scenario: Scenario,
  nodesOfDomain: Layout['nodesOfDomain'],
  { id, effect, erases, hits }: Pick<Fault, 'id' | 'effect' | 'erases' | 'hits'>,
): CausingFault {
  const named = { effect: erases ? 'erase' : effect.kind, name: id }
  if (effect.kind === 'errors') {
    return {
      ...named,
      strikes: 'service',
      parts: [scenario.services[effect.service].id],
      kind: '',
      ofKind: 0,
      share: effect.share,
      ...(isRelease(scenario, id) && { isRelease: true }),
      ...(id === providerFaultId(scenario.services[effect.service].id) && { isProvider: true }),
    }
  }
  if (effect.kind === 'bad-release') {
    return {
      ...named,
      strikes: 'node',
      parts: [scenario.kubernetes!.sets[effect.set].id],
      kind: '',
      ofKind: 0,
      isRelease: true,
    }
  }
  if (domainStruck(effect) >= 0) return { ...named, ...ofDomains(scenario, [domainStruck(effect)]) }
  if (leaderStruck(effect) >= 0)
    return { ...named, strikes: 'leader', parts: [scenario.services[leaderStruck(effect)].id], kind: '', ofKind: 0 }
  const struck = [...new Set(nodesStruck(scenario, effect, nodesOfDomain))].filter(n => n >= 0)
  if (struck.length === 1) return { ...named, ...ofNodes(scenario, struck) }
  // A set has more slots than pods, so their names would mislead.
  const set = scenario.kubernetes?.sets.find(({ slots }) => `${slots}` === `${struck}`)
  if (set !== undefined && hits === undefined)
    return { ...named, strikes: 'node', parts: [set.id], kind: '', ofKind: 0, isOfPods: true }
  const some = hits && shareHit(hits, struck.length) < 1 && { victims: hits.kind === 'count' ? hits.count : null }
  return { ...named, strikes: 'nodes', parts: struck.map(n => scenario.nodes[n].id), kind: '', ofKind: 0, ...some }
}

/** A file has no key that marks a release. */
export function isRelease({ faults }: Scenario, id: string): boolean {
  if (/releas|deploy|roll-?out/i.test(id)) return true
  const fault = faults.find(other => other.id === id)
  const isPartial = fault?.effect.kind === 'errors' && fault.effect.share < 1
  return isPartial && fault.when.kind === 'at' && fault.probability !== undefined
}

type Parts = Omit<CausingFault, 'effect' | 'name'>

const groupsOfNodes = new WeakMap<Scenario['nodes'], ReadonlyMap<string, readonly unknown[]>>()

/** Any one of these nodes of one group. */
export function ofNodes({ nodes }: Scenario, indices: readonly number[]): Parts {
  const kind = nodes[indices[0]].group
  if (!groupsOfNodes.has(nodes)) {
    groupsOfNodes.set(
      nodes,
      Map.groupBy(nodes, ({ group }) => group),
    )
  }
  const ofKind = groupsOfNodes.get(nodes)!.get(kind)!.length
  const pods = nodes[indices[0]].pod !== undefined && { isOfPods: true as const }
  return { strikes: 'node', parts: indices.map(n => nodes[n].id), kind, ofKind, ...pods }
}

/** Any one of these domains of one kind. */
export function ofDomains({ domains }: Scenario, indices: readonly number[]): Parts {
  const { kind } = domains[indices[0]]
  const ofKind = domains.filter(domain => domain.kind === kind).length
  return { strikes: 'domain', parts: indices.map(d => domains[d].id), kind, ofKind }
}
