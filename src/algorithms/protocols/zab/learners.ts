import type { Effects } from '../contract.js'
import { cancelTimers, newChannel, receive, sameEnds, sendPacket } from './channel.js'
import type { ZabConfig } from './config.js'
import type { Ends, Packet, Segment, ZabMessage } from './messages.js'
import type { Leading, Learner, ZabState } from './state.js'
import { noZxid } from './zxid.js'

type Out = Effects<ZabMessage>

/**
 * A learner asks for a connection. The connection has a number that only the learner's next segment can return. So an
 * old request that arrives late does not end an existing connection (TCP's three-way handshake, RFC 9293 section 3.5).
 */
export function onConnect(state: ZabState, out: Out, from: number, { link }: Ends): void {
  const { leading } = state
  if (leading === null) {
    out.send(from, { type: 'reset', link, grant: 0 })
    return
  }
  const standing = leading.learners[from]?.channel ?? null
  const pending = leading.grants[from]
  let ends: Ends
  if (standing !== null && standing.link === link) {
    ends = standing
  } else if (pending !== null && pending.link === link) {
    ends = pending
  } else {
    state.links += 1
    ends = { link, grant: numberOfLink(state) }
    leading.grants[from] = ends
  }
  out.send(from, { type: 'accept', link, grant: ends.grant })
}

/**
 * The learner at the other end of the connection to which this segment belongs; null if there is no such connection.
 */
export function learnerOf(leading: Leading, out: Out, from: number, segment: Segment): Learner | null {
  const granted = leading.grants[from]
  if (granted !== null && sameEnds(granted, segment)) {
    drop(leading, out, from)
    leading.grants[from] = null
    const channel = newChannel(granted)
    leading.learners[from] = { channel, stage: 'connected', last: noZxid, offered: 0, silent: 0, behind: 0 }
  }
  const learner = leading.learners[from]
  return learner !== null && sameEnds(learner.channel, segment) ? learner : null
}

export function packetsOf(config: ZabConfig, learner: Learner, out: Out, from: number, segment: Segment): Packet[] {
  const packets = receive(config, learner.channel, out, from, segment)
  // Acknowledgements alone do not reset it, as with the time-out of a socket.
  if (packets.length > 0 || segment.type === 'pong') learner.silent = 0
  return packets
}

export function sendToLearner(config: ZabConfig, leading: Leading, out: Out, peer: number, body: Packet): void {
  const learner = leading.learners[peer]
  if (learner !== null) sendPacket(config, learner.channel, out, peer, body)
}

/** Ends the connection, and tells the learner. */
export function drop(leading: Leading, out: Out, peer: number): void {
  const learner = leading.learners[peer]
  if (learner === null) return
  const { link, grant } = learner.channel
  out.send(peer, { type: 'reset', link, grant })
  forget(leading, out, peer)
}

/** The learner reports the end of a connection, possibly of one that was granted to an outdated request. */
export function onConnectionEnd(leading: Leading, out: Out, from: number, ends: Ends): void {
  const granted = leading.grants[from]
  if (granted !== null && sameEnds(granted, ends)) leading.grants[from] = null
  const learner = leading.learners[from]
  if (learner !== null && sameEnds(learner.channel, ends)) forget(leading, out, from)
}

function forget(leading: Leading, out: Out, peer: number): void {
  leading.learners[peer] = null
  leading.syncs = leading.syncs.filter(sync => sync.peer !== peer)
  cancelTimers(out, peer)
}

/**
 * A number that differs for all connections, also after restarts, with the probability that the draw of `life` gives.
 */
export function numberOfLink({ life, links }: ZabState): number {
  return life * 2 ** 20 + (links % 2 ** 20)
}
