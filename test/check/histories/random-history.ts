import type { Stream } from '../../../src/base/random/index.js'
import type { HistoryEvent } from '../../../src/check/histories/index.js'
import type { HistoryModel } from '../../../src/results/index.js'
import { apply, type Call, type Kind, type Store } from './sequential.js'

export const KINDS: readonly Kind[] = [
  'register',
  'cas-register',
  'multi-register',
  'strings',
  'lists',
  'queue',
  'set',
  'counter',
  'lock',
]

export const modelOf = (kind: Kind): HistoryModel => (kind === 'strings' || kind === 'lists' ? 'append' : kind)

export interface Workload {
  readonly kind: Kind
  readonly operations: number
  readonly clients: number
  readonly keys?: number
  /** The number of different values; by default each is new. */
  readonly values?: number
  /** The share of operations without an answer. */
  readonly timeouts?: number
  /** The share of operations before which the store goes back to an earlier state. */
  readonly rollbacks?: number
  /** The number of operations before the first rollback. */
  readonly sound?: number
  /** Whether sets have removes, counters have negative adds, and lists have writes. */
  readonly shrinks?: boolean
}

/** Clients of one store. Without rollbacks the history is linearizable. */
export function randomHistory(random: Stream, workload: Workload): HistoryEvent[] {
  const { kind, operations, clients, timeouts = 0, rollbacks = 0, sound = 0 } = workload
  const draw = callsOf(random, workload)
  const events: HistoryEvent[] = []
  const stores: Store[] = [{}]
  const open = new Map<number, { call: Call; result?: ReturnType<typeof apply> }>()
  const delayed: Call[] = []
  let called = 0
  const execute = (call: Call): ReturnType<typeof apply> => {
    const back = called > sound && random.unit() < rollbacks ? random.below(Math.min(stores.length, 4 * clients)) : 0
    const result = apply(kind, stores[stores.length - 1 - back], call)
    if (result !== null) stores.push(result.store)
    return result
  }
  while (called < operations || open.size > 0) {
    const process = random.below(clients)
    const running = open.get(process)
    if (delayed.length > 0 && random.below(8) === 0) execute(delayed.pop()!)
    if (running === undefined) {
      if (called++ >= operations) continue
      const call = draw()
      open.set(process, { call })
      events.push({ process, type: 'invoke', ...call })
    } else if (running.result !== undefined) {
      const { call, result } = running
      events.push({ process, type: result === null ? 'fail' : 'ok', ...call, value: (result ?? call).value })
      open.delete(process)
    } else if (random.unit() < timeouts) {
      if (random.below(2) === 0) delayed.push(running.call)
      events.push({ process, type: 'info', ...running.call })
      open.delete(process)
    } else running.result = execute(running.call)
  }
  return events
}

function callsOf(random: Stream, { kind, keys = 1, values, shrinks }: Workload): () => Call {
  let count = 0
  const fresh = (): number => (values === undefined ? ++count : random.below(values))
  const used = (): number => (values === undefined ? count - random.below(3) : fresh())
  // Few short strings can be joined to the same text in several ways.
  const text = (): string => (values === undefined ? `<${fresh()}>` : ['a', 'ab', 'b', '', 'aa'][fresh() % 5])
  const change = (rare: boolean): [string, unknown] => {
    if (kind === 'strings') return [rare ? 'write' : 'append', text()]
    if (kind === 'lists') return rare && shrinks ? ['write', [fresh()]] : ['append', fresh()]
    if (kind === 'set') return rare && shrinks ? ['remove', used()] : ['add', fresh()]
    if (kind === 'counter') return ['add', rare && shrinks ? -fresh() : fresh()]
    if (kind === 'queue') return ['enqueue', fresh()]
    if (kind === 'lock') return ['acquire', null]
    return kind === 'cas-register' && random.below(2) === 0 ? ['cas', [used(), fresh()]] : ['write', fresh()]
  }
  const look = kind === 'queue' ? 'dequeue' : kind === 'lock' ? 'release' : 'read'
  const one = (): Call => {
    const [f, value] = random.below(2) === 0 ? [look, null] : change(random.below(5) === 0)
    return { f, key: random.below(keys), value }
  }
  if (kind !== 'lists' && kind !== 'multi-register') return one
  return () => ({
    f: 'txn',
    value: Array.from({ length: 1 + random.below(3) }, one).map(({ f, key, value }) => [f, key, value]),
  })
}
