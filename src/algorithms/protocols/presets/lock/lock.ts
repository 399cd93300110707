import type { Input, Protocol, Status } from '../../contract.js'
import type { FailoverStep } from '../../failover.js'
import { answer } from '../clients.js'
import { onSynced } from '../config-file.js'
import { moveTo, passTime, reportedPosition } from '../replication.js'
import { type LockConfig, quiet } from './config.js'
import {
  type Contender,
  contenderTimers,
  handOver,
  leads,
  newContender,
  onLock,
  onState,
  startContender,
  stepDown,
} from './contender.js'
import { describe, type LockMessage, type Out, type Ping } from './messages.js'
import { newResource, onWrite, type Resource } from './resource.js'
import { markAlive } from './serf-health.js'
import { isBusy, newStore, onAsk, onStoreTimer, type Store, stepRaft } from './store.js'

/** The parts that run on one node. */
export interface LockState {
  readonly contender: Contender | null
  readonly store: Store | null
  readonly resource: Resource | null
}

/** A lock with a time to live in a separate store that runs Raft. The term of a holder is its fencing token. */
export const lock: Protocol<LockConfig, LockState, LockMessage> = {
  name: 'lock',
  init: (config, self, stored) => ({
    contender: config.contenders.includes(self) ? newContender(self) : null,
    store: config.store.includes(self) ? newStore(config, self, stored) : null,
    resource: config.resource.includes(self) ? newResource(stored) : null,
  }),
  step,
  status,
  advance({ period }, { contender }, _, periods) {
    if (contender !== null) passTime(contender.copy, periods * period)
  },
  describe,
  quiet,
  aloneUntil: ({ fencing }) => (fencing ? 0 : Number.MAX_SAFE_INTEGER),
  seesRefusals: true,
  stopped: (_, { contender }) => contender === null || contender.role === 'standby',
}

function step(config: LockConfig, state: LockState, input: Input<LockMessage>, out: Out): void {
  const { contender, store, resource } = state
  switch (input.kind) {
    case 'start':
      if (store !== null) stepRaft(config, store, out, input)
      if (contender !== null) startContender(config, contender, out)
      break
    case 'stored':
      if (store !== null) stepRaft(config, store, out, input)
      if (resource !== null) onSynced(resource.file, out, input.token)
      break
    case 'timer': {
      const handle = contenderTimers[input.name]
      if (handle === undefined) onStoreTimer(config, store!, out, input.name)
      else handle(config, contender!, out)
      break
    }
    case 'message':
      onMessage(config, state, out, input.from, input.message)
      break
    case 'request':
    case 'read':
      if (input.kind === 'request' && contender?.role === 'primary' && config.resource.length > 0)
        out.send(config.resource[0], { type: 'write', token: contender.lock.token, request: input.id })
      else answer(status(config, state), input.id, out)
      break
    case 'operate':
      onTransfer(config, state, out, input.id, (input.operation as { readonly to: number }).to)
      break
    case 'refused':
      if (contender !== null) onState(config, contender, out, input.peer, null)
      // The agent of a contender outlives its process, unless that is a server too.
      if (store?.lock.holder === input.peer && !config.store.includes(input.peer)) markAlive(store, out)
      break
    case 'stop':
      if (contender !== null) onStop(config, contender, out)
      break
  }
}

function onStop(config: LockConfig, me: Contender, out: Out): void {
  me.stopping = true
  if (!config.releases) stepDown(me, out)
  else if (leads(me)) handOver(config, me, out, -1)
}

function onTransfer(config: LockConfig, state: LockState, out: Out, id: number, to: number): void {
  if (!config.contenders.includes(to)) return out.reply(id, { kind: 'refused', why: 'the member cannot hold the lock' })
  const { contender } = state
  const before = status(config, state)
  if (contender?.role === 'primary' && to !== contender.self) handOver(config, contender, out, to)
  answer(before, id, out)
}

function onMessage(config: LockConfig, state: LockState, out: Out, from: number, message: LockMessage): void {
  const me = state.contender!
  switch (message.type) {
    case 'raft':
      return stepRaft(config, state.store!, out, {
        kind: 'message',
        from: config.store.indexOf(from),
        message: message.body,
      })
    case 'ask':
      return onAsk(config, state.store!, out, from, message)
    case 'write':
      return onWrite(config, state.resource!, out, from, message)
    case 'lock':
      return onLock(config, me, out, message)
    case 'ping':
    case 'ack':
      return onPing(config, state, out, from, message)
    case 'probe':
      return out.send(from, { type: 'state', leads: leads(me), position: reportedPosition(me.copy, out) })
    case 'state':
      return onState(config, me, out, from, message)
    case 'written':
      return out.reply(message.request, { kind: 'done', index: 0, result: null })
    case 'stream':
      if (!leads(me) && message.position[0] >= me.lock.token) moveTo(me.copy, message.position, out.clock())
      break
    case 'fenced':
      if (message.token === me.lock.token) stepDown(me, out)
      if (message.request >= 0) out.reply(message.request, { kind: 'redirect', redirect: -1 })
  }
}

function onPing(
  { store: servers }: LockConfig,
  { contender, store }: LockState,
  out: Out,
  from: number,
  ping: Ping,
): void {
  const self = contender?.self ?? servers[store!.raft.self]
  const next = ping.type === 'ping' ? ping.to : ping.by
  if (next !== self) out.send(next, { ...ping })
  else if (ping.type === 'ping') out.send(from, { ...ping, type: 'ack' })
  else if (store!.lock.holder === ping.to) markAlive(store!, out)
}

function stepOf({ role, lock, ask }: Contender): FailoverStep {
  if (role === 'promoting') return 'promote'
  if (role === 'announcing') return 'learn'
  return lock.holder < 0 || ask?.what === 'acquire' || role === 'demoting' || role === 'releasing' ? 'agree' : 'detect'
}

function status(config: LockConfig, { contender, store, resource }: LockState): Status {
  const step = contender === null ? 'detect' : stepOf(contender)
  const waits = contender !== null && (step !== 'detect' || contender.repeated || contender.awaited !== null)
  return {
    role: contender?.role ?? (store === null ? 'resource' : 'store'),
    term: (contender ?? store)?.lock.token ?? (config.fencing ? resource!.highest : 0),
    leader: (contender ?? store)?.lock.holder ?? -1,
    serving: contender?.role === 'primary',
    lastIndex: 0,
    commitIndex: 0,
    pending: Number(waits) + Number(store !== null && isBusy(config, store)),
    quorum: config.serves,
    elects: config.quorums.elect,
    step,
  }
}
