import { atMost, type BrokenInvariant, below, equal, inElement, inOutbox, tailOf, unless } from '../invariants.js'
import { hasVectors, keepsDisk, type VsrConfig } from './config.js'
import { lastOp } from './log.js'
import type { Entry } from './messages.js'
import { isMember, isPrimary, type VsrState } from './state.js'

/** What holds for the state of one process between steps. Sections are those of Liskov & Cowling 2012. */
export function brokenInvariant(config: VsrConfig, state: VsrState): BrokenInvariant {
  // The paper's recovery can lose committed operations. That must be reported as a loss, and not as a broken state.
  const isSafe = keepsDisk(config) || hasVectors(config)
  return (
    inStatus(state) ??
    (isSafe ? (inNumbers(state) ?? inLog(state) ?? inRole(state)) : null) ??
    // A log must not reach the disk without its view.
    unless(state.writes.length === 0, 'the writes of a step are not handed to the disk') ??
    inOutbox(state.outbox)
  )
}

/** A view change leads to a later view than the last normal one, by which the new primary ranks the logs (4.2). */
function inStatus(state: VsrState): BrokenInvariant {
  const { status, view, lastNormal } = state
  return (
    (status === 'normal' ? equal('lastNormal', lastNormal, 'view', view) : null) ??
    (status === 'view-change' ? below('lastNormal', lastNormal, 'view', view) : null) ??
    unless(
      (status !== 'normal' && status !== 'view-change') || isMember(state),
      'only a member may take part in a view',
    ) ??
    unless(
      (status === 'recovering') === (state.recovery !== null),
      'a process must collect answers exactly if it recovers',
    )
  )
}

/** `base <= checkpoint.op <= commit <= lastOp`: only executed operations are dropped (5.1). */
function inNumbers(state: VsrState): BrokenInvariant {
  const { base, commit } = state
  const captured = state.checkpoint?.op ?? 0
  return (
    atMost('base', base, 'checkpoint.op', captured) ??
    atMost('checkpoint.op', captured, 'commit', commit) ??
    atMost('commit', commit, 'the last operation', lastOp(state))
  )
}

/** The log has no gaps (4.1). Epochs never fall along it, and never exceed that of the process. */
function inLog(state: VsrState): BrokenInvariant {
  const { log, base, epoch } = state
  for (let place = tailOf(log); place < log.length; place++) {
    const entry = log[place]
    const before = place === 0 ? entry : log[place - 1]
    const broken =
      equal('op', entry.op, 'the number of its place', base + place + 1) ??
      atMost('the epoch before', before.epoch, 'its epoch', entry.epoch) ??
      atMost('its epoch', entry.epoch, 'the epoch of the process', epoch.epoch) ??
      (epoch.epoch === 0 ? inViews(before, entry, state) : null)
    if (broken !== null) return inElement('log', place, broken)
  }
  return null
}

/**
 * In the first epoch the same holds for views. A member that joins a later epoch in view 0 can receive entries of later
 * views: `logUpTo` cannot cut a log back to the start of the epoch if its checkpoint lies after that.
 */
function inViews(before: Entry, entry: Entry, { view }: VsrState): BrokenInvariant {
  return (
    atMost('the view before', before.view, 'its view', entry.view) ??
    atMost('its view', entry.view, 'the view of the process', view)
  )
}

/** A primary keeps the log with which its view began. For each backup, `match < next <= lastOp + 1`. */
function inRole(state: VsrState): BrokenInvariant {
  const { progress, self } = state
  if (!isPrimary(state))
    return unless(state.waiting.length + state.reads.length === 0, 'clients may wait only at a primary')
  const last = lastOp(state)
  let broken =
    atMost('viewStart', state.viewStart, 'the last operation', last) ??
    atMost("the primary's own match", progress[self].match, 'the last operation', last)
  for (let id = 0; broken === null && id < progress.length; id++) {
    if (id === self) continue
    const { match, next } = progress[id]
    broken = inElement(
      'progress',
      id,
      below('match', match, 'next', next) ?? atMost('next', next, 'the last operation + 1', last + 1),
    )
  }
  return broken
}
