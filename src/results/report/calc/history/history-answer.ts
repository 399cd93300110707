import { displayWidth } from '../../../../base/diagnostics/index.js'
import { UTC } from '../../../../base/incidents/index.js'
import { formatDuration, formatRounded, grouped, printAvailability } from '../../../../base/units/index.js'
import type { RecordedMonth } from '../../../index.js'
import type { Fact, Table } from '../../document/blocks.js'
import { inHours } from '../../format/duration-text.js'
import { forTerminal } from '../../format/escape.js'
import { counted } from '../../format/numbers.js'
import { tenthsText } from '../../format/percent-text.js'
import { cut } from '../../format/width.js'
import type { Answer } from '../answer.js'
import { ninesText } from '../facts.js'
import {
  allSeriesOf,
  budgetLeft,
  cycleOf,
  groupColumnOf,
  type HistoryFacts,
  hasServiceTime,
  mayBePartial,
  minutesOf,
  momentText,
  monthsOverBudget,
  percentBeside,
  targetOutcome,
  timeWithoutData,
  unavailabilityOf,
  withMinutes,
  yamlOf,
} from './figures.js'
import { forecastFacts, forecastNotes, yearsTable } from './forecast.js'
import { historyDocument } from './history-document.js'
import { historyPage } from './history-page.js'
import { notesOf } from './notes.js'

const GROUPS = 10
const WIDTH = 80

export function historyAnswer(facts: HistoryFacts): Answer {
  const notes = notesOf(facts)
  const years = yearsTable(facts)
  const months = monthsTable(facts)
  const groups = groupsTable(facts)
  const largest = largestTable(facts)
  const reading = readingTable(facts)
  const tables = [years, months, fitted(groups, 0), fitted(largest, largest.titles.length - 1), fitted(reading, 1)]
  const figures = [...availabilityFacts(facts), ...incidentFacts(facts), ...budgetFacts(facts), ...forecastFacts(facts)]
  return {
    facts: figures,
    page: historyPage(facts, figures, { years, months, groups, largest, reading }),
    tables: tables.filter(({ rows }) => rows.length > 0),
    notes: [...notes, ...forecastNotes(facts)],
    yaml: yamlOf(facts),
    document: historyDocument(facts, notes),
  }
}

function availabilityFacts(facts: HistoryFacts): Fact[] {
  const { list, history, allowed } = facts
  const { from, to, downtime, summed, allDown, groups, openDowntime } = history
  const unavailability = unavailabilityOf(history)
  const [begin, end] = [from, to].map(time => momentText(time, list).replace(/ 00:00$/, ''))
  const withoutData = timeWithoutData(history)
  const several = allDown !== null && groups.length > 1
  return [
    {
      label: 'availability',
      value: `${percentBeside(history, allowed)}  (${ninesText(unavailability)})${several ? ` with all ${grouped(groups.length)} series up` : ''}`,
    },
    ...(list.kind === 'incidents' && openDowntime > 0
      ? [{ label: 'without open', value: percentBeside({ ...history, downtime: downtime - openDowntime }, allowed) }]
      : []),
    ...(several
      ? [
          {
            label: 'mean of series',
            value: `${percentBeside(allSeriesOf(history), allowed)}, weighted by their time with data`,
          },
          { label: 'any series up', value: percentBeside({ ...history, downtime: allDown }, allowed) },
        ]
      : []),
    {
      label: 'period',
      value: `${begin} to ${end}${list.dated ? ` ${list.zone.name}, ${formatDuration(to - from)}` : ' after the start'}`,
    },
    ...serviceTimeFacts(facts),
    ...(withoutData > 0
      ? [{ label: 'no data', value: `${withMinutes(withoutData)}, counted as neither up nor down` }]
      : []),
    {
      label: 'downtime',
      value: `${withMinutes(downtime)}${summed > downtime ? `; overlaps of ${formatRounded(summed - downtime)} count once` : ''}`,
    },
    ...excludedFacts(facts),
  ]
}

function serviceTimeFacts(facts: HistoryFacts): Fact[] {
  if (!hasServiceTime(facts)) return []
  const { list, history, hours, hasPlanned } = facts
  const lines: Fact[] = hours.map(({ hours: { text }, zone }) => ({
    label: 'service hours',
    value: zone === UTC ? text : `${text}, ${zone.name}`,
  }))
  if (hasPlanned) {
    const where = hours.length > 0 ? 'the service hours' : 'the period'
    const rows = counted(list.planned?.length ?? 0, 'row')
    lines.push({ label: 'planned', value: `${rows}, with ${inHours(history.planned)} of ${where}` })
  }
  return [...lines, { label: 'time counted', value: `${inHours(history.known)} (${minutesOf(history.known)} min)` }]
}

function excludedFacts({ list, history: { excluded, incidents } }: HistoryFacts): Fact[] {
  const partial = list.incidents.filter(({ share }) => share !== undefined).length
  const ofShares =
    partial === 0 ? [] : [{ label: 'partial', value: `${counted(partial, 'row')}, each counted by its share` }]
  if (excluded.downtime === 0 && excluded.incidents === 0) return ofShares
  const all = counted(incidents + excluded.incidents, 'incident')
  const whole = excluded.incidents === 0 ? '' : `, and ${grouped(excluded.incidents)} of ${all}`
  return [...ofShares, { label: 'not counted', value: `${withMinutes(excluded.downtime)} of downtime${whole}` }]
}

function incidentFacts({ history }: HistoryFacts): Fact[] {
  const { incidents, open, outages, repair } = history
  const cycle = cycleOf(history)
  const merged = outages === incidents ? '' : `, in ${counted(outages, 'outage')}`
  return [
    { label: 'incidents', value: `${grouped(incidents)}${open > 0 ? ` (${grouped(open)} open)` : ''}${merged}` },
    ...(repair === null
      ? []
      : [
          {
            label: 'MTTR',
            value: `${withMinutes(repair.mean)}; median ${formatRounded(repair.median)}, longest ${formatRounded(repair.longest)}`,
          },
        ]),
    ...(cycle === null ? [] : [{ label: 'mean up time', value: `${formatRounded(cycle.meanUp)} between outages` }]),
  ]
}

function budgetFacts({ history, allowed }: HistoryFacts): Fact[] {
  if (allowed === null) return []
  const budget = allowed * history.known
  const left = budgetLeft(history, allowed)
  return [
    {
      label: 'target',
      value: `${printAvailability(allowed)}, ${targetOutcome(history, allowed)}; ${monthsOverBudget(history, allowed)}`,
    },
    { label: 'error budget', value: `${withMinutes(budget)} for the period` },
    {
      label: left < 0 ? 'overspent' : 'remaining',
      value: `${withMinutes(Math.abs(left))}, ${tenthsText(Math.abs(left) / budget)} of the budget`,
    },
  ]
}

function monthsTable(facts: HistoryFacts): Table {
  const { history, allowed } = facts
  const mark = (month: RecordedMonth): string => {
    const length = hasServiceTime(facts) ? inHours(month.known) : formatDuration(month.known)
    if (month.known < month.serviceTime) return `partial: ${length}`
    return mayBePartial(month, facts) ? 'may be partial' : ''
  }
  const figures = (month: RecordedMonth) =>
    allowed === null
      ? [formatRounded(month.downtime), minutesOf(month.downtime)]
      : [minutesOf(month.downtime), minutesOf(budgetLeft(month, allowed))]
  return {
    titles: [
      'month',
      'availability',
      'incidents',
      ...(allowed === null ? ['downtime', 'in minutes'] : ['down (min)', 'left (min)']),
      '',
    ],
    rows: history.months.map(month =>
      month.known === 0
        ? [month.name, hasServiceTime(facts) ? 'not counted' : 'no data', '', '', '', '']
        : [month.name, percentBeside(month, allowed), grouped(month.incidents), ...figures(month), mark(month)],
    ),
  }
}

/** Shortens the text of the file in one column, so that the table fits a terminal. */
function fitted(table: Table, column: number): Table {
  const rows = [table.titles, ...table.rows].map(row => row.map(cell => forTerminal(cell.slice(0, 400))))
  const others = table.titles.reduce(
    (sum, _, i) => sum + 2 + (i === column ? 0 : Math.max(...rows.map(row => displayWidth(row[i])))),
    0,
  )
  const [titles, ...rest] = rows.map(row => row.with(column, cut(row[column], Math.max(12, WIDTH - others), '…')))
  return { ...table, titles, rows: rest }
}

function groupsTable({ list, history, allowed }: HistoryFacts): Table {
  const { groups, downtime, known } = history
  const shown = groups.length < 2 ? [] : groups.slice(0, GROUPS)
  const whole = allowed === null ? downtime : allowed * known
  return {
    title: groups.length > GROUPS ? `the ${GROUPS} of ${grouped(groups.length)} with the most downtime` : undefined,
    titles: [
      groupColumnOf(list) ?? 'series',
      'availability',
      'incidents',
      'downtime',
      allowed === null ? 'of downtime' : 'of budget',
    ],
    rows: shown.map(group => [
      group.name || '(empty)',
      percentBeside(group, allowed),
      grouped(group.incidents),
      formatRounded(group.downtime),
      tenthsText(whole === 0 ? 0 : group.downtime / whole),
    ]),
  }
}

function largestTable({ list, history }: HistoryFacts): Table {
  const hasRows = list.format !== 'Prometheus range query'
  const rows = history.largest.map(({ start, downtime, open, row, title, group }) => [
    list.wholeDays ? momentText(start, list).slice(0, 10) : momentText(start, list),
    `${formatRounded(downtime)}${open ? ', open' : ''}`,
    ...(hasRows ? [String(row)] : []),
    [group, title].filter(Boolean).join(': '),
  ])
  const titles = ['largest incidents', 'downtime', ...(hasRows ? ['row'] : []), '']
  return { titles, rows }
}

function readingTable({ list }: HistoryFacts): Table {
  const { uses, format, kind, table, dated, zone, hasLocalTimes } = list
  const what = format === 'Prometheus range query' ? '' : `, ${counted(table.rows.length, 'row')} of ${kind}`
  const rows = [
    ...uses.map(({ role, columns, as }) => [role, `${columns.join(' + ')}${as === '' ? '' : ` (${as})`}`]),
    ...(dated
      ? [['time zone', `${zone.name}, for months${hasLocalTimes ? ' and for times without a zone' : ''} (--zone)`]]
      : []),
  ]
  return { titles: ['read as', `${format}${what}`], rows }
}
