import { suggest } from '../../base/diagnostics/index.js'
import type { MemberView, Plain } from './contract.js'

/** The writes of each model. The first one needs no earlier one. */
export const writesOfModel = {
  register: ['write'],
  'cas-register': ['write', 'cas'],
  'multi-register': ['write', 'txn'],
  counter: ['increment'],
  set: ['add'],
  append: ['append'],
  queue: ['enqueue', 'dequeue'],
  lock: ['acquire', 'release'],
} as const

export const workloadKeys: readonly string[] = ['x', 'y', 'z', 'u', 'v', 'w']

/** What the clients of `nines check` do: the export `workload` of a module. */
export interface ClientWorkload {
  /** By default `register`. */
  readonly model?: keyof typeof writesOfModel
  /** The number of keys: 2 by default for `multi-register`, else 1. */
  readonly keys?: number
  /** `sticky`, the default: each member has one client. `roaming`: clients change members, and carry a `context`. */
  readonly clients?: 'sticky' | 'roaming'
}

/** The `command` of a request in a stated workload. */
export type ClientCommand = {
  readonly op: (typeof writesOfModel)[keyof typeof writesOfModel][number]
  /** A `txn` has `read` and `write` instead. */
  readonly key?: string
  /** A positive number that no other command has. */
  readonly value: number
  /** Of `cas` and `release`: the value that they must find. */
  readonly expected?: number | null
  /** Of a `txn`: the keys that it reads, and those to which it then writes its value. */
  readonly read?: readonly string[]
  readonly write?: readonly string[]
}

/** An operation in the history of the clients. A read has the value 0. */
export interface ClientCall extends Omit<ClientCommand, 'op'> {
  readonly op: ClientCommand['op'] | 'read'
  /** The member that was asked; -1 for a write that was repeated at another one. */
  readonly member: number
  /** The number of a roaming client, from 1; else 0. */
  readonly client: number
  /** `open`: it may take effect or not. `fail`: it was rejected. */
  readonly outcome: 'open' | 'ok' | 'fail'
  /** Null unless the outcome is `ok`, like `end`. */
  readonly result: Plain
  /** Requests and answers of a run are numbered in their order. */
  readonly start: number
  readonly end: number | null
}

/**
 * A condition of `invariants`, `eventually` or `sometimes`. It also sees the operations of the clients so far, in the order
 * of their requests, and an object of its own that is empty at the start of each run.
 */
export type Condition<C, S> = (
  members: readonly MemberView<S>[],
  config: C,
  history: readonly ClientCall[],
  // biome-ignore lint/suspicious/noExplicitAny: each condition has fields of its own, and a test may call one without it.
  memory?: any,
) => boolean | string

const hint = (name: unknown, known: readonly string[]): string => {
  const meant = typeof name === 'string' ? suggest(name, known) : null
  return meant === null ? `use ${known.join(', ')}` : `did you mean \`${meant}\`?`
}

/** What is wrong with the export `workload`, in a sentence; null if it can be used. */
export function wrongWorkload(workload: unknown): string | null {
  if (typeof workload !== 'object' || workload === null || Array.isArray(workload))
    return "`workload` must be an object, such as { model: 'counter', keys: 2 }"
  const { model = 'register', keys = 1, clients = 'sticky', ...rest } = workload as ClientWorkload
  const [stray] = Object.keys(rest)
  if (stray !== undefined) return `\`workload\` has no field \`${stray}\`; ${hint(stray, ['model', 'keys', 'clients'])}`
  const models = Object.keys(writesOfModel)
  if (!models.includes(model)) return `\`workload.model\` is not a model; ${hint(model, models)}`
  if (!Number.isInteger(keys) || keys < 1 || keys > workloadKeys.length)
    return `\`workload.keys\` must be a whole number from 1 to ${workloadKeys.length}`
  return clients === 'sticky' || clients === 'roaming' ? null : '`workload.clients` must be `sticky` or `roaming`'
}
