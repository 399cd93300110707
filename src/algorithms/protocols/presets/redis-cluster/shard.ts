import { SECOND } from '../../../../base/units/index.js'
import type { Input, Protocol, Status } from '../../contract.js'
import type { FailoverStep } from '../../failover.js'
import { answer } from '../clients.js'
import { onSynced } from '../config-file.js'
import { beginLoad } from '../loading.js'
import { moveTo, type Position, passTime } from '../replication.js'
import { campaign, isCandidate, onAuthAck, onAuthRequest } from './election.js'
import { onGossip, pick, pingSome, watch } from './gossip.js'
import {
  init,
  isMaster,
  mastersOf,
  NEVER,
  type Out,
  type ShardConfig,
  type ShardMessage,
  type ShardState,
  sendTo,
  shardsOf,
  silenceOf,
} from './state.js'
import { deadlinesOf, isLate, passWaits } from './waits.js'

const TICKS_A_SECOND = 10
/** A restarted master waits so long for news of a successor. */
const WRITABLE_DELAY = 2 * SECOND

/** Redis Cluster as the clients of its first shard see it. All shards fail over by the same rules. */
export const redisCluster: Protocol<ShardConfig, ShardState, ShardMessage> = {
  name: 'redis-cluster',
  init,
  step,
  status,
  advance(_, me, _cadence, periods) {
    me.leapt += periods * SECOND
    passTime(me.copy, periods * SECOND)
    passWaits(me, periods * SECOND)
  },
  deadlines: deadlinesOf,
  describe: message => ('epoch' in message ? `${message.type} e${message.epoch}` : message.type),
  quiet: config => ({
    period: SECOND,
    // A sample of five of n nodes misses a silent one for 4n seconds with a probability below e^-20.
    settles: Math.min(config.timeout, 4 * config.members * SECOND) + 3 * SECOND,
    silences: shardsOf(config)
      .slice(0, config.fullCoverage ? undefined : 1)
      .map(() => silenceOf(config, 1)),
  }),
  stopped: () => true,
}

function step(config: ShardConfig, me: ShardState, input: Input<ShardMessage>, out: Out): void {
  me.now = out.clock() - me.leapt
  switch (input.kind) {
    case 'start':
      me.hasSynced = me.now === 0
      me.loading = beginLoad(config.load, out)
      if (me.loading) sendTo(me, out, me.peers.keys(), { type: 'connected' })
      else join(me, out)
      return
    case 'timer':
      if (input.name === 'tick') tick(config, me, out)
      else if (input.name === 'loaded') join(me, out)
      else me.known = true
      return
    case 'stored':
      return onSynced(me.file, out, input.token)
    case 'message':
      // A node that loads accepts no connections from others (`clusterAcceptHandler`), so it is failed over.
      if (!me.loading) onMessage(config, me, out, input.from, input.message)
      return
    case 'request':
    case 'read':
      return answer(status(config, me), input.id, out)
  }
}

function join(me: ShardState, out: Out): void {
  me.loading = false
  me.writableAt = me.now + WRITABLE_DELAY
  me.ticks = pick(out, TICKS_A_SECOND)
  out.every('tick', SECOND / TICKS_A_SECOND)
}

function tick(config: ShardConfig, me: ShardState, out: Out): void {
  const { majority, timeout } = config
  const isOwner = isMaster(me)
  me.ticks = (me.ticks + 1) % TICKS_A_SECOND
  if (me.ticks === 0) {
    pingSome(me, out)
    me.copy.silent++
    if (isOwner) stream(config, me, out)
  }
  watch(config, me, out)
  // A master in a minority refuses writes, and continues to for a while after it has rejoined.
  if (
    isOwner &&
    mastersOf(me.saved).filter((m, s) => !me.peers[m].suspected && me.failedAt[s] === null).length < majority
  )
    me.writableAt = me.now + Math.min(5 * SECOND, Math.max(SECOND / 2, timeout))
  if (isCandidate(config, me)) campaign(config, me, out)
}

function stream(config: ShardConfig, me: ShardState, out: Out): void {
  const shards = shardsOf(config)
  const position: Position = [me.saved.owners[me.home].epoch, out.clock()]
  moveTo(me.copy, position, out.clock())
  sendTo(me, out, shards[me.home], { type: 'stream', position })
}

function onMessage(config: ShardConfig, me: ShardState, out: Out, from: number, message: ShardMessage): void {
  const { owners } = me.saved
  switch (message.type) {
    // The next tick connects and pings (`clusterLinkConnectHandler`), and the time-out counts from there.
    case 'connected':
      me.peers[from].pongAt = NEVER
      return
    case 'stream':
      if (from !== owners[me.home].node) return
      me.hasSynced = true
      return moveTo(me.copy, message.position, out.clock())
    case 'fail': {
      const { node, epoch } = owners[message.shard]
      if (message.configEpoch === epoch && node !== me.self) me.failedAt[message.shard] ??= me.now
      return
    }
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
  if (failedAt[0] !== null) return 'promote'
  return peers[saved.owners[0].node].suspected ? 'agree' : 'detect'
}

function status(config: ShardConfig, me: ShardState): Status {
  const { now, saved, self, peers } = me
  const [owner] = saved.owners
  const step = stepOf(me)
  const isUncovered = config.fullCoverage === true && me.failedAt.some((at, s) => s > 0 && at !== null)
  // A master that has returned keeps its flag for a while.
  const isFlagged = me.failedAt.some((at, s) => at !== null && !peers[saved.owners[s].node].suspected)
  const hasLatePeer = peers.some(peer => !peer.suspected && isLate(now, peer))
  // An attempt that has failed delays the next one.
  const isBlocked = now - Math.max(...me.votedAt, me.election?.at ?? NEVER) < 4 * Math.max(config.timeout, SECOND)
  return {
    role: owner.node === self ? 'master' : me.home === 0 ? 'replica' : 'other-shard',
    term: owner.epoch,
    leader: owner.node,
    serving: owner.node === self && me.known && now >= me.writableAt && !me.loading && !isUncovered,
    lastIndex: 0,
    commitIndex: 0,
    pending:
      step !== 'detect' || hasLatePeer || isBlocked || isFlagged || me.loading || isCandidate(config, me) ? 1 : 0,
    quorum: config.serves,
    elects: me.elects,
    step: owner.node === self && isUncovered ? 'promote' : step,
    keepsLead: owner.node === self && isUncovered,
  }
}
