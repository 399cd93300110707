import { type Phrase, type Problem, problem, say, words } from '../../../base/diagnostics/index.js'
import {
  type Incident,
  type IncidentList,
  lastTimeIn,
  printMoment,
  type TimeSpan,
} from '../../../base/incidents/index.js'
import { byText, lowerBound, sum } from '../../../base/numerics/index.js'
import { formatDuration, YEAR } from '../../../base/units/index.js'
import type { IncidentHistory, RecordedGroup } from '../../../results/index.js'
import { forecastYear } from './forecast.js'
import { type Maintenance, maintenanceOf } from './maintenance.js'
import { monthAt, monthsOf } from './months.js'
import { atLeast, bySharesOf, downtimeIn, downtimeOf, type IncidentSpan, weighted } from './partial-outages.js'
import { type ServiceClock, type ServiceHours, serviceClockOf, spansOfHours } from './service-time.js'
import { clipped, coverOf, lengthOf, sharedLengths, unionOf, without } from './spans.js'
import { trendIn, yearsIn } from './years.js'

/** The ends of a period that the user gave, and the service hours. Without any, all hours count. */
interface Asked {
  readonly from: number | null
  readonly to: number | null
  readonly hours?: readonly ServiceHours[]
}

/** An incident with its time within the period. */
interface Counted extends IncidentSpan {
  readonly start: number
  /** The index of its series in a log. */
  readonly series: number
}

const LONGEST_PERIOD = 100 * YEAR
const LARGEST = 5

const refusal = (code: string, message: Phrase, ...help: readonly Phrase[]): Problem =>
  problem(code, 'error', message, { help })

/** The figures of a list of incidents for a period. Time in which several incidents overlap counts once. */
export function historyOf(list: IncidentList, asked: Asked): IncidentHistory | Problem {
  const { table, dated, zone } = list
  const { hours = [] } = asked
  const rows = [...list.incidents, ...(list.planned ?? [])]
  if (rows.some(({ start }) => start === null)) {
    return refusal(
      'S137',
      say`${table.file} has durations, but no column with the starts of incidents`,
      say`name it with ${'--start-column'}`,
      words('without starts, `nines calc fit` gives the repair times'),
    )
  }
  if (hours.length > 0 && (!dated || list.wholeDays)) {
    return refusal(
      'S143',
      say`${'--hours'} needs the date and the time of day of each start, and ${table.file} has no ${words(dated ? 'times of day' : 'dates')}`,
      say`name the columns, as in ${'--start-column Date+Time'}, or leave out ${'--hours'}`,
    )
  }
  const starts = startsOf(rows, list.wholeDays)
  const recorded = list.recorded ?? extentOf(rows, starts, list.unfiltered)
  const whole = list.recorded ?? (recorded && widened(recorded, list))
  const from = asked.from ?? whole?.from
  const lastTime = lastTimeIn(list, starts)
  // Nothing shows how long an open incident has gone on since the last time in the file, so the period ends there.
  const endsOpen = asked.to === null && hasLastingIncident(list)
  const to = asked.to ?? (endsOpen ? lastTime : whole?.to)
  if (from === undefined || to === undefined) {
    return refusal(
      'S143',
      say`${table.file} has no incidents, so its period is unknown`,
      say`give it with ${'--from'} and ${'--to'}`,
    )
  }
  const period = { from, to }
  const show = (time: number) => words(dated ? printMoment(time, zone) : formatDuration(time))
  const covers = recorded === null ? [] : [say`its records run from ${show(recorded.from)} to ${show(recorded.to)}`]
  if (to - from > LONGEST_PERIOD) {
    return refusal(
      'S143',
      say`the period of ${table.file} is longer than 100 years`,
      ...covers,
      say`correct the time or its unit, or set ${'--from'} and ${'--to'}`,
    )
  }
  const logged = list.series.map(({ known }) => known.map(span => clipped(span, period)))
  const covered = unionOf(list.kind === 'states' ? logged.flat() : [period])
  if (covered.length === 0) {
    return refusal(
      'S143',
      say`${table.file} covers no time of the period`,
      ...covers,
      say`set ${'--from'} and ${'--to'}`,
    )
  }

  const months = monthsOf(period, list)
  const wholeMonths = { from: months[0].from, to: months[months.length - 1].to }
  const withinHours = hours.length === 0 ? [wholeMonths] : spansOfHours(hours, wholeMonths)
  const inPeriod = countedIn(list, starts, period, endsOpen)
  const maintenance = maintenanceOf(list, plannedSpansOf(list, starts), inPeriod)
  const clock = serviceClockOf(without(withinHours, maintenance.ofWhole))
  const known = unionOf(covered.map(clock))
  if (known.length === 0) {
    return refusal(
      'S143',
      say`${'--hours'} and ${'--planned'} leave no time of the period from ${show(from)} to ${show(to)}`,
      say`check them, or set ${'--from'} and ${'--to'}`,
    )
  }

  // From here on, spans are on the service clock.
  const knownOf = logged.map(spans => spans.map(clock))
  const counted = onClock(inPeriod, clock)
  const outages = unionOf(counted)
  const closed = counted.filter(({ incident }) => !incident.open)
  const repairs = Float64Array.from(closed.map(({ incident }) => incident.duration ?? 0)).sort()
  const serviceMonths = months.map(clock)
  const knownIn = coverOf(known, serviceMonths)
  const downIn = downtimeIn(counted, serviceMonths)
  const [hoursInPeriod] = coverOf(withinHours, [period])
  const begins = Float64Array.from(counted.map(({ from }) => from)).sort()
  const groups =
    list.kind === 'states'
      ? seriesIn(list, counted, knownOf)
      : groupsIn(list, counted, { period, withinHours, maintenance, clock })
  const downtime = downtimeOf(counted)
  const recordedMonths = months.map((month, i) => ({
    ...month,
    serviceTime: lengthOf([serviceMonths[i]]),
    known: knownIn[i],
    downtime: downIn[i],
    incidents: lowerBound(begins, serviceMonths[i].to) - lowerBound(begins, serviceMonths[i].from),
  }))
  const cell = (row: number, column: number | null) => (column === null ? '' : (table.rows[row][column] ?? '').trim())
  return {
    ...period,
    recorded,
    lastTime,
    endsOpen,
    afterLastTime: asked.to === null ? coverOf(known, [clock(clipped({ from: lastTime, to }, period))])[0] : 0,
    known: lengthOf(known),
    downtime,
    incidents: counted.length,
    outside: list.incidents.length - inPeriod.length,
    withinHours: hoursInPeriod,
    planned: hoursInPeriod - lengthOf([clock(period)]),
    excluded: { downtime: downtimeOf(inPeriod) - downtime, incidents: inPeriod.length - counted.length },
    open: counted.length - closed.length,
    openDowntime: counted.length === closed.length ? 0 : downtime - downtimeOf(closed),
    summed: sum(counted.map(weighted)),
    outages: outages.length,
    shortestOutage:
      outages.length === 0 ? null : outages.reduce((least, one) => Math.min(least, one.to - one.from), Infinity),
    repair:
      repairs.length === 0
        ? null
        : {
            mean: repairs.reduce((a, b) => a + b) / repairs.length,
            median: (repairs[(repairs.length - 1) >> 1] + repairs[repairs.length >> 1]) / 2,
            longest: repairs[repairs.length - 1],
          },
    months: recordedMonths,
    years: yearsIn(recordedMonths),
    trend: trendIn(recordedMonths),
    forecast: forecastYear(
      downtimeIn(counted, outages),
      lengthOf(known),
      (YEAR * lengthOf([clock(period)])) / (to - from),
    ),
    groups: groups.sort((a, b) => b.downtime - a.downtime || byText(a.name, b.name)),
    allDown: list.series.length < 2 ? null : allDownIn(counted, knownOf, known),
    largest: largestOf(counted).map(({ incident: { row, open, share = 1 }, start, from, to, series }) => ({
      start,
      downtime: Math.round(share * (to - from)),
      open,
      row: table.lines[row],
      title: cell(row, list.labels.title),
      group: list.series[series]?.name ?? cell(row, groupColumnOf(list)),
    })),
  }
}

/** Without a time of day, the incidents of a day follow each other from midnight, because nothing shows an overlap. */
function startsOf(rows: readonly Incident[], wholeDays: boolean): number[] {
  const taken = new Map<number, number>()
  return rows.map(({ start, duration }) => {
    const day = start as number
    if (!wholeDays) return day
    const before = taken.get(day) ?? 0
    taken.set(day, before + (duration ?? 0))
    return day + before
  })
}

/** From the first start to the last end. */
function extentOf(rows: readonly Incident[], starts: readonly number[], unfiltered?: TimeSpan): TimeSpan | null {
  const from = starts.reduce((least, start) => Math.min(least, start), unfiltered?.from ?? Infinity)
  const to = starts.reduce(
    (most, start, i) => Math.max(most, start + (rows[i].duration || 1)),
    (unfiltered?.to ?? 0) + 1,
  )
  return from === Infinity ? null : { from, to }
}

/** An export covers whole months, as far as anything shows. Without dates it begins at zero. */
const widened = ({ from, to }: TimeSpan, list: IncidentList): TimeSpan =>
  list.dated ? { from: monthAt(from, list).from, to: monthAt(to - 1, list).to } : { from: 0, to }

/** Whether an open incident of a log goes on, and does not pass into an unknown state. */
function isLasting({ known }: IncidentList['series'][number], { open, start }: Incident): boolean {
  const last = known[known.length - 1]
  return open && last.to === Infinity && (start as number) >= last.from
}

const hasLastingIncident = ({ kind, incidents, series }: IncidentList): boolean =>
  kind === 'incidents'
    ? incidents.some(({ open }) => open)
    : series.some(one => one.incidents.some(incident => isLasting(one, incident)))

/**
 * An open incident lasts to the end of the period, or in a log until its state is unknown.
 *
 * @param endsOpen whether an open incident that begins at the end of the period belongs to it
 */
function countedIn(list: IncidentList, starts: readonly number[], period: TimeSpan, endsOpen: boolean): Counted[] {
  const counted: Counted[] = []
  const add = (incident: Incident, start: number, series: number, lasts: boolean) => {
    const end = lasts ? Infinity : start + (incident.duration ?? 0)
    if ((start >= period.to && !(lasts && endsOpen)) || (end <= period.from && start < period.from)) return
    counted.push({ from: Math.max(start, period.from), to: Math.min(end, period.to), incident, start, series })
  }
  if (list.kind === 'incidents')
    for (const [i, incident] of list.incidents.entries()) add(incident, starts[i], -1, incident.open)
  for (const [i, series] of list.series.entries())
    for (const incident of series.incidents) add(incident, incident.start as number, i, isLasting(series, incident))
  return counted
}

/** `starts` has those of the planned rows after those of the incidents. */
function plannedSpansOf({ incidents, planned = [] }: IncidentList, starts: readonly number[]): IncidentSpan[] {
  return planned.map((incident, i) => {
    const from = starts[incidents.length + i]
    return { from, to: from + (incident.duration ?? 0), incident }
  })
}

/** The incidents that have service time. One without a length counts if it begins in the service time. */
function onClock(incidents: readonly Counted[], clock: ServiceClock): Counted[] {
  const meetsServiceTime = ({ from, to }: TimeSpan): boolean =>
    lengthOf([clock({ from, to: Math.max(to, from + 1) })]) > 0
  return incidents.filter(meetsServiceTime).map(incident => ({ ...incident, ...clock(incident) }))
}

const groupColumnOf = ({ labels }: IncidentList): number | null => labels.group ?? labels.severity

interface CountedTime {
  readonly period: TimeSpan
  readonly withinHours: readonly TimeSpan[]
  readonly maintenance: Maintenance
  readonly clock: ServiceClock
}

function groupsIn(
  list: IncidentList,
  counted: readonly Counted[],
  { period, withinHours, maintenance, clock }: CountedTime,
): RecordedGroup[] {
  const column = groupColumnOf(list)
  if (column === null) return []
  const nameIn = ({ incident }: Counted): string => (list.table.rows[incident.row][column] ?? '').trim()
  // People spell one cause in several ways. Its first spelling names it.
  const groups = Map.groupBy(counted, one => nameIn(one).normalize().toLowerCase().replace(/\s+/g, ' '))
  // The clock runs on through the maintenance of one part while another is down.
  const unexcused = (one: Counted): Counted[] =>
    maintenance.column === null
      ? [one]
      : without([one], unionOf(maintenance.excusing(one.incident.row).map(clock))).map(span => ({ ...one, ...span }))
  const knownFor = ({ incident }: Counted): number =>
    column === maintenance.column
      ? coverOf(without(withinHours, maintenance.excusing(incident.row)), [period])[0]
      : lengthOf([clock(period)])
  return measureGroups(
    [...groups.values()].map(own => ({
      name: nameIn(own[0]),
      own: own.flatMap(unexcused),
      known: knownFor(own[0]),
      incidents: own.length,
    })),
  )
}

interface Group extends Pick<RecordedGroup, 'name' | 'known' | 'incidents'> {
  readonly own: readonly Counted[]
}

function measureGroups(groups: readonly Group[]): RecordedGroup[] {
  const all = groups.flatMap(({ own }) => own)
  const unionsAt = (share: number): TimeSpan[][] => groups.map(({ own }) => unionOf(atLeast(share, own)))
  const apportioned = bySharesOf(all, share => sharedLengths(unionsAt(share)))
  const downtimes = bySharesOf(all, share => unionsAt(share).map(lengthOf))
  return groups.map(({ name, own, known, incidents }, i) => ({
    name,
    known,
    incidents,
    outages: unionOf(own).length,
    downtime: downtimes[i],
    apportioned: apportioned[i],
  }))
}

function seriesIn(
  { series }: IncidentList,
  counted: readonly Counted[],
  knownOf: readonly TimeSpan[][],
): RecordedGroup[] {
  const outages = Map.groupBy(counted, one => one.series)
  const all = series.map(({ name }, i) => ({
    name,
    own: outages.get(i) ?? [],
    known: lengthOf(knownOf[i]),
    incidents: outages.get(i)?.length ?? 0,
  }))
  return measureGroups(all.filter(({ known }) => known > 0))
}

/** The time in which the state of some series is known, and none is up. */
function allDownIn(counted: readonly Counted[], knownOf: readonly TimeSpan[][], known: readonly TimeSpan[]): number {
  const outages = Map.groupBy(counted, one => one.series)
  const up = unionOf(knownOf.flatMap((own, i) => without(own, outages.get(i) ?? [])))
  return lengthOf(known) - lengthOf(up)
}

/** The longest few, without sorting all. */
function largestOf(counted: readonly Counted[]): Counted[] {
  const lengths = Float64Array.from(counted.map(weighted)).sort()
  const least = lengths[Math.max(0, lengths.length - LARGEST)]
  return counted
    .filter(one => weighted(one) >= least)
    .sort((a, b) => weighted(b) - weighted(a) || a.start - b.start)
    .slice(0, LARGEST)
}
