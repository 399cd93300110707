import type { Draft, ReadDraft } from '../../scenario/index.js'
import type { ChangeKind, Described, LazyChanges, TunedScenario } from './design.js'
import { REREAD } from './search.js'

/** A change of some keys of the file that leaves its nodes and domains as they are. */
export interface Setting extends Described {
  readonly kind: ChangeKind
  /** Null if no edit can make it. */
  edit(draft: Draft): ReadDraft | null
}

/** @param mostGain the unavailability that it removes at most */
export function lazySetting(design: TunedScenario, { edit, ...described }: Setting, mostGain: number): LazyChanges {
  return {
    kind: described.kind,
    key: described.instruction,
    mostGain,
    reads: REREAD,
    changes() {
      const read = design.draft && edit(design.draft)
      return read === null ? [] : [{ ...described, design: { ...design, ...read } }]
    },
  }
}
