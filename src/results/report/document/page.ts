import { displayWidth } from '../../../base/diagnostics/index.js'
import { forTerminal } from '../format/escape.js'
import { padEnd, wrap } from '../format/width.js'
import { type Glyphs, unicode } from './glyphs.js'
import { type Paint, plain } from './paint.js'

/** Text output has this width on every terminal, so the same study gives the same bytes. */
export const COLUMNS = 80
/** Width of the column with labels. */
export const LABEL = 15

export interface TextOptions {
  readonly paint?: Paint
  readonly glyphs?: Glyphs
  /** Print the whole report, where the default is one screen. */
  readonly details?: boolean
  /** Leave out the warnings about the scenario, because the reader has just seen them with their lines. */
  readonly omitsScenarioWarnings?: boolean
}

type Style = (text: string) => string
const asIs: Style = text => text

/** Lines of text within 80 columns, except for commands. Widths are measured without colour codes. */
export class Page {
  readonly paint: Paint
  readonly glyphs: Glyphs
  private readonly lines: string[] = []

  constructor(options: TextOptions = {}) {
    this.paint = options.paint ?? plain
    this.glyphs = options.glyphs ?? unicode
  }

  /** Adds a line that must fit. */
  addLine(text = ''): void {
    this.lines.push(text.trimEnd())
  }

  /** Adds an empty line, unless the last line is empty. */
  addGap(): void {
    if (this.lines.length > 0 && this.lines[this.lines.length - 1] !== '') this.addLine()
  }

  /** Adds running text, with each line indented. */
  addText(text: string, indent = 2, style: Style = asIs): void {
    for (const line of wrap(this.safe(text), COLUMNS - indent)) this.addLine(' '.repeat(indent) + style(line))
  }

  /** Adds a bold title with a faint remark, on one or two lines. */
  addTitle(title: string, aside = ''): void {
    this.addGap()
    const name = wrap(this.safe(title), COLUMNS)
    const rest = this.safe(aside)
    const last = name[name.length - 1]
    const fits = displayWidth(last) + 2 + displayWidth(rest) <= COLUMNS
    for (const line of name.slice(0, -1)) this.addLine(this.paint.strong(line))
    this.addLine(this.paint.strong(last) + (fits && rest !== '' ? `  ${this.paint.faint(rest)}` : ''))
    if (!fits && rest !== '') this.addText(rest, 2, this.paint.faint)
  }

  /** Adds a label and its value. A long value is wrapped within its column. */
  addField(label: string, value: string, style: Style = asIs): void {
    const head = `  ${padEnd(this.safe(label), LABEL)} `
    wrap(this.safe(value), COLUMNS - displayWidth(head)).forEach((line, i) => {
      this.addLine((i === 0 ? this.paint.faint(head) : ' '.repeat(displayWidth(head))) + style(line))
    })
  }

  /** Adds a command to copy, under a field's value or with a label. No sign continues a line in all shells. */
  addCommand(label: string, command: string): void {
    const text = this.safe(command)
    const head = `  ${padEnd(label, LABEL)} `
    const beginsFurtherLeft = label === '' && displayWidth(head + text) > COLUMNS
    this.addLine((beginsFurtherLeft ? ' '.repeat(6) : this.paint.faint(head)) + this.paint.accent(text))
  }

  /** Makes text from a file safe for a terminal, and replaces characters that the terminal cannot show. */
  safe(text: string): string {
    return this.spell(forTerminal(text))
  }

  /** Replaces the renderer's own symbols by those of this terminal. */
  private spell(text: string): string {
    const g = this.glyphs
    if (g === unicode) return text
    return text.replace(/[·×…≥≤µ–✓✗]/g, c => {
      if (c === '–') return '-'
      if (c === '✓' || c === '✗') return g.verdict[c === '✓' ? 'pass' : 'fail']
      if (c === '·') return g.dot
      if (c === '×') return g.times
      if (c === '…') return g.ellipsis
      if (c === '≥') return g.atLeast
      return c === '≤' ? g.atMost : g.micro
    })
  }

  toString(): string {
    return this.lines.join('\n').replace(/\n*$/, '\n')
  }
}
