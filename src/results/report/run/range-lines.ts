import type { RangeShare } from '../../index.js'
import type { ReportFormat } from '../document/blocks.js'
import { rangesText } from '../format/ranges.js'

/** The columns under a target. */
const ROOM = 74

/** The lines under a target. A page has those of all targets in one place. */
export function rangesLines(target: { readonly ranges?: RangeShare }, format: ReportFormat): string[] {
  if (format === 'html' || target.ranges === undefined) return []
  const text = rangesText(target)
  return format === 'text' && text.length > ROOM ? text.split(/; (?=measure )/) : [text]
}
