import { atMost, type BrokenInvariant, equal, inElement, inOutbox, tailOf, unless } from '../invariants.js'
import type { Channel } from './channel.js'
import type { ZabConfig } from './config.js'
import { lastIndex, lastZxid } from './history.js'
import type { Following, Leading, ZabState } from './state.js'
import { type Zxid, zxidText } from './zxid.js'

/** What holds for the state of one process between steps. The steps of phases are those of Junqueira et al., DSN 2011. */
export function brokenInvariant(_config: ZabConfig, state: ZabState): BrokenInvariant {
  return inIndices(state) ?? inHistory(state) ?? inRole(state) ?? inOutbox(state.outbox)
}

/** `dropped <= snapshotIndex <= lastApplied = commitIndex <= lastIndex`: a committed transaction is applied at once. */
function inIndices(state: ZabState): BrokenInvariant {
  const { snapshotIndex, lastApplied, commitIndex } = state
  return (
    atMost('dropped', state.dropped, 'snapshotIndex', snapshotIndex) ??
    atMost('snapshotIndex', snapshotIndex, 'lastApplied', lastApplied) ??
    equal('lastApplied', lastApplied, 'commitIndex', commitIndex) ??
    atMost('commitIndex', commitIndex, 'the last index', lastIndex(state))
  )
}

/**
 * A process accepts an epoch (f.1.1) before it enters it (f.2.1) or takes its transactions. The last transaction can be
 * later than `currentEpoch`, because the leader's history arrives before NEWLEADER.
 */
function inHistory(state: ZabState): BrokenInvariant {
  const { log, acceptedEpoch, currentEpoch } = state
  for (let place = Math.max(1, tailOf(log)); place < log.length; place++) {
    if (!follows(log[place], log[place - 1]))
      return inElement('log', place, `zxid ${zxidText(log[place])} cannot follow ${zxidText(log[place - 1])}`)
  }
  return (
    atMost('currentEpoch', currentEpoch, 'acceptedEpoch', acceptedEpoch) ??
    atMost('the epoch of the last transaction', lastZxid(state).epoch, 'acceptedEpoch', acceptedEpoch)
  )
}

/** Primary order: a history holds the transactions of each epoch from the first on, without gaps. */
function follows({ epoch, counter }: Zxid, before: Zxid): boolean {
  return epoch === before.epoch ? counter === before.counter + 1 : epoch > before.epoch && counter === 1
}

function inRole(state: ZabState): BrokenInvariant {
  const { role, leading, following } = state
  const learns = role === 'following' || role === 'observing'
  return (
    unless(
      (role === 'leading') === (leading !== null),
      'a process must have the state of a leader exactly if it leads',
    ) ??
    unless(learns === (following !== null), 'a process must have the state of a learner exactly if it is one') ??
    (leading === null ? null : inLeader(state, leading)) ??
    (following === null ? null : inLearner(state, following))
  )
}

/** A leader's history is the one with which it began, and then its own proposals. It commits the first part first (l.2.2). */
function inLeader(state: ZabState, leading: Leading): BrokenInvariant {
  const { stage, epoch, initial, acked, learners } = leading
  const last = lastIndex(state)
  const hasEntered = stage === 'synchronising' || stage === 'broadcasting'
  let broken =
    (stage === 'epoch' ? null : equal('acceptedEpoch', state.acceptedEpoch, 'leading.epoch', epoch)) ??
    (hasEntered ? equal('currentEpoch', state.currentEpoch, 'leading.epoch', epoch) : null) ??
    atMost('leading.initial', initial, 'the last index', last) ??
    (last > initial ? equal('the last counter', lastZxid(state).counter, 'leading.counter', leading.counter) : null) ??
    (stage === 'broadcasting' ? atMost('leading.initial', initial, 'commitIndex', state.commitIndex) : null)
  for (let peer = 0; broken === null && peer < acked.length; peer++) {
    const learner = learners[peer]
    broken =
      inElement('leading.acked', peer, atMost('the index', acked[peer], 'the last index', last)) ??
      (learner === null ? null : inElement('leading.learners', peer, inChannel(learner.channel)))
  }
  return broken
}

/** From NEWLEADER on, a learner is in the epoch of its leader (f.2.1). */
function inLearner({ currentEpoch }: ZabState, { stage, epoch, channel }: Following): BrokenInvariant {
  const hasEntered = stage === 'new-leader' || stage === 'up-to-date'
  return (hasEntered ? equal('currentEpoch', currentEpoch, 'following.epoch', epoch) : null) ?? inChannel(channel)
}

/** `unheard` holds the last packets without gaps, because `sendOn` finds a packet by its number. */
function inChannel({ sent, next, unheard }: Channel): BrokenInvariant {
  const first = unheard.length === 0 ? sent + 1 : unheard[0].number
  return (
    equal('channel.unheard.length', unheard.length, 'the number of unacknowledged packets', sent + 1 - first) ??
    atMost('the first unacknowledged packet', first, 'channel.next', next) ??
    atMost('channel.next', next, 'channel.sent + 1', sent + 1)
  )
}
