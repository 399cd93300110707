import { constant } from '../../../base/distributions/index.js'
import type { Effects, Input, Plain, Protocol } from '../contract.js'
import { type Deferred, deferOwn, newOutbox, type Outbox, persist, respond, settle } from '../outbox.js'
import { type LeaderlessConfig, peersOf } from './config.js'
import {
  answerRead,
  compareOrders,
  countAnswer,
  describeRead,
  newestOf,
  type OpenRead,
  type ReadMessage,
  type Version,
  valueIn,
  valueText,
} from './reads.js'

export type LeaderlessMessage =
  | ReadMessage
  | { readonly type: 'write' | 'hint' | 'repair'; readonly version: Version }
  | { readonly type: 'ack'; readonly value: number }

/** A write that this member coordinates, until its time-out. */
interface OpenWrite {
  readonly id: number
  readonly version: Version
  /** The members that have it on their disks. */
  readonly copies: number[]
}

export interface LeaderlessState {
  readonly self: number
  /**
   * All versions that the member has seen, by timestamp; on its disk. Only the last one is ever read. The others show
   * which writes were overwritten unseen.
   */
  versions: readonly Version[]
  /** The request that waits for the reading of the wall clock. */
  unstamped: { readonly id: number; readonly value: number } | null
  writes: OpenWrite[]
  readonly reads: OpenRead[]
  readonly outbox: Outbox<LeaderlessMessage>
}

type Out = Effects<LeaderlessMessage>

const NEVER_WRITTEN: Version = { value: 0, order: [Number.MIN_SAFE_INTEGER, 0] }

const currentOf = ({ versions }: LeaderlessState): Version => versions.at(-1) ?? NEVER_WRITTEN

/**
 * `replication` without a primary, message by message, for `nines check` alone. Any member coordinates a request, and
 * the highest timestamp wins. Timer: `hints`.
 */
export const leaderless: Protocol<LeaderlessConfig, LeaderlessState, LeaderlessMessage> = {
  name: 'replication without a primary',
  leaders: 'several',
  init: (_config, self, { values }) => ({
    self,
    versions: [],
    ...values,
    unstamped: null,
    writes: [],
    reads: [],
    outbox: newOutbox(),
  }),
  step,
  status: (_config, { versions, outbox }) => ({
    role: 'member',
    term: 0,
    leader: -1,
    serving: true,
    lastIndex: versions.length,
    commitIndex: 0,
    pending: outbox.written - outbox.synced,
  }),
  advance() {},
  describe(message) {
    if (message.type === 'read' || message.type === 'value') return describeRead(message)
    return `${message.type} ${valueText(message.type === 'ack' ? message.value : message.version.value)}`
  },
}

function step(config: LeaderlessConfig, state: LeaderlessState, input: Input<LeaderlessMessage>, out: Out): void {
  switch (input.kind) {
    case 'request':
      state.unstamped = { id: input.id, value: valueIn(input.command) }
      return out.readClock()
    case 'clock':
      return beginWrite(config, state, out, input.reading)
    case 'read':
      if (config.readFrom === 1) return answerRead(out, input.id, currentOf(state).value)
      state.reads.push({ id: input.id, answers: [{ from: state.self, version: currentOf(state) }] })
      for (const peer of peersOf(config, state.self)) out.send(peer, { type: 'read', id: input.id })
      return
    case 'message':
      return receive(config, state, out, input.from, input.message)
    case 'stored':
      return settle(state.outbox, input.token, config, state, out, countOwnCopy)
    case 'timer':
      for (const { version, copies } of state.writes.splice(0)) {
        for (const peer of peersOf(config, state.self))
          if (!copies.includes(peer)) out.send(peer, { type: 'hint', version })
      }
  }
}

function beginWrite(config: LeaderlessConfig, state: LeaderlessState, out: Out, reading: number): void {
  const { id, value } = state.unstamped!
  // Ids rise, so they order the requests of one microsecond as a finer clock would.
  const version: Version = { value, order: [reading, id] }
  state.unstamped = null
  if (config.hasHints) out.after('hints', constant(config.timeout))
  state.writes.push({ id, version, copies: [] })
  store(state, out, version)
  deferOwn(state.outbox, 'synced', 0, value)
  for (const peer of peersOf(config, state.self)) out.send(peer, { type: 'write', version })
}

function store(state: LeaderlessState, out: Out, version: Version): void {
  const before = state.versions.findLastIndex(({ order }) => compareOrders(order, version.order) <= 0)
  if (state.versions[before]?.value === version.value) return
  state.versions = state.versions.toSpliced(before + 1, 0, version)
  persist(state.outbox, out, [{ kind: 'put', key: 'versions', value: state.versions as unknown as Plain }])
}

function countOwnCopy(
  config: LeaderlessConfig,
  state: LeaderlessState,
  out: Out,
  step: Deferred<LeaderlessMessage>,
): void {
  countCopy(config, state, out, state.self, step.index)
}

function countCopy(config: LeaderlessConfig, { writes }: LeaderlessState, out: Out, m: number, value: number): void {
  const write = writes.findLast(({ version }) => version.value === value)
  if (write === undefined || write.copies.includes(m)) return
  if (write.copies.push(m) === config.acks) out.reply(write.id, { kind: 'done', index: 0, result: null })
}

function receive(
  config: LeaderlessConfig,
  state: LeaderlessState,
  out: Out,
  from: number,
  message: LeaderlessMessage,
): void {
  switch (message.type) {
    case 'read':
      return out.send(from, { type: 'value', id: message.id, version: currentOf(state) })
    case 'value': {
      const read = countAnswer(state.reads, out, config.readFrom, from, message)
      if (read !== null) repair(state, out, read)
      return
    }
    case 'ack':
      return countCopy(config, state, out, from, message.value)
    default:
      store(state, out, message.version)
      if (message.type === 'write') respond(state.outbox, out, from, { type: 'ack', value: message.version.value })
  }
}

/** The client has its answer, and does not wait for this. */
function repair(state: LeaderlessState, out: Out, read: OpenRead): void {
  const version = newestOf(read)
  for (const answer of read.answers) {
    if (answer.version.value === version.value) continue
    if (answer.from === state.self) store(state, out, version)
    else out.send(answer.from, { type: 'repair', version })
  }
}
