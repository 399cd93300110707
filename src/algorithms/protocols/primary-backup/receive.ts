import { constant } from '../../../base/distributions/index.js'
import type { Effects } from '../contract.js'
import type { PrimaryBackupConfig } from './config.js'
import { followLeader } from './election.js'
import { considerHandOver, mayInherit, setWarned } from './hand-over.js'
import { adopt, cancelResync, considerRaise, considerTakeOver, promote, stepDown } from './leading.js'
import { OUTDATED, PRIMARYS_OWN, type PrimaryBackupMessage, UP_TO_DATE } from './messages.js'
import { broadcastHeartbeat, sendHeartbeat } from './send.js'
import { COPIED, COPYING, isServing, NO, NOT_COPYING, type PrimaryBackupState, YES } from './state.js'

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
  state.peerReady[from] = message.ready ? YES : NO
  state.peerCopy[from] = message.copy
  state.peerFollows[from] = message.follows ?? 0
  state.peerLeads[from] = message.part === 'backup' ? NO : YES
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
    const copy = isInStep(state, message) ? UP_TO_DATE : OUTDATED
    state.ready = copy === UP_TO_DATE ? YES : NO
    if (state.part !== 'backup') stepDown(config, state, out, copy)
    adopt(state, out, message.epoch, copy)
  }
  if (state.leader !== from) {
    state.leader = from
    cancelResync(state, out)
    out.note('leader', from)
  }
  if (message.part === 'primary' && state.ready === NO) resync(config, state, out)
  followLeader(state, out, message)
  if (message.heir === state.self && state.ready === YES) promote(config, state, out, constant(0))
}

/**
 * A heartbeat of the primary starts a copy, and completes one whose time has passed, because the primary was alive
 * until its end.
 */
function resync(config: PrimaryBackupConfig, state: PrimaryBackupState, out: Out): void {
  if (state.resyncing === NOT_COPYING) {
    state.resyncing = COPYING
    const time = out.copyTime?.() ?? null
    out.after('resync', time === null ? config.resync : constant(time))
  } else if (state.resyncing === COPIED) {
    state.resyncing = NOT_COPYING
    state.ready = YES
    adopt(state, out, state.epoch, UP_TO_DATE)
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
  if (state.ready === NO || hasOwnWrites || epoch !== message.base) return false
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
  const handsOverInTime = (config.handOver ?? state.warned ?? state.handOver) !== undefined
  if (handsOverInTime) considerHandOver(config, state, out)
  else if (config.failback === true && isReadyToFailBack(state, out, from, message)) {
    out.note('hand-over', from)
    return stepDown(config, state, out, PRIMARYS_OWN)
  }
  considerTakeOver(config, state, out)
}

/** Whether this member is the primary, and a member that is preferred to it has caught up. */
function isReadyToFailBack(state: PrimaryBackupState, out: Out, from: number, message: PrimaryBackupMessage): boolean {
  const hasCaughtUp = message.ready && message.epoch === state.epoch
  return state.part === 'primary' && from < state.self && hasCaughtUp && mayInherit(out, from)
}

export function onSuspect(config: PrimaryBackupConfig, state: PrimaryBackupState, out: Out, peer: number): void {
  state.suspected[peer] = YES
  if (peer === state.leader) cancelResync(state, out)
  if (state.handOver !== undefined) considerHandOver(config, state, out)
  considerTakeOver(config, state, out)
}
