import { committedIndex } from '../../quorum/index.js'
import type { Plain } from '../contract.js'
import { deferOwn } from '../outbox.js'
import { commitTo } from './apply.js'
import { defaultBatch, defaultWindow, keepsDisk, type VsrConfig } from './config.js'
import { append, writePlace } from './disk.js'
import { lastOp } from './log.js'
import { type Entry, type EntryKind, noEntries, type PrepareOk } from './messages.js'
import { follow, leave, setStatus } from './role.js'
import { isPrimary, type Out, primaryOf, quorumOf, termOf, type VsrState } from './state.js'
import { isCurrent, learn } from './vector.js'

/** Enters `view` with status normal, as its primary or a backup. */
export function becomeNormal(config: VsrConfig, state: VsrState, out: Out, view: number): void {
  if (primaryOf(state.epoch, view) === state.self) lead(config, state, out, view)
  else follow(config, state, out, view)
}

/**
 * Enters a view that began without a view change, with status normal. The primary leads only when its disk holds the
 * view. Otherwise it could lead the view a second time after a restart and give the same numbers to other operations.
 */
export function enterView(config: VsrConfig, state: VsrState, out: Out, view: number): void {
  if (!keepsDisk(config) || primaryOf(state.epoch, view) !== state.self) {
    becomeNormal(config, state, out, view)
    return
  }
  state.view = view
  state.lastNormal = view
  state.status = 'normal'
  writePlace(config, state)
  setStatus(state, out, 'transitioning')
  deferOwn(state.outbox, 'own-epoch', termOf(state.epoch, view), 0)
}

export function leadWhenSynced(config: VsrConfig, state: VsrState, out: Out, term: number): void {
  const { status, epoch, view } = state
  if (status === 'transitioning' && termOf(epoch, view) === term) lead(config, state, out, view)
}

/** Becomes the primary of `view`, with the log with which the view begins. */
export function lead(config: VsrConfig, state: VsrState, out: Out, view: number): void {
  leave(state, out)
  out.cancel('view')
  state.view = view
  state.lastNormal = view
  state.viewStart = lastOp(state)
  for (const progress of state.progress) {
    progress.match = 0
    progress.next = state.viewStart + 1
    progress.reading = -1
    progress.silent = 0
  }
  setStatus(state, out, 'normal')
  out.note('view', view)
  out.note('leader', state.self)
  writePlace(config, state)
  out.every('heartbeat', config.heartbeat)
  if (state.commit >= state.viewStart) out.note('serving', view)
  countOwn(config, state, out)
}

/** The primary's own log is on its disk, so it counts. */
function countOwn(config: VsrConfig, state: VsrState, out: Out): void {
  const op = lastOp(state)
  if (keepsDisk(config)) deferOwn(state.outbox, 'own-log', termOf(state.epoch, state.view), op)
  else onOwnLogSynced(config, state, out, termOf(state.epoch, state.view), op)
}

export function onOwnLogSynced(config: VsrConfig, state: VsrState, out: Out, term: number, op: number): void {
  if (!isPrimary(state) || termOf(state.epoch, state.view) !== term) return
  const own = state.progress[state.self]
  own.match = Math.max(own.match, op)
  advance(config, state, out)
}

/** Gives an operation its number and sends it to the backups (4.1). */
export function propose(
  config: VsrConfig,
  state: VsrState,
  out: Out,
  kind: EntryKind,
  command: Plain,
  client: number,
  sequence: number,
): void {
  const { epoch, view } = state
  const op = lastOp(state) + 1
  append(config, state, [{ epoch: epoch.epoch, view, op, kind, command, client, sequence }])
  for (const peer of epoch.members) if (peer !== state.self) sendNews(config, state, out, peer)
  countOwn(config, state, out)
}

/** Sends a backup the operations that it has not acknowledged, within the window. */
function sendNews(config: VsrConfig, state: VsrState, out: Out, peer: number): void {
  while (state.progress[peer].next <= lastOp(state) && sendPrepare(config, state, out, peer)) {}
}

/** Sends one PREPARE with the next operations; false if the window is full. */
function sendPrepare(config: VsrConfig, state: VsrState, out: Out, peer: number): boolean {
  const { epoch, view, base, log, commit, viewStart } = state
  const progress = state.progress[peer]
  // The backup asks for operations that a checkpoint removed from the log when it finds the gap.
  if (progress.next <= base) progress.next = base + 1
  const previous = progress.next - 1
  const room = Math.max(progress.match, viewStart, base) + (config.window ?? defaultWindow) - previous
  const count = Math.min(lastOp(state) - previous, room, config.batch ?? defaultBatch)
  if (count <= 0 && previous < lastOp(state)) return false
  const entries: readonly Entry[] = count <= 0 ? noEntries : log.slice(previous - base, previous - base + count)
  const reading = readingOf(config, out)
  out.send(peer, { type: 'PREPARE', epoch: epoch.epoch, view, previous, entries, commit, reading })
  progress.next += entries.length
  return true
}

/**
 * Sends a COMMIT to members that have all operations (4.1), and to the others again the ones that they have not
 * acknowledged.
 */
export function heartbeat(config: VsrConfig, state: VsrState, out: Out): void {
  if (!isPrimary(state)) return
  const { epoch, view, commit, viewStart } = state
  for (const peer of epoch.members) {
    if (peer === state.self) continue
    const progress = state.progress[peer]
    if (config.reads === 'lease') progress.silent = Math.min(2, progress.silent + 1)
    if (progress.match === lastOp(state)) {
      out.send(peer, { type: 'COMMIT', epoch: epoch.epoch, view, commit, reading: readingOf(config, out) })
    } else {
      // The backup has the first log of the view from STARTVIEW, or asks for it.
      progress.next = Math.max(progress.match, viewStart) + 1
      sendPrepare(config, state, out, peer)
    }
  }
}

export function onPrepareOk(config: VsrConfig, state: VsrState, out: Out, from: number, message: PrepareOk): void {
  learn(state, message.vector)
  if (!isPrimary(state) || message.view !== state.view) return
  if (!isCurrent(state, from, message.vector)) return
  const progress = state.progress[from]
  if (config.reads === 'lease') {
    progress.silent = 0
    progress.reading = Math.max(progress.reading, message.reading)
  }
  if (message.op > progress.match) {
    progress.match = message.op
    progress.next = Math.max(progress.next, message.op + 1)
    advance(config, state, out)
    if (!isPrimary(state)) return
  }
  sendNews(config, state, out, from)
}

/** An operation is committed when a quorum has it (4.1): the primary and f others. */
function advance(config: VsrConfig, state: VsrState, out: Out): void {
  commitTo(
    config,
    state,
    out,
    committedIndex(quorumOf(state.epoch), member => state.progress[member].match),
  )
}

function readingOf({ reads }: VsrConfig, out: Out): number {
  return reads === 'lease' ? out.clock() : 0
}
