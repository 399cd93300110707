import { constant, empirical, uniform } from '../../../../base/distributions/index.js'
import { DAY, MILLISECOND, SECOND } from '../../../../base/units/index.js'
import type { Input, Protocol, Status } from '../../contract.js'
import type { FailoverStep } from '../../failover.js'
import { answer } from '../clients.js'
import { onSynced, sendSynced } from '../config-file.js'
import { firstPlaces } from '../members.js'
import { passTime } from '../replication.js'
import { HELLO_PERIOD, INFO_PERIOD, type SentinelConfig, silenceOf, TILT_PERIOD, TILT_TRIGGER } from './config.js'
import { act, confirm, vote } from './failover.js'
import { describe, isToServer, type Out, type SentinelMessage, type ToSentinel } from './messages.js'
import {
  acceptsWrites,
  newServer,
  onServerMessage,
  onServerTimer,
  SERVER_TOKEN,
  type Server,
  startServer,
} from './server.js'
import { drawShutdown } from './shutdown.js'
import { newSentinel, type Sentinel, save, suspectsMaster, switchMaster } from './state.js'
import { deadlinesOf, isLate, passWaits } from './waits.js'
import { advancePingPhase, onInfo, poll, suspect } from './watching.js'

/** The parts that run on one node. */
interface SentinelState {
  readonly server: Server | null
  readonly sentinel: Sentinel | null
}

/** After each tick a sentinel draws a new frequency of 10 to 19 Hz, which makes split votes rare. */
const tickLength = empirical(firstPlaces(10).map(i => Math.floor(1000 / (10 + i)) * MILLISECOND))

/** Redis servers with asynchronous replication, and the sentinels that watch them. */
export const redisSentinel: Protocol<SentinelConfig, SentinelState, SentinelMessage> = {
  name: 'redis-sentinel',
  init: (config, self, stored) => ({
    server: config.servers.includes(self) ? newServer(config, self, stored) : null,
    sentinel: config.sentinels.includes(self) ? newSentinel(config, self, stored) : null,
  }),
  step,
  status,
  advance(_, { server, sentinel }, _cadence, periods) {
    if (server !== null) passTime(server.copy, periods * SECOND)
    if (sentinel === null) return
    sentinel.leapt += periods * SECOND
    sentinel.unticked += periods * SECOND
    passWaits(sentinel, periods * SECOND)
  },
  deadlines: (config, { sentinel }) => (sentinel === null ? [] : deadlinesOf(config, sentinel)),
  describe,
  quiet: config => ({
    period: SECOND,
    settles: Math.max(INFO_PERIOD, config.maxLag) + HELLO_PERIOD,
    silences: [silenceOf(config, 1)],
  }),
  seesRefusals: true,
  stopped: (_, { server }) => server?.life !== 'draining',
}

function step(config: SentinelConfig, state: SentinelState, input: Input<SentinelMessage>, out: Out): void {
  const { server, sentinel } = state
  if (sentinel !== null) sentinel.now = out.clock() - sentinel.leapt
  switch (input.kind) {
    case 'start':
      if (server !== null) startServer(config, server, out)
      if (sentinel !== null) start(sentinel, out)
      break
    case 'timer':
      if (input.name === 'tick') tick(config, sentinel!, out)
      else onServerTimer(config, server!, out, input.name)
      break
    case 'message':
      if (isToServer(input.message)) onServerMessage(config, server!, out, input.from, input.message)
      else onMessage(config, sentinel!, out, input.from, input.message)
      break
    case 'stored':
      if (input.token !== SERVER_TOKEN) onSynced(sentinel!.file, out, input.token)
      break
    case 'refused':
      if (!config.servers.includes(input.peer)) break
      if (sentinel !== null) sentinel.links[input.peer].closed = true
      if (server !== null) server.fresh[input.peer] = 0
      if (server?.master === input.peer && server.closedAt < 0) server.closedAt = out.clock()
      break
    case 'stop':
      if (server !== null) server.life = server.master === server.self && !config.exitsAtOnce ? 'draining' : 'ended'
      if (server?.life === 'draining') out.after('exit', constant(drawShutdown(config, server, out)))
      break
    case 'request':
    case 'read':
      answer(status(config, state), input.id, out)
  }
}

function start(me: Sentinel, out: Out): void {
  me.startedAt = me.now
  me.tickedAt = me.now
  // Sentinels have run for long when a trial begins, so their phases are independent.
  if (me.now === 0) me.unticked = 365 * DAY
  out.after('tick', uniform(0, 100 * MILLISECOND))
}

function tick(config: SentinelConfig, me: Sentinel, out: Out): void {
  out.after('tick', tickLength)
  // After a pause all servers would look silent, so the sentinel only watches for a while.
  if (me.now - me.tickedAt > TILT_TRIGGER) {
    me.tiltUntil = me.now + TILT_PERIOD
    out.note('tilt', true)
  }
  me.tickedAt = me.now
  if (me.unticked > 0 && me.now > HELLO_PERIOD) {
    advancePingPhase(config, me, out, me.unticked)
    me.unticked = 0
  }
  if (me.now >= me.tiltUntil) {
    suspect(config, me, out)
    act(config, me, out)
  }
  poll(config, me, out)
}

function onMessage(config: SentinelConfig, me: Sentinel, out: Out, from: number, message: ToSentinel): void {
  const { saved, now } = me
  switch (message.type) {
    case 'refusal':
      if (me.failover?.stage === 'promote' && me.failover.chosen === from) me.failover.isRefused = true
      break
    case 'pong':
    case 'loading':
      if (message.type === 'pong') me.links[from].rebootedAt = null
      me.links[from].pongAt = now
      me.links[from].waitingSince = null
      me.links[from].closed = false
      break
    case 'info':
      onInfo(config, me, out, from, message)
      if (message.master === from) confirm(config, me, out, from)
      break
    case 'hello':
      if (message.epoch > saved.epoch) save(me, out, { epoch: message.epoch })
      if (message.configEpoch > saved.configEpoch) switchMaster(me, out, message.master, message.configEpoch)
      break
    case 'is-down': {
      const { master, epoch } = message
      if (master === saved.master) vote(config, me, out, from, epoch)
      const down = master === saved.master && suspectsMaster(me) && now >= me.tiltUntil
      sendSynced(me.file, out, from, { type: 'opinion', master, down, vote: saved.vote, epoch: saved.voteEpoch })
      break
    }
    case 'opinion':
      if (message.master === saved.master)
        me.opinions[from] = { at: now, down: message.down, vote: message.vote, epoch: message.epoch }
  }
}

function isBusy(me: Sentinel): boolean {
  const { now, links } = me
  if (me.failover !== null || suspectsMaster(me) || now < Math.max(me.tiltUntil, me.notBefore)) return true
  return links.some(link => link.downSince === null && (link.wrongSince !== null || isLate(now, link)))
}

function stepOf(config: SentinelConfig, { server, sentinel }: SentinelState): FailoverStep {
  if (server !== null && server.master === server.self && server.life === 'running' && !acceptsWrites(config, server))
    return server.loading ? 'promote' : server.clients === 'connected' ? 'attach' : 'learn'
  if (sentinel === null || !suspectsMaster(sentinel)) return 'detect'
  return sentinel.failover === null || sentinel.failover.stage === 'elect' ? 'agree' : 'promote'
}

function status(config: SentinelConfig, state: SentinelState): Status {
  const { server, sentinel } = state
  const isMaster = server !== null && server.master === server.self
  const waits = server !== null && (server.loading || (isMaster ? server.clients === 'learning' : !server.attached))
  return {
    role: server === null ? 'sentinel' : isMaster ? 'master' : 'replica',
    // Term 0 would mean that the protocol has no terms.
    term: 1 + (server === null ? sentinel!.saved.configEpoch : isMaster ? server.epoch : server.newest),
    leader: sentinel?.saved.master ?? server!.master,
    serving: server !== null && acceptsWrites(config, server),
    lastIndex: 0,
    commitIndex: 0,
    pending: Number(waits) + Number(sentinel !== null && isBusy(sentinel)),
    quorum: config.serves,
    elects: config.quorums.elect,
    step: stepOf(config, state),
  }
}
