import { countAccepted } from './acks.js'
import { broadcastHeartbeat } from './beat.js'
import type { MultiPaxosConfig } from './config.js'
import type { Accepted } from './messages.js'
import { advanceLeader } from './progress.js'
import { setRole } from './role.js'
import type { MultiPaxosState, Out } from './state.js'

/**
 * Phase 1 is complete for all slots. The leader proposes again what a quorum may have accepted, and then the requests
 * of clients.
 */
export function lead(config: MultiPaxosConfig, state: MultiPaxosState, out: Out): void {
  const { configurations, chosen } = state
  out.cancel('retry')
  out.cancel('election')
  state.leader = state.self
  state.next = chosen + 1
  if (state.inheritedBase + state.inherited.length <= chosen) state.inherited = []
  state.acks = []
  state.barrier = 0
  state.served = false
  // Changes that are chosen and not yet in force, including those of earlier leaders.
  state.fillTo = configurations[configurations.length - 1].from - 1
  state.round = 0
  setRole(state, out, 'leader')
  out.note('leader', state.self)
  out.every('heartbeat', config.heartbeat)
  advanceLeader(config, state, out)
  broadcastHeartbeat(config, state, out)
}

/** Phase 2b. A set, so that a duplicate acceptance counts once. */
export function onAccepted(
  config: MultiPaxosConfig,
  state: MultiPaxosState,
  out: Out,
  from: number,
  message: Accepted,
): void {
  const { ballot, slot, last } = message
  if (state.role !== 'leader' || ballot !== state.ballot) return
  countAccepted(state, from, slot, last)
  advanceLeader(config, state, out)
}

/** The leader's own acceptances up to `slot` are on its disk: counted like another's. */
export function onOwnAcceptedSynced(
  config: MultiPaxosConfig,
  state: MultiPaxosState,
  out: Out,
  ballot: number,
  slot: number,
): void {
  if (state.role !== 'leader' || ballot !== state.ballot) return
  countAccepted(state, state.self, 0, slot)
  advanceLeader(config, state, out)
}
