import { displayWidth } from '../../../base/diagnostics/index.js'
import { type CompareResult, isAbout } from '../../index.js'
import { type Blocks, capitalized, factsBlock, type Report, type ReportFormat, type Table } from '../document/blocks.js'
import { verdictLine, withPlaceholders } from '../document/headline.js'
import { COLUMNS, type TextOptions } from '../document/page.js'
import { toMarkdown, toShortMarkdown } from '../document/to-markdown.js'
import { toText } from '../document/to-text.js'
import { ASSUMED, decisive } from '../format/expectation.js'
import { counted } from '../format/numbers.js'
import { duringText, hoursLines } from '../format/service-hours.js'
import { answerOf, isUnchecked, notesBeside, quietAnswer, shownVerdict } from './answer.js'
import { areCausesOfMetric, causeFacts, causeTable } from './causes.js'
import { crossingLines } from './crossing.js'
import { addCurve, addGrid } from './curve-text.js'
import { describeDesignNames } from './design-names.js'
import { cheapestOf, featuredVariant } from './findings.js'
import { briefMethod, methodFacts } from './method.js'
import { briefNotes, notesForPage } from './notes.js'
import { estimateText, NO_LATENCY, observedDifference, periodOfValue, withPeriod } from './numbers.js'
import { explainedPair, reasonsOf } from './reasons.js'
import { plainOf } from './sentence.js'
import {
  boundsOf,
  type Column,
  costTable,
  differenceTable,
  requestTable,
  tableOf,
  type VariantTable,
  valueTable,
  waitTable,
} from './tables.js'
import { briefTargetLines, targetLines, targetText } from './targets.js'

/** In text, a curve with more points is only drawn. */
const MOST_LISTED = 24
/** Rows of the table on one screen. */
const MOST_BRIEF = 10
/** Rows of a curve there. */
const BRIEF_PLOT = 9

export function renderCompareText(
  result: CompareResult,
  options: TextOptions & { readonly quiet?: boolean } = {},
): string {
  if (options.quiet) {
    return verdictLine(
      shownVerdict(result),
      withPlaceholders(quietAnswer(result) + duringText(result.by), result),
      options,
    )
  }
  const report = compareReport(result, 'text', options.details ? wholeBlocks(result, 'text') : briefBlocks(result))
  // The answer follows the question and the table, as the last line.
  const { answer, ...title } = report.headline
  const headline = { ...title, how: briefMethod(result) }
  const brief = { notes: briefNotes(notesBeside(result), result.verdict), closing: answer! }
  return toText({ ...report, headline, brief }, options)
}

export function renderCompareMarkdown(result: CompareResult, quiet = false): string {
  if (!quiet) return toMarkdown(compareReport(result, 'markdown', wholeBlocks(result, 'markdown')))
  const answer = `${plainOf(answerOf(result))}${duringText(result.by)}${result.stopped === 'interrupted' ? ' (interrupted)' : ''}`
  const [e] = decisive(result.expectations)
  const remark =
    e === undefined
      ? (briefNotes(notesBeside(result), result.verdict)[0]?.message ?? boundsOf(result)[0] ?? '')
      : `${e.verdict}: ${targetText(e)}; ${isUnchecked(e) ? e.why : `${e.name} is ${observedDifference(e)}`}`
  const table = tableOf(result, mainTable(result), false)
  return toShortMarkdown(
    { verdict: shownVerdict(result), name: result.name, answer, placeholders: result.placeholders },
    table,
    remark,
  )
}

/** A comparison: the answer, the variants, then the method and the command that repeats it. */
export function compareReport(result: CompareResult, format: ReportFormat, variants: Blocks): Report {
  const { name, stopped, expectations, notes, reproduce } = result
  const hours = hoursLines([{ id: result.service ?? '', hours: result.serviceHours }])
  const lines = [...describeDesignNames(result), ...hours].map(text => ({ text }))
  const rows = expectations.map(e => ({
    ...e,
    text: targetText(e),
    name: '',
    value: isUnchecked(e) ? e.why : `${e.name}: ${observedDifference(e)}`,
    why: '',
  }))
  return {
    headline: {
      verdict: shownVerdict(result),
      name,
      question: result.scenarioQuestion,
      answer: plainOf(answerOf(result)),
      placeholders: result.placeholders,
      ...(lines.length > 0 && { lines }),
    },
    summary: [
      stopped === 'interrupted' && {
        kind: 'incomplete',
        text: 'interrupted. Everything below is based on the finished trials.',
      },
      ...variants,
      { kind: 'expectations', valueTitle: 'difference', rows },
    ],
    notes: format === 'html' ? notesForPage(briefNotes(notesBeside(result), result.verdict)) : notes,
    method: [...methodFacts(result), ...(format === 'html' ? [ASSUMED] : [])],
    reproduce,
  }
}

/** The one table that supports the answer. */
export function mainTable(result: CompareResult): VariantTable {
  const requests = result.question === 'baseline' ? null : requestTable(result)
  if (cheapestOf(result) !== null && result.question === 'ranking') return valueTable(result)
  return requests ?? differenceTable(result)
}

const plotOf = (result: CompareResult, height?: number): Blocks[number] =>
  result.question === 'curve' && {
    kind: 'plot',
    draw: page => (result.axes.length > 1 ? addGrid(page, result) : addCurve(page, result, height)),
  }

/** What the word in a table of latencies means. */
export function unansweredLines(result: CompareResult): string[] {
  const { variants, columns } = mainTable(result)
  const isShown = columns.some(({ cell }) => variants.some(variant => cell(variant) === NO_LATENCY))
  // A note on the variants without a value says the same, with their names.
  const isExplained = result.notes.some(({ code, severity }) => code === 'R438' && severity === 'note')
  return isShown && !isExplained ? [`${NO_LATENCY}: too many requests failed, such as over 1% for a p99`] : []
}

/** Variants whose causes fit the screen. */
const MOST_BLAMED = 3

/** A sentence begins with a capital, unless it begins with a name. */
const reasonLines = (result: CompareResult): string[] =>
  reasonsOf(result).map(
    reason =>
      `${typeof reason.find(part => part !== '') === 'string' ? capitalized(plainOf(reason)) : plainOf(reason)}.`,
  )

function briefBlocks(result: CompareResult): Blocks {
  if (result.question === 'curve') {
    return [
      plotOf(result, BRIEF_PLOT),
      { kind: 'list', items: [...briefTargetLines(result), ...crossingLines(result).map(plainOf)] },
    ]
  }
  const { variants, columns } = mainTable(result)
  const chosen = cheapestOf(result)?.variant
  // The rows end with the cheapest variant that meets the target, if that is further down.
  const from = chosen === undefined ? 0 : Math.max(0, variants.indexOf(chosen) + 1 - MOST_BRIEF)
  // The last line must not cite a variant that the table hides.
  const cited = answerOf(result).flatMap(part => (typeof part === 'string' ? [] : [part.name]))
  const shown = variants.filter(({ name }, i) => (i >= from && i < from + MOST_BRIEF) || cited.includes(name))
  const hidden = variants.length - shown.length
  const tables = [0, 1, 2, 3, 4].map(step =>
    tableOf(result, { variants: shown, columns: narrowed(columns, step) }, true),
  )
  const pair = explainedPair(result)
  const blamed =
    shown.length <= MOST_BLAMED ? shown : pair === null ? [featuredVariant(result)] : [pair.behind, pair.ahead]
  const targets = briefTargetLines(result)
  // Several targets leave no room for these.
  const bounds = chosen === undefined && targets.length < 2 ? boundsOf(result).slice(0, 2) : []
  const more = hidden > 0 ? [`${counted(hidden, 'more variant')} (--details)`] : []
  const lines = [...more, ...unansweredLines(result), ...targets, ...bounds]
  return [
    { kind: 'table', ...(tables.find(table => widthOf(table) <= COLUMNS) ?? tables.at(-1)!) },
    lines.length > 0 ? { kind: 'list', items: lines } : { kind: 'plot', draw: page => page.addGap() },
    (areCausesOfMetric(result) || isAbout(result.by.metric, 'outages')) && factsBlock(causeFacts(result, blamed)),
    { kind: 'list', items: reasonLines(result) },
  ]
}

const narrowed = (columns: readonly Column[], step: number): Column[] =>
  columns.flatMap(column =>
    (column.dropped ?? Infinity) > step ? [column] : narrowed(column.narrower ? [column.narrower] : [], step),
  )

const widthOf = ({ titles, rows, verdicts }: Table): number =>
  titles.reduce(
    (all, title, c) => all + 2 + Math.max(displayWidth(title), ...rows.map(row => displayWidth(row[c]))),
    verdicts === undefined ? 0 : 2,
  )

/** The table of differences has no room for the interval of a variant's own figure. */
export function intervalLines(result: CompareResult): string[] {
  const { name, estimate } = featuredVariant(result)
  if (estimate === null || estimate.low === estimate.high) return []
  return [`${name}: ${result.by.text} ${withPeriod(estimateText(estimate, result.by), periodOfValue(result.by))}`]
}

function wholeBlocks(result: CompareResult, format: ReportFormat): Blocks {
  const isText = format === 'text'
  const isDrawn = isText && result.question === 'curve'
  const isListed = !isDrawn || result.variants.length <= MOST_LISTED
  const isGrid = isDrawn && result.axes.length > 1
  const block = (table: VariantTable | null): Blocks[number] =>
    isListed && table !== null && { kind: 'table', ...tableOf(result, table, isText) }
  return [
    isDrawn && plotOf(result),
    block(requestTable(result)),
    !isGrid && block(differenceTable(result)),
    result.question !== 'curve' && { kind: 'list', items: intervalLines(result) },
    { kind: 'list', items: [...[...targetLines(result), ...crossingLines(result)].map(plainOf), ...boundsOf(result)] },
    { kind: 'list', items: reasonLines(result) },
    { kind: 'table', ...causeTable(result) },
    !isGrid && block(waitTable(result)),
    block(costTable(result)),
  ]
}
