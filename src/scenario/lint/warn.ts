import type { Phrase } from '../../base/diagnostics/index.js'
import type { DoubtScope } from '../shape/reading.js'
import type { Place } from '../text/tree.js'

/** With a scope, the warning is a doubt about those targets. */
export type Warn = (code: string, place: Place, message: Phrase, help?: Phrase[], scope?: DoubtScope) => void
