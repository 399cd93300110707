import type { Status } from '../protocols/index.js'
import { isPaused } from './fleet/nodes.js'
import { nodesOf } from './fleet/placement.js'
import { isCut } from './network/cuts.js'
import type { MemberIndex, ServiceIndex } from './world/indices.js'
import type { World } from './world/world.js'

/** What a picture shows of a member. */
export interface MemberView {
  readonly run: 'up' | 'down' | 'paused' | 'empty'
  readonly status: Status | null
  readonly suspectedBy: readonly string[]
  readonly cutFrom: readonly string[]
  readonly cutOff: boolean
  /** Tokens of its writes that are not synced, oldest first. */
  readonly unsynced: readonly number[]
}

/** Reads the state of a member between two events, and changes nothing. */
export function viewOfMember(world: World, s: ServiceIndex, m: MemberIndex): MemberView {
  const { nodes, processes, pools } = world.state
  const first = world.plan.firstProcess[s]
  const node = nodesOf(world, s)[m]
  const peers = first < 0 ? [] : nodesOf(world, s)
  const process = first < 0 ? null : processes[first + m]
  const isApart = (other: number): boolean => other !== node && (isCut(world, node, other) || isCut(world, other, node))
  const named = (some: readonly number[]): string[] => some.map(n => world.endpointName(n))
  const isEmpty = world.plan.scenario.services[s].pods !== undefined && nodes[node].host < 0
  const apart = peers.filter(isApart)
  const suspecting = peers.filter((n, i) => i !== m && nodes[n].running && processes[first + i].peers?.[m].suspected)
  return {
    run: isEmpty ? 'empty' : !nodes[node].running ? 'down' : isPaused(world, node) ? 'paused' : 'up',
    status: process?.status ?? null,
    suspectedBy: [...named(suspecting), ...(pools[s]?.members[m]?.eligible === false ? ['the balancer'] : [])],
    cutFrom: [...named(apart), ...(isApart(-1) ? ['clients'] : [])],
    cutOff: isApart(-1) || (apart.length > 0 && 2 * apart.length >= peers.length),
    unsynced: process?.unsynced.map(({ token }) => token) ?? [],
  }
}
