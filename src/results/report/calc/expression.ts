import type { BudgetWindow, Calendar, CivilDate } from '../../../base/units/index.js'
import { describeCalendar, formatRounded, printDate } from '../../../base/units/index.js'
import type { Fact } from '../document/blocks.js'
import { bothForms } from '../format/duration-text.js'
import { preciseShareText } from '../format/percent-text.js'
import { cut } from '../format/width.js'
import type { Answer } from './answer.js'
import { shortNumber, windowText } from './facts.js'
import { availabilityFields, calculatedText, withNines } from './numbers.js'

/** The values of an expression in `nines calc`. Times are in microseconds. */
export interface ExpressionFacts {
  readonly expression: string
  readonly unavailability: number
  /** Failures per microsecond; null if unknown. */
  readonly frequency: number | null
  /** Every part, with the unavailability of the whole expression if the part never failed. */
  readonly parts: readonly { readonly label: string; readonly unavailability: number; readonly without: number }[]
  readonly calendar: Calendar
  readonly start: CivilDate | null
  readonly budgets: readonly { readonly window: BudgetWindow; readonly length: number; readonly downtime: number }[]
}

const MOST_PARTS = 10
/** Width of the column with the names of parts. */
const LABEL = 28

export function expressionAnswer(facts: ExpressionFacts): Answer {
  const { unavailability, calendar, start, budgets } = facts
  const saved = (without: number) => (unavailability === 0 ? 0 : (unavailability - without) / unavailability)
  const parts = facts.parts
    .map((part, i) => ({ ...part, i, saved: saved(part.without) }))
    .sort((a, b) => b.saved - a.saved || a.i - b.i)
  const shown = parts.slice(0, MOST_PARTS)
  const calendarText = describeCalendar(calendar, start ?? undefined)
  const cycle = cycleOf(facts)
  return {
    facts: [
      { label: 'availability', value: withNines(unavailability) },
      { label: 'unavailability', value: shortNumber(unavailability) },
      ...cycleFacts(cycle),
    ],
    tables: [
      {
        title: 'downtime expected',
        titles: ['window', 'downtime'],
        rows: budgets.map(b => [windowText(b).padEnd(28), formatRounded(b.downtime, 4)]),
        bare: true,
      },
      {
        title: 'what each part costs',
        titles: ['part', 'availability', 'if it never failed', 'downtime saved'],
        rows: shown.map(part => [
          cut(part.label, LABEL, '…'),
          calculatedText(part.unavailability),
          calculatedText(part.without),
          preciseShareText(part.saved),
        ]),
      },
    ].slice(0, parts.length > 1 ? 2 : 1),
    notes: [
      ...(parts.length > shown.length ? [`${parts.length - shown.length} more parts cost less.`] : []),
      `Parts fail and are repaired independently. Calendar ${calendarText}.`,
    ],
    document: {
      form: 'expression',
      expression: facts.expression,
      ...availabilityFields(unavailability),
      meanUp: cycle?.meanUp ?? null,
      meanOutage: cycle?.meanDown ?? null,
      outagesPerYear: cycle === null ? null : cycle.perYear,
      calendar,
      calendarMeaning: calendarText,
      start: start === null ? null : printDate(start),
      budgets,
      parts: parts.map(part => ({
        part: part.label,
        unavailability: part.unavailability,
        unavailabilityIfPerfect: part.without,
        downtimeSaved: part.saved,
      })),
    },
  }
}

interface CycleFacts {
  readonly meanUp: number
  readonly meanDown: number
  readonly perYear: number
}

function cycleOf({ unavailability, frequency, budgets }: ExpressionFacts): CycleFacts | null {
  if (frequency === null || frequency === 0) return null
  const year = budgets[budgets.length - 1].length
  return { meanUp: (1 - unavailability) / frequency, meanDown: unavailability / frequency, perYear: frequency * year }
}

function cycleFacts(cycle: CycleFacts | null): Fact[] {
  if (cycle === null) return []
  return [
    { label: 'mean up time', value: bothForms(cycle.meanUp) },
    { label: 'mean outage', value: bothForms(cycle.meanDown) },
    { label: 'outages', value: `${shortNumber(cycle.perYear)} a year` },
  ]
}

/** The value that every `?` of an expression needs. */
export interface RequirementFacts {
  readonly expression: string
  readonly unknown: 'availability' | 'mtbf' | 'mttr' | 'takes'
  readonly target: number
  readonly found:
    | { readonly kind: 'value'; readonly value: number }
    | { readonly kind: 'impossible'; readonly best: number }
    | { readonly kind: 'anything'; readonly worst: number }
}

const MEANING = { availability: 'availability', mtbf: 'mean up time', mttr: 'mean outage', takes: 'time to fail over' }

export function requirementAnswer({ expression, unknown, target, found }: RequirementFacts): Answer {
  const facts: Fact[] = [{ label: 'target', value: withNines(target) }]
  if (found.kind === 'value')
    facts.push({ label: 'each ?', value: `${valueText(unknown, found.value)} (${MEANING[unknown]})` })
  if (found.kind === 'impossible') {
    facts.push(
      { label: 'each ?', value: 'no value is good enough' },
      { label: 'at best', value: withNines(found.best) },
    )
  }
  if (found.kind === 'anything') {
    facts.push(
      { label: 'each ?', value: 'any value is good enough' },
      { label: 'at worst', value: withNines(found.worst) },
    )
  }
  const value = found.kind === 'value' ? found.value : null
  return {
    facts,
    tables: [],
    notes: found.kind === 'impossible' ? ['The other parts alone use up more than the target allows.'] : [],
    document: {
      form: 'requirement',
      expression,
      target: availabilityFields(target),
      unknown,
      outcome: found.kind,
      ...(unknown === 'availability' ? { unavailability: value } : { duration: value }),
      ...(found.kind === 'impossible' ? { best: availabilityFields(found.best) } : {}),
      ...(found.kind === 'anything' ? { worst: availabilityFields(found.worst) } : {}),
    },
  }
}

function valueText(unknown: RequirementFacts['unknown'], value: number): string {
  // Rounded to the safe side, so that the printed value meets the target.
  if (unknown === 'availability') return `${calculatedText(roundedDown(value))} or better`
  return unknown === 'mtbf' ? `${bothForms(value)} or more` : `${bothForms(value)} or less`
}

/** x rounded down to four digits. */
function roundedDown(x: number): number {
  const near = Number(x.toPrecision(4))
  return near <= x ? near : Number((x - (near - x) * 2).toPrecision(4))
}
