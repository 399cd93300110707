import type { Note } from '../../index.js'
import { wrap } from './layout.js'
import { COLUMNS, type Page } from './page.js'

/** The notes of a result, each with its code. */
export function noteLines(page: Page, notes: readonly Note[]): void {
  if (notes.length === 0) return
  page.gap()
  for (const { code, severity, message } of notes) {
    const style = severity === 'warning' ? page.paint.warn : page.paint.faint
    const head = `${severity}${code === '' ? '' : `[${code}]`}: `
    const lines = wrap(page.safe(head + message), COLUMNS - 4)
    lines.forEach((line, i) => {
      page.line(style(`${i === 0 ? '  ' : '    '}${line}`))
    })
  }
}
