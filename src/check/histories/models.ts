import { suggest } from '../../base/diagnostics/index.js'
import type { HistoryModel } from '../../results/index.js'

/** The operations of each model. Without a stated model, the first one that fits is used. */
export const OPERATIONS = {
  register: ['read', 'write', 'delete'],
  'cas-register': ['read', 'write', 'delete', 'cas'],
  'multi-register': ['read', 'write', 'delete', 'cas', 'txn'],
  append: ['read', 'write', 'delete', 'append', 'txn'],
  queue: ['enqueue', 'dequeue'],
  counter: ['read', 'add', 'increment', 'decrement'],
  set: ['read', 'add', 'remove', 'delete'],
  lock: ['acquire', 'release'],
} satisfies Record<HistoryModel, string[]>

export const historyModels = Object.keys(OPERATIONS) as readonly HistoryModel[]

export const isHistoryModel = (name: string): name is HistoryModel => Object.hasOwn(OPERATIONS, name)

const SYNONYMS = new Map(
  Object.entries({
    read: ['r', 'get', 'final-read'],
    write: ['w', 'put', 'set'],
    cas: ['compare-and-set'],
    increment: ['inc', 'incr'],
    decrement: ['dec', 'decr'],
    enqueue: ['enq'],
    dequeue: ['deq'],
    acquire: ['lock'],
    release: ['unlock'],
  }).flatMap(([name, others]) => others.map(other => [other, name] as const)),
)

export const standardName = (f: string): string => SYNONYMS.get(f) ?? f

/** Names of the models in other checkers. */
const ELSEWHERE = new Map([
  ['mutex', 'lock'],
  ['kv', 'append'],
  ['list-append', 'append'],
  ['rw-register', 'multi-register'],
  ['fifo-queue', 'queue'],
  ['set-full', 'set'],
])

/** Help for a name that is not a model. */
export function modelHelp(name: string): string {
  const meant = ELSEWHERE.get(name) ?? suggest(name, historyModels)
  return meant === null ? `use ${historyModels.join(', ')}` : `did you mean \`${meant}\`?`
}
