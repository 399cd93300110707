import { atMost, type BrokenInvariant, below, equal, inElement, inOutbox, tailOf, unless } from '../../invariants.js'
import { memberOf } from '../ballot.js'
import { alphaOf, type MultiPaxosConfig } from './config.js'
import { entryAt, lastSlot } from './log.js'
import type { MultiPaxosState } from './state.js'

/** What holds for the state of one process between steps. Sections are those of Lamport 2001. */
export function brokenInvariant(config: MultiPaxosConfig, state: MultiPaxosState): BrokenInvariant {
  return (
    inLearner(state) ?? inAcceptor(state) ?? inConfigurations(state) ?? inRole(config, state) ?? inOutbox(state.outbox)
  )
}

/** `base <= snapshot.index <= executed = chosen <= lastSlot`: a chosen slot is in the log, and is executed at once. */
function inLearner(state: MultiPaxosState): BrokenInvariant {
  const { base, executed, chosen } = state
  const captured = state.snapshot?.index ?? 0
  return (
    atMost('base', base, 'snapshot.index', captured) ??
    atMost('snapshot.index', captured, 'executed', executed) ??
    equal('executed', executed, 'chosen', chosen) ??
    atMost('chosen', chosen, 'the last slot', lastSlot(state)) ??
    unless(chosen === base || entryAt(state, chosen).ballot > 0, 'the last chosen slot is empty')
  )
}

/**
 * To accept a ballot is also to promise it (2.2). Chosen slots are exempt: a process learns them with their ballots,
 * and promises nothing by that.
 */
function inAcceptor({ log, base, chosen, promised }: MultiPaxosState): BrokenInvariant {
  for (let place = Math.max(tailOf(log), chosen - base); place < log.length; place++) {
    const broken = atMost('the accepted ballot', log[place].ballot, 'promised', promised)
    if (broken !== null) return inElement('log', place, broken)
  }
  return null
}

/** The first configuration is the one that chooses slot `chosen + 1`. */
function inConfigurations({ configurations, chosen }: MultiPaxosState): BrokenInvariant {
  const later = configurations.length > 1 ? configurations[1].from : Infinity
  return (
    atMost('configurations[0].from', configurations[0].from, 'chosen + 1', chosen + 1) ??
    below('chosen + 1', chosen + 1, 'configurations[1].from', later)
  )
}

/** A proposer uses only its own ballots (2.2), and yields when its acceptor promises a higher one. */
function inRole(config: MultiPaxosConfig, state: MultiPaxosState): BrokenInvariant {
  const { role, self, leader, ballot, promised } = state
  const owner = memberOf(promised, config.members)
  if (role === 'follower') return leader === -1 ? null : equal('leader', leader, 'the owner of promised', owner)
  return (
    equal('ballot', ballot, 'promised', promised) ??
    equal('the owner of ballot', owner, 'self', self) ??
    // 2.5: otherwise it could use the ballot again after a crash.
    unless(!state.dirty, 'the ballot of a proposer is not written') ??
    (role === 'leader' ? inLeader(config, state) : null)
  )
}

/**
 * The open proposals are the slots between `chosen` and `next`. Each has one element of `acks`, and the leader has
 * accepted it itself. None is more than α slots ahead, because its configuration would not be known (section 3).
 */
function inLeader(config: MultiPaxosConfig, state: MultiPaxosState): BrokenInvariant {
  const { chosen, acks, ballot } = state
  const proposed = state.next - 1
  return (
    equal('acks.length', acks.length, 'the number of open proposals', proposed - chosen) ??
    atMost('the last proposed slot', proposed, 'executed + α', state.executed + alphaOf(config)) ??
    (proposed > chosen
      ? equal('the ballot of the last proposal', entryAt(state, proposed).ballot, 'ballot', ballot)
      : null)
  )
}
