import type { Effects } from '../contract.js'
import type { PrimaryBackupConfig } from './config.js'
import { rankToSend } from './election.js'
import type { PrimaryBackupMessage } from './messages.js'
import { isWarned, type PrimaryBackupState, YES } from './state.js'
import { epochOfLiveLeader } from './succession.js'

type Out = Effects<PrimaryBackupMessage>

export function broadcastHeartbeat(config: PrimaryBackupConfig, state: PrimaryBackupState, out: Out): void {
  const message = makeHeartbeat(state)
  for (let peer = 0; peer < config.members; peer++) if (peer !== state.self) out.send(peer, message)
}

export function sendHeartbeat(state: PrimaryBackupState, out: Out, to: number): void {
  out.send(to, makeHeartbeat(state))
}

function makeHeartbeat(state: PrimaryBackupState): PrimaryBackupMessage {
  const part = state.announced === YES ? state.part : 'backup'
  const message: { -readonly [K in keyof PrimaryBackupMessage]: PrimaryBackupMessage[K] } = {
    type: 'heartbeat',
    epoch: state.syncedEpoch,
    base: state.base,
    part,
    copy: state.copy,
    ready: part === 'backup' && state.ready === YES,
  }
  // After a leading spread, V8 would give each message a hidden class of its own.
  const follows = part === 'backup' ? epochOfLiveLeader(state) : 0
  if (follows > 0) message.follows = follows
  if (state.election !== undefined) message.rank = rankToSend(state.election)
  if (isWarned(state, state.self)) message.warned = true
  if (state.handOver?.isDone) message.heir = state.handOver.heir
  return message
}
