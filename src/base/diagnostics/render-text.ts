import wrapAnsi from 'wrap-ansi'
import { mergeEqualWarnings } from './equal-warnings.js'
import { escapeControls } from './escape.js'
import { codeFrame, type Mark, type PaintRole } from './frame.js'
import { plain } from './phrase.js'
import { helpOf, messageOf, type Problem } from './problem.js'
import type { SourceText, Span } from './source.js'

/** Returns the text of a file that a span names. */
export type Sources = (file: string) => SourceText | undefined

export interface ProblemTextOptions {
  readonly sources?: Sources
  /** Width in columns; 80 by default. */
  readonly width?: number
  /** Without it the text has no colour. */
  readonly paint?: PaintRole
  /** Maximum number of printed problems; 20 by default. */
  readonly limit?: number
}

/**
 * Problems in the layout of rustc: header, place, code frame with carets, help. The text ends with a line break unless
 * it is empty. Equal warnings are printed once.
 */
export function renderText(all: readonly Problem[], options: ProblemTextOptions = {}): string {
  const problems = mergeEqualWarnings(all)
  const limit = options.limit ?? 20
  const blocks = problems.slice(0, limit).map(p => block(p, options).join('\n') + '\n')
  if (problems.length > limit) blocks.push(`…and ${problems.length - limit} more\n`)
  return blocks.join('\n')
}

/** One line for each problem: `file:line:column: error[S101]: message (help)`. */
export function renderConcise(problems: readonly Problem[], options: ProblemTextOptions = {}): string {
  const limit = options.limit ?? 20
  const lines = problems.slice(0, limit).map(p => {
    const help = helpOf(p)
    const where = p.span === null ? '' : `${placeOf(p.span)}: `
    return `${where}${p.severity}[${p.code}]: ${messageOf(p)}${help.length === 0 ? '' : ` (${help[0]})`}\n`
  })
  if (problems.length > limit) lines.push(`…and ${problems.length - limit} more\n`)
  return lines.join('')
}

function block(p: Problem, options: ProblemTextOptions): string[] {
  const width = options.width ?? 80
  const paint = options.paint ?? ((_, text) => text)
  const name = `${p.severity}[${p.code}]`
  const header = wrap(`${name}: ${messageOf(p)}`, width, 2)
  header[0] = paint(p.severity, name) + paint('title', header[0].slice(name.length))
  const gutter = gutterWidth(p, options.sources)
  const out = [...header, ...places(p, gutter, width, paint, options.sources)]
  for (const help of helpOf(p)) {
    const lines = wrap(help, width - gutter - 9, 0)
    lines.forEach((line, i) => {
      const lead =
        i === 0 ? `${paint('gutter', ' '.repeat(gutter) + ' =')} ${paint('help', 'help')}: ` : ' '.repeat(gutter + 9)
      out.push(lead + line)
    })
  }
  return out
}

function places(p: Problem, gutter: number, width: number, paint: PaintRole, sources: Sources | undefined): string[] {
  if (p.span === null) return []
  const marks = [
    { span: p.span, mark: '^', text: plain(p.label) } as const,
    ...p.secondary.map(s => ({ span: s.span, mark: '-', text: plain(s.text) }) as const),
  ]
  const files = [...new Set(marks.map(m => m.span.file))]
  return files.flatMap((file, i) => {
    const here: Mark[] = marks.filter(m => m.span.file === file)
    const arrow = paint('gutter', ' '.repeat(gutter) + (i === 0 ? '-->' : ':::'))
    const source = sources?.(file)
    return [
      `${arrow} ${placeOf(here[0].span)}`,
      ...(source === undefined ? [] : codeFrame(source, here, gutter, width, paint)),
    ]
  })
}

function gutterWidth(p: Problem, sources: Sources | undefined): number {
  if (p.span === null) return 1
  const spans = [p.span, ...p.secondary.map(s => s.span)].filter(s => sources?.(s.file) !== undefined)
  return Math.max(1, ...spans.map(s => String(s.line).length))
}

function placeOf(span: Span): string {
  return `${escapeControls(span.file)}:${span.line}:${span.column}`
}

/** Breaks text at spaces, and indents the lines after the first. Words longer than a line stay whole. */
export function wrap(text: string, width: number, indent: number): string[] {
  const lead = /^ */.exec(text)![0]
  const [first, ...rest] = wrapAnsi(text, width - lead.length).split('\n')
  const further = rest.length === 0 ? [] : wrapAnsi(rest.join(' '), width - indent).split('\n')
  return [lead + first, ...further.map(line => ' '.repeat(indent) + line)]
}
