import { describeCalendar, formatRounded } from '../../../base/units/index.js'
import { bothForms } from '../format/duration-text.js'
import {
  availabilityText,
  type CalculatedCycle,
  type Calculation,
  ninesText,
  shortNumber,
  windowText,
} from './facts.js'

const LABEL = 16
const WINDOW = 30

function field(label: string, value: string): string {
  return `${label.padEnd(LABEL)}${value}`
}

function cycleLines({ meanUp, meanDown, derived }: CalculatedCycle): string[] {
  return [
    field('mean up time', bothForms(meanUp) + (derived === 'mean-up' && meanUp < Infinity ? ' or more' : '')),
    field('mean outage', bothForms(meanDown) + (derived === 'mean-down' && meanDown < Infinity ? ' or less' : '')),
    field('between starts', bothForms(meanUp + meanDown)),
  ]
}

/** The answer for a terminal: at most 80 columns wide, and readable without colour. */
export function renderCalcText(calculation: Calculation): string {
  const { unavailability, calendar, start, budgets, cycle } = calculation
  const lines = [
    field('availability', `${availabilityText(calculation)}  (${ninesText(unavailability)})`),
    field('unavailability', shortNumber(unavailability)),
    ...(cycle === null ? [] : cycleLines(cycle)),
    '',
    `downtime ${cycle?.derived === 'availability' ? 'expected' : 'allowed'}`,
    ...budgets.map(budget => `  ${windowText(budget).padEnd(WINDOW)}${formatRounded(budget.downtime, 4)}`),
    '',
    field('calendar', describeCalendar(calendar, start ?? undefined)),
  ]
  return `${lines.join('\n')}\n`
}
