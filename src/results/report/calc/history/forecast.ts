/** The words of `calc history` for the years of a record, and for the year after it. */
import { formatAvailability, formatRounded, grouped, printAvailability } from '../../../../base/units/index.js'
import type { DowntimeForecast, NoForecast, RecordedYear, Trend } from '../../../index.js'
import type { Fact, Table } from '../../document/blocks.js'
import { percent } from '../../format/percent-text.js'
import type { AnswerTile, YearsChart } from '../answer.js'
import { budgetLeft, type HistoryFacts, percentBeside } from './figures.js'

const WITHOUT_FORECAST: Readonly<Record<NoForecast, string>> = {
  'too-short': 'no forecast, because the record is shorter than six months',
  'too-few-outages': 'no forecast, because the record has fewer than three outages',
}

const TRENDS: Readonly<Record<Trend, string>> = {
  rising: 'rising: later months have more downtime than earlier ones',
  falling: 'falling: later months have less downtime than earlier ones',
  none: 'none that stands out from chance',
}

export const forecastIn = ({ history: { forecast } }: HistoryFacts): DowntimeForecast | null =>
  typeof forecast === 'string' ? null : forecast

const rangeText = ({ low, high }: DowntimeForecast): string => `${formatRounded(low)} to ${formatRounded(high)}`

/** For so wide a range, two digits of the unavailability are enough. */
const roughAvailability = (unavailability: number): string =>
  unavailability >= 1 ? '0%' : formatAvailability(Number(unavailability.toPrecision(2)))

export function forecastFacts(facts: HistoryFacts): Fact[] {
  const { history, allowed, meeting } = facts
  const { forecast, trend } = history
  const ofTrend = trend === null ? [] : [{ label: 'trend', value: TRENDS[trend] }]
  if (typeof forecast === 'string') return [...ofTrend, { label: 'next 365 days', value: WITHOUT_FORECAST[forecast] }]
  const { year, median, low, high } = forecast
  return [
    ...ofTrend,
    { label: 'next 365 days', value: `${rangeText(forecast)} of downtime; median ${formatRounded(median)}` },
    {
      label: 'that is',
      value: `${roughAvailability(high / year)} to ${roughAvailability(low / year)}, in 8 of 10 years`,
    },
    ...(allowed === null || meeting === null
      ? []
      : [
          {
            label: 'chance',
            value: `${percent(meeting, 1)} that the next 365 days meet ${printAvailability(allowed)}`,
          },
        ]),
  ]
}

/** Why the range is so wide. */
export function forecastNotes(facts: HistoryFacts): string[] {
  const forecast = forecastIn(facts)
  if (forecast === null) return []
  const { trend } = facts.history
  const factor = Number(forecast.factor.toPrecision(2))
  const ofTrend =
    trend === 'rising' || trend === 'falling' ? ' It does not extend the trend; `--from` leaves out early years.' : ''
  return [
    `The range of the next 365 days is a factor of ${factor} either way. Years of real services differ that much, because a few long outages decide a year, and because systems change.${ofTrend}`,
  ]
}

/** `2025`, `2024-08 to 2025-07`, or `days 1-360` for a file without dates. */
function yearName({ first, last }: RecordedYear, isDated: boolean): string {
  if (!isDated) return `${first.split('-')[0]}-${last.split('-')[1]}`
  if (first === last) return first
  return first.endsWith('-01') && last.endsWith('-12') ? first.slice(0, -3) : `${first} to ${last}`
}

export function yearsTable({ list, history, allowed }: HistoryFacts): Table {
  const remarks = (year: RecordedYear): string =>
    [allowed !== null && budgetLeft(year, allowed) < 0 && 'missed', year.partial && 'partial']
      .filter(Boolean)
      .join(', ')
  return {
    titles: ['year', 'availability', 'incidents', 'downtime', ''],
    rows: history.years.map(year => [
      yearName(year, list.dated),
      ...(year.known === 0
        ? ['no data', '', '', '']
        : [percentBeside(year, allowed), grouped(year.incidents), formatRounded(year.downtime), remarks(year)]),
    ]),
  }
}

export function forecastTile(facts: HistoryFacts): AnswerTile | false {
  const forecast = forecastIn(facts)
  if (forecast === null) return false
  const chance = facts.meeting === null ? '' : `; the chance of meeting the SLO is ${percent(facts.meeting, 1)}`
  return { label: 'Downtime in the next 365 days', value: rangeText(forecast), note: `in 8 of 10 years${chance}` }
}

/** A record of under two years has one column, with its downtime scaled to a year. */
export function yearsChart(facts: HistoryFacts): YearsChart | null {
  const { list, history, allowed } = facts
  const forecast = forecastIn(facts)
  if (forecast === null && history.years.length === 0) return null
  const budgetFor = (time: number): number | null => (allowed === null ? null : allowed * time)
  const years = history.years.map(year => {
    const name = yearName(year, list.dated)
    const tick = name.includes(' to ') ? `${year.first.slice(2, 4)}/${year.last.slice(2, 4)}` : name
    return {
      name: year.partial ? `${name} (partial)` : name,
      tick,
      downtime: year.downtime,
      budget: budgetFor(year.known),
    }
  })
  if (forecast === null) return { kind: 'years', finding: 'The downtime of each year', years, next: null }
  const { year, median, low, high } = forecast
  const whole = {
    name: 'the record, scaled to a year',
    tick: 'the record, per year',
    downtime: median,
    budget: budgetFor(year),
  }
  return {
    kind: 'years',
    finding: `The next year has ${rangeText(forecast)} of downtime, with a chance of 8 in 10`,
    years: years.length > 0 ? years : [whole],
    next: { median, low, high, budget: budgetFor(year) },
  }
}
