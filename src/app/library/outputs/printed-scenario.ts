/** People print a scenario in order to edit it. It is then theirs, and `print` must not replace it. */
import { createHash } from 'node:crypto'

const MARK = '# `nines print` replaces this file only while it is unchanged: '

/** Adds a last line with a checksum. */
export const withPrintMark = (text: string): string =>
  `${text}${MARK}${createHash('sha256').update(text).digest('hex').slice(0, 8)}\n`

/** A value with its origin. The comment begins in column 50, unless the value is too long for that. */
const WITH_ORIGIN = /^(?:.{48}|.{48,}\S) # (?:default|.+:\d+(?:, \$.+)?)$/
const WITHOUT_ORIGIN = /^(?:.*:|# preset .*|# {3}source: .*)$/

export function isPrintedScenario(text: string): boolean {
  const mark = text.lastIndexOf(MARK)
  if (mark >= 0) return text === withPrintMark(text.slice(0, mark))
  // Until version 2.0.0 there was no checksum. Most edits add a line without an origin, or move a comment.
  const lines = text.trimEnd().split('\n')
  return WITH_ORIGIN.test(lines[0]) && lines.every(line => WITH_ORIGIN.test(line) || WITHOUT_ORIGIN.test(line))
}
