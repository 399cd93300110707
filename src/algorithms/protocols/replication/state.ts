import type { Effects, Stored } from '../contract.js'
import { newOutbox, type Outbox, persist } from '../outbox.js'
import { controllerOf, type PrimaryConfig } from './config.js'
import type { Candidate, Log, PrimaryMessage } from './messages.js'
import type { OpenRead } from './reads.js'

export type Out = Effects<PrimaryMessage>

/** A member with data. `epoch` and `log` are on its disk. */
export interface Server {
  readonly role: 'server'
  readonly self: number
  /** It takes nothing from a primary of a lower epoch. */
  epoch: number
  log: Log
  /** Null in a replica. */
  primary: Primary | null
  isReady: boolean
  started: number
  readonly reads: OpenRead[]
  readonly outbox: Outbox<PrimaryMessage>
}

export interface Primary {
  /** The in-sync set as the controller has recorded it. */
  set: readonly number[]
  /** The set that the controller has been asked to record; null for none. */
  proposed: readonly number[] | null
  /** Counts the proposals of this epoch. */
  change: number
  /** By member: the length of the log that it has synced in this epoch; -1 until it answers. */
  readonly synced: number[]
  /** By member: whether it has answered since the last timer `fall-back`. */
  readonly heard: boolean[]
  /** No write after this length of the log has been acknowledged. */
  commit: number
  /** The ids of the requests after `commit`. */
  readonly waiting: number[]
}

/** Keeps the in-sync set and names the primary, as Kafka's controller or Patroni's store does. All but `election` is on its disk. */
export interface Controller {
  readonly role: 'controller'
  epoch: number
  set: readonly number[]
  change: number
  /** By member: its answer to the fence. Null outside of an election. */
  election: (Candidate | null)[] | null
  readonly outbox: Outbox<PrimaryMessage>
}

export type PrimaryState = Server | Controller

export function newPrimary({ names }: PrimaryConfig, { self, log }: Server, set: readonly number[]): Primary {
  const commit = log.values.length
  const synced = names.map((_, m) => (m === self ? commit : -1))
  return { set, proposed: null, change: 0, synced, heard: names.map(() => false), commit, waiting: [] }
}

/** The first member is the primary of epoch 1, until it has written to its disk and restarts. */
export function init(config: PrimaryConfig, self: number, { values }: Stored): PrimaryState {
  const set = [...config.names.keys()].slice(0, config.mostInSync)
  const outbox = newOutbox<PrimaryMessage>()
  if (self === controllerOf(config))
    return { role: 'controller', epoch: 1, set, change: 0, ...values, election: null, outbox }
  const isNew = values['epoch'] === undefined
  const server: Server = {
    role: 'server',
    self,
    epoch: 1,
    log: { epoch: 1, values: [] },
    ...values,
    primary: null,
    isReady: isNew,
    started: 0,
    reads: [],
    outbox,
  }
  if (isNew && self === 0) server.primary = newPrimary(config, server, set)
  return server
}

export function save(state: PrimaryState, out: Out): void {
  const kept = state.role === 'server' ? { log: state.log } : { set: state.set, change: state.change }
  const writes = Object.entries({ epoch: state.epoch, ...kept })
  persist(
    state.outbox,
    out,
    writes.map(([key, value]) => ({ kind: 'put', key, value })),
  )
}

/** What `save` writes, for the rows of a counterexample. */
export function storedInWords({ names }: PrimaryConfig, key: string, value: unknown): string {
  if (key === 'epoch') return `epoch ${value}`
  if (key !== 'set') return key === 'log' ? 'its log' : ''
  const set = (value as readonly number[]).map(m => names[m])
  return set.length === 1 ? `that only ${set[0]} is in sync` : `that ${set.join(' and ')} are in sync`
}
