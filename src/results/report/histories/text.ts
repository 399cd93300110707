import { displayWidth } from '../../../base/diagnostics/index.js'
import { headline, verdictLine } from '../document/headline.js'
import { cut, padEnd } from '../document/layout.js'
import { COLUMNS, Page, type TextOptions } from '../document/page.js'
import { abridged, conclusion, factsOf, type Judged, type Section, sectionsOf, totals } from './facts.js'

export interface HistoriesOptions extends TextOptions {
  /** In text, print only the verdict line of each file. */
  readonly quiet?: boolean
}

export function historiesText(all: readonly Judged[], { quiet = false, ...look }: HistoriesOptions = {}): string {
  // The diagnostic has said all about a single broken file.
  if (all.length === 1 && all[0].verdict === 'error') return ''
  const page = new Page(look)
  for (const one of all) {
    const line = `${one.file}: ${conclusion(one)}`
    if (one.verdict === 'error') {
      if (quiet) page.line(page.paint.bad(page.safe(`ERROR  ${line}`)))
      else page.text(`ERROR  ${line}`, 0, page.paint.bad)
    } else if (quiet) verdictLine(page, one.verdict, line)
    else {
      headline(page, one.verdict, one.file, conclusion(one))
      for (const { label, value } of factsOf(one)) page.field(label, value)
      for (const section of one.failure === null ? [] : sectionsOf(one.failure)) addSection(page, section)
    }
    if (!quiet) page.gap()
  }
  if (!quiet && all.length > 1) page.text(totals(all), 0, page.paint.strong)
  return page.toString()
}

/** The widest columns are narrowed until the table fits. */
function addSection(page: Page, { title, titles, rows }: Section): void {
  const { ellipsis } = page.glyphs
  const cells = [titles, ...rows].map(row => row.map(cell => abridged(page.safe(cell), COLUMNS, ellipsis)))
  const widths = titles.map((_, c) => Math.max(...cells.map(row => displayWidth(row[c]))))
  while (widths.reduce((sum, width) => sum + width + 2, 0) > COLUMNS) widths[widths.indexOf(Math.max(...widths))]--
  page.gap()
  page.text(title, 2, page.paint.strong)
  for (const [r, row] of cells.entries()) {
    const fitted = row.map((cell, c) =>
      padEnd(cut(abridged(cell, widths[c], ellipsis), widths[c], ellipsis), widths[c]),
    )
    const line = `  ${fitted.join('  ')}`.trimEnd()
    page.line(r === 0 ? page.paint.faint(line) : line)
  }
}
