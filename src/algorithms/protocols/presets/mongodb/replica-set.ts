/**
 * A replica set of MongoDB. It elects as Raft with pre-votes does. The winner takes writes only after its catch-up, for
 * which every member must answer a heartbeat or fail to (`CatchupState` in mongodb/mongo, src/mongo/db/repl).
 */
import { constant, shifted, uniform } from '../../../../base/distributions/index.js'
import { SECOND } from '../../../../base/units/index.js'
import type { Effects, Input, Plain, Protocol, Status } from '../../contract.js'
import { makeMessage, type RaftMessage } from '../../raft/messages.js'
import { raft } from '../../raft/raft.js'
import type { RaftState } from '../../raft/state.js'
import { transfer } from '../../raft/transfer.js'
import { Relay } from '../relay.js'
import { ELECTION_OFFSET, fetchTimeout, type MongoConfig } from './config.js'

interface MongoState extends RaftState {
  /** The primary that this member followed when it began its election, or -1. */
  lost: number
  /** Of a new primary: the members that its catch-up waits for, as a bit mask. */
  awaited: number
  /** Of a new primary: whether the secondaries still read from the lost one, and so acknowledge nothing. */
  lacksSecondaries: boolean
  isPromoting: boolean
  /** Of an arbiter, which keeps no log: the commit index of the primary. */
  heardCommit: number
}

type Out = Effects<RaftMessage>

/** A primary takes writes before it has committed any, and a candidate asks once in a term. */
class ElectionEffects extends Relay<RaftMessage, RaftMessage> {
  send(to: number, message: RaftMessage): void {
    this.out.send(to, message)
  }

  override every(name: string, period: number): void {
    if (name !== 'retry') this.out.every(name, period)
  }

  override note(what: string, value: Plain): void {
    if (what !== 'serving') this.out.note(what, value)
  }
}

/** In 19 of 50 recorded failovers without a silent member, the first write with `w: majority` took 500 ms longer. */
const LATE_SHARE = 0.38
const LATE_BY = SECOND / 2

const isWritable = ({ role, awaited, lacksSecondaries, isPromoting }: MongoState): boolean =>
  role === 'leader' && awaited === 0 && !lacksSecondaries && !isPromoting

function step(config: MongoConfig, state: MongoState, input: Input<RaftMessage>, out: Out): void {
  if (state.self >= config.holders) return stepArbiter(config, state, input, out)
  const hasLed = state.role === 'leader'
  const wasWritable = isWritable(state)
  handle(config, state, input, out)
  if (!hasLed && state.role === 'leader') beginCatchUp(config, state, out)
  if (!wasWritable && isWritable(state)) out.note('serving', state.currentTerm)
}

function handle(config: MongoConfig, state: MongoState, input: Input<RaftMessage>, out: Out): void {
  const isLeader = state.role === 'leader'
  if (input.kind === 'refused') return endWaitFor(state, input.peer, out)
  if (input.kind === 'stop') return isLeader ? handOver(config, state, out) : undefined
  if ((input.kind === 'request' || input.kind === 'read') && isLeader && !isWritable(state))
    return out.reply(input.id, { kind: 'busy' })
  if (input.kind === 'timer' && input.name === 'catch-up') state.awaited = 0
  if (input.kind === 'timer' && input.name === 'sync-source') state.lacksSecondaries = false
  if (input.kind === 'timer' && input.name === 'promotion') state.isPromoting = false
  if (input.kind === 'timer' && input.name === 'election') state.lost = state.leader
  if (input.kind === 'message') {
    const { from, message } = input
    if (message.type === 'MsgTimeoutNow') state.lost = -1
    endWaitFor(state, from, out)
    if (from >= config.holders && message.type === 'MsgHeartbeatResp' && message.term === state.currentTerm) {
      // An arbiter keeps the primary in its role, but acknowledges no entries.
      state.progress[from].silent = 0
      return
    }
  }
  raft.step(config, state, input, new ElectionEffects(out))
}

/** An arbiter votes for every candidate that it may vote for, because its log stays empty. */
function stepArbiter(config: MongoConfig, state: MongoState, input: Input<RaftMessage>, out: Out): void {
  if (input.kind === 'timer' && input.name === 'election') return
  if (input.kind !== 'message' || !['MsgApp', 'MsgSnap'].includes(input.message.type))
    return raft.step(config, state, input, out)
  const { from, to, term, commit } = input.message
  state.heardCommit = commit
  raft.step(config, state, { ...input, message: makeMessage({ type: 'MsgHeartbeat', to, from, term }) }, out)
}

/**
 * Times count from the last contact with the lost primary. The first heartbeat that it does not answer begins within one
 * interval. Each fails after `heartbeatTimeout`, and the next begins an interval later, or at an election.
 */
function beginCatchUp(config: MongoConfig, state: MongoState, out: Out): void {
  const { patience: timeout, heartbeat, heartbeatTimeout, catchUpTimeout = Infinity, acks } = config
  const cycle = heartbeatTimeout + heartbeat
  // A member keeps no reading of its clock, so its silence is drawn again. The first of two timers has a third of the offset on average.
  const silence = out.draw('silence', uniform(timeout, timeout * (1 + (2 / 3) * ELECTION_OFFSET)))
  const phase = out.draw('heartbeat-phase', uniform(0, state.lost < 0 ? cycle : heartbeat))
  const spent = (silence + cycle - phase) % cycle
  const rest = Math.min(catchUpTimeout, spent < heartbeatTimeout ? heartbeatTimeout - spent : heartbeatTimeout)
  state.awaited = state.peers.reduce((mask, peer) => mask | (1 << peer), 0)
  out.after('catch-up', constant(Math.round(rest)))
  state.isPromoting = true
  const isLate = acks > 1 && out.draw('attaches', uniform(0, 1)) < LATE_SHARE
  out.after('promotion', isLate ? shifted(config.promotion, LATE_BY) : config.promotion)
  state.lacksSecondaries = acks > 1 && state.lost >= 0
  if (!state.lacksSecondaries) return
  // In the recordings, a secondary needs up to 2 s more until it reports its position to its new source.
  const switched = Math.round(Math.max(rest, fetchTimeout(config) - silence))
  out.after('sync-source', uniform(switched, switched + 2 * SECOND))
}

/** A member that answers, or whose connections are refused, keeps no other one waiting. */
function endWaitFor(state: MongoState, peer: number, out: Out): void {
  if (state.role !== 'leader' || isWritable(state)) return
  state.awaited &= ~(1 << peer)
  if (state.awaited === 0) out.cancel('catch-up')
  if (peer !== state.lost) return
  state.lacksSecondaries = false
  out.cancel('sync-source')
}

/** A primary that shuts down asks a secondary that has caught up to start an election at once. */
function handOver(config: MongoConfig, state: MongoState, out: Out): void {
  const { progress, peers } = state
  const [heir] = peers
    .filter(peer => peer < config.holders)
    .sort((a, b) => progress[a].silent - progress[b].silent || progress[b].match - progress[a].match)
  if (heir !== undefined) transfer(config, state, out, heir, -1)
}

function status(config: MongoConfig, state: MongoState): Status {
  const ofRaft = { ...raft.status(config, state), serving: isWritable(state) }
  if (config.holders === config.members) return ofRaft
  // With arbiters a primary may be unable to commit for as long as it leads. If that counted as pending work, no quiet time could be skipped.
  const commitIndex = state.self < config.holders ? state.commitIndex : state.heardCommit
  return {
    ...ofRaft,
    lastIndex: commitIndex,
    commitIndex,
    pending: ofRaft.pending - (ofRaft.lastIndex - ofRaft.commitIndex),
  }
}

export const mongodb: Protocol<MongoConfig, MongoState, RaftMessage> = {
  ...raft,
  name: 'mongodb',
  seesRefusals: true,
  init: (config, self, stored) => ({
    ...raft.init(config, self, stored),
    lost: -1,
    awaited: 0,
    lacksSecondaries: false,
    isPromoting: false,
    heardCommit: 0,
  }),
  step,
  status,
  stopped: (_, { role, transfer }) => role !== 'leader' || transfer === -1,
}
