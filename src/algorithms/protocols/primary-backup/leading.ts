import { constant } from '../../../base/distributions/index.js'
import type { Effects } from '../contract.js'
import { type Deferred, deferOwn, persist } from '../outbox.js'
import type { PrimaryBackupConfig } from './config.js'
import { drawLot, readPosition } from './election.js'
import { endHandOver } from './hand-over.js'
import { type Copy, OUTDATED, type Part, PRIMARYS_OWN, type PrimaryBackupMessage } from './messages.js'
import { broadcastHeartbeat } from './send.js'
import {
  epochWrites,
  INTERVALS_TO_LISTEN,
  leaderOfEpoch,
  NO,
  NOT_COPYING,
  nextEpoch,
  type PrimaryBackupState,
  YES,
} from './state.js'
import { hearsOfNewerLeader, isFirstOf, isNext, lacksPrimary, mayBeStale } from './succession.js'

type Out = Effects<PrimaryBackupMessage>

/** Promotes this member if there is no primary and it is the next one. The host may overrule that choice. */
export function considerTakeOver(config: PrimaryBackupConfig, state: PrimaryBackupState, out: Out): void {
  if (!lacksPrimary(state) || hearsOfNewerLeader(state)) return setWaiting(state, out, false)
  readPosition(state, out)
  if (state.election?.follows === YES) {
    state.election.follows = NO
    broadcastHeartbeat(config, state, out)
  }
  const candidates = out.candidates?.() ?? null
  const isChosen = candidates === null ? isNext(config, state) : isFirstOf(candidates, state)
  if (out.takesOver?.(isChosen) ?? isChosen) promote(config, state, out)
  else setWaiting(state, out, isChosen)
}

function setWaiting(state: PrimaryBackupState, out: Out, waits: boolean): void {
  if (waits === (state.waits === true)) return
  state.waits = waits
  out.note('role', waits ? 'waiting' : state.part)
}

export function promote(
  config: PrimaryBackupConfig,
  state: PrimaryBackupState,
  out: Out,
  time = config.promotion,
): void {
  const epoch = nextEpoch(state.epoch, state.self, config.members)
  cancelResync(state, out)
  if (state.waits === true) state.waits = false
  out.note('election-started', epoch)
  if (mayBeStale(state) && (out.candidates?.() ?? null) === null) out.note('stale-promotion', epoch)
  setPart(state, out, 'promoting')
  state.leader = state.self
  state.promoted = NO
  state.announced = NO
  state.raising = 0
  state.base = state.epoch
  adopt(state, out, epoch, PRIMARYS_OWN)
  out.after('promote', time)
}

/** All writes are synced. Only now can an epoch be sent, and a promotion be completed. */
export function onSynced(config: PrimaryBackupConfig, state: PrimaryBackupState, out: Out): void {
  if (state.syncedEpoch === state.epoch) return
  state.syncedEpoch = state.epoch
  if (state.election?.rule === 'random') state.election.rank = state.epoch + state.election.lot
  if (state.part !== 'promoting') return
  state.announced = YES
  if (state.promoted === YES) serve(config, state, out)
  else broadcastHeartbeat(config, state, out)
}

/**
 * A backup has a higher epoch than this leader. If that epoch's leader is a backup itself by now, it is certainly gone.
 * Otherwise it may only not have been heard yet, by the backup or by this member, and to outbid it would lose its writes.
 */
export function considerRaise(config: PrimaryBackupConfig, state: PrimaryBackupState, out: Out, above: number): void {
  if (hearsOfNewerLeader(state)) return stopListening(state, out)
  const former = leaderOfEpoch(above, config.members)
  const hasResigned =
    state.peerEpoch[former] >= above && state.peerLeads[former] === NO && state.suspected[former] === NO
  if (hasResigned) return raise(config, state, out, above)
  if (state.listens === true || state.raising > above) return
  state.listens = true
  out.after('listen', constant(INTERVALS_TO_LISTEN * config.heartbeat))
}

/** No leader of a higher epoch has been heard in time. */
export function onListened(config: PrimaryBackupConfig, state: PrimaryBackupState, out: Out): void {
  if (state.listens !== true) return
  state.listens = false
  const above = Math.max(...state.peerEpoch.filter((_, peer) => state.suspected[peer] === NO))
  if (above > state.epoch && !hearsOfNewerLeader(state)) raise(config, state, out, above)
}

function stopListening(state: PrimaryBackupState, out: Out): void {
  if (state.listens !== true) return
  state.listens = false
  out.cancel('listen')
}

/**
 * A member that was away returns with a higher epoch, whose primary is gone. The present leader continues in an epoch
 * above it, once that is on disk. Writes that only the other one had are lost.
 */
function raise(config: PrimaryBackupConfig, state: PrimaryBackupState, out: Out, above: number): void {
  if (state.raising > above) return
  state.raising = nextEpoch(above, state.self, config.members)
  persist(state.outbox, out, [{ kind: 'put', key: 'epoch', value: state.raising }])
  deferOwn(state.outbox, 'raised', state.raising, 0)
}

export function onRaised(
  config: PrimaryBackupConfig,
  state: PrimaryBackupState,
  out: Out,
  step: Deferred<PrimaryBackupMessage>,
): void {
  if (state.part === 'backup' || state.raising !== step.term || step.term <= state.epoch) return
  state.base = state.epoch
  state.epoch = step.term
  state.syncedEpoch = step.term
  state.announced = YES
  out.note('epoch', state.epoch)
  if (state.part === 'promoting' && state.promoted === YES) {
    serve(config, state, out)
    return
  }
  if (state.part === 'primary') out.note('serving', state.epoch)
  broadcastHeartbeat(config, state, out)
}

export function serve(config: PrimaryBackupConfig, state: PrimaryBackupState, out: Out): void {
  state.ready = YES
  setPart(state, out, 'primary')
  out.note('serving', state.epoch)
  broadcastHeartbeat(config, state, out)
}

export function stepDown(config: PrimaryBackupConfig, state: PrimaryBackupState, out: Out, copy: Copy): void {
  out.cancel('promote')
  if (state.awaitsClients === true) {
    state.awaitsClients = false
    out.cancel('learn')
  }
  stopListening(state, out)
  endHandOver(state, out)
  setPart(state, out, 'backup')
  state.announced = NO
  state.raising = 0
  state.ready = copy === OUTDATED ? NO : YES
  state.leader = -1
  adopt(state, out, state.epoch, copy)
  broadcastHeartbeat(config, state, out)
}

/** Enters an epoch and writes it to disk with the rank of the own copy. */
export function adopt(state: PrimaryBackupState, out: Out, epoch: number, copy: Copy): void {
  const lot = epoch === state.epoch ? [] : drawLot(state.election, out)
  state.epoch = epoch
  state.copy = copy
  persist(state.outbox, out, [...epochWrites(state), ...lot])
}

export function cancelResync(state: PrimaryBackupState, out: Out): void {
  if (state.resyncing === NOT_COPYING) return
  state.resyncing = NOT_COPYING
  out.cancel('resync')
}

function setPart(state: PrimaryBackupState, out: Out, part: Part): void {
  state.part = part
  out.note('role', part)
}
