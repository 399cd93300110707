import type { Plain } from '../contract.js'
import type { RaftConfig } from './config.js'
import { type Configuration, type ConfigurationChange, changed, isVoter, leaveJoint } from './configuration.js'
import { addConfiguration } from './in-use.js'
import { logConfiguration } from './journal.js'
import { append } from './leader.js'
import { lastIndex } from './log.js'
import { resetProgress } from './progress.js'
import { replicate } from './replicate.js'
import { becomeFollower } from './role.js'
import type { Out, RaftState } from './state.js'
import { endTransfer } from './transfer.js'

/** Uses the configuration of the entry at `index`. For new members, replication begins at the end of the log. */
export function switchTo(state: RaftState, out: Out, index: number, next: Configuration): void {
  const before = state.progress.map(({ member }) => member)
  addConfiguration(state, index, next)
  for (const [id, progress] of state.progress.entries()) {
    if (!progress.member || before[id]) continue
    resetProgress(progress, Math.max(lastIndex(state), 1))
    progress.active = true
  }
  logConfiguration(out, state)
}

/**
 * The configuration that a change leads to, or the reason why a leader cannot make it now. There is one change at a
 * time (4.1), and none before an entry of the leader's own term is committed: otherwise two leaders could each make a
 * change, and the quorums of the two would not share a member (Ongaro's note to raft-dev, 2015).
 */
export function judgeChange(config: RaftConfig, state: RaftState, change: ConfigurationChange): Configuration | string {
  const done = config.configurationWhen === 'applied' ? state.lastApplied : state.commitIndex
  if (state.changeIndex > done) return 'another change is in progress'
  if (state.commitIndex < state.termStart) return 'nothing of this term is committed yet'
  return changed(state.configuration, change)
}

/** A leader appends a valid change. It takes effect at once, or when it is applied. */
export function appendChange(
  config: RaftConfig,
  state: RaftState,
  out: Out,
  change: ConfigurationChange,
  next: Configuration,
): number {
  append(state, out, 'change', change as unknown as Plain, -1, 0, 0)
  const index = lastIndex(state)
  if (config.configurationWhen === 'applied') state.changeIndex = index
  else switchTo(state, out, index, next)
  if (state.transfer !== -1 && !isVoter(next, state.transfer)) endTransfer(state, out)
  replicate(config, state, out)
  return index
}

/**
 * The last change is committed. The leader leaves a joint configuration that ends by itself (4.3), and steps down if it
 * is no longer a voter (4.2.2).
 */
export function afterCommit(config: RaftConfig, state: RaftState, out: Out): void {
  if (state.role !== 'leader' || state.changeIndex > state.commitIndex) return
  const { configuration, self, currentTerm, commitIndex, termStart } = state
  if (configuration.autoLeave && commitIndex >= termStart && state.transfer === -1) {
    const next = changed(configuration, leaveJoint)
    if (typeof next !== 'string') appendChange(config, state, out, leaveJoint, next)
  } else if (config.stepDownOnRemoval !== false && !isVoter(configuration, self)) {
    out.note('stepped-down', 'removed')
    becomeFollower(config, state, out, currentTerm, -1)
  }
}
