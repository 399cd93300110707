import type { Estimate, InfluenceResult } from '../../index.js'
import type { Fact, Report, ReportFormat, Table } from '../document/blocks.js'
import type { TextOptions } from '../document/page.js'
import { toMarkdown, toShortMarkdown } from '../document/to-markdown.js'
import { toText } from '../document/to-text.js'
import { counted, percent } from '../format/numbers.js'
import { amountText, valueText } from './numbers.js'

export function renderInfluenceText(
  result: InfluenceResult,
  options: TextOptions & { readonly quiet?: boolean },
): string {
  const answerAlone = { headline: { verdict: null, name: influenceAnswer(result) }, summary: [] }
  return toText(options.quiet ? answerAlone : influenceReport(result, 'text'), options)
}

export function renderInfluenceMarkdown(result: InfluenceResult, quiet = false): string {
  const report = influenceReport(result, 'markdown')
  return quiet ? toShortMarkdown(report.headline, influenceTable(result), '') : toMarkdown(report)
}

export function influenceReport(result: InfluenceResult, format: ReportFormat): Report {
  return {
    headline: { verdict: null, name: result.name, answer: influenceAnswer(result) },
    // HTML has this table below its chart.
    summary: [format !== 'html' && { kind: 'table', ...influenceTable(result) }],
    notes: result.notes,
    method: influenceFacts(result),
    reproduce: result.reproduce,
  }
}

/** Inputs whose intervals overlap that of the first cannot be ranked against it. */
export function influenceAnswer({ inputs, by }: InfluenceResult): string {
  const found = inputs.filter(({ total }) => total.low > 0)
  if (found.length === 0) return `no influence found on ${by.text}`
  const leading = found.filter(({ total }) => total.high >= found[0].total.low).length
  return `${found[0].name} ${leading === 1 ? 'matters' : `and ${counted(leading - 1, 'other')} matter`} most for ${by.text}`
}

function indexText({ low, value, high }: Estimate): string {
  return high < 0.005 ? '<1%' : `[${[low, value, high].map(share => percent(share, 1)).join(' ')}]`
}

export function influenceTable({ inputs }: InfluenceResult): Table {
  const rows = inputs.map(({ name, range, total, first }) => [
    name,
    range,
    total.low > 0 ? indexText(total) : 'no influence found',
    total.low > 0 && first.low > 0 ? percent(first.value, 1) : '',
  ])
  return { titles: ['input', 'range', 'share of variance', 'alone'], rows }
}

function influenceFacts(result: InfluenceResult): Fact[] {
  const { by, mean, fromInputs, fromTrials, studyTrials, trials, points } = result
  const spread = (size: number): string => `a standard deviation of ${amountText(size, by)}`
  const noise = `can reduce ${spread(fromTrials)}, which a study of ${counted(studyTrials, 'trial')} has`
  const method = trials === 0 ? 'by formula' : `${counted(trials, 'trial')} for each scenario`
  return [
    { label: 'mean', value: `${valueText(mean, by)} over these ranges` },
    {
      label: 'better data',
      value: fromInputs === 0 ? 'no effect found' : `can reduce ${spread(fromInputs)}, which the ranges cause`,
    },
    { label: 'more trials', value: trials === 0 ? 'would settle nothing, because formulas answer' : noise },
    {
      label: 'method',
      value: `Sobol indices at ${counted(points, 'point')}, ${method}; more --points narrow the 95% intervals`,
    },
  ]
}
