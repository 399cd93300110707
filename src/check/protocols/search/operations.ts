import type { Reply } from '../../../algorithms/protocols/index.js'
import type { ClientOperation } from '../../../scenario/index.js'
import type { Observation } from '../host/step.js'
import { expects, keysFor, operationOn, type StatedWorkload, writesOf } from '../host/workload.js'
import type { RandomChoices } from './random-choices.js'

export const ROAMING_CLIENTS = [1, 2, 3]
/** The chance that `cas` or `release` expects the value that was seen last. Otherwise it expects any earlier one. */
const INFORMED = 0.75

/** Draws the operations of a stated workload. */
export class OperationSource {
  readonly #workload: StatedWorkload
  readonly #random: RandomChoices
  /** By key: the values that were requested for it, and the one that it had according to the last answer. */
  readonly #requested = new Map<string, number[]>()
  readonly #seen = new Map<string, number>()
  /** By request without an answer. */
  readonly #open = new Map<number, ClientOperation & { readonly value: number }>()
  /** The roaming clients that wait for an answer. */
  readonly #waiting = new Set<number>()
  /** The last write that was acknowledged. */
  #written: ClientOperation | null = null

  constructor(workload: StatedWorkload, random: RandomChoices) {
    this.#workload = workload
    this.#random = random
  }

  write(value: number): ClientOperation {
    const random = this.#random
    const op = random.pick(writesOf(this.#workload))
    const key = random.pick(keysFor(this.#workload, op))
    const requested = this.#requested.get(key) ?? [0]
    const expected = !expects(op) ? 0 : random.chance(INFORMED) ? (this.#seen.get(key) ?? 0) : random.pick(requested)
    // A lock that seems free has no holder who could release it.
    const chosen = op === 'release' && expected === 0 ? 'acquire' : op
    if (chosen !== 'release') this.#requested.set(key, [...requested.slice(-3), value])
    return { op: chosen, key, expected, client: this.#client() }
  }

  /** A read shows most where a key has just been written, and for the client that wrote it. */
  read(): ClientOperation {
    const { keys } = this.#workload
    const last = this.#written
    if (last !== null && keys.includes(last.key) && !this.#waiting.has(last.client) && this.#random.chance(0.5))
      return { ...operationOn('read', last.key), client: last.client }
    return { ...operationOn('read', this.#random.pick(keys)), client: this.#client() }
  }

  observed(observation: Observation): void {
    if (observation.kind === 'asked' && observation.operation !== null) {
      this.#open.set(observation.id, { ...observation.operation, value: observation.value })
      if (observation.operation.client > 0) this.#waiting.add(observation.operation.client)
    }
    const asked = observation.kind === 'replied' ? this.#open.get(observation.id) : undefined
    if (observation.kind !== 'replied' || asked === undefined) return
    const { op, key, expected, client, value } = asked
    const reply = observation.reply as Reply | null
    this.#open.delete(observation.id)
    this.#waiting.delete(client)
    if (reply?.kind !== 'done') return
    if (op !== 'read') this.#written = asked
    const found = Number.isSafeInteger(reply.result) ? Math.max(0, reply.result as number) : 0
    const hasWritten = op === 'write' || (op !== 'read' && found === expected)
    this.#seen.set(key, !hasWritten ? found : op === 'release' ? 0 : value)
  }

  /** If all roaming clients wait, one gives up. */
  #client(): number {
    if (!this.#workload.isRoaming) return 0
    const idle = ROAMING_CLIENTS.filter(client => !this.#waiting.has(client))
    return this.#random.pick(idle.length > 0 ? idle : ROAMING_CLIENTS)
  }
}
