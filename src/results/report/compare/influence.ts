import type { Estimate, InfluenceResult } from '../../index.js'
import { headline } from '../document/headline.js'
import { factTable, notesList, plainTable } from '../document/markdown-blocks.js'
import { noteLines } from '../document/notes-text.js'
import { Page, type TextOptions } from '../document/page.js'
import { type Table, tableLines } from '../document/text-table.js'
import { fenced, forMarkdown } from '../format/escape.js'
import { counted, percent } from '../format/numbers.js'
import type { Fact } from '../run/facts.js'
import { summary } from '../run/summary.js'
import { amountText, valueText } from './numbers.js'

export function renderInfluenceText(
  result: InfluenceResult,
  options: TextOptions & { readonly quiet?: boolean },
): string {
  const page = new Page(options)
  headline(page, null, influenceAnswer(result), '')
  if (options.quiet) return page.toString()
  page.text(result.name, 6, page.paint.faint)
  tableLines(page, influenceTable(result))
  noteLines(page, result.notes)
  page.gap()
  for (const { label, value } of influenceFacts(result)) page.field(label, value)
  page.command('reproduce', result.reproduce)
  return page.toString()
}

export function renderInfluenceMarkdown(result: InfluenceResult, quiet = false): string {
  if (quiet) return summary(`${result.name}: ${influenceAnswer(result)}`, influenceTable(result), '')
  const blocks = [
    `# ${forMarkdown(result.name)}`,
    `**${forMarkdown(influenceAnswer(result))}**`,
    plainTable(influenceTable(result)),
    notesList(result.notes),
    factTable(influenceFacts(result)),
    fenced(result.reproduce, 'sh'),
  ]
  return `${blocks.filter(block => block !== '').join('\n\n')}\n`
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

export function influenceFacts({
  by,
  mean,
  fromInputs,
  fromTrials,
  studyTrials,
  trials,
  points,
}: InfluenceResult): Fact[] {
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
