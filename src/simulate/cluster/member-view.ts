import type { Status } from '../../algorithms/protocols/index.js'
import { isPaused } from './fleet/nodes.js'
import { nodesOf } from './fleet/placement.js'
import { isCut } from './network/cuts.js'
import type { MemberIndex, NodeIndex, ServiceIndex } from './world/indices.js'
import type { World } from './world/world.js'

/** What a picture shows of a member. */
export interface MemberPicture {
  readonly run: 'up' | 'down' | 'paused' | 'starting' | 'not ready' | 'stopping' | 'empty'
  readonly status: Status | null
  readonly suspectedBy: readonly string[]
  readonly cutFrom: readonly string[]
  readonly cutOff: boolean
  /** Tokens of its writes that are not synced, oldest first. */
  readonly unsynced: readonly number[]
}

/** Reads the state of a member between two events, and changes nothing. */
export function viewOfMember(world: World, s: ServiceIndex, m: MemberIndex): MemberPicture {
  const { nodes, processes, pools } = world.state
  const first = world.plan.firstProcess[s]
  const node = nodesOf(world, s)[m]
  const peers = first < 0 ? [] : nodesOf(world, s)
  const process = first < 0 ? null : processes[first + m]
  const isApart = (other: number): boolean => other !== node && (isCut(world, node, other) || isCut(world, other, node))
  const named = (some: readonly number[]): string[] => some.map(n => world.endpointName(n))
  const run = runOf(world, s, node)
  const isMarkedDown = run !== 'empty' && !nodes[node].unlisted && pools[s]?.members[m]?.eligible === false
  const apart = peers.filter(isApart)
  const suspecting = peers.filter((n, i) => i !== m && nodes[n].running && processes[first + i].peers?.[m].suspected)
  return {
    run,
    status: process?.status ?? null,
    suspectedBy: [...named(suspecting), ...(isMarkedDown ? ['the balancer'] : [])],
    cutFrom: [...named(apart), ...(isApart(-1) ? ['clients'] : [])],
    cutOff: isApart(-1) || (apart.length > 0 && 2 * apart.length >= peers.length),
    unsynced: process?.unsynced.map(({ token }) => token) ?? [],
  }
}

function runOf(world: World, s: ServiceIndex, node: NodeIndex): MemberPicture['run'] {
  const { host, running, bootHandle, closingBy, unlisted } = world.state.nodes[node]
  if (world.plan.scenario.services[s].pods !== undefined && host < 0) return 'empty'
  if (!running) return bootHandle >= 0 ? 'starting' : 'down'
  if (isPaused(world, node)) return 'paused'
  return closingBy >= 0 ? 'stopping' : unlisted ? 'not ready' : 'up'
}
