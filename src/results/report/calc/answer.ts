import { displayWidth } from '../../../base/diagnostics/index.js'
import type { Verdict } from '../../index.js'
import type { Fact, Table } from '../document/blocks.js'
import { forMarkdown, forTerminal } from '../format/escape.js'
import { padEnd, wrap } from '../format/width.js'

/** An answer of the calculator: facts, tables and remarks for people, and a document for programs. */
export interface Answer {
  readonly facts: readonly Fact[]
  /** The lines of a drawing. They contain no text from the user. */
  readonly figure?: readonly string[]
  /** What a web page has in place of the facts, the drawing and the tables. */
  readonly page?: AnswerPage
  readonly tables: readonly Table[]
  readonly notes: readonly string[]
  /** Lines to paste into a scenario. */
  readonly yaml?: readonly string[]
  /** Plain data. Times are in microseconds; a value that is not finite is null. */
  readonly document: { readonly [key: string]: unknown }
}

export interface AnswerPage {
  readonly name: string
  /** The sentences that a reader came for. */
  readonly answer: string
  /** The verdict on the target; absent without one. */
  readonly verdict?: Verdict
  readonly tiles?: readonly (AnswerTile | false)[]
  /** Whether the lines to paste are the answer, and so come first. */
  readonly isPasteFirst: boolean
  readonly chartsTitle: string
  readonly charts: readonly AnswerChart[]
  readonly facts: readonly Fact[]
  /** The title of each is the heading of a section. */
  readonly tables: readonly Table[]
}

/** A key figure at the top of a page. */
export interface AnswerTile {
  readonly label: string
  readonly value: string
  readonly note: string | false
  readonly verdict?: Verdict
}

export type AnswerChart = MonthsChart | YearsChart | CausesChart | FitChart

export interface YearsChart {
  readonly kind: 'years'
  readonly finding: string
  readonly years: MonthsChart['months']
  /** The forecast; null if there is none. */
  readonly next: Readonly<{ median: number; low: number; high: number; budget: number | null }> | null
}

export interface MonthsChart {
  readonly kind: 'months'
  readonly finding: string
  /** `tick` is short enough for an axis. The budget is null without a target. */
  readonly months: readonly Readonly<{ name: string; tick: string; downtime: number; budget: number | null }>[]
}

/** The downtime of causes, of series or of single incidents. */
export interface CausesChart {
  readonly kind: 'causes'
  readonly finding: string
  /** What the names are. */
  readonly title: string
  readonly causes: readonly Readonly<{ name: string; downtime: number }>[]
  /** The downtime of the period. */
  readonly total: number
  /** The error budget of the period; null without a target. */
  readonly budget: number | null
}

/** The shares of times that have ended, beside a fitted distribution. */
export interface FitChart {
  readonly kind: 'fit'
  readonly finding: string
  readonly fitted: string
  readonly shares: readonly Readonly<{ label: string; seen: number; fit: number }>[]
}

const LABEL = 16
const WIDTH = 80
export const PASTE = 'for a node in a scenario'

/** A page is passed on, so it names a file without its folders. */
export const withoutFolders = (path: string): string => path.replace(/^.*[\\/]/, '')

/** For a terminal: at most 80 columns wide where possible, and readable without colour. */
function renderAnswerText({ facts, figure = [], tables, notes, yaml = [] }: Answer): string {
  const blocks = [
    facts.map(({ label, value }) => `${label.padEnd(LABEL)}${forTerminal(value)}`),
    figure,
    ...tables.map(tableLines),
    notes.flatMap(note => wrap(forTerminal(note), WIDTH)),
    yaml.length === 0 ? [] : [PASTE, ...yaml.map(line => `  ${line}`)],
  ]
  return `${blocks
    .filter(lines => lines.length > 0)
    .map(lines => lines.join('\n'))
    .join('\n\n')}\n`
}

function tableLines({ title, titles, rows, bare = false }: Table): string[] {
  const cells = (bare ? rows : [titles, ...rows]).map(row => row.map(forTerminal))
  const widths = titles.map((_, i) => Math.max(...cells.map(row => displayWidth(row[i]))))
  const lines = cells.map(row => `  ${row.map((cell, i) => padEnd(cell, widths[i])).join('  ')}`.trimEnd())
  return [...(title === undefined ? [] : [title]), ...lines]
}

function renderAnswerMarkdown({ facts, figure = [], tables, notes, yaml = [] }: Answer): string {
  const list = facts.map(({ label, value }) => `- **${label}**: ${forMarkdown(value)}`)
  const drawing = figure.length === 0 ? '' : ['```text', ...figure, '```'].join('\n')
  const blocks = [list.join('\n'), drawing, ...tables.flatMap(markdownTable), ...notes.map(forMarkdown)]
  if (yaml.length > 0) blocks.push(`${PASTE}:`, ['```yaml', ...yaml, '```'].join('\n'))
  return `${blocks.filter(block => block !== '').join('\n\n')}\n`
}

function markdownTable({ title, titles, rows }: Table): string[] {
  const row = (cells: readonly string[]) => `| ${cells.map(cell => forMarkdown(cell.trim())).join(' | ')} |`
  const table = [row(titles), `|${'---|'.repeat(titles.length)}`, ...rows.map(row)].join('\n')
  return title === undefined ? [table] : [`${title}:`, table]
}

/** One document. Numbers that JSON cannot express become null. */
function renderAnswerJson({ document }: Answer): string {
  const finite = (_: string, value: unknown) => (typeof value === 'number' && !Number.isFinite(value) ? null : value)
  return `${JSON.stringify({ version: 1, ...document }, finite, 2)}\n`
}

export type AnswerFormat = 'text' | 'json' | 'markdown'

const RENDERERS = { text: renderAnswerText, json: renderAnswerJson, markdown: renderAnswerMarkdown }

export function renderAnswer(answer: Answer, format: AnswerFormat): string {
  return RENDERERS[format](answer)
}
