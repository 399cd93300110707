/**
 * A running primary passes its role on. It stops serving for the time of the hand-over, and then names its heir in its
 * heartbeats. Until the heir answers it stays the primary, so its failure in between is an ordinary one.
 */
import type { Effects, Reply } from '../contract.js'
import type { PrimaryBackupConfig } from './config.js'
import type { PrimaryBackupMessage } from './messages.js'
import { broadcastHeartbeat } from './send.js'
import { isServing, isWarned, NO, type PrimaryBackupState, YES } from './state.js'

type Out = Effects<PrimaryBackupMessage>

export function setWarned(state: PrimaryBackupState, member: number, warned: boolean): void {
  if (warned !== isWarned(state, member)) state.warned = (state.warned ?? 0) ^ (1 << member)
}

/** The orders of `descriptor.ts`. */
export type StandbyOrder =
  | { readonly kind: 'warn'; readonly isWarned: boolean }
  | { readonly kind: 'switch-over'; readonly to: number }
  | { readonly kind: 'leave' }

export function onOrder(
  config: PrimaryBackupConfig,
  state: PrimaryBackupState,
  out: Out,
  id: number,
  order: StandbyOrder,
): void {
  if (order.kind === 'leave') state.isLeaving = true
  if (order.kind === 'switch-over') out.reply(id, switchOver(config, state, out, order.to))
  else onWarning(config, state, out, state.isLeaving === true || (order.kind === 'warn' && order.isWarned))
}

/** An heir that is down or behind may be ready soon, so the operator tries again. */
function switchOver(config: PrimaryBackupConfig, state: PrimaryBackupState, out: Out, to: number): Reply {
  if (!isServing(state)) return { kind: 'redirect', redirect: state.leader }
  if (to !== state.self) {
    if (!isReady(state, to) || !mayInherit(out, to)) return { kind: 'busy' }
    beginHandOver(config, state, out, to)
  }
  return { kind: 'done', index: 0, result: null }
}

/** A warning of this member's own failure begins or ends. */
export function onWarning(config: PrimaryBackupConfig, state: PrimaryBackupState, out: Out, warned: boolean): void {
  setWarned(state, state.self, warned)
  broadcastHeartbeat(config, state, out)
  considerHandOver(config, state, out)
}

const isReady = (state: PrimaryBackupState, peer: number): boolean =>
  state.suspected[peer] === NO && state.peerReady[peer] === YES && state.peerEpoch[peer] === state.epoch

/** Whether the host lets this primary hand over to a peer. */
export const mayInherit = (out: Out, peer: number): boolean => ((out.candidates?.() ?? -1) & (1 << peer)) !== 0

/** The member that should replace this primary, or -1. */
function chooseHeir(config: PrimaryBackupConfig, state: PrimaryBackupState, out: Out): number {
  const preferred = config.failback === true ? state.self : 0
  const among = isWarned(state, state.self) ? config.members : preferred
  const rankOf = (peer: number): number => state.election?.peerRank[peer] ?? 0
  let heir = -1
  for (let peer = 0; peer < among; peer++) {
    if (!isReady(state, peer) || isWarned(state, peer) || !mayInherit(out, peer)) continue
    if (heir < 0 || rankOf(peer) < rankOf(heir)) heir = peer
  }
  return heir
}

/** Begins a hand-over if there is a reason and an heir. A primary whose heir is lost serves again. */
export function considerHandOver(config: PrimaryBackupConfig, state: PrimaryBackupState, out: Out): void {
  if (state.part !== 'primary') return
  if (state.handOver !== undefined) {
    if (isReady(state, state.handOver.heir)) return
    endHandOver(state, out)
    out.note('serving', state.epoch)
  }
  const heir = chooseHeir(config, state, out)
  if (heir >= 0) beginHandOver(config, state, out, heir)
}

function beginHandOver(config: PrimaryBackupConfig, state: PrimaryBackupState, out: Out, heir: number): void {
  state.handOver = { heir, isDone: false }
  out.note('hand-over', heir)
  out.after('hand-over', config.handOver ?? config.promotion)
}

export function onHandOverDone(config: PrimaryBackupConfig, state: PrimaryBackupState, out: Out): void {
  if (state.handOver === undefined) return
  state.handOver.isDone = true
  broadcastHeartbeat(config, state, out)
}

export function endHandOver(state: PrimaryBackupState, out: Out): void {
  if (state.handOver === undefined) return
  delete state.handOver
  out.cancel('hand-over')
}
