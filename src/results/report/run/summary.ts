import { formatDuration } from '../../../base/units/index.js'
import type { RunResult } from '../../index.js'
import { plainTable } from '../document/markdown-blocks.js'
import type { Table } from '../document/text-table.js'
import { forMarkdown } from '../format/escape.js'
import { decisive, observed } from '../format/expectation.js'
import { availabilityInterval, counted } from '../format/numbers.js'

/** The other five lines are the title, the head of the table, an empty line and the remark. */
const MOST_ROWS = 5

/** At most ten lines of Markdown, for a pull request. */
export function summary(title: string, { titles, rows }: Table, remark: string): string {
  const more = rows.length > MOST_ROWS ? `${counted(rows.length - MOST_ROWS, 'more row')} in the full report. ` : ''
  const lines = [
    `### ${forMarkdown(title)}`,
    plainTable({ titles, rows: rows.slice(0, MOST_ROWS) }),
    '',
    forMarkdown(more + remark),
  ]
  return `${lines.join('\n').trimEnd()}\n`
}

/** The promises of a study, broken ones first. Without promises, its services. */
export function renderSummary({ scenario, trials, verdict, expectations, services, notes }: RunResult): string {
  const warnings = notes.filter(({ severity }) => severity === 'warning').map(({ code }) => code)
  const study = `${counted(trials.done, 'trial')} × ${formatDuration(scenario.horizon)}${trials.incomplete ? ', interrupted' : ''}`
  const remark = `Seed ${scenario.seed}, ${study}.${warnings.length === 0 ? '' : ` Warnings: ${[...new Set(warnings)].join(', ')}.`}`
  if (expectations.length === 0) {
    const rows = services.map(({ id, unavailability }) => [id, availabilityInterval(unavailability)])
    return summary(scenario.name, { titles: ['service', 'availability'], rows }, remark)
  }
  const rows = decisive(expectations).map(e => [e.verdict, e.text, observed(e)])
  return summary(
    `${verdict.toUpperCase()}: ${scenario.name}`,
    { titles: ['verdict', 'expectation', 'observed'], rows },
    remark,
  )
}
