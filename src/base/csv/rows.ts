import { createRequire } from 'node:module'
import type { ParseError, ParseResult } from 'papaparse'

/** The records of a file without blank ones, each with the line on which it begins. */
export interface Rows {
  readonly cells: readonly (readonly string[])[]
  /** Line numbers from 1, as in an editor. */
  readonly lines: readonly number[]
  /** The lines of the blank records. Empty lines at the end of the file are none. */
  readonly blank: readonly number[]
  /** Whether the text has more records than were asked for. */
  readonly isCut: boolean
  /** The line of a broken quote; null if there is none. */
  readonly badQuote: number | null
}

type Parse = (
  text: string,
  config: { readonly delimiter: string; readonly newline: '\n'; readonly preview: number },
) => ParseResult<string[]>

const require = createRequire(import.meta.url)
let parse: Parse | null = null

/**
 * The first `most` records of a text whose lines end with LF. The library is loaded with the first file, so that
 * programs without CSV files do not load it.
 */
export function readRows(text: string, separator: string, firstLine: number, most: number): Rows {
  parse ??= (require('papaparse') as { readonly parse: Parse }).parse
  const { data, errors } = parse(withoutEnd(text, separator), {
    delimiter: separator,
    newline: '\n',
    preview: most + 1,
  })
  const cells: string[][] = []
  const lines: number[] = []
  const blank: number[] = []
  let line = firstLine
  for (const row of data) {
    if (row.some(cell => cell.trim() !== '')) {
      cells.push(row)
      lines.push(line)
    } else {
      blank.push(line)
    }
    line++
    for (const cell of row) for (let at = cell.indexOf('\n'); at >= 0; at = cell.indexOf('\n', at + 1)) line++
  }
  return { cells, lines, blank, isCut: data.length > most, badQuote: lineOf(errors[0], text, firstLine) }
}

/** Spreadsheets end files with empty lines, or with lines of nothing but separators. */
function withoutEnd(text: string, separator: string): string {
  let end = text.length
  for (let at = end - 1; at >= 0 && `\n ${separator}`.includes(text[at]); at--) if (text[at] === '\n') end = at
  return text.slice(0, end)
}

function lineOf(error: ParseError | undefined, text: string, firstLine: number): number | null {
  if (error === undefined) return null
  return firstLine + text.slice(0, error.index).split('\n').length - 1
}
