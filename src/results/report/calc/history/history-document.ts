import { printMoment, UTC } from '../../../../base/incidents/index.js'
import type { RecordedDowntime } from '../../../index.js'
import type { Answer } from '../answer.js'
import { availabilityFields, besideLimit } from '../numbers.js'
import {
  allSeriesOf,
  budgetLeft,
  cycleOf,
  groupColumnOf,
  type HistoryFacts,
  hasServiceTime,
  mayBePartial,
  unavailabilityOf,
  unusedIn,
  verdictOn,
  yamlOf,
} from './figures.js'
import { forecastIn } from './forecast.js'

/** Durations are microseconds. Times are ISO 8601 in UTC, or microseconds since the start if the file has no dates. */
export function historyDocument(facts: HistoryFacts, notes: readonly string[]): Answer['document'] {
  const { list, history, allowed } = facts
  const { known, downtime, incidents, open, outages, repair, allDown } = history
  const time = (at: number) => (list.dated ? `${`${printMoment(at, UTC).replace(' ', 'T')}:00`.slice(0, 19)}Z` : at)
  const figures = (part: RecordedDowntime) => ({
    availability: 1 - unavailabilityOf(part),
    known: part.known,
    downtime: part.downtime,
    incidents: part.incidents,
  })
  const fields = availabilityFields(unavailabilityOf(history))
  const cycle = cycleOf(history)
  const forecast = forecastIn(facts)
  return {
    form: 'history',
    ...fields,
    ...(allowed !== null && {
      text: besideLimit(fields.text, fields.unavailability, allowed, budgetLeft(history, allowed) < 0),
    }),
    from: time(history.from),
    to: time(history.to),
    known,
    downtime,
    ...(hasServiceTime(facts) && {
      serviceTime: {
        hours: facts.hours.map(({ hours }) => hours.text),
        withinHours: history.withinHours,
        planned: history.planned,
        plannedRows: list.planned?.length ?? 0,
        excludedDowntime: history.excluded.downtime,
        excludedIncidents: history.excluded.incidents,
      },
    }),
    downtimeWithOverlaps: history.summed,
    incidents,
    open,
    openDowntime: history.openDowntime,
    outages,
    shortestOutage: history.shortestOutage,
    mttr: repair?.mean ?? null,
    medianRepair: repair?.median ?? null,
    longestRepair: repair?.longest ?? null,
    meanUp: cycle?.meanUp ?? null,
    meanOutage: cycle?.meanOutage ?? null,
    meanOfSeries: allDown === null ? null : 1 - unavailabilityOf(allSeriesOf(history)),
    anySeriesUp: allDown === null ? null : 1 - allDown / known,
    budget:
      allowed === null
        ? null
        : {
            target: 1 - allowed,
            allowed: Math.round(allowed * known),
            left: budgetLeft(history, allowed),
            verdict: verdictOn(history, allowed),
          },
    forecast: forecast && {
      median: Math.round(forecast.median),
      low: Math.round(forecast.low),
      high: Math.round(forecast.high),
      meeting: facts.meeting,
    },
    trend: history.trend,
    years: history.years.map(year => ({ first: year.first, last: year.last, ...figures(year), partial: year.partial })),
    months: history.months.map(month => ({
      month: month.name,
      ...figures(month),
      budgetLeft: allowed === null ? null : budgetLeft(month, allowed),
      partial: month.known < month.serviceTime,
      mayBePartial: mayBePartial(month, facts),
    })),
    groupedBy: list.kind === 'states' ? 'series' : groupColumnOf(list),
    groups: history.groups.map(group => ({
      name: group.name,
      ...figures(group),
      outages: group.outages,
      apportioned: group.apportioned,
    })),
    largest: history.largest.map(incident => ({ ...incident, start: time(incident.start) })),
    reading: {
      format: list.format,
      rows: list.table.rows.length,
      columns: list.uses,
      unused: unusedIn(list),
      zone: list.dated ? list.zone.name : null,
    },
    notes,
    yaml:
      yamlOf(facts)
        .map(line => `${line}\n`)
        .join('') || null,
  }
}
