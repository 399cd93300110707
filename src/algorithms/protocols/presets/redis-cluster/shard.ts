import { SECOND } from '../../../../base/units/index.js'
import type { Input, Protocol, Status } from '../../contract.js'
import type { FailoverStep } from '../../failover.js'
import { answer } from '../clients.js'
import { onSynced } from '../config-file.js'
import { moveTo, type Position, passTime } from '../replication.js'
import { RETRANSMISSION } from '../tcp.js'
import { campaign, onAuthAck, onAuthRequest } from './election.js'
import { onGossip, pick, pingSome, watch } from './gossip.js'
import { init, type Out, type ShardConfig, type ShardMessage, type ShardState, sendTo, silenceOf } from './state.js'

const TICKS_A_SECOND = 10
/** A restarted master waits so long for news of a successor. */
const WRITABLE_DELAY = 2 * SECOND

/** One shard of Redis Cluster. The nodes of other shards gossip and vote, but keep their roles. */
export const redisCluster: Protocol<ShardConfig, ShardState, ShardMessage> = {
  name: 'redis-cluster',
  init,
  step,
  status,
  advance(_, me, _cadence, periods) {
    me.leapt += periods * SECOND
    passTime(me.copy, periods * SECOND)
  },
  describe: message => ('epoch' in message ? `${message.type} e${message.epoch}` : message.type),
  quiet: config => ({ period: SECOND, settles: config.timeout + 3 * SECOND, silences: [silenceOf(config, 1)] }),
  stopped: () => true,
}

function step(config: ShardConfig, me: ShardState, input: Input<ShardMessage>, out: Out): void {
  me.now = out.clock() - me.leapt
  switch (input.kind) {
    case 'start':
      me.writableAt = me.now + WRITABLE_DELAY
      me.ticks = pick(out, TICKS_A_SECOND)
      return out.every('tick', SECOND / TICKS_A_SECOND)
    case 'timer':
      if (input.name === 'tick') tick(config, me, out)
      else me.known = true
      return
    case 'stored':
      return onSynced(me.file, out, input.token)
    case 'message':
      return onMessage(config, me, out, input.from, input.message)
    case 'request':
    case 'read':
      return answer(status(config, me), input.id, out)
  }
}

function tick(config: ShardConfig, me: ShardState, out: Out): void {
  const { masters, majority, timeout, shard } = config
  const isOwner = me.saved.owner === me.self
  me.ticks = (me.ticks + 1) % TICKS_A_SECOND
  if (me.ticks === 0) {
    pingSome(me, out)
    me.copy.silent++
    if (isOwner) stream(config, me, out)
  }
  watch(config, me, out)
  // A master in a minority refuses writes, and continues to for a while after it has rejoined.
  if (isOwner && 1 + masters.filter(m => !me.peers[m].suspected).length < majority)
    me.writableAt = me.now + Math.min(5 * SECOND, Math.max(SECOND / 2, timeout))
  if (me.failedAt !== null && shard.includes(me.self)) campaign(config, me, out)
}

function stream({ shard }: ShardConfig, me: ShardState, out: Out): void {
  const position: Position = [me.saved.configEpoch, out.clock()]
  moveTo(me.copy, position, out.clock())
  sendTo(me, out, shard, { type: 'stream', position })
}

function onMessage(config: ShardConfig, me: ShardState, out: Out, from: number, message: ShardMessage): void {
  const { owner, configEpoch } = me.saved
  switch (message.type) {
    case 'stream':
      if (from === owner) moveTo(me.copy, message.position, out.clock())
      return
    case 'fail':
      if (message.configEpoch === configEpoch && owner !== me.self) me.failedAt ??= me.now
      return
    case 'auth-request':
      return onAuthRequest(config, me, out, from, message)
    case 'auth-ack':
      return onAuthAck(config, me, out, from, message.epoch)
    default:
      return onGossip(config, me, out, from, message)
  }
}

function stepOf({ known, failedAt, peers, saved }: ShardState): FailoverStep {
  if (!known) return 'learn'
  if (failedAt !== null) return 'promote'
  return peers[saved.owner].suspected ? 'agree' : 'detect'
}

function status(config: ShardConfig, me: ShardState): Status {
  const { now, saved, self, peers } = me
  const step = stepOf(me)
  const isLate = peers.some(({ suspected, waitingSince }) => !suspected && now - (waitingSince ?? now) > RETRANSMISSION)
  // An attempt that has failed delays the next one.
  const isBlocked = now - Math.max(me.votedAt, me.election?.at ?? me.votedAt) < 4 * Math.max(config.timeout, SECOND)
  return {
    role: saved.owner === self ? 'master' : config.shard.includes(self) ? 'replica' : 'other-shard',
    term: saved.configEpoch,
    leader: saved.owner,
    serving: saved.owner === self && me.known && now >= me.writableAt,
    lastIndex: 0,
    commitIndex: 0,
    pending: step !== 'detect' || isLate || isBlocked ? 1 : 0,
    quorum: config.serves,
    elects: config.quorums.elect,
    step,
  }
}
