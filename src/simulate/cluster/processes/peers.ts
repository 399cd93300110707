import { detectorFor } from '../../../algorithms/detectors/index.js'
import type { Monitor } from '../../../scenario/index.js'
import { lateness, monotonic, trueTime } from '../fleet/clocks.js'
import { nodeOf } from '../fleet/placement.js'
import { ARRIVALS_FIRST, PEER_CHECK } from '../world/events.js'
import type { MemberIndex, ProcessIndex, ServiceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { nodeOfProcess } from './plan.js'
import type { PeerState } from './state.js'
import { stepProcess } from './step.js'

/** Returns the failure detector of a service's members, or null when the protocol detects failures itself. */
export function monitorOf(world: World, service: ServiceIndex): Monitor | null {
  const { redundancy } = world.plan.scenario.services[service]
  return 'monitor' in redundancy ? redundancy.monitor : null
}

/** Starts the detectors of a process as if it had just received a message from every peer. */
export function watchPeers(world: World, p: ProcessIndex): void {
  const { service, member } = world.plan.processes[p]
  const node = nodeOfProcess(world, p)
  const monitor = monitorOf(world, service)
  if (monitor === null) return
  const { members } = world.plan.scenario.services[service]
  const now = Math.round(monotonic(world, node, world.now))
  const peers = members.map(() => newPeer(monitor, now))
  world.state.processes[p].peers = peers
  for (const [m, peer] of peers.entries()) if (m !== member) armPeer(world, p, m, peer, monitor)
}

function newPeer(monitor: Monitor, now: number): PeerState {
  const { detector, heartbeat } = monitor
  const state = detectorFor(detector).init(detector, heartbeat, now)
  // V8 stores -0 as a double, which handles become in a long trial. It would otherwise convert every new peer.
  const peer = { detector: state, suspected: false, handle: -0 }
  peer.handle = -1
  return peer
}

export function forgetPeers(world: World, p: ProcessIndex): void {
  const process = world.state.processes[p]
  for (const peer of process.peers ?? []) if (peer.handle >= 0) world.sim.cancel(peer.handle)
  process.peers = null
}

/** Records a message from a peer in its detector, and ends a suspicion of this peer. */
export function recordPeerMessage(world: World, p: ProcessIndex, from: MemberIndex): void {
  const { service, member } = world.plan.processes[p]
  const node = nodeOfProcess(world, p)
  const { peers } = world.state.processes[p]
  if (peers === null || from === member) return
  const monitor = monitorOf(world, service)!
  const peer = peers[from]
  const { detector } = monitor
  detectorFor(detector).heard(detector, peer.detector, Math.round(monotonic(world, node, world.now)))
  if (peer.suspected) {
    peer.suspected = false
    setSuspicion(world, p, from, 'trust')
  }
  if (peer.handle < 0) armPeer(world, p, from, peer, monitor)
}

/**
 * Handles the standing deadline of a peer's detector. If the deadline has moved, the event is scheduled again;
 * otherwise the peer is suspected. `isLate`: timer slack is already included.
 */
export function onPeerCheck(world: World, p: ProcessIndex, from: MemberIndex, isLate: boolean): void {
  const { service } = world.plan.processes[p]
  const node = nodeOfProcess(world, p)
  const peer = world.state.processes[p].peers![from]
  peer.handle = -1
  const monitor = monitorOf(world, service)!
  if (deadline(world, p, peer, monitor) > world.now) return armPeer(world, p, from, peer, monitor)
  const late = isLate ? 0 : lateness(world, node)
  if (late > 0) {
    const { incarnation } = world.state.nodes[node]
    peer.handle = world.sim.schedule(world.now + late, PEER_CHECK, p, from, incarnation, true, ARRIVALS_FIRST)
    return
  }
  peer.suspected = true
  setSuspicion(world, p, from, 'suspect')
}

function armPeer(world: World, p: ProcessIndex, from: MemberIndex, peer: PeerState, monitor: Monitor): void {
  const at = deadline(world, p, peer, monitor)
  const { incarnation } = world.state.nodes[nodeOfProcess(world, p)]
  peer.handle = world.sim.schedule(at, PEER_CHECK, p, from, incarnation, null, ARRIVALS_FIRST)
}

/** When process `p` will suspect a peer, unless it hears from it. */
export function deadline(world: World, p: ProcessIndex, peer: PeerState, monitor: Monitor): number {
  const local = detectorFor(monitor.detector).deadline(monitor.detector, peer.detector)
  return trueTime(world, nodeOfProcess(world, p), local)
}

function setSuspicion(world: World, p: ProcessIndex, peer: MemberIndex, kind: 'suspect' | 'trust'): void {
  if (world.trace.story) {
    const { service } = world.plan.processes[p]
    const fields = {
      service: world.plan.scenario.services[service].id,
      of: world.endpointName(nodeOf(world, service, peer)),
    }
    world.trace.record(world.now, 'story', world.endpointName(nodeOfProcess(world, p)), kind, fields)
  }
  stepProcess(world, p, { kind, peer })
}
