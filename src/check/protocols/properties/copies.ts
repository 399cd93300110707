import type { Member } from '../host/member.js'
import { KEY } from '../host/step.js'
import type { Subject } from '../subject.js'

/** A write that a client has seen acknowledged. Moments are those of the ledger. */
interface Acknowledged {
  readonly value: number
  readonly began: number
  readonly ended: number
  readonly by: number
}

const text = (value: number): string => `${KEY}=${value}`

/**
 * Judges `durability` and `fresh-reads` of a service with `replication`. Its members may disagree for a while, so they
 * apply no commands. Their copies are read instead.
 */
export class Copies {
  readonly #subject: Subject
  /** In the order of their acknowledgements. */
  readonly #writes: Acknowledged[] = []
  /** By write: the term of the member that acknowledged it. The writes without one belong to the present step. */
  readonly #terms: number[] = []
  /** By member: the term in which it served after its last step; null if it did not. */
  readonly #served: (number | null)[]

  constructor(subject: Subject) {
    this.#subject = subject
    this.#served = subject.names.map(() => null)
  }

  acknowledge(write: Acknowledged): void {
    this.#writes.push(write)
  }

  /** An acknowledged write that a read of `value` has missed, in words; null for none. Writes that overlap have no order. */
  missedBy(value: number, readBegan: number): string | null {
    const ended = value === 0 ? 0 : (this.#writes.find(write => write.value === value)?.ended ?? Infinity)
    const missed = this.#writes.findLast(write => write.began > ended && write.ended < readBegan)
    if (missed === undefined) return null
    return `${value === 0 ? 'nothing' : text(value)}, although ${text(missed.value)} was acknowledged before the read began`
  }

  /** The loss that the last step of member `m` has caused, in words; null for none. */
  lossAfter(members: readonly Member[], m: number): string | null {
    const { status } = members[m]
    const served = status?.serving ? status.term : null
    const known = this.#terms.length
    if (served === this.#served[m] && known === this.#writes.length) return null
    this.#served[m] = served
    while (this.#terms.length < this.#writes.length) this.#terms.push(status!.term)
    return this.#subject.traits.hasLeader ? this.#lackOfPrimary(members) : this.#overwritten(members, known)
  }

  /** A primary lacks a write that one of an earlier epoch acknowledged, before or after it took over. */
  #lackOfPrimary(members: readonly Member[]): string | null {
    const { names, model } = this.#subject
    for (const [m, { status, state }] of members.entries()) {
      if (!status?.serving) continue
      const has = new Set(model!.valuesIn(state))
      const lost = this.#writes.find(({ value }, i) => this.#terms[i] <= status.term && !has.has(value))
      if (lost !== undefined)
        return `${names[m]} has taken over without ${text(lost.value)}, which ${names[lost.by]} acknowledged`
    }
    return null
  }

  /** Without a primary a write is lost to one that has not seen it, or to an earlier one. The first `known` were judged. */
  #overwritten(members: readonly Member[], known: number): string | null {
    const { model, protocol, config } = this.#subject
    const copies = members.map(({ state, storage }, m) =>
      model!.valuesIn(state ?? protocol.init(config, m, storage.stored())),
    )
    const places = copies.map(values => new Map(values.map((value, place) => [value, place])))
    const gone = this.#writes.find(({ value }) => !places.some(place => place.has(value)))
    if (gone !== undefined) return `${text(gone.value)} was acknowledged, but no member has it any longer`
    for (const later of this.#writes.slice(known)) {
      for (const earlier of this.#writes) {
        if (earlier.ended > later.began) break
        const both = places.find(place => place.has(earlier.value) && place.has(later.value))
        const first = text(earlier.value)
        const second = text(later.value)
        if (both === undefined)
          return `${first} and ${second} were acknowledged, and no member has seen both: the last writer wins, and the other write is lost`
        if (both.get(later.value)! < both.get(earlier.value)!)
          return `${second} was acknowledged, but loses to the earlier ${first}, which has the higher timestamp`
      }
    }
    return null
  }
}
