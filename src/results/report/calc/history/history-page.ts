import { sum } from '../../../../base/numerics/index.js'
import { formatRounded, printAvailability } from '../../../../base/units/index.js'
import type { Fact, Table } from '../../document/blocks.js'
import { counted, grouped } from '../../format/numbers.js'
import { percent } from '../../format/percent-text.js'
import { type AnswerPage, type AnswerTile, type CausesChart, type MonthsChart, withoutFolders } from '../answer.js'
import {
  groupColumnOf,
  type HistoryFacts,
  hasServiceTime,
  momentText,
  monthsOverBudget,
  percentBeside,
  targetOutcome,
  verdictOn,
} from './figures.js'
import { forecastTile, yearsChart } from './forecast.js'

const MONTHS = 'January February March April May June July August September October November December'.split(' ')
const MOST_CAUSES = 5

type HistoryTables = Readonly<Record<'years' | 'months' | 'groups' | 'largest' | 'reading', Table>>

/** What the web page of `calc history` says. `figures` and `tables` are those of the text. */
export function historyPage(facts: HistoryFacts, figures: readonly Fact[], tables: HistoryTables): AnswerPage {
  const { years, months, groups, largest, reading } = tables
  const charts =
    facts.history.downtime === 0
      ? []
      : [groupsChart(facts) ?? incidentsChart(facts), monthsChart(facts), yearsChart(facts)]
  return {
    name: `Availability from ${withoutFolders(facts.list.table.file)}`,
    answer: answerOf(facts),
    verdict: verdictOf(facts),
    tiles: tilesOf(facts),
    isPasteFirst: false,
    chartsTitle: 'Where the downtime is',
    charts: charts.filter(chart => chart !== null),
    facts: figures,
    tables: [
      ...(years.rows.length === 0 ? [] : [{ ...years, title: 'Years' }]),
      { ...months, title: 'Months', rows: months.rows.map(([month, ...cells]) => [monthName(month), ...cells]) },
      { ...groups, title: `By ${groups.titles[0]}${groups.title === undefined ? '' : `: ${groups.title}`}` },
      { ...largest, title: 'Largest incidents', titles: largest.titles.with(0, 'start') },
      { ...reading, title: 'How the file was read' },
    ],
  }
}

const verdictOf = ({ history, allowed }: HistoryFacts): AnswerPage['verdict'] =>
  allowed === null ? undefined : verdictOn(history, allowed)

const budgetOf = ({ history, allowed }: HistoryFacts): number | null => (allowed ? allowed * history.known : null)

function tilesOf(facts: HistoryFacts): (AnswerTile | false)[] {
  const { history, allowed } = facts
  const { downtime, incidents, repair } = history
  const budget = budgetOf(facts)
  const months = history.months.filter(({ known }) => known > 0)
  return [
    {
      label: 'Availability',
      value: percentBeside(history, allowed),
      note: allowed !== null && `the SLO is ${printAvailability(allowed)}`,
      verdict: verdictOf(facts),
    },
    {
      label: 'Downtime',
      value: formatRounded(downtime),
      note: budget !== null && `the error budget is ${formatRounded(budget)}`,
    },
    { label: 'Incidents', value: grouped(incidents), note: `in ${counted(months.length, 'month')}` },
    forecastTile(facts),
    repair !== null && {
      label: 'Mean time to repair',
      value: formatRounded(repair.mean),
      note: `the longest incident lasted ${formatRounded(repair.longest)}`,
    },
  ]
}

function answerOf(facts: HistoryFacts): string {
  const { history, allowed } = facts
  const terms = [facts.hours.length > 0 && 'in the service hours', facts.hasPlanned && 'without planned maintenance']
  const scope = hasServiceTime(facts) ? ` ${terms.filter(Boolean).join(' and ')}` : ''
  const availability = percentBeside(history, allowed)
  const figure = `The availability${scope} was ${availability}, with ${formatRounded(history.downtime)} of downtime.`
  if (allowed === null) return figure
  const verdict = targetOutcome(history, allowed)
  return `${figure} The SLO of ${printAvailability(allowed)} was ${verdict}, with ${monthsOverBudget(history, allowed)}.`
}

/** `March 2025` for `2025-03`. The months of a file without dates keep their names. */
function monthName(name: string): string {
  const date = /^(\d+)-(\d\d)$/.exec(name)
  return date === null ? name : `${MONTHS[Number(date[2]) - 1]} ${date[1]}`
}

function monthsChart({ list, history, allowed }: HistoryFacts): MonthsChart | null {
  if (history.months.length < 2) return null
  const repeatsNames = history.months.length > MONTHS.length
  const months = history.months.map(({ name: key, downtime, known }) => {
    const name = monthName(key)
    const short = repeatsNames ? `${name.slice(0, 3)} ${name.slice(-4)}` : name.slice(0, 3)
    return { name, tick: list.dated ? short : name, downtime, budget: allowed === null ? null : allowed * known }
  })
  const worst = months.reduce((most, month) => (month.downtime > most.downtime ? month : most))
  return { kind: 'months', finding: `The most downtime is in ${worst.name}: ${formatRounded(worst.downtime)}`, months }
}

/** Null unless the file tells causes or series apart. Severities say less than the largest incidents do. */
function groupsChart(facts: HistoryFacts): CausesChart | null {
  const { list, history } = facts
  const isBySeverity = list.kind === 'incidents' && list.labels.group === null
  if (history.groups.length < 2 || isBySeverity) return null
  const title = groupColumnOf(list) ?? 'series'
  const all = history.groups.map(({ name, downtime }) => ({ name: name || '(empty)', downtime }))
  const causes = withRest(all.slice(0, MOST_CAUSES), sum(all.map(({ downtime }) => downtime)))
  const finding = `By ${title}, ${all[0].name} has the most downtime: ${formatRounded(all[0].downtime)}`
  return { kind: 'causes', finding, title, causes, total: history.downtime, budget: budgetOf(facts) }
}

/** Adds a row for the part of `whole` that the largest causes leave. */
function withRest(largest: CausesChart['causes'], whole: number): CausesChart['causes'] {
  const rest = whole - sum(largest.map(({ downtime }) => downtime))
  return rest > 0 ? [...largest, { name: 'all others', downtime: rest }] : largest
}

function incidentsChart(facts: HistoryFacts): CausesChart | null {
  const { list, history } = facts
  if (history.largest.length < 2) return null
  const causes = history.largest.map(({ start, title, downtime }) => {
    const time = list.wholeDays ? momentText(start, list).slice(0, 10) : momentText(start, list)
    return { name: title === '' ? time : `${time}: ${title}`, downtime }
  })
  const finding = `The largest incident has ${percent(causes[0].downtime, history.downtime)} of the downtime`
  return {
    kind: 'causes',
    finding,
    title: 'incident',
    causes: withRest(causes, history.summed),
    total: history.downtime,
    budget: budgetOf(facts),
  }
}
