import { leastElectionTimeout, type RaftConfig } from './config.js'
import { isVoter } from './configuration.js'
import type { Out, RaftState } from './state.js'

// A server that heard a leader within the minimum election timeout neither adopts a later term nor votes (4.2.3).
// PreVote, CheckQuorum and leases rely on this rule. It also keeps a removed server from disrupting the group.

/**
 * Whether the server ignores requests for votes (pre-votes, with `pre`) while it hears a leader. With membership
 * changes, this applies to servers whose log contains a change. It also applies to a new server that does not yet know
 * that it is a voter. That server would otherwise keep passing a removed server's term to the leader.
 */
export function isSticky(config: RaftConfig, state: RaftState, pre: boolean): boolean {
  if (isAlwaysSticky(config, pre)) return true
  if (config.stickiness === false || config.ways === 'etcd') return false
  return state.changeIndex > 0 || !isVoter(state.configuration, state.self)
}

/** Whether the configuration alone makes every server do so. */
export function isAlwaysSticky({ stickiness, checkQuorum, reads, preVote, ways }: RaftConfig, pre: boolean): boolean {
  if (stickiness !== undefined) return stickiness
  return checkQuorum === true || (ways !== 'etcd' && (reads === 'lease' || (pre && preVote === true)))
}

/** Records that a leader was heard, or may have been heard just before a crash. */
export function startStickiness(config: RaftConfig, state: RaftState, out: Out): void {
  if (!isSticky(config, state, true)) return
  if (state.isHostDriven) return
  if (!state.stickyArmed) out.after('sticky', { kind: 'constant', value: leastElectionTimeout(config) })
  else out.again('sticky')
  state.stickyArmed = true
  state.sticky = true
}

/** Whether this process is the leader or has heard one recently. */
export function hearsLeader(config: RaftConfig, state: RaftState, pre: boolean): boolean {
  return isSticky(config, state, pre) && (state.role === 'leader' || state.sticky)
}
