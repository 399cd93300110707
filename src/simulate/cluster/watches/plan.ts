import type { Monitor, Scenario } from '../../../scenario/index.js'
import type { MemberIndex, NodeIndex, ServiceIndex, WatchIndex } from '../world/indices.js'

declare module '../world/plan.js' {
  interface Plan extends Watches {}
}

interface Watches {
  /** All watches: detector groups, then the detectors of balancers. */
  readonly watches: readonly Watch[]
  /** For each node, the watches that it sends heartbeats for, and its member index in them. */
  readonly beatsOfNode: readonly (readonly (readonly [watch: WatchIndex, member: MemberIndex])[])[]
}

export interface Watch {
  readonly id: string
  readonly monitor: Monitor
  /** Nodes that send heartbeats. */
  readonly members: readonly NodeIndex[]
  /** The nodes that receive heartbeats, or -1 for a balancer, which is located with the clients. */
  readonly observers: readonly NodeIndex[]
  /** The service whose balancer uses this watch, or -1. */
  readonly service: ServiceIndex
}

export function watchesOf({ detectors, services, nodes }: Scenario): Watches {
  const watches: Watch[] = []
  for (const { id, monitor, members } of detectors)
    watches.push({ id, monitor, members, observers: members, service: -1 })
  for (const [s, { id, members, balancer }] of services.entries()) {
    const monitor = balancer?.monitor ?? null
    if (monitor !== null) watches.push({ id, monitor, members, observers: [-1], service: s })
  }
  return { watches, beatsOfNode: beatsOf(watches, nodes.length) }
}

function beatsOf(watches: readonly Watch[], nodes: number): (readonly [number, number])[][] {
  const beats: (readonly [number, number])[][] = Array.from({ length: nodes }, () => [])
  for (const [w, { members }] of watches.entries()) for (const [m, n] of members.entries()) beats[n].push([w, m])
  return beats
}
