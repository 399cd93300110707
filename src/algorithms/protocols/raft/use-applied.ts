import { advanceCommit } from './commit.js'
import type { RaftConfig } from './config.js'
import { type Configuration, isVoter } from './configuration.js'
import { settleConfigurations } from './in-use.js'
import { switchTo } from './membership.js'
import { broadcast, maybeSend } from './replicate.js'
import { becomeFollower } from './role.js'
import type { Out, RaftState } from './state.js'
import { endTransfer } from './transfer.js'

/**
 * The application has applied a change (etcd's `switchToConfig`). With the new quorum, more entries may already be
 * committed.
 */
export function useApplied(config: RaftConfig, state: RaftState, out: Out, index: number, next: Configuration): void {
  const { changeIndex } = state
  switchTo(state, out, index, next)
  state.changeIndex = changeIndex
  settleConfigurations(state)
  if (state.role !== 'leader') return
  if (!isVoter(next, state.self)) {
    if (config.stepDownOnRemoval !== false) becomeFollower(config, state, out, state.currentTerm, -1)
    return
  }
  if (advanceCommit(config, state, out)) broadcast(config, state, out)
  else for (const peer of state.peers) maybeSend(config, state, out, peer, false)
  if (state.transfer !== -1 && !isVoter(next, state.transfer)) endTransfer(state, out)
}
