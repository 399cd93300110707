import { constant, type Distribution, mean } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import {
  type ClusterNode,
  controllersOf,
  type FaultEffect,
  isProtocol,
  natureOf,
  nodesStruck,
  type Scenario,
  type Service,
  strikesProcess,
} from '../../../scenario/index.js'

/**
 * A similar scenario that formulas can handle, for rough bounds on rare outages. Pods stay on their first nodes. A fault
 * of a process lasts longer by one restart.
 */
export function uncontrolled(scenario: Scenario): Scenario {
  if (controllersOf(scenario).length === 0) return scenario
  const { nodes, faults, services } = scenario

  return {
    ...scenario,
    nodes: nodes.map(node => ({
      ...node,
      failures: node.failures.map(mode => ({
        ...mode,
        repair: { ...mode.repair, restore: withRestart(mode.repair.restore, mode.effect, node) },
      })),
    })),
    faults: faults.map(fault => {
      const [n] = strikesProcess(fault.effect.kind) ? nodesStruck(scenario, fault.effect, []) : []
      if (n === undefined) return fault
      const { duration, repair, effect } = fault
      const restore = repair && { repair: { ...repair, restore: withRestart(repair.restore, effect.kind, nodes[n]) } }
      return { ...fault, duration: withRestart(duration, effect.kind, nodes[n]), ...restore }
    }),
    services: services.map(service => onFirstNodes(service, nodes)),
  }
}

function withRestart(distribution: Distribution, kind: FaultEffect['kind'], node: ClusterNode): Distribution {
  const own = node.process
  if (own === undefined || !strikesProcess(kind) || natureOf(kind) !== 'stop') return distribution
  const length = mean(distribution) + mean(own.start) + (own.supervisor?.delay ?? 0)
  return Number.isFinite(length) ? constant(length) : distribution
}

function onFirstNodes(service: Service, nodes: readonly ClusterNode[]): Service {
  if (service.members.every(n => nodes[n].pod === undefined)) return service
  const homes = service.members.filter(n => !nodes[n].pod?.vacant).map(n => nodes[n].pod?.home ?? n)
  const members = [...new Set(homes)]
  if (members.length === homes.length) return { ...service, members }
  const counts = members.map(n => homes.filter(home => home === n).length)
  return { ...service, members, redundancy: { kind: 'k-of-n', needs: placesNeeded(service, counts) } }
}

/** The number of places that a service needs, if they have so many pods each and the fullest fail first. */
function placesNeeded({ redundancy }: Service, counts: readonly number[]): number {
  const ascending = counts.toSorted((a, b) => a - b)
  let missing = isProtocol(redundancy) ? Math.floor(sum(counts) / 2) + 1 : redundancy.needs
  let needs = 0
  while (missing > 0 && needs < counts.length) missing -= ascending[needs++]
  return needs
}
