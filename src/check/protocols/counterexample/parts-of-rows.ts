import type { CounterexampleRow } from '../../../results/index.js'
import { isHttpRequest, isHttpResponse } from '../../../results/stored-text/index.js'
import type { Host } from '../host/host.js'
import type { Envelope } from '../host/step.js'

/** What is known of a step beyond its row. */
export interface StepFacts {
  readonly envelope: Envelope | null
  /** Whether it ends the only call that its member has under way, without a delay. */
  readonly endsOnlyCall: boolean
  /** Whether its message comes late or again. */
  readonly isUnusual: boolean
}

/**
 * Decides which steps of a Node program share the row of an earlier one: the response to an HTTP request, and the calls
 * of a save that follow each other. A step moves up only past steps of other members, so no race is hidden.
 */
export class RowParts {
  readonly #host: Host
  /** By step, from 1: the step whose row shows it. A step that is left out belongs to the last row of its member. */
  readonly #owners = new Map<number, number>()
  /** By member: the last row in which it takes part. */
  readonly #lastRows = new Map<number, { readonly step: number; readonly isOpen: boolean }>()
  /** By row: the client of a request that has no response yet. */
  readonly #clients = new Map<number, number>()

  constructor(host: Host) {
    this.#host = host
  }

  /** Takes the rows of a timeline in their order, and returns each with its `partOf`. */
  place(row: CounterexampleRow, step: number, facts: StepFacts): CounterexampleRow {
    const { member, kind, from } = row
    if (row.folded) {
      this.#owners.set(step, this.#lastRows.get(member)?.step ?? 0)
      return row
    }
    const text = facts.envelope === null ? '' : this.#host.describe(facts.envelope)
    const partOf = isHttpResponse(text) ? this.#requestOf(row, facts) : this.#callerOf(row, facts)
    this.#owners.set(step, partOf ?? step)
    if (isHttpRequest(text) && !facts.isUnusual) this.#clients.set(step, from)
    // The row of an exchange belongs to the server, so the client's further calls need a row of their own.
    const isOpen = partOf === null ? !['crash', 'pause', 'resume', 'clock-step'].includes(kind) : kind === 'sync'
    this.#lastRows.set(member, { step: partOf ?? step, isOpen })
    if (partOf === null) return row
    if (kind === 'receive') {
      this.#clients.delete(partOf)
      if (this.#lastRows.get(from)?.step === partOf) this.#lastRows.set(from, { step: partOf, isOpen: false })
    }
    return { ...row, partOf }
  }

  #requestOf({ member, sentIn = 0, broken }: CounterexampleRow, { isUnusual }: StepFacts): number | null {
    const request = this.#owners.get(sentIn) ?? 0
    if (isUnusual || broken.length > 0 || this.#clients.get(request) !== member) return null
    return (this.#lastRows.get(member)?.step ?? 0) < request ? request : null
  }

  #callerOf({ member, kind, broken }: CounterexampleRow, { endsOnlyCall }: StepFacts): number | null {
    const last = this.#lastRows.get(member)
    return kind === 'sync' && endsOnlyCall && broken.length === 0 && last?.isOpen ? last.step : null
  }
}
