import type { Status } from '../../../algorithms/protocols/index.js'
import { digestOf } from '../host/audit.js'
import type { Member } from '../host/member.js'
import type { Step } from '../host/step.js'

/**
 * The abstract states of one run. Of each member a state has the role, whether its term, log and commit index are behind,
 * and whether it has forgotten a term. It depends neither on the order of members nor on absolute numbers, so states recur.
 */
export class Coverage {
  /** The hash of each state, followed by the step that first reached it. */
  readonly states: number[] = []
  readonly #members: readonly Member[]
  readonly #seen = new Set<number>()
  /** By member: its highest term so far, and the hash of its role. */
  readonly #peaks: number[]
  readonly #roles: (number | null)[]
  #committed = 0

  constructor(members: readonly Member[]) {
    this.#members = members
    this.#peaks = members.map(() => 0)
    this.#roles = members.map(() => null)
  }

  stepped({ member: m, index }: Step, before: Status | null): void {
    const { status } = this.#members[m]
    if (index > 0 && !differs(before, status)) return
    if (status?.role !== before?.role) this.#roles[m] = null
    this.#peaks[m] = Math.max(this.#peaks[m], status?.term ?? 0)
    this.#committed = Math.max(this.#committed, status?.commitIndex ?? 0)
    const state = this.#hash()
    if (this.#seen.has(state)) return
    this.#seen.add(state)
    this.states.push(state, index + 1)
  }

  #hash(): number {
    const members = this.#members
    let [term, last, sum] = [0, 0, 0]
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
      const mixed = Math.imul((this.#roles[m] ??= digestOf(status.role)) + shape, 0x9e3779b1)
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
