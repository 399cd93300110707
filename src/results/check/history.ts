/** The sequential object that a history is compared with. */
export type HistoryModel =
  'register' | 'cas-register' | 'multi-register' | 'append' | 'queue' | 'counter' | 'set' | 'lock'

/** The verdict on one history, as plain data. `docs/protocols/histories.md` describes the fields. */
export interface HistoryResult {
  readonly format: 'nines.history/1'
  readonly file: string
  readonly model: HistoryModel
  readonly inferred: boolean
  readonly verdict: 'pass' | 'fail' | 'unknown'
  /** What ended the work before it had a verdict, or before it had located a failure. */
  readonly limit: 'time' | 'memory' | 'interrupt' | null
  readonly operations: { readonly ok: number; readonly failed: number; readonly unanswered: number }
  readonly processes: number
  /** A history without keys has one. */
  readonly keys: { readonly passed: number; readonly failed: number; readonly undecided: number }
  readonly states: number
  readonly failure: HistoryFailure | null
  readonly notes: readonly string[]
}

export interface HistoryFailure {
  /** The operation whose return is the first that no order explains. */
  readonly operation: HistoryOperation
  /** The keys that it observes; empty in a history without keys. */
  readonly keys: readonly string[]
  /** Values that it could have found. */
  readonly possible: readonly string[]
  /** Whether `possible` has all of them. */
  readonly complete: boolean
  /** How the result differs from the value after `linearization`, for collections and transactions. */
  readonly difference: string | null
  /** An order that explains all earlier returns. The last entries have the value that they leave. */
  readonly linearization: readonly (HistoryOperation & { readonly state: string | null })[]
  readonly concurrent: readonly HistoryOperation[]
  /** Events of the nemesis: the last ones before the return, and the first one after it. */
  readonly faults: readonly {
    readonly line: number
    readonly when: 'before' | 'during' | 'after'
    readonly text: string
  }[]
}

export interface HistoryOperation {
  readonly process: string | null
  /** The operation with its key and value, such as `cas [1 2]`. */
  readonly text: string
  /** Where the call is. */
  readonly line: number
  readonly column: number
  /** Null for an operation without an answer. */
  readonly returnLine: number | null
}
