import type { RangeShare } from '../../index.js'
import type { ReportFormat } from '../document/blocks.js'
import { rangesText } from '../format/ranges.js'

/** The columns under a target. */
const ROOM = 74

/** The lines under a target. A page has those of all targets in one place. */
export function rangesLines(target: { readonly ranges?: RangeShare }, format: ReportFormat): string[] {
  if (format === 'html' || target.ranges === undefined) return []
  const text = rangesText(target)
  if (format !== 'text' || text.length <= ROOM) return [text]
  // A command stays in one line.
  return text.split(/; (?=measure )/).flatMap(line => (line.length > ROOM ? line.split(/; (?=see nines )/) : [line]))
}
