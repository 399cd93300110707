import { type Estimate, type InfluenceResult, isShownAsDowntime, keeps } from '../../index.js'
import type { Fact, Report, ReportFormat, Table } from '../document/blocks.js'
import type { TextOptions } from '../document/page.js'
import { toMarkdown, toShortMarkdown } from '../document/to-markdown.js'
import { toText } from '../document/to-text.js'
import { toSecondOrMinute } from '../format/duration-text.js'
import { counted, withInterval } from '../format/numbers.js'
import { percent } from '../format/percent-text.js'
import { distinctInputs, type Input } from './equal-inputs.js'
import { briefNotes, notesForPage } from './notes.js'
import { amountText, periodOf, periodOfValue, shownMetric, valueText } from './numbers.js'
import { nameIn, namesIn, plainOf, type Sentence, sentence } from './sentence.js'
import { targetText } from './targets.js'

/** Rows of the table on one screen. */
const MOST_BRIEF = 10

export function renderInfluenceText(
  result: InfluenceResult,
  options: TextOptions & { readonly quiet?: boolean },
): string {
  const answer = plainOf(influenceAnswer(result))
  if (options.quiet) {
    return toText(
      { headline: { verdict: null, name: answer, placeholders: result.placeholders }, summary: [] },
      options,
    )
  }
  const report = influenceReport(result, 'text')
  const brief = { notes: briefNotes(result.notes, 'pass'), closing: answer }
  if (options.details) return toText({ ...report, brief }, options)
  const table = swingTable(result)
  const hidden = table.rows.length - MOST_BRIEF
  const items = [...(hidden > 0 ? [`${counted(hidden, 'more input')} (--details)`] : []), ...swingLines(result)]
  const summary: Report['summary'] = [
    { kind: 'table', ...table, rows: table.rows.slice(0, MOST_BRIEF) },
    { kind: 'list', items },
  ]
  return toText({ ...report, summary, brief }, options)
}

export function renderInfluenceMarkdown(result: InfluenceResult, quiet = false): string {
  const report = influenceReport(result, 'markdown')
  return quiet
    ? toShortMarkdown(report.headline, swingTable(result), swingLines(result).join('; '))
    : toMarkdown(report)
}

export function influenceReport(result: InfluenceResult, format: ReportFormat): Report {
  const isPage = format === 'html'
  return {
    headline: {
      verdict: null,
      name: result.name,
      answer: plainOf(influenceAnswer(result)),
      placeholders: result.placeholders,
    },
    // A page has these tables below its charts.
    summary: [
      !isPage && result.centre !== undefined && { kind: 'table', ...swingTable(result) },
      !isPage && { kind: 'list', items: swingLines(result) },
      !isPage && { kind: 'table', ...varianceTable(result) },
    ],
    notes: isPage ? notesForPage(briefNotes(result.notes, 'pass')) : result.notes,
    method: influenceFacts(result, isPage),
    reproduce: result.reproduce,
  }
}

/** Inputs whose intervals overlap that of the first cannot be ranked against it. */
export function leadingInputs(result: InfluenceResult): Input[] {
  const inputs = distinctInputs(result)
  const low = inputs.find(({ total }) => total.low > 0)?.total.low
  return low === undefined ? [] : inputs.filter(({ total }) => (total.low > 0 ? total.high : total.value) >= low)
}

export function influenceAnswer(result: InfluenceResult): Sentence {
  const leading = leadingInputs(result).map(({ name }) => name)
  const metric = nameIn(result.by.text)
  if (leading.length === 0) return sentence`no influence found on ${metric}`
  return sentence`${namesIn(leading)} ${leading.length === 1 ? 'matters' : 'matter'} most for ${metric}`
}

/** A value of the metric in a tornado chart, where an availability is downtime. */
export function swingValue(value: number, result: InfluenceResult): string {
  if (!isShownAsDowntime(result.by)) return valueText(value, result.by)
  const downtime = value * shownMetric(result).length
  return toSecondOrMinute(downtime, result.trials === 0 ? 0 : downtime / 10)
}

/** `downtime a month`, or the metric with its period. */
export const swingTitle = (result: InfluenceResult): string =>
  (isShownAsDowntime(result.by) ? 'downtime' : result.by.text) + periodOf(shownMetric(result))

/** The metric from the lower end of an input's range to the upper one. */
export const swingText = ({ ends = [] }: Input, result: InfluenceResult): string =>
  ends.map(({ value }) => swingValue(value, result)).join(' to ')

/** Whether the middle of all ranges meets the target, and the inputs that change this at one of their ends. */
export function targetSwing(result: InfluenceResult): { readonly isMet: boolean; readonly turning: string[] } | null {
  const { target, centre, by } = result
  if (target === undefined || centre === undefined) return null
  const holds = (value: number): boolean => keeps(by.unit, target.op)(value, target.threshold)
  const turning = distinctInputs(result).filter(({ ends = [] }) =>
    ends.some(({ value }) => holds(value) !== holds(centre)),
  )
  return { isMet: holds(centre), turning: turning.map(({ name }) => name) }
}

/** These values have no intervals, so they are compared with the target and give no verdict. */
function targetSentence(result: InfluenceResult): string {
  const { isMet, turning } = targetSwing(result)!
  const middle = `the estimate ${isMet ? 'meets' : 'misses'} it`
  if (turning.length === 0) return `${middle} at both ends of each input`
  return `${middle} in the middle, but ${plainOf(namesIn(turning))} can ${turning.length > 1 ? 'each ' : ''}change that`
}

function swingLines(result: InfluenceResult): string[] {
  const { centre, target, by } = result
  if (centre === undefined) return []
  const middle = `with every input in the middle of its range: ${swingValue(centre, result)}${periodOf(shownMetric(result))}`
  const each =
    distinctInputs(result).length < result.inputs.length ? ['a row of equal parts has the values of one of them'] : []
  return [...each, middle, ...(target ? [`target ${targetText({ ...by, ...target })}: ${targetSentence(result)}`] : [])]
}

/** The share of the variance, unless its interval contains zero. */
export function varianceText({ total }: Input): string {
  if (total.low > 0) return percent(total.value, 1)
  return total.high === 0 ? 'none' : total.high < 0.005 ? '<1%' : 'unclear'
}

/** Each input moves through its range, while the others stay in the middle of theirs. */
export function swingTable(result: InfluenceResult): Table {
  if (result.centre === undefined) return varianceTable(result)
  const rows = distinctInputs(result).map(input => [
    input.name,
    input.ends!.map(({ label }) => label).join(' to '),
    swingText(input, result),
    varianceText(input),
  ])
  return { titles: ['input', 'range', swingTitle(result), 'variance'], rows }
}

function indexText({ low, value, high, level }: Estimate): string {
  const [from, to] = [low, high].map(share => percent(share, 1).slice(0, -1))
  return high < 0.005 ? '<1%' : withInterval(percent(value, 1), from, to, level)
}

export function varianceTable({ inputs }: InfluenceResult): Table {
  const rows = inputs.map(({ name, range, total, first }) => [
    name,
    range,
    total.low > 0 ? indexText(total) : 'no influence found',
    total.low > 0 && first.low > 0 ? percent(first.value, 1) : '',
  ])
  return { titles: ['input', 'range', 'share of variance', 'alone'], rows }
}

function influenceFacts(result: InfluenceResult, isPage: boolean): Fact[] {
  const { by, mean, fromInputs, fromTrials, studyTrials, trials, points } = result
  const spread = (size: number): string => `a standard deviation of ${amountText(size, shownMetric(result))}`
  const noise = `can reduce ${spread(fromTrials)}, which a run of ${counted(studyTrials, 'trial')} has`
  const method = trials === 0 ? 'by formula' : `${counted(trials, 'trial')} for each scenario`
  return [
    { label: 'mean', value: `${valueText(mean, by)}${periodOfValue(by)} over these ranges` },
    {
      label: 'better data',
      value: fromInputs === 0 ? 'no effect found' : `can reduce ${spread(fromInputs)}, which the ranges cause`,
    },
    { label: 'more trials', value: trials === 0 ? 'would settle nothing, because formulas answer' : noise },
    {
      label: 'method',
      value: `Sobol indices at ${counted(points, 'point')}, ${method}; more ${isPage ? '' : '--'}points narrow the confidence intervals`,
    },
  ]
}
