import { grantedLease, type MultiPaxosConfig } from './config.js'
import { peersOf } from './configuration.js'
import type { Heartbeat } from './messages.js'
import { hasBit, type MultiPaxosState, type Out } from './state.js'

/** Sends a heartbeat to every member, or a prepare to those that have not promised this ballot yet. */
export function broadcastHeartbeat(config: MultiPaxosConfig, state: MultiPaxosState, out: Out): void {
  const { ballot, chosen, promisedBy, round } = state
  const reading = grantedLease(config) > 0 ? out.clock() : -1
  const beating: Heartbeat = { type: 'heartbeat', ballot, chosen, last: state.next - 1, round, reading }
  for (const peer of peersOf(config, state)) {
    out.send(peer, hasBit(promisedBy, peer) ? beating : { type: 'prepare', ballot, slot: chosen + 1 })
  }
}
