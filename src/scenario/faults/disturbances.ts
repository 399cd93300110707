/** One list of all that can happen to the nodes, links and services of a scenario. */

import type { FaultEffect, Scenario } from '../scenario.js'
import type { KubernetesOrder } from '../services/kubernetes.js'
import { nodesStruck, serviceStruck } from './fault-kinds.js'
import { nodesInside } from './nodes-inside.js'

/** A fault, a failure of one node or domain, or an operation. An operation counts as a crash of what it takes away at once. */
export interface Disturbance {
  readonly id: string
  readonly kind: FaultEffect['kind']
  /** The nodes that it strikes together. -1 represents the clients. */
  readonly nodes: readonly number[]
  /** The service of which it fails requests while all nodes work. */
  readonly service?: number
}

export function disturbancesOf(scenario: Scenario): Disturbance[] {
  const inside = nodesInside(scenario)
  const ofNodes = scenario.nodes.flatMap(({ group, failures }, n) =>
    failures.map(({ name, effect }) => ({ id: `${group}/${name}`, kind: effect, nodes: [n] })),
  )
  const ofDomains = scenario.domains.flatMap(({ id, failures }, d) =>
    failures.map(({ name, effect }) => ({ id: `${id}/${name}`, kind: effect, nodes: inside[d] })),
  )
  const faults = scenario.faults.map(({ id, effect }) => ({
    id,
    kind: effect.kind,
    nodes: nodesStruck(scenario, effect, inside),
    ...(serviceStruck(effect) >= 0 && { service: serviceStruck(effect) }),
  }))
  return [...faults, ...ofNodes, ...ofDomains, ...operationsOf(scenario)]
}

function operationsOf(scenario: Scenario): Disturbance[] {
  const { services, operations = [], restarts = [], kubernetes } = scenario
  const nodesOf = (s: number, members: readonly number[]): number[] => members.map(m => services[s].members[m])
  return [
    ...operations.map(({ id, service, order }) => ({
      id,
      nodes: order.kind === 'drain' || order.kind === 'maintenance' ? nodesOf(service, order.members) : [],
    })),
    ...restarts.map(({ id, service, members, atOnce }) => ({ id, nodes: nodesOf(service, members.slice(0, atOnce)) })),
    ...(kubernetes?.orders ?? []).map(({ id, order }) => ({ id, nodes: nodesTakenBy(scenario, order) })),
  ].map(operation => ({ ...operation, kind: 'crash' }))
}

function nodesTakenBy({ kubernetes }: Scenario, order: KubernetesOrder['order']): readonly number[] {
  const { sets } = kubernetes!
  if (order.kind === 'delete-node') return order.nodes
  if (order.kind === 'drain-nodes') return order.nodes.slice(0, order.atOnce)
  if (order.kind === 'scale') return order.sizes.flatMap(({ set, replicas }) => sets[set].slots.slice(replicas))
  const { kind, rolling, slots } = sets[order.set]
  if (kind === 'stateful-set') return slots.slice(0, 1)
  return rolling === null ? slots : []
}
