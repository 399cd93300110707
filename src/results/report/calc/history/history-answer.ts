import { displayWidth } from '../../../../base/diagnostics/index.js'
import { DAY, formatDuration, formatRounded, grouped, printAvailability } from '../../../../base/units/index.js'
import type { RecordedMonth } from '../../../index.js'
import type { Fact, Table } from '../../document/blocks.js'
import { forTerminal } from '../../format/escape.js'
import { counted } from '../../format/numbers.js'
import { cut } from '../../format/width.js'
import type { Answer } from '../answer.js'
import { ninesText } from '../facts.js'
import {
  budgetLeft,
  cycleOf,
  groupColumnOf,
  type HistoryFacts,
  mayBePartial,
  meanOfSeries,
  minutesOf,
  percentOf,
  timeText,
  unavailabilityOf,
  withMinutes,
  yamlOf,
} from './figures.js'
import { historyDocument } from './history-document.js'
import { notesOf } from './notes.js'

const GROUPS = 10
const WIDTH = 80

export function historyAnswer(facts: HistoryFacts): Answer {
  const notes = notesOf(facts)
  const tables = [monthsTable(facts), groupsTable(facts), largestTable(facts), readingTable(facts)]
  return {
    facts: [...availabilityFacts(facts), ...incidentFacts(facts), ...budgetFacts(facts)],
    page: pageOf(facts),
    tables: tables.filter(({ rows }) => rows.length > 0),
    notes,
    yaml: yamlOf(facts),
    document: historyDocument(facts, notes),
  }
}

function pageOf({ history, allowed }: HistoryFacts): Answer['page'] {
  const { months } = history
  const worst = months.reduce((a, b) => (b.downtime > a.downtime ? b : a))
  const slo = allowed === null ? '' : `, against an SLO of ${printAvailability(allowed)}`
  const finding = `The worst month is ${worst.name}, with ${formatRounded(worst.downtime)} of downtime`
  const budget = allowed === null ? undefined : allowed * 30 * DAY
  return {
    name: 'Availability from incidents',
    answer: `The availability was ${percentOf(unavailabilityOf(history))}${slo}.`,
    charts: months.length > 1 && worst.downtime > 0 ? [{ finding, months, budget }] : [],
  }
}

const share = (part: number): string => (part > 0 && part < 0.0005 ? '<0.1%' : `${Number((100 * part).toFixed(1))}%`)

function availabilityFacts({ list, history }: HistoryFacts): Fact[] {
  const { from, to, known, downtime, summed, allDown, groups, openDowntime } = history
  const unavailability = unavailabilityOf(history)
  const [begin, end] = [from, to].map(time => timeText(time, list).replace(/ 00:00$/, ''))
  const several = allDown !== null && groups.length > 1
  return [
    {
      label: 'availability',
      value: `${percentOf(unavailability)}  (${ninesText(unavailability)})${several ? ` with all ${grouped(groups.length)} series up` : ''}`,
    },
    ...(list.kind === 'incidents' && openDowntime > 0
      ? [{ label: 'without open', value: percentOf((downtime - openDowntime) / known) }]
      : []),
    ...(several
      ? [
          { label: 'mean of series', value: percentOf(meanOfSeries(history)) },
          { label: 'any series up', value: percentOf(allDown / known) },
        ]
      : []),
    {
      label: 'period',
      value: `${begin} to ${end}${list.dated ? ` ${list.zone.name}, ${formatDuration(to - from)}` : ' after the start'}`,
    },
    ...(known < to - from
      ? [{ label: 'no data', value: `${withMinutes(to - from - known)}, counted as neither up nor down` }]
      : []),
    {
      label: 'downtime',
      value: `${withMinutes(downtime)}${summed > downtime ? `; overlaps of ${formatRounded(summed - downtime)} count once` : ''}`,
    },
  ]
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
  const months = history.months.filter(({ known }) => known > 0)
  const missed = months.filter(month => budgetLeft(month, allowed) < 0).length
  return [
    {
      label: 'target',
      value: `${printAvailability(allowed)}, ${left < 0 ? 'missed' : 'met'}; ${missed} of ${counted(months.length, 'month')} over the budget`,
    },
    { label: 'error budget', value: `${withMinutes(budget)} for the period` },
    {
      label: left < 0 ? 'overspent' : 'remaining',
      value: `${withMinutes(Math.abs(left))}, ${share(Math.abs(left) / budget)} of the budget`,
    },
  ]
}

function monthsTable(facts: HistoryFacts): Table {
  const { history, allowed } = facts
  const mark = (month: RecordedMonth): string => {
    if (month.known < month.to - month.from) return `partial: ${formatDuration(month.known)}`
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
        ? [month.name, 'no data', '', '', '', '']
        : [month.name, percentOf(unavailabilityOf(month)), grouped(month.incidents), ...figures(month), mark(month)],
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
  return fitted(
    {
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
        percentOf(unavailabilityOf(group)),
        grouped(group.incidents),
        formatRounded(group.downtime),
        share(whole === 0 ? 0 : group.downtime / whole),
      ]),
    },
    0,
  )
}

function largestTable({ list, history }: HistoryFacts): Table {
  const hasRows = list.format !== 'Prometheus range query'
  const rows = history.largest.map(({ start, downtime, open, row, title, group }) => [
    list.wholeDays ? timeText(start, list).slice(0, 10) : timeText(start, list),
    `${formatRounded(downtime)}${open ? ', open' : ''}`,
    ...(hasRows ? [String(row)] : []),
    [group, title].filter(Boolean).join(': '),
  ])
  const titles = ['largest incidents', 'downtime', ...(hasRows ? ['row'] : []), '']
  return fitted({ titles, rows }, titles.length - 1)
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
  return fitted({ titles: ['read as', `${format}${what}`], rows }, 1)
}
