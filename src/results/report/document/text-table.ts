import { displayWidth } from '../../../base/diagnostics/index.js'
import { padEnd, padStart } from './layout.js'
import { COLUMNS, type Page } from './page.js'

/** Cells of plain text. The first column has names. */
export interface Table {
  readonly titles: readonly string[]
  readonly rows: readonly (readonly string[])[]
  /** Whether the last column has words, which are aligned on the left. */
  readonly endsInWords?: boolean
}

/** Adds a table. A name that does not fit beside its figures gets a line of its own. */
export function tableLines(page: Page, { titles, rows, endsInWords = false }: Table): void {
  const all = [titles, ...rows].map(row => row.map(cell => page.safe(cell)))
  const [longest, ...widths] = titles.map((_, c) => Math.max(...all.map(row => displayWidth(row[c]))))
  const first = Math.max(0, Math.min(longest, COLUMNS - 2 - widths.reduce((sum, width) => sum + width + 2, 0)))
  page.gap()
  for (const [r, [name, ...cells]] of all.entries()) {
    const fits = displayWidth(name) <= first
    if (!fits && r > 0) page.text(name)
    const padded = cells.map((cell, c) => (endsInWords && c === cells.length - 1 ? cell : padStart(cell, widths[c])))
    const line = `  ${[padEnd(fits ? name : '', first), ...padded].join('  ')}`.trimEnd()
    page.line(r === 0 ? page.paint.faint(line) : line)
  }
}
