import { constant, uniform } from '../../../../base/distributions/index.js'
import type { Input, Plain, Protocol, Reply, Stored } from '../../contract.js'
import type { RaftConfig } from '../../raft/config.js'
import type { RaftMessage } from '../../raft/messages.js'
import { raft } from '../../raft/raft.js'
import type { RaftState } from '../../raft/state.js'
import { consul } from '../consul.js'
import { etcd } from '../etcd.js'
import { Relay } from '../relay.js'
import type { LockConfig } from './config.js'
import { type Ask, freeLock, type Lock, type LockMessage, type Out, revisionOf } from './messages.js'
import { type Health, healthTimers, watchHolder } from './serf-health.js'

/** One server of the store. The lock is in Raft's log. Its time to live is only in the memory of the leader. */
export interface Store extends Health {
  readonly raft: RaftState
  lock: Lock
  leads: boolean
  renewals: number
  /** `ending`: the end of the lock is proposed, so renewals come too late. `delayed`: the lock delay runs. */
  phase: 'open' | 'ending' | 'delayed'
  requests: number
  readonly open: { [request: number]: { readonly from: number; readonly ask: Ask } }
}

/** A command of the log: a compare-and-swap on the revision. */
type Change = { readonly revision: number; readonly holder: number; readonly heir: number; readonly expired: boolean }

export function newStore(config: LockConfig, self: number, stored: Stored): Store {
  const state = raft.init(config.raft, config.store.indexOf(self), stored)
  return {
    raft: state,
    lock: freeLock(),
    leads: false,
    renewals: 0,
    phase: 'open',
    requests: 0,
    open: {},
    agent: 'alive',
  }
}

export function isBusy(config: LockConfig, store: Store): boolean {
  const { leader, lastIndex, commitIndex } = raft.status(config.raft, store.raft)
  return leader < 0 || lastIndex > commitIndex || store.phase !== 'open' || store.agent === 'suspected'
}

export function stepRaft(config: LockConfig, store: Store, out: Out, input: Input<RaftMessage>): void {
  const engine: Protocol<RaftConfig, RaftState, RaftMessage> = config.engine === 'consul' ? consul : etcd
  engine.step(config.raft, store.raft, input, new LockMachine(config, store, out))
  const leads = raft.status(config.raft, store.raft).serving
  if (leads === store.leads) return
  store.leads = leads
  store.phase = 'open'
  // A new leader does not know the last renewal, so the time to live begins again.
  restartTtl(config, store, out, config.ttl + config.extension)
  if (!leads) return
  out.note('store-leader', store.raft.currentTerm)
  notify(config, store, out)
  if (store.agent === 'failed') expire(config, store, out)
}

function expire(config: LockConfig, store: Store, out: Out): void {
  store.phase = 'ending'
  if (store.agent === 'failed') out.note('agent-failed', store.lock.holder)
  out.note('lock-expired', store.lock.token)
  propose(config, store, out, { revision: revisionOf(store.lock), holder: -1, heir: -1, expired: true })
}

export function onStoreTimer(config: LockConfig, store: Store, out: Out, name: string): void {
  const check = healthTimers[name]
  if (check !== undefined) {
    check(config, store, out, { type: 'ping', by: config.store[store.raft.self], to: store.lock.holder })
    if (store.agent === 'failed' && store.leads && store.phase === 'open') expire(config, store, out)
  } else if (name === 'ttl') {
    expire(config, store, out)
  } else if (name !== 'lock-delay') {
    stepRaft(config, store, out, { kind: 'timer', name })
  } else if (store.phase === 'delayed') {
    store.phase = 'open'
    notify(config, store, out)
  }
}

/** Every answer needs a quorum: a change is committed, and anything else is a linearizable read. */
export function onAsk(config: LockConfig, store: Store, out: Out, from: number, ask: Ask): void {
  if (!store.leads) return
  const { what, revision, heir } = ask
  const applies = store.phase === 'open' && revision === revisionOf(store.lock)
  const isFree = store.lock.holder < 0 || ask.renewal === renewalOf(store)
  store.open[store.requests + 1] = { from, ask: { ...ask } }
  if (applies && (what === 'release' || (what === 'acquire' && isFree))) {
    store.phase = 'ending'
    propose(config, store, out, { revision, holder: what === 'acquire' ? from : -1, heir, expired: false })
  } else {
    stepRaft(config, store, out, { kind: 'read', id: ++store.requests, query: null })
  }
}

function propose(config: LockConfig, store: Store, out: Out, command: Change): void {
  stepRaft(config, store, out, { kind: 'request', id: ++store.requests, command })
}

const renewalOf = ({ raft, renewals }: Store): string => `${raft.currentTerm}.${renewals}`

function restartTtl(config: LockConfig, { leads, lock }: Store, out: Out, ttl = config.ttl): void {
  const { expiry, sweep } = config
  if (!leads || lock.holder < 0 || expiry !== 'store') out.cancel('ttl')
  else out.after('ttl', sweep === 0 ? constant(ttl) : uniform(ttl, ttl + sweep))
}

function tell(store: Store, out: Out, to: number, serial: number): void {
  out.send(to, { type: 'lock', serial, lock: { ...store.lock }, renewal: renewalOf(store) })
}

function notify({ expiry, contenders }: LockConfig, store: Store, out: Out): void {
  if (expiry === 'store') for (const m of contenders) tell(store, out, m, 0)
}

/** The host of the store's Raft. Its state machine is the lock. */
class LockMachine extends Relay<RaftMessage, LockMessage> {
  readonly #config: LockConfig
  readonly #store: Store

  constructor(config: LockConfig, store: Store, out: Out) {
    super(out)
    this.#config = config
    this.#store = store
  }

  send(to: number, body: RaftMessage): void {
    this.out.send(this.#config.store[to], { type: 'raft', body })
  }

  override apply(_: number, command: Plain): Plain {
    const config = this.#config
    const store = this.#store
    const change = command as Change | null
    if (change?.revision !== revisionOf(store.lock)) return null
    const { holder, heir, expired } = change
    store.lock = { holder, heir, token: store.lock.token + (holder < 0 ? 0 : 1) }
    watchHolder(config, store, this.out, holder)
    if (!store.leads) return null
    store.renewals++
    store.phase = expired && config.lockDelay > 0 ? 'delayed' : 'open'
    if (store.phase === 'delayed') this.out.after('lock-delay', constant(config.lockDelay))
    restartTtl(config, store, this.out)
    notify(config, store, this.out)
    return null
  }

  override read(): Plain {
    return null
  }

  override reply(request: number, result: Plain): void {
    const store = this.#store
    const asked = store.open[request]
    delete store.open[request]
    if (asked === undefined || (result as Reply).kind !== 'done') return
    const { from, ask } = asked
    if (store.lock.holder === from && ask.what !== 'release' && ask.newSession !== true) {
      if (store.phase === 'ending') return
      store.renewals++
      restartTtl(this.#config, store, this.out)
    }
    tell(store, this.out, from, ask.serial)
  }

  /** Roles and terms of the store would be read as those of the service. */
  override note(): void {}
}
