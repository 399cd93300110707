import { hangsOf } from '../faults/effects.js'
import { isHalted } from '../fleet/nodes.js'
import { nodeOf, nodesOf } from '../fleet/placement.js'
import { isCut } from '../network/cuts.js'
import { transmit } from '../network/sending.js'
import { protocolOf } from '../services/protocols.js'
import { REFUSAL } from '../world/events.js'
import type { MemberIndex, ProcessIndex, ServiceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'

const seesRefusals = (world: World, s: ServiceIndex): boolean =>
  protocolOf(world.plan.scenario.services[s]).seesRefusals === true

/** Whether process `p` hangs on a machine that runs, and its peers can tell. */
function isSeenToHang(world: World, p: ProcessIndex): boolean {
  const { protocol, node, machine } = world.tools.hosts[p]
  return protocol.seesHangs === true && machine.running && hangsOf(world, node).length === machine.pauses.length
}

/** Lets the kernel answer a peer in place of process `p`, which is down or paused, if its machine is not. */
export function refusePeer(world: World, p: ProcessIndex, peer: MemberIndex): void {
  const { service, member } = world.plan.processes[p]
  const here = nodeOf(world, service, member)
  const there = nodeOf(world, service, peer)
  const answers = isHalted(world, here) || isSeenToHang(world, p)
  if (!answers || peer === member || !seesRefusals(world, service) || isCut(world, there, here)) return
  const { incarnation } = world.state.nodes[there]
  transmit(world, service, here, there, REFUSAL, world.plan.firstProcess[service] + peer, member, incarnation)
}

/** Resets the connections of a process that has ended. */
export function resetPeers(world: World, p: ProcessIndex): void {
  if (world.tools.hosts[p].protocol.seesRefusals !== true) return
  for (const peer of nodesOf(world, world.plan.processes[p].service).keys()) refusePeer(world, p, peer)
}

/** Whether members of a service receive refusals now. A leap over heartbeats leaves these out. */
export const hasRefusals = (world: World, s: ServiceIndex): boolean =>
  seesRefusals(world, s) && nodesOf(world, s).some(n => isHalted(world, n))
