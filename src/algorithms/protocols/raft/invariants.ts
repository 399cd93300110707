import { atMost, type BrokenInvariant, below, equal, inElement, inOutbox, tailOf, unless } from '../invariants.js'
import type { RaftConfig } from './config.js'
import { lastIndex, lastTerm, termAt } from './log.js'
import type { Progress, RaftState } from './state.js'

/** What holds for the state of one server between steps. Sections are those of Ongaro & Ousterhout 2014. */
export function brokenInvariant(_config: RaftConfig, state: RaftState): BrokenInvariant {
  return (
    inIndices(state) ??
    inLog(state) ??
    inConfigurations(state) ??
    inRole(state) ??
    // Figure 2: term and vote are on their way to the disk before anything depends on them.
    unless(!state.dirty, 'the term or the vote has changed, but is not written') ??
    inOutbox(state.outbox)
  )
}

/** `base <= snapshot.index <= lastApplied <= commitIndex <= lastIndex`: only applied entries are dropped (7). */
function inIndices(state: RaftState): BrokenInvariant {
  const { base, lastApplied, commitIndex } = state
  const captured = state.snapshot?.index ?? 0
  return (
    atMost('base', base, 'snapshot.index', captured) ??
    atMost('snapshot.index', captured, 'lastApplied', lastApplied) ??
    atMost('lastApplied', lastApplied, 'commitIndex', commitIndex) ??
    atMost('commitIndex', commitIndex, 'the last index', lastIndex(state))
  )
}

/** The log has no gaps. Its terms never fall, which `lastPossible` needs, and never exceed the current term (5.1). */
function inLog(state: RaftState): BrokenInvariant {
  const { log, base } = state
  for (let place = tailOf(log); place < log.length; place++) {
    const { index, term } = log[place]
    const broken =
      equal('index', index, 'the index of its place', base + place + 1) ??
      atMost('the term before', termAt(state, base + place), 'its term', term)
    if (broken !== null) return inElement('log', place, broken)
  }
  return atMost('the last term of the log', lastTerm(state), 'currentTerm', state.currentTerm)
}

/** A configuration ends with its entry: if the log is cut, the one before is in use again (Ongaro's thesis, 4.1). */
function inConfigurations(state: RaftState): BrokenInvariant {
  const { index } = state.configurations[state.configurations.length - 1]
  return atMost('the index of the configuration in use', index, 'the last index', lastIndex(state))
}

function inRole(state: RaftState): BrokenInvariant {
  const { role, self, leader, votedFor } = state
  return (
    unless((role === 'leader') === (leader === self), 'a server must name itself as the leader exactly if it leads') ??
    // 5.2: it has used its one vote of the term, so it cannot help a rival.
    (role === 'leader' || role === 'candidate' ? equal('votedFor', votedFor, 'self', self) : null) ??
    (role === 'leader' ? inLeader(state) : unless(state.transfer === -1, 'only a leader may transfer the leadership'))
  )
}

/** A leader begins its term with an entry of its own, and never removes entries (figure 3, Leader Append-Only). */
function inLeader(state: RaftState): BrokenInvariant {
  const { progress, commitIndex } = state
  const last = lastIndex(state)
  let broken =
    atMost('termStart', state.termStart, 'the last index', last) ??
    equal("the last term of a leader's log", lastTerm(state), 'currentTerm', state.currentTerm)
  for (let id = 0; broken === null && id < progress.length; id++) {
    if (progress[id].member) broken = inElement('progress', id, inProgress(progress[id], last, commitIndex))
  }
  return broken
}

/** `match < next <= lastIndex + 1`: the entries between `match` and `next` are the ones in flight. */
function inProgress(progress: Progress, last: number, commitIndex: number): BrokenInvariant {
  const { state, match, next } = progress
  return (
    below('match', match, 'next', next) ??
    atMost('next', next, 'the last index + 1', last + 1) ??
    // Otherwise `canBumpCommit` would withhold a commit that the follower was never sent.
    atMost('sentCommit', progress.sentCommit, 'commitIndex', commitIndex) ??
    unless(
      state === 'snapshot' || progress.pendingSnapshot === 0,
      'a snapshot is pending outside the state snapshot',
    ) ??
    unless(
      state === 'replicate' || progress.inflight.length === 0,
      'messages count as in flight outside the state replicate',
    )
  )
}
