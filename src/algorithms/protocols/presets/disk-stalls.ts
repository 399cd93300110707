/**
 * What a server of etcd or Consul does while its disk hangs. The main loop of both waits for each sync, so it stands still
 * from the next write on. The cluster is assumed to take writes all the time.
 */
import type { Effects, Input, Protocol } from '../contract.js'
import type { RaftMessage } from '../raft/messages.js'
import type { RaftState } from '../raft/state.js'

export interface ServerState extends RaftState {
  /** The inputs that wait for the disk; absent while it works. */
  held?: Input<RaftMessage>[]
}

/** Further inputs are dropped, so that a long stall cannot grow the state. Their senders repeat them, or time out. */
const MOST_HELD = 256

/**
 * Adds stalls of the disk to a server.
 *
 * @param stalledLeader `falls-silent` if its heartbeats come from the main loop, and `keeps-lead` if they go on
 */
export function withDiskStalls<C>(
  server: Protocol<C, RaftState, RaftMessage>,
  stalledLeader: 'falls-silent' | 'keeps-lead',
): Protocol<C, ServerState, RaftMessage> {
  const keepsLead = ({ role }: ServerState): boolean => stalledLeader === 'keeps-lead' && role === 'leader'

  function step(config: C, state: ServerState, input: Input<RaftMessage>, out: Effects<RaftMessage>): void {
    const { held } = state
    if (input.kind === 'disk' && input.isStalled) {
      state.held ??= []
    } else if (input.kind === 'disk') {
      delete state.held
      for (const waiting of held ?? []) server.step(config, state, waiting, out)
    } else if (held === undefined || (keepsLead(state) && (input.kind === 'timer' || input.kind === 'message'))) {
      server.step(config, state, input, out)
    }
    // The loop counts no ticks, so no timeout ends during the stall.
    else if (input.kind === 'timer') {
      out.again(input.name)
    } else if (held.length < MOST_HELD) {
      held.push({ ...input })
    }
  }

  return {
    ...server,
    seesStalls: true,
    step,
    status(config, state) {
      const usual = server.status(config, state)
      if (state.held === undefined) return usual
      const part = keepsLead(state) ? { keepsLead: true } : { recovering: true }
      return { ...usual, ...part, serving: false, stalled: true, pending: usual.pending + 1 }
    },
  }
}
