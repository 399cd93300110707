import type { ScenarioEdit } from '../../results/index.js'
import type { Draft } from '../../scenario/index.js'
import type { ChangeKind, Described, LazyChanges, TunedScenario } from './design.js'
import { REREAD } from './search.js'

/** A change of some keys of the file that leaves its nodes and domains as they are. */
export interface Setting extends Described {
  readonly kind: ChangeKind
  /** Null if no edit can make it. */
  edits(draft: Draft): readonly ScenarioEdit[] | null
  /** Present if one piece of advice can make it for several parts. */
  readonly together?: Together
}

/** Settings are alike if their instructions are the same without parts and figures. */
interface Together {
  /** Of its part. */
  readonly name: string
  /** What several such parts are called, the most exact word first. */
  readonly plurals: readonly string[]
  /**
   * @param parts `a and b`, or `17 services (a, b, c, …)`
   * @param withFigures whether all parts have the figures of this one
   */
  instruction(parts: string, withFigures: boolean): string
}

/** @param mostGain the unavailability that it removes at most */
export function lazySetting(design: TunedScenario, setting: Setting, mostGain: number): LazyChanges {
  const { edits, together: _, ...described } = setting
  return {
    kind: described.kind,
    key: described.instruction,
    mostGain,
    reads: REREAD,
    changes() {
      const read = design.draft?.withEdits(edits(design.draft))
      return read ? [{ ...described, design: { ...design, ...read } }] : []
    },
  }
}
