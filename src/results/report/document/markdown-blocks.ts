import type { Note, Verdict } from '../../index.js'
import { forMarkdown } from '../format/escape.js'
import type { Fact } from '../run/facts.js'
import type { Table } from './text-table.js'

export const SIGN: Readonly<Record<Verdict, string>> = { pass: '✓ pass', fail: '✗ **fail**', unknown: '? unknown' }

export function notesList(all: readonly Note[]): string {
  return all
    .map(n => `- **${n.severity}** ${forMarkdown(n.code)} ${forMarkdown(n.message)}`.replace(/ {2}/, ' '))
    .join('\n')
}

export function factTable(facts: readonly Fact[]): string {
  return table(
    ['', ''],
    facts.map(({ label, value, aside }) => [label, forMarkdown(aside === undefined ? value : `${value} (${aside})`)]),
  )
}

/** A Markdown table. The cells must be Markdown already. */
export function table(titles: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`.replace(/ {2,}/g, ' ')
  return [line(titles), `|${titles.map(() => '---|').join('')}`, ...rows.map(line)].join('\n')
}

/** The same for cells of plain text. */
export function plainTable({ titles, rows }: Table): string {
  return table(
    titles.map(forMarkdown),
    rows.map(row => row.map(forMarkdown)),
  )
}
