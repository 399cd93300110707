import { checkQuorumRounds, defaultBatch, defaultWindow, type RaftConfig } from './config.js'
import { hex, progressText } from './journal.js'
import { lastIndex, termAt } from './log.js'
import { type Entry, makeMessage, noEntries } from './messages.js'
import { addInflight, becomeSnapshot, countsInflight, isFull } from './progress.js'
import { contextOf } from './rounds.js'
import type { Out, Progress, RaftState } from './state.js'

/** Sends to every follower, even if there are no new entries. */
export function broadcast(config: RaftConfig, state: RaftState, out: Out): void {
  for (const peer of state.peers) maybeSend(config, state, out, peer, true)
}

/** Sends new entries to every follower. */
export function replicate(config: RaftConfig, state: RaftState, out: Out): void {
  if (config.ways === 'etcd') broadcast(config, state, out)
  else for (const peer of state.peers) sendNews(config, state, out, peer)
}

/** Sends the entries that the follower may lack, up to its window. While probing, sends one message at a time. */
export function sendNews(config: RaftConfig, state: RaftState, out: Out, peer: number): void {
  while (state.progress[peer].next <= lastIndex(state) && maybeSend(config, state, out, peer, false)) {}
}

/**
 * Sends the next AppendEntries, or a snapshot if the entries are compacted. Returns false if the flow is paused, or if
 * there are no entries and `ifEmpty` is false.
 */
export function maybeSend(config: RaftConfig, state: RaftState, out: Out, to: number, ifEmpty: boolean): boolean {
  const progress = state.progress[to]
  if (progress.paused || progress.state === 'snapshot') return false
  const previous = progress.next - 1
  const previousTerm = termAt(state, previous)
  if (previousTerm === -1) return maybeSendSnapshot(config, state, out, to, progress)
  const entries = nextEntries(config, state, progress)
  if (entries.length === 0 && !ifEmpty) return false
  const context = contextOf(config, state, out)
  const { self, currentTerm, commitIndex } = state
  out.send(
    to,
    makeMessage({
      type: 'MsgApp',
      to,
      from: self,
      term: currentTerm,
      logTerm: previousTerm,
      index: previous,
      entries,
      commit: commitIndex,
      context,
    }),
  )
  recordSent(config, progress, entries)
  progress.sentCommit = commitIndex
  return true
}

/**
 * The entries to send next; none if the window is full. Empty messages still detect losses and find where the logs
 * agree.
 */
function nextEntries(config: RaftConfig, state: RaftState, progress: Progress): readonly Entry[] {
  const { log, base } = state
  const from = progress.next - base - 1
  if (from >= log.length || (progress.state === 'replicate' && isFull(config, progress))) return noEntries
  const room = progress.match + (config.window ?? defaultWindow) - base
  const end = Math.min(log.length, from + (config.batch ?? defaultBatch), room)
  const { batchBytes = 0 } = config
  if (end <= from) return noEntries
  if (end === from + 1) return [log[from]]
  return log.slice(from, batchBytes === 0 ? end : fitting(log, from, end, batchBytes))
}

/** The end of the entries that fit the byte limit. At least one entry is included. */
function fitting(log: readonly Entry[], from: number, end: number, bytes: number): number {
  let size = log[from].size
  let place = from + 1
  while (place < end && size + log[place].size <= bytes) {
    size += log[place].size
    place += 1
  }
  return place
}

function recordSent(config: RaftConfig, progress: Progress, entries: readonly Entry[]): void {
  if (progress.state !== 'replicate') {
    progress.paused = entries.length > 0 || config.ways !== 'etcd'
    return
  }
  if (entries.length > 0) {
    progress.next += entries.length
    if (countsInflight(config)) {
      let size = 0
      for (const entry of entries) size += entry.size
      addInflight(progress, progress.next - 1, size)
    }
  }
  progress.paused = isFull(config, progress)
}

/** Sends a snapshot only to a recently active follower, because snapshots are large. */
function maybeSendSnapshot(config: RaftConfig, state: RaftState, out: Out, to: number, progress: Progress): boolean {
  const { self, currentTerm, snapshot, base, commitIndex, configuration } = state
  const name = hex(to)
  const recent = config.ways === 'etcd' ? progress.active : progress.silent < checkQuorumRounds(config)
  if (!recent || snapshot === null) {
    if (!recent) out.journal?.debug(`ignore sending snapshot to ${name} since it is not recently active`)
    return false
  }
  const text = () => progressText(progress, configuration, to, isFull(config, progress))
  out.journal?.debug(
    `${hex(self)} [firstindex: ${base + 1}, commit: ${commitIndex}] sent snapshot[index: ${snapshot.index}, term: ${snapshot.term}] to ${name} [${text()}]`,
  )
  becomeSnapshot(progress, snapshot.index)
  progress.waited = 0
  out.journal?.debug(`${hex(self)} paused sending replication messages to ${name} [${text()}]`)
  out.send(to, makeMessage({ type: 'MsgSnap', to, from: self, term: currentTerm, snapshot }))
  return true
}

/** Sends a heartbeat to one follower: an AppendEntries that repeats possibly lost entries, or else a bare heartbeat. */
export function sendBeat(config: RaftConfig, state: RaftState, out: Out, to: number): void {
  const progress = state.progress[to]
  if (config.heartbeats !== 'separate') {
    progress.paused = false
    if (maybeSend(config, state, out, to, true) && progress.state !== 'snapshot') return
  }
  sendHeartbeat(config, state, out, to)
}

/** A bare heartbeat has no consistency check, so its commit index is limited to the follower's match index. */
function sendHeartbeat(config: RaftConfig, state: RaftState, out: Out, to: number): void {
  const progress = state.progress[to]
  const commit = Math.min(progress.match, state.commitIndex)
  const context = contextOf(config, state, out)
  const { self, currentTerm } = state
  out.send(to, makeMessage({ type: 'MsgHeartbeat', to, from: self, term: currentTerm, commit, context }))
  progress.sentCommit = commit
}
