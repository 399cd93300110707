import { SECOND } from '../../../../base/units/index.js'
import type { Stored } from '../../contract.js'
import { beginLoad } from '../loading.js'
import {
  ageOf,
  type Copy,
  moveTo,
  newCopy,
  noteAge,
  type Position,
  REPL_TIMEOUT,
  reportedPosition,
} from '../replication.js'
import type { SentinelConfig } from './config.js'
import type { Out, ToServer } from './messages.js'

/** A Redis server. It does what sentinels tell it, and never steps down by itself. */
export interface Server {
  readonly self: number
  /** The server that it follows, or itself. */
  master: number
  attached: boolean
  /** While it loads its data, it answers only pings and INFO. */
  loading: boolean
  /** When its master closed the connection, or -1. */
  closedAt: number
  /** After SIGTERM a master refuses writes, and waits for the next acknowledgements of its replicas. */
  life: 'running' | 'draining' | 'ended'
  /** Whether clients use it as their master, and the epoch in which they were told to. */
  clients: 'none' | 'learning' | 'connected'
  epoch: number
  /** The newest epoch that a sentinel has told clients. */
  newest: number
  /** For each replica, the time for which its last acknowledgement still counts. */
  readonly fresh: number[]
  readonly copy: Copy
}

/** The token of a server's writes, for which nothing waits. */
export const SERVER_TOKEN = 0

/** Sentinel may choose a replica that loads, but only as the last of its priority. */
const NO_DATA: Position = [-1, 0]

export function newServer({ servers }: SentinelConfig, self: number, { values }: Stored): Server {
  const master = (values['replicaof'] as number | undefined) ?? 0
  return {
    self,
    master,
    attached: false,
    loading: false,
    closedAt: -1,
    life: 'running',
    clients: 'none',
    epoch: 0,
    newest: 0,
    fresh: servers.map(() => 0),
    copy: newCopy(),
  }
}

export function acceptsWrites({ minReplicas }: SentinelConfig, { clients, fresh, life, loading }: Server): boolean {
  return (
    life === 'running' &&
    !loading &&
    clients === 'connected' &&
    (minReplicas === 0 || fresh.filter(left => left > 0).length >= minReplicas)
  )
}

export function startServer({ resync, load }: SentinelConfig, me: Server, out: Out): void {
  out.every('replication', SECOND)
  me.loading = beginLoad(load, out)
  if (me.loading) out.note('loading', true)
  else if (me.master !== me.self) out.after('resync', resync)
}

export function onServerTimer({ servers, resync }: SentinelConfig, me: Server, out: Out, name: string): void {
  if (name === 'exit') {
    me.life = 'ended'
  } else if (name === 'learn') {
    me.clients = 'connected'
  } else if (name === 'loaded') {
    me.loading = false
    out.note('loading', false)
    if (me.master !== me.self) out.after('resync', resync)
  } else if (name === 'resync') {
    me.attached = true
    out.send(me.master, { type: 'ack' })
  } else if (me.master !== me.self) {
    me.copy.silent++
  } else if (!me.loading) {
    const position: Position = [me.epoch, out.clock()]
    moveTo(me.copy, position, out.clock())
    for (const m of servers) {
      me.fresh[m] = Math.max(0, me.fresh[m] - SECOND)
      if (m !== me.self) out.send(m, { type: 'stream', position })
    }
  }
}

export function onServerMessage(config: SentinelConfig, me: Server, out: Out, from: number, message: ToServer): void {
  const { self, master, attached, copy } = me
  switch (message.type) {
    case 'ping':
      out.send(from, { type: me.loading ? 'loading' : 'pong' })
      me.newest = Math.max(me.newest, message.epoch)
      if (master !== self || message.master !== self || message.epoch < me.newest) return
      me.epoch = message.epoch
      if (me.clients !== 'none') return
      me.clients = 'learning'
      return out.after('learn', config.clientsLearn)
    case 'get-info': {
      const downFor =
        me.closedAt >= 0 ? out.clock() - me.closedAt : Math.max(0, ageOf(copy, out.clock()) - REPL_TIMEOUT)
      return out.send(from, {
        type: 'info',
        master,
        attached,
        position: me.loading ? NO_DATA : reportedPosition(copy, out),
        downFor: downFor - (downFor % SECOND),
        ...(me.loading && { loading: true }),
      })
    }
    case 'replicaof':
      return me.loading ? out.send(from, { type: 'refusal' }) : follow(config, me, out, message.master)
    case 'stream':
      if (from !== master || !attached) return
      me.closedAt = -1
      moveTo(copy, message.position, out.clock())
      return out.send(from, { type: 'ack' })
    case 'ack':
      if (!me.loading) me.fresh[from] = config.maxLag + SECOND
  }
}

function follow({ resync }: SentinelConfig, me: Server, out: Out, master: number): void {
  if (master === me.master) return
  me.master = master
  me.attached = false
  me.closedAt = -1
  me.clients = 'none'
  me.fresh.fill(0)
  out.cancel('learn')
  out.persist(SERVER_TOKEN, [{ kind: 'put', key: 'replicaof', value: master }])
  out.note('role', master === me.self ? 'master' : 'replica')
  if (master !== me.self) return out.after('resync', resync)
  out.cancel('resync')
  noteAge(me.copy, SECOND, out)
}
