export interface Note {
  /** Code for `nines explain`. */
  readonly code: string
  /** `warning`: the note may change the meaning of the figures. */
  readonly severity: 'note' | 'warning'
  /** Readable text. */
  readonly message: string
  /** Ids of the services that it concerns; absent if it concerns the whole run. */
  readonly services?: readonly string[]
}
