/** The faults that act on the members of a service now. */
import { followsReplication, keepsLog } from '../../../scenario/index.js'
import { blockersOf } from '../fleet/nodes.js'
import { memberOn, nodeOf, nodesOf, servicesOn } from '../fleet/placement.js'
import { linkFault } from '../network/cuts.js'
import { affects } from '../network/link-faults.js'
import type { MemberIndex, NodeIndex, ServiceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { unionOf } from './request-causes.js'
import type { MemberState } from './state.js'

function faultsOfLinks(world: World, n: NodeIndex, peers: readonly NodeIndex[]): number[] {
  return world.state.networkFaults.filter(f => {
    const fault = linkFault(world, f)
    return peers.some(peer => peer !== n && (affects(fault, peer, n) || affects(fault, n, peer)))
  })
}

/** Returns the faults that keep a node from serving, slow it down, or disturb its link to the caller. */
export const faultsAffecting = (world: World, n: NodeIndex, caller: NodeIndex): readonly number[] =>
  unionOf([blockersOf(world, n), world.state.nodes[n].slows, faultsOfLinks(world, n, [caller])])

/** Returns the faults that affect any member. Members that replicate also need their disks, and their links to each other. */
export function faultsOfMembers(world: World, s: ServiceIndex, caller: NodeIndex): readonly number[] {
  const service = world.plan.scenario.services[s]
  const nodes = nodesOf(world, s)
  const faults = nodes.map(n => faultsAffecting(world, n, caller))
  if (keepsLog(service) || followsReplication(service))
    for (const n of nodes) faults.push(world.state.nodes[n].stalls, faultsOfLinks(world, n, nodes))
  return unionOf(faults)
}

/** Remembers what has stopped a node, because its warm-up begins when that is over. */
export function noteStopCauses(world: World, n: NodeIndex): void {
  if (world.state.nodes[n].running) return
  for (const s of servicesOn(world, n)) {
    if (world.plan.scenario.services[s].warmUp === undefined) continue
    const causes = blockersOf(world, n)
    if (causes.length > 0) world.state.pools[s].members[memberOn(world, s, n)].stoppedBy = causes
  }
}

/**
 * Remembers the faults that a health check meets. They may be over when it times out, or when a balancer that fails open
 * stops using the member.
 */
export function noteCheckFaults(world: World, s: ServiceIndex, m: MemberIndex): void {
  world.state.pools[s].members[m].failedChecksBy = faultsAffecting(world, nodeOf(world, s, m), -1)
}

/** Returns the faults because of which a member was in its warm-up at the time `at`. */
export function faultsBehindWarmUp(world: World, s: ServiceIndex, member: MemberState, at: number): readonly number[] {
  const { warmUp } = world.plan.scenario.services[s]
  const isWarming = warmUp !== undefined && member.upSince >= 0 && at - member.upSince < warmUp.window
  return isWarming ? (member.stoppedBy ?? []) : []
}

/** Returns the faults that are over, but whose members still wait for their health checks or are warming up. */
export function faultsInRecovery(world: World, s: ServiceIndex): readonly number[] {
  return unionOf(
    world.state.pools[s].members.map(member =>
      member.eligible ? faultsBehindWarmUp(world, s, member, world.now) : (member.ejectedBy ?? []),
    ),
  )
}
