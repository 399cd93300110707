import type { CompareResult } from '../../index.js'
import { headline, shade, verdictLine } from '../document/headline.js'
import { wrap } from '../document/layout.js'
import { noteLines } from '../document/notes-text.js'
import { COLUMNS, Page, type TextOptions } from '../document/page.js'
import { tableLines } from '../document/text-table.js'
import { curveLines, gridLines } from './curve-text.js'
import { answerOf, boundsOf, costTable, methodFacts, shortAnswerOf, shownVerdict, variantTable } from './facts.js'
import { observedDifference } from './numbers.js'

/** A curve with more points is only drawn. */
const MOST_LISTED = 24

/** A comparison for a terminal: the answer, the variants, then the method and the command that repeats it. */
export function renderCompareText(
  result: CompareResult,
  options: TextOptions & { readonly quiet?: boolean } = {},
): string {
  const page = new Page(options)
  const verdict = shownVerdict(result)
  if (options.quiet) {
    verdictLine(page, verdict, shortAnswerOf(result))
    return page.toString()
  }
  headline(page, verdict, answerOf(result), '')
  page.text(result.name, (verdict ?? 'done').length + 2, page.paint.faint)
  if (result.stopped === 'interrupted')
    page.text('INCOMPLETE: interrupted. Everything below is based on the finished trials.', 2, page.paint.warn)
  variantLines(page, result)
  page.gap()
  for (const e of result.expectations) {
    const mark = shade(page, e.verdict)(page.glyphs.verdict[e.verdict])
    for (const [i, line] of wrap(page.safe(e.text), COLUMNS - 4).entries())
      page.line(`  ${i === 0 ? mark : ' '} ${line}`)
    page.text(`${e.name}: ${observedDifference(e)}`, 6)
  }
  noteLines(page, result.notes)
  page.gap()
  for (const { label, value } of methodFacts(result)) page.field(label, value)
  page.command('reproduce', result.reproduce)
  return page.toString()
}

function variantLines(page: Page, result: CompareResult): void {
  const { question, axes, variants } = result
  const isGrid = question === 'curve' && axes.length > 1
  if (isGrid) gridLines(page, result)
  else if (question === 'curve') curveLines(page, result)
  if (question === 'curve' && variants.length > MOST_LISTED) return
  if (!isGrid) tableLines(page, variantTable(result))
  page.gap()
  for (const bound of boundsOf(result)) page.text(bound)
  const costs = costTable(result)
  if (costs !== null) tableLines(page, costs)
}
