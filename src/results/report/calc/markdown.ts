import { describeCalendar, formatRounded } from '../../../base/units/index.js'
import { bothForms, inOneUnit } from '../format/duration-text.js'
import { availabilityText, type Calculation, ninesText, shortNumber, windowText } from './facts.js'

/** The answer as a section of Markdown with one table. */
export function renderCalcMarkdown(calculation: Calculation): string {
  const { unavailability, calendar, start, budgets, cycle } = calculation
  const aside = `${ninesText(unavailability)}, unavailability ${shortNumber(unavailability)}`
  const head = [
    `**Availability ${availabilityText(calculation)}** (${aside})`,
    ...(cycle === null ? [] : [`Mean up time ${bothForms(cycle.meanUp)}, mean outage ${bothForms(cycle.meanDown)}.`]),
  ]
  const table = [
    `| window | downtime ${cycle?.derived === 'availability' ? 'expected' : 'allowed'} | in one unit |`,
    '|---|---|---|',
    ...budgets.map(b => `| ${windowText(b)} | ${formatRounded(b.downtime, 4)} | ${inOneUnit(b.downtime)} |`),
  ]
  const calendarLine = `Calendar ${describeCalendar(calendar, start ?? undefined)}.`
  return `${[...head, table.join('\n'), calendarLine].join('\n\n')}\n`
}
