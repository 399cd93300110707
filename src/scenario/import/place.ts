import { LineError, VariableError } from '../../algorithms/balancers/index.js'
import {
  lineText,
  type Phrase,
  type Problem,
  problem,
  type SourceText,
  spanIn,
  topicHint,
  words,
} from '../../base/diagnostics/index.js'

export interface ImportPlace {
  readonly source: SourceText
  readonly offset: number
}

/** The first word of a line. Lines count from 1. */
export function placeOfLine(source: SourceText, line: number): ImportPlace {
  const index = Math.min(line, source.lineStarts.length) - 1
  return { source, offset: source.lineStarts[index] + Math.max(0, lineText(source, index).search(/\S/)) }
}

/** Ends an import because of a mistake in a file. */
export class Rejection extends Error {
  readonly problem: Problem

  constructor(code: string, { source, offset }: ImportPlace, message: Phrase, ...help: string[]) {
    super(code)
    this.problem = problem(code, 'error', message, { span: spanIn(source, offset, offset + 1), help: help.map(words) })
  }
}

/** Rejects what a file states correctly, but the scenario language refuses. */
export const unsupported = (place: ImportPlace, message: Phrase): Rejection =>
  new Rejection('S272', place, message, 'a scenario does not support this value; change it in a copy')

/** Line and cause of an error from the parsers of HAProxy's and nginx' files. Other errors are rethrown. */
export function syntaxErrorIn(error: unknown): { readonly line: number; readonly cause: Phrase } {
  if (error instanceof RangeError) return { line: 1, cause: words('blocks are nested too deeply') }
  if (!(error instanceof LineError)) throw error
  const cause = error.cause instanceof VariableError ? '`$` in double quotes must begin a variable' : error.reason
  return { line: error.line, cause: words(cause) }
}

/** Rejects a file with the marks of a template language outside comments. */
export function rejectTemplate(source: SourceText, marks = /\{\{|\{%|<%|%\{~? /): void {
  if (/^\W*AWSTemplateFormatVersion\b|\bType"?: *["']?AWS::/m.test(source.text)) {
    throw new Rejection(
      'S273',
      { source, offset: 0 },
      words('CloudFormation is not imported'),
      topicHint('CloudFormation')!,
    )
  }
  const line = source.lineStarts.findIndex((_, i) => marks.test(lineText(source, i).replace(/(^|\s)#.*/, '')))
  if (line === -1) return
  const help = /\.(Values|Release|Chart)\b|\{\{-? *include /.test(source.text)
    ? 'helm template CHART | nines init --import -'
    : 'render the template, and import the result'
  throw new Rejection('S273', placeOfLine(source, line + 1), words('this is a template, not a configuration'), help)
}
