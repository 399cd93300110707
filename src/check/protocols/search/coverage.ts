import type { Status } from '../../../algorithms/protocols/index.js'
import { CheckError } from '../check-error.js'
import { digestOf } from '../host/audit.js'
import { thrown } from '../host/contract.js'
import { activity, isTooSlow } from '../host/guard.js'
import type { Host } from '../host/host.js'
import type { Step } from '../host/step.js'
import { viewsOf } from '../properties/conditions.js'
import { typeOf } from './network.js'

/**
 * The abstract states of one run, unless the protocol has its own. Of each member a state has the role, whether its term,
 * log and commit index are behind, and whether it has forgotten a term. It depends neither on the order of members nor on
 * absolute numbers, so states recur.
 *
 * A module without a log says little in its status. So its states also have what each member received last, whether a
 * write of it waits for the disk, and whether it has restarted.
 */
export class Coverage {
  /** The hash of each state, followed by the step that first reached it. */
  readonly states: number[] = []
  readonly #host: Host
  readonly #seen = new Set<number>()
  /** By member: its highest term so far, and the hash of its role. */
  readonly #peaks: number[]
  readonly #roles: (number | null)[]
  /** By member: the hash of what the host has seen of it; 0 for a protocol with a log. */
  readonly #inputs: number[]
  readonly #hasLog: boolean
  #committed = 0

  constructor(host: Host) {
    const { members, subject } = host
    this.#host = host
    this.#peaks = members.map(() => 0)
    this.#roles = members.map(() => null)
    this.#inputs = members.map(() => 0)
    this.#hasLog = subject.module === null || (subject.traits.hasLeader && subject.behaviour.applies.includes(true))
  }

  stepped({ member: m, index, envelope }: Step, before: Status | null): void {
    const { subject, members } = this.#host
    if (subject.traits.abstractState !== undefined) return this.#add(this.#ownState(), index)
    const { status, storage, crashedAs } = members[m]
    if (!this.#hasLog) {
      const received = envelope === null ? this.#inputs[m] >> 2 : digestOf(typeOf(envelope.message))
      this.#inputs[m] = (received << 2) | (storage.unsynced.length > 0 ? 2 : 0) | (crashedAs === '' ? 0 : 1)
    } else if (index > 0 && !differs(before, status)) {
      return
    }
    if (status?.role !== before?.role) this.#roles[m] = null
    this.#peaks[m] = Math.max(this.#peaks[m], status?.term ?? 0)
    this.#committed = Math.max(this.#committed, status?.commitIndex ?? 0)
    this.#add(this.#hash(), index)
  }

  #add(state: number, index: number): void {
    if (this.#seen.has(state)) return
    this.#seen.add(state)
    this.states.push(state, index + 1)
  }

  #ownState(): number {
    const { subject, members, now } = this.#host
    try {
      activity.calls(': `abstractState`')
      const text = JSON.stringify(subject.traits.abstractState!(viewsOf(subject, members, now), subject.config))
      if (text !== undefined) return digestOf(text)
    } catch (error) {
      if (isTooSlow(error)) throw error
      throw new CheckError(
        `the trait \`abstractState\` threw ${thrown(error, subject.module)}`,
        '`state` and `status` are null while a member is down',
      )
    }
    throw new CheckError('the trait `abstractState` returned nothing', 'return plain data, such as a list of texts')
  }

  #hash(): number {
    const { members } = this.#host
    let term = 0
    let last = 0
    let sum = 0
    for (const { status } of members) {
      term = Math.max(term, status?.term ?? 0)
      last = Math.max(last, status?.lastIndex ?? 0)
    }
    for (let m = 0; m < members.length; m++) {
      const { status } = members[m]
      if (status === null) continue
      let shape = 1 + Math.sign(status.lastIndex - this.#committed)
      shape = 2 * shape + Number(status.lastIndex < last)
      shape = 2 * shape + Number(status.commitIndex < this.#committed)
      shape = 2 * shape + Number(status.term < term)
      shape = 2 * shape + Number(status.term < this.#peaks[m] && !status.recovering)
      shape = 2 * shape + Number(status.serving)
      const mixed = Math.imul(
        (this.#roles[m] ??= digestOf(status.role)) + shape + Math.imul(this.#inputs[m], 131),
        0x9e3779b1,
      )
      sum = (sum + Math.imul(mixed ^ (mixed >>> 15), 0x85ebca6b)) | 0
    }
    return sum
  }
}

function differs(a: Status | null, b: Status | null): boolean {
  if (a === null || b === null) return a !== b
  return (
    a.role !== b.role ||
    a.term !== b.term ||
    a.serving !== b.serving ||
    a.lastIndex !== b.lastIndex ||
    a.commitIndex !== b.commitIndex
  )
}
