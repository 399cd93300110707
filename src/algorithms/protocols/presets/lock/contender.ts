import { constant, uniform } from '../../../../base/distributions/index.js'
import { SECOND } from '../../../../base/units/index.js'
import {
  type Copy,
  comparePositions,
  moveTo,
  newCopy,
  noteAge,
  type Position,
  reportedPosition,
} from '../replication.js'
import { RETRANSMISSION } from '../tcp.js'
import { type LockConfig, resumesLock } from './config.js'
import { type Answer, type Ask, freeLock, type Lock, type Out, revisionOf } from './messages.js'

/** A member that wants the lock. */
export interface Contender {
  readonly self: number
  role: 'standby' | 'promoting' | 'announcing' | 'primary' | 'demoting' | 'releasing'
  /** The newest state of the lock that it has seen, and of its renewals. */
  lock: Lock
  renewal: string
  /** Whether it has seen no renewal for the time to live. */
  overdue: boolean
  serial: number
  /** Whether it has asked for the lock since its start. */
  contended: boolean
  /** The request without an answer, and whether it had to be repeated. */
  ask: Ask | null
  repeated: boolean
  /** The contenders whose state it waits for; null if it has not asked them. */
  awaited: number[] | null
  heir: number
  stopping: boolean
  /** Whether its recovery has outlasted the `startTimeout`. */
  late: boolean
  readonly copy: Copy
}

/** The time-out of Patroni's requests to other members (`fetch_node_status`). */
const PROBE_TIMEOUT = 2 * SECOND
/** client-go adds up to this share to the period of a candidate (`JitterFactor`). */
export const JITTER = 1.2

export function newContender(self: number): Contender {
  return {
    self,
    role: 'standby',
    lock: freeLock(),
    renewal: '',
    overdue: false,
    serial: 0,
    contended: false,
    ask: null,
    repeated: false,
    awaited: null,
    heir: -1,
    stopping: false,
    late: false,
    copy: newCopy(),
  }
}

export const leads = ({ role }: Contender): boolean =>
  role === 'promoting' || role === 'announcing' || role === 'primary'

type Handler = (config: LockConfig, me: Contender, out: Out) => void

export const contenderTimers: { readonly [name: string]: Handler | undefined } = {
  loop,
  repeat(config, me, out) {
    me.repeated = true
    sendAsk(config, me, out)
  },
  deadline(config, me, out) {
    endAsk(me, out)
    if (config.failsafe && leads(me)) probe(config, me, out)
    else stepDown(me, out)
  },
  probes(config, me, out) {
    me.awaited = null
    if (leads(me)) stepDown(me, out)
    else acquire(config, me, out)
  },
  overdue(_, me) {
    me.overdue = true
  },
  late({ contenders, period }, me, out) {
    me.late = true
    for (const m of contenders) if (m !== me.self) out.send(m, { type: 'probe' })
    out.after('late', constant(period))
  },
  work(config, me, out) {
    if (me.role === 'promoting') {
      become(me, out, 'announcing')
      out.after('work', config.clientsLearn)
    } else if (me.role === 'announcing') {
      become(me, out, 'primary')
      write(config, me, out)
    } else {
      release(config, me, out)
    }
  },
}

function release(config: LockConfig, me: Contender, out: Out): void {
  endProbes(me, out)
  out.cancel('work')
  become(me, out, 'releasing')
  ask(config, me, out, 'release')
}

export function startContender(config: LockConfig, me: Contender, out: Out): void {
  out.every('loop', config.period)
  ask(config, me, out, 'read')
}

function loop(config: LockConfig, me: Contender, out: Out): void {
  const { expiry, period } = config
  me.copy.silent++
  if (me.role === 'primary') write(config, me, out)
  if (me.role === 'standby' && expiry === 'contenders') out.after('loop', uniform(period, (1 + JITTER) * period))
  if (me.ask === null || me.ask.what === 'read') ask(config, me, out, me.role === 'standby' ? 'read' : 'renew')
}

/** The work of a holder: it writes to its replicas and to the resource. */
function write({ replicates, contenders, resource }: LockConfig, { self, copy, lock }: Contender, out: Out): void {
  for (const m of resource) out.send(m, { type: 'write', token: lock.token, request: -1 })
  if (!replicates) return
  const position: Position = [lock.token, out.clock()]
  moveTo(copy, position, out.clock())
  for (const m of contenders) if (m !== self) out.send(m, { type: 'stream', position })
}

function ask(config: LockConfig, me: Contender, out: Out, what: Ask['what']): void {
  const { lock, renewal, heir } = me
  me.contended ||= what === 'acquire'
  const session = !mayHold(config, me) && { newSession: true as const }
  me.ask = { type: 'ask', serial: ++me.serial, what, revision: revisionOf(lock), renewal, heir, ...session }
  if (what !== 'read') out.after('deadline', constant(config.givesUp))
  sendAsk(config, me, out)
}

const mayHold = (config: LockConfig, me: Contender): boolean => me.contended || resumesLock(config)

function sendAsk({ store }: LockConfig, { ask }: Contender, out: Out): void {
  if (ask === null) return
  for (const m of store) out.send(m, { ...ask })
  if (ask.what !== 'read') out.after('repeat', constant(RETRANSMISSION))
}

function endAsk(me: Contender, out: Out): void {
  me.ask = null
  me.repeated = false
  out.cancel('repeat')
  out.cancel('deadline')
}

export function onLock(config: LockConfig, me: Contender, out: Out, { serial, lock, renewal }: Answer): void {
  const asked = me.ask?.serial === serial ? me.ask.what : null
  // A holder does not watch its own lock.
  if (asked === null && (serial !== 0 || me.role !== 'standby')) return
  const change = revisionOf(lock) - revisionOf(me.lock)
  if (change < 0) return
  if (asked !== null) endAsk(me, out)
  if (config.expiry === 'contenders' && renewal !== me.renewal) {
    me.overdue = false
    out.after('overdue', constant(config.ttl))
  }
  const isRestarted = me.renewal === ''
  me.lock = { ...lock }
  me.renewal = renewal
  if (change > 0) stepDown(me, out)
  if (me.role !== 'standby' || me.stopping) return
  if (lock.holder === me.self && mayHold(config, me)) {
    if (asked !== null) promote(config, me, out, isRestarted)
  } else if (asked !== 'acquire' && (lock.holder < 0 || me.overdue)) {
    // The others leave a released lock to the heir until their next loop.
    if (lock.heir >= 0 && lock.heir !== me.self && asked !== 'read') return
    if (config.replicates) probe(config, me, out)
    else acquire(config, me, out)
  }
}

function acquire(config: LockConfig, me: Contender, out: Out): void {
  if (me.role === 'standby' && (me.lock.holder < 0 || me.overdue) && mayBePromoted(me.self, out))
    ask(config, me, out, 'acquire')
}

/** A host that follows the writes knows who is a synchronous standby, and who lags too far. */
const mayBePromoted = (member: number, out: Out): boolean => ((out.candidates?.() ?? -1) & (1 << member)) !== 0

function promote(config: LockConfig, me: Contender, out: Out, isRestarted: boolean): void {
  endProbes(me, out)
  me.heir = -1
  out.note('lock-token', me.lock.token)
  noteAge(me.copy, config.period, out)
  become(me, out, 'promoting')
  out.every('loop', config.period)
  out.after('work', isRestarted ? config.recovery : config.promotion)
  if (isRestarted && config.startTimeout !== null) out.after('late', constant(config.startTimeout))
}

function probe(config: LockConfig, me: Contender, out: Out): void {
  if (me.awaited !== null) return
  const others = config.contenders.filter(m => m !== me.self)
  if (others.length === 0) return acquire(config, me, out)
  me.awaited = others
  for (const m of others) out.send(m, { type: 'probe' })
  out.after('probes', constant(PROBE_TIMEOUT))
}

function endProbes(me: Contender, out: Out): void {
  me.awaited = null
  out.cancel('probes')
}

/** Handles the state of another contender. `other` is null if it refused the connection. */
export function onState(
  config: LockConfig,
  me: Contender,
  out: Out,
  from: number,
  other: { readonly leads: boolean; readonly position: Position } | null,
): void {
  if (me.late && other !== null) return release(config, me, out)
  if (!me.awaited?.includes(from)) return
  const isAhead = other !== null && comparePositions(other.position, reportedPosition(me.copy, out)) > 0
  const yields = leads(me) ? other === null : isAhead && mayBePromoted(from, out)
  if (yields || other?.leads) return stepDown(me, out)
  me.awaited = me.awaited.filter(m => m !== from)
  if (me.awaited.length > 0) return
  endProbes(me, out)
  acquire(config, me, out)
}

/** Stops serving, and then releases the lock for `heir`, or for any member if that is -1. */
export function handOver(config: LockConfig, me: Contender, out: Out, heir: number): void {
  endProbes(me, out)
  me.heir = heir
  become(me, out, 'demoting')
  out.after('work', config.demotion)
}

export function stepDown(me: Contender, out: Out): void {
  endProbes(me, out)
  out.cancel('work')
  if (me.role !== 'standby') become(me, out, 'standby')
}

function become(me: Contender, out: Out, role: Contender['role']): void {
  me.role = role
  me.late = false
  out.cancel('late')
  out.note('role', role)
}
