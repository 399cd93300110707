import type { CompareResult } from '../../index.js'
import type { Blocks, Report, ReportFormat } from '../document/blocks.js'
import { verdictLine } from '../document/headline.js'
import type { TextOptions } from '../document/page.js'
import { toMarkdown, toShortMarkdown } from '../document/to-markdown.js'
import { toText } from '../document/to-text.js'
import { ASSUMED, decisive } from '../format/expectation.js'
import { addCurve, addGrid } from './curve-text.js'
import { answerOf, boundsOf, costTable, methodFacts, shortAnswerOf, shownVerdict, variantTable } from './facts.js'
import { observedDifference } from './numbers.js'

/** In text, a curve with more points is only drawn. */
const MOST_LISTED = 24

export function renderCompareText(
  result: CompareResult,
  options: TextOptions & { readonly quiet?: boolean } = {},
): string {
  if (options.quiet) return verdictLine(shownVerdict(result), shortAnswerOf(result), options)
  return toText(compareReport(result, 'text'), options)
}

export function renderCompareMarkdown(result: CompareResult, quiet = false): string {
  if (!quiet) return toMarkdown(compareReport(result, 'markdown'))
  const answer = `${answerOf(result)}${result.stopped === 'interrupted' ? ' (interrupted)' : ''}`
  const [e] = decisive(result.expectations)
  const remark =
    e === undefined
      ? (result.notes[0]?.message ?? boundsOf(result)[0] ?? '')
      : `${e.verdict}: ${e.text}; ${e.name} is ${observedDifference(e)}`
  return toShortMarkdown({ verdict: shownVerdict(result), name: result.name, answer }, variantTable(result), remark)
}

/** A comparison: the answer, the variants, then the method and the command that repeats it. */
export function compareReport(result: CompareResult, format: ReportFormat): Report {
  const { name, stopped, expectations, notes, reproduce } = result
  const rows = expectations.map(e => ({ ...e, name: '', value: `${e.name}: ${observedDifference(e)}`, why: '' }))
  return {
    headline: { verdict: shownVerdict(result), name, answer: answerOf(result) },
    summary: [
      stopped === 'interrupted' && {
        kind: 'incomplete',
        text: 'interrupted. Everything below is based on the finished trials.',
      },
      // HTML has these tables below its charts.
      ...(format === 'html' ? [] : variantBlocks(result, format)),
      { kind: 'expectations', valueTitle: 'difference', rows },
    ],
    notes,
    method: [...methodFacts(result), ...(format === 'html' ? [ASSUMED] : [])],
    reproduce,
  }
}

function variantBlocks(result: CompareResult, format: ReportFormat): Blocks {
  const isDrawn = format === 'text' && result.question === 'curve'
  const isGrid = isDrawn && result.axes.length > 1
  const isListed = !isDrawn || result.variants.length <= MOST_LISTED
  const costs = costTable(result)
  return [
    isDrawn && { kind: 'plot', draw: page => (isGrid ? addGrid : addCurve)(page, result) },
    isListed && !isGrid && { kind: 'table', ...variantTable(result) },
    { kind: 'list', items: boundsOf(result) },
    isListed && costs !== null && { kind: 'table', ...costs },
  ]
}
