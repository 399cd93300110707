import { respond } from '../outbox.js'
import { leastViewTimeout, type VsrConfig } from './config.js'
import { writePlace } from './disk.js'
import { lastOp } from './log.js'
import { isPrimary, type Out, primaryOf, type VsrState, type VsrStatus } from './state.js'

/** The status as traces name it. */
export function roleOf(state: VsrState): string {
  if (state.status !== 'normal') return state.status
  return isPrimary(state) ? 'primary' : 'backup'
}

export function setStatus(state: VsrState, out: Out, status: VsrStatus): void {
  state.status = status
  out.note('role', roleOf(state))
}

/** Restarts the wait for the primary or for the end of a view change. `fresh`: the view is new. */
export function resetViewTimer(config: VsrConfig, out: Out, fresh: boolean): void {
  if (fresh || config.redraw !== 'each-view') out.after('view', config.viewTimeout)
  else out.again('view')
}

/** Promises the primary to enter no other view within the shortest view timeout (6.3). */
export function startStickiness(config: VsrConfig, state: VsrState, out: Out): void {
  if (config.reads !== 'lease') return
  state.sticky = true
  out.after('sticky', { kind: 'constant', value: leastViewTimeout(config) })
}

/** Becomes a backup in `view`. This process has the log of the view. */
export function follow(config: VsrConfig, state: VsrState, out: Out, view: number): void {
  leave(state, out)
  state.view = view
  state.lastNormal = view
  setStatus(state, out, 'normal')
  out.note('view', view)
  out.note('leader', primaryOf(state.epoch, view))
  writePlace(config, state)
  resetViewTimer(config, out, true)
}

/** Ends all work of this process in its view. */
export function leave(state: VsrState, out: Out): void {
  const { status } = state
  if (isPrimary(state)) out.cancel('heartbeat')
  if (status === 'view-change' || status === 'recovering' || status === 'transitioning' || status === 'standby') {
    out.cancel('retry')
  }
  state.taking.fill(false)
  state.logs.fill(null)
  state.did = false
  endAsking(state, out)
  abandon(state, out)
}

export function endAsking(state: VsrState, out: Out): void {
  if (!state.asking) return
  state.asking = false
  out.cancel('asking')
}

/** Answers the clients of this process. A read had no effect; whether a request was executed is not known. */
function abandon(state: VsrState, out: Out): void {
  const { waiting, reads } = state
  if (waiting.length > 0) state.waiting = []
  if (reads.length > 0) state.reads = []
  for (const { request } of waiting) out.reply(request, { kind: 'unknown', redirect: -1 })
  for (const { request } of reads) out.reply(request, { kind: 'redirect', redirect: -1 })
}

/** Tells the primary the end of the log, when that is on disk. */
export function acknowledge(state: VsrState, out: Out, reading: number): void {
  const { epoch, view, vector } = state
  const op = lastOp(state)
  respond(state.outbox, out, primaryOf(epoch, view), {
    type: 'PREPAREOK',
    epoch: epoch.epoch,
    view,
    op,
    reading,
    vector,
  })
}
