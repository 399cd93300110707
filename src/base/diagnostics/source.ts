/** The name of standard input in diagnostics. */
export const STDIN = '<stdin>'

/** A range in a file. `start` and `end` are UTF-16 offsets. Line and column count from 1, columns in characters. */
export interface Span {
  readonly file: string
  readonly start: number
  readonly end: number
  readonly line: number
  readonly column: number
}

/**
 * The text of a file with the offsets of its lines, so that offsets are converted to lines and columns in logarithmic
 * time.
 */
export interface SourceText {
  readonly file: string
  readonly text: string
  /** Offset of the first character of each line. */
  readonly lineStarts: readonly number[]
}

/** Lines end with LF, CRLF or a lone CR, like in YAML. */
export function makeSource(file: string, text: string): SourceText {
  const lineStarts = [0]
  for (const lineEnd = /\n|\r(?!\n)/g; lineEnd.test(text);) lineStarts.push(lineEnd.lastIndex)
  return { file, text, lineStarts }
}

/** Index of the line that contains `offset`. */
export function lineAt(source: SourceText, offset: number): number {
  let low = 0
  let high = source.lineStarts.length - 1
  while (low < high) {
    const middle = (low + high + 1) >> 1
    if (source.lineStarts[middle] <= offset) low = middle
    else high = middle - 1
  }
  return low
}

/** The text of a line without its line break. */
export function lineText(source: SourceText, line: number): string {
  const start = source.lineStarts[line]
  const next = line + 1 < source.lineStarts.length ? source.lineStarts[line + 1] : source.text.length
  let end = next
  while (end > start && (source.text.charCodeAt(end - 1) === 10 || source.text.charCodeAt(end - 1) === 13)) end--
  return source.text.slice(start, end)
}

/** The span between two offsets. Offsets beyond the end of the text are moved back to it. */
export function spanIn(source: SourceText, start: number, end: number): Span {
  const from = Math.min(start, source.text.length)
  const to = Math.min(Math.max(from, end), source.text.length)
  const line = lineAt(source, from)
  const before = source.text.slice(source.lineStarts[line], from)
  return { file: source.file, start: from, end: to, line: line + 1, column: countCharacters(before) + 1 }
}

/** A surrogate pair is one character. */
function countCharacters(text: string): number {
  let count = 0
  for (let i = 0; i < text.length; i++) if ((text.charCodeAt(i) & 0xfc00) !== 0xdc00) count++
  return count
}
