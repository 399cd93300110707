import type { Effects, Input, Protocol, Status } from '../contract.js'
import { isSynced, settle } from '../outbox.js'
import type { PrimaryBackupConfig } from './config.js'
import { countWrites, readPosition } from './election.js'
import { onHandOverDone, onOrder, type StandbyOrder } from './hand-over.js'
import { considerTakeOver, onListened, onRaised, onSynced, serve } from './leading.js'
import { describe, type PrimaryBackupMessage } from './messages.js'
import { onHeartbeat, onSuspect } from './receive.js'
import { broadcastHeartbeat } from './send.js'
import { COPIED, COPYING, init, isServing, NO, NOT_COPYING, type PrimaryBackupState, YES } from './state.js'
import { lacksPrimary } from './succession.js'

type Out = Effects<PrimaryBackupMessage>

/**
 * Primary–backup with failover by heartbeat, without a quorum: a backup that suspects the primary promotes itself.
 * Under a partition, or a false suspicion, two members may serve at once, in different epochs; when they hear of each
 * other the lower epoch steps down and its writes are lost. Two that promote themselves at the same time find out
 * before they serve if promotion takes longer than a write and a message. Timers: `promote`, `learn`, `resync`,
 * `hand-over`, `listen`; cadence: `heartbeat`.
 *
 * Notes: `election-started` (epoch), `role` (`waiting`, `promoting`, `primary`, `backup`), `serving` (epoch), `leader` (whom),
 * `stale-promotion` (epoch; the copy may lack the last writes), `dual-primary` (the other's epoch), `resynced` (epoch),
 * `epoch` (a leader's own, raised), `hand-over` (to whom, by `failback`, after a warning or on an order).
 */
export const primaryBackup: Protocol<PrimaryBackupConfig, PrimaryBackupState, PrimaryBackupMessage> = {
  name: 'primary-backup',
  init,
  step,
  status,
  // Heartbeats in quiet time repeat what all members know and change nothing.
  advance() {},
  skips: 'waits',
  describe,
}

function step(
  config: PrimaryBackupConfig,
  state: PrimaryBackupState,
  input: Input<PrimaryBackupMessage>,
  out: Out,
): void {
  switch (input.kind) {
    case 'message':
      onHeartbeat(config, state, out, input.from, input.message)
      break
    case 'timer':
      onTimer(config, state, out, input.name)
      break
    case 'stored':
      settle(state.outbox, input.token, config, state, out, onRaised)
      if (isSynced(state.outbox)) onSynced(config, state, out)
      break
    case 'suspect':
      onSuspect(config, state, out, input.peer)
      break
    case 'trust':
      state.suspected[input.peer] = NO
      break
    case 'request':
      if (isServing(state)) out.reply(input.id, { kind: 'done', epoch: state.epoch })
      else out.reply(input.id, { kind: 'redirect', redirect: state.leader })
      break
    case 'operate':
      onOrder(config, state, out, input.id, input.operation as StandbyOrder)
      break
    case 'start':
      start(config, state, out)
      break
    case 'clock':
      if (state.election === undefined) break
      state.election.rank = Math.max(0, input.reading)
      broadcastHeartbeat(config, state, out)
      break
  }
  // The heartbeat that ends a suspicion follows at once, and says whether its sender still leads.
  if (state.waits === true && input.kind !== 'trust') considerTakeOver(config, state, out)
}

/** A member takes over only after it has received the state of the others, unless it is alone. */
function start(config: PrimaryBackupConfig, state: PrimaryBackupState, out: Out): void {
  out.note('role', state.part)
  out.every('heartbeat', config.heartbeat)
  readPosition(state, out)
  broadcastHeartbeat(config, state, out)
  if (config.elect === 'oldest') out.readClock()
  considerTakeOver(config, state, out)
}

function onTimer(config: PrimaryBackupConfig, state: PrimaryBackupState, out: Out, name: string): void {
  if (name === 'heartbeat') {
    countWrites(state, out)
    broadcastHeartbeat(config, state, out)
    // The host's candidates can change while no peer is heard.
    if (lacksPrimary(state) && (out.candidates?.() ?? null) !== null) considerTakeOver(config, state, out)
  } else if (name === 'promote' && state.part === 'promoting' && config.clientsLearn !== undefined) {
    state.awaitsClients = true
    out.after('learn', config.clientsLearn)
  } else if ((name === 'promote' || name === 'learn') && state.part === 'promoting') {
    if (state.awaitsClients === true) state.awaitsClients = false
    state.promoted = YES
    if (state.syncedEpoch === state.epoch) serve(config, state, out)
  } else if (name === 'hand-over') {
    onHandOverDone(config, state, out)
  } else if (name === 'listen') {
    onListened(config, state, out)
  } else if (name === 'resync' && state.resyncing === COPYING) {
    state.resyncing = COPIED
  }
}

function status(config: PrimaryBackupConfig, state: PrimaryBackupState): Status {
  return {
    role: state.waits === true ? 'waiting' : state.part,
    term: state.epoch,
    leader: state.leader,
    serving: isServing(state),
    lastIndex: 0,
    commitIndex: 0,
    pending:
      (isSynced(state.outbox) ? 0 : 1) +
      (state.part === 'promoting' || state.handOver !== undefined ? 1 : 0) +
      (state.resyncing === NOT_COPYING ? 0 : 1) +
      (state.listens === true ? 1 : 0),
    ...(state.awaitsClients === true && { step: 'learn' as const }),
    ...(config.stale === 'refuse' && state.part === 'backup' && state.ready === NO && { awaitsAll: true }),
  }
}
