import { commitTo } from './apply.js'
import type { VsrConfig } from './config.js'
import { adopt } from './disk.js'
import { endOf, lastOp, logAfter, logUpTo } from './log.js'
import type { GetState, NewState } from './messages.js'
import { enterView } from './primary.js'
import { acknowledge, endAsking } from './role.js'
import { isMember, isPrimary, type Out, type VsrState } from './state.js'

/**
 * Asks for missing operations in `view` (5.2). In its own view the process asks for entries after its log. For a later
 * view it asks for entries after the last operation that it knows to be committed, because later ones may differ. These
 * stay until the answer comes. The paper cuts them off before the question. A process could then take part in a view
 * change without operations that it had acknowledged.
 */
export function requestState(config: VsrConfig, state: VsrState, out: Out, to: number, view: number): void {
  if (state.asking) return
  state.asking = true
  out.after('asking', { kind: 'constant', value: config.heartbeat })
  out.note('state-transfer', view)
  sendRequest(state, out, to, view)
}

/** Asks again, without waiting for the earlier question. */
export function sendRequest(state: VsrState, out: Out, to: number, view: number): void {
  const { status, epoch, commit } = state
  const op = status === 'normal' && view === state.view ? lastOp(state) : commit
  out.send(to, { type: 'GETSTATE', epoch: epoch.epoch, view, op })
}

/**
 * Answered by members that are normal in that view or a later one. The state with which an epoch begins is committed,
 * so every process that has it can send it, also during a view change and after it has left the group.
 */
export function onGetState(state: VsrState, out: Out, from: number, { view, op }: GetState): void {
  const { status, epoch, commit } = state
  if (op > lastOp(state)) return
  if (status === 'normal' && view <= state.view) {
    const log = logAfter(state, op)
    out.send(from, { type: 'NEWSTATE', epoch: epoch.epoch, view: state.view, log, commit })
  } else if (view === 0 && op < epoch.start && commit >= epoch.start) {
    const log = logUpTo(logAfter(state, op), epoch.start)
    out.send(from, { type: 'NEWSTATE', epoch: epoch.epoch, view: 0, log, commit: epoch.start })
  }
}

export function onNewState(config: VsrConfig, state: VsrState, out: Out, message: NewState): void {
  const { view, log, commit } = message
  const { status } = state
  if (!isMember(state) || view < state.view) return
  if (status === 'normal' && view === state.view) {
    // A late answer may hold less than this process has received meanwhile.
    if (isPrimary(state) || endOf(log) <= lastOp(state)) return
    if (!adopt(config, state, out, log, lastOp(state))) return
    endAsking(state, out)
  } else if (status === 'normal' || status === 'view-change' || status === 'transitioning') {
    if (!adopt(config, state, out, log, state.commit)) return
    enterView(config, state, out, view)
  } else {
    return
  }
  if (state.status === 'normal' && !isPrimary(state)) acknowledge(state, out, -1)
  commitTo(config, state, out, commit)
}
