import { constant } from '../../../base/distributions/index.js'
import type { Effects } from '../contract.js'
import type { PrimaryBackupConfig } from './config.js'
import { followLeader } from './election.js'
import { considerHandOver, mayInherit, setWarned } from './hand-over.js'
import { adopt, cancelResync, considerRaise, considerTakeOver, promote, stepDown } from './leading.js'
import type { PrimaryBackupMessage } from './messages.js'
import { broadcastHeartbeat, sendHeartbeat } from './send.js'
import { isServing, type PrimaryBackupState } from './state.js'

type Out = Effects<PrimaryBackupMessage>

export function onHeartbeat(
  config: PrimaryBackupConfig,
  state: PrimaryBackupState,
  out: Out,
  from: number,
  message: PrimaryBackupMessage,
): void {
  if (message.epoch < state.peerEpoch[from]) return
  state.peerEpoch[from] = message.epoch
  state.peerReady[from] = message.ready ? 1 : 0
  state.peerCopy[from] = message.copy
  state.peerFollows[from] = message.follows ?? 0
  state.peerLeads[from] = message.part === 'backup' ? 0 : 1
  if (state.election !== undefined) state.election.peerRank[from] = message.rank ?? 0
  setWarned(state, from, message.warned === true)
  if (message.part === 'backup') onBackup(config, state, out, from, message)
  else onPrimary(config, state, out, from, message)
}

/**
 * A member follows a leader of a higher epoch. A leader of a lower epoch is told about the higher one, and steps down
 * or raises its own.
 */
function onPrimary(
  config: PrimaryBackupConfig,
  state: PrimaryBackupState,
  out: Out,
  from: number,
  message: PrimaryBackupMessage,
): void {
  if (message.part === 'primary' && message.heir === undefined && isServing(state))
    out.note('dual-primary', message.epoch)
  if (message.epoch < state.epoch) {
    sendHeartbeat(state, out, from)
    return
  }
  if (message.epoch > state.epoch) {
    const copy = isInStep(state, message) ? 1 : 0
    state.ready = copy
    if (state.part !== 'backup') stepDown(config, state, out, copy, copy)
    adopt(state, out, message.epoch, copy)
  }
  if (state.leader !== from) {
    state.leader = from
    cancelResync(state, out)
    out.note('leader', from)
  }
  if (message.part === 'primary' && state.ready === 0) resync(config, state, out)
  followLeader(state, out, message)
  if (message.heir === state.self && state.ready === 1) promote(config, state, out, constant(0))
}

/**
 * A heartbeat of the primary starts a copy, and completes one whose time has passed, because the primary was alive
 * until its end.
 */
function resync(config: PrimaryBackupConfig, state: PrimaryBackupState, out: Out): void {
  if (state.resyncing === 0) {
    state.resyncing = 1
    const time = out.copyTime?.() ?? null
    out.after('resync', time === null ? config.resync : constant(time))
  } else if (state.resyncing === 2) {
    state.resyncing = 0
    state.ready = 1
    adopt(state, out, state.epoch, 1)
    out.note('resynced', state.epoch)
    broadcastHeartbeat(config, state, out)
  }
}

/**
 * Whether this member's copy stays in step with the new leader's. Writes that only the old primary took are lost, and
 * its copy is out of date. So is the copy of a member that starts for the first time while others serve.
 */
function isInStep(state: PrimaryBackupState, message: PrimaryBackupMessage): boolean {
  // When two members promote themselves at the same time, the copy of the one that yields is as up to date as before.
  const epoch = state.part === 'promoting' ? state.base : state.epoch
  const hasOwnWrites = state.part === 'primary' && state.handOver?.isDone !== true
  if (state.ready === 0 || hasOwnWrites || epoch !== message.base) return false
  return epoch > 0 || message.part === 'promoting'
}

function onBackup(
  config: PrimaryBackupConfig,
  state: PrimaryBackupState,
  out: Out,
  from: number,
  message: PrimaryBackupMessage,
): void {
  if (state.leader === from) {
    // The primary restarted or stepped down before any member suspected it, so there is no primary.
    state.leader = -1
    cancelResync(state, out)
  }
  if (state.part !== 'backup' && message.epoch > state.epoch) considerRaise(config, state, out, message.epoch)
  const caughtUp = message.ready && message.epoch === state.epoch
  if ((config.handOver ?? state.warned ?? state.handOver) !== undefined) {
    considerHandOver(config, state, out)
  } else if (
    config.failback === true &&
    state.part === 'primary' &&
    from < state.self &&
    caughtUp &&
    mayInherit(out, from)
  ) {
    out.note('hand-over', from)
    stepDown(config, state, out, 1, 2)
    return
  }
  considerTakeOver(config, state, out)
}

export function onSuspect(config: PrimaryBackupConfig, state: PrimaryBackupState, out: Out, peer: number): void {
  state.suspected[peer] = 1
  if (peer === state.leader) cancelResync(state, out)
  if (state.handOver !== undefined) considerHandOver(config, state, out)
  considerTakeOver(config, state, out)
}
