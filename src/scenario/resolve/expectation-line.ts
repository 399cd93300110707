/** A line of `expect` in its parts, so that a problem points to one of them. */
import { say } from '../../base/diagnostics/index.js'
import { type Reading, report } from '../shape/reading.js'
import { partOf, type ScalarTree, spanOf } from '../text/tree.js'

/** A part of an expectation with its place in the line. */
export interface Piece {
  readonly text: string
  readonly at: number
}

export interface Line {
  readonly tree: ScalarTree
  readonly reading: Reading
  piece(name: string): Piece | null
}

export function lineOf(tree: ScalarTree, match: RegExpExecArray | null, reading: Reading): Line {
  const piece = (name: string): Piece | null => {
    const text = match?.groups?.[name]
    return text === undefined ? null : { text, at: match?.indices?.groups?.[name]?.[0] ?? 0 }
  }
  return { tree, reading, piece }
}

export function reportPiece(
  line: Line,
  code: string,
  piece: Piece,
  message: ReturnType<typeof say>,
  meant: string | null,
  help: ReturnType<typeof say>[] = [],
): null {
  const place = partOf(line.tree, piece.at, piece.text.length)
  const suggestion =
    meant === null || line.tree.offset === null
      ? null
      : { text: say`did you mean ${meant}?`, edits: [{ span: spanOf(place), replacement: meant }] }
  report(line.reading, code, place, message, { suggestion, help })
  return null
}
