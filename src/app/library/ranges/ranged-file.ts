import type { Scenario } from '../../../scenario/index.js'
import type { Original } from '../../../scenario/variants/index.js'

/** A scenario with the middle of its ranges, and the file from which other values can be drawn. */
export interface RangedFile {
  readonly scenario: Scenario
  readonly original: Original
}
