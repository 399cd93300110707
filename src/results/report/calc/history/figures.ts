import { type IncidentList, printMoment, type TimeZone } from '../../../../base/incidents/index.js'
import { sum } from '../../../../base/numerics/index.js'
import {
  DAY,
  formatAvailability,
  formatDuration,
  formatRounded,
  HOUR,
  type Hours,
  MINUTE,
  printDuration,
  SECOND,
  WEEK,
} from '../../../../base/units/index.js'
import type { IncidentHistory, RecordedDowntime, RecordedMonth, Verdict } from '../../../index.js'
import { counted } from '../../format/numbers.js'
import { decimalsFor } from '../../format/percent-text.js'
import { besideLimit } from '../numbers.js'

export interface HistoryFacts {
  readonly list: IncidentList
  readonly history: IncidentHistory
  /** The unavailability that the target allows; null without a target. */
  readonly allowed: number | null
  /** The chance that the next 365 days meet the target; null without a target or a forecast. */
  readonly meeting: number | null
  /** Which ends of the period the user gave. */
  readonly asked: { readonly from: boolean; readonly to: boolean }
  /** The service hours; empty if all hours count. */
  readonly hours: readonly { readonly hours: Hours; readonly zone: TimeZone }[]
  /** Whether the user named rows as planned, even if the file has none. */
  readonly hasPlanned: boolean
}

export const hasServiceTime = ({ hours, hasPlanned }: HistoryFacts): boolean => hours.length > 0 || hasPlanned

export const unavailabilityOf = ({ downtime, known }: Pick<RecordedDowntime, 'downtime' | 'known'>): number =>
  downtime / known

/** Four decimals show seconds of a month. */
export const percentOf = (unavailability: number): string => formatAvailability(unavailability, 4)

/** The availability of a part of the record, with the decimals that keep it on its side of the target. */
export function percentBeside(part: RecordedDowntime, allowed: number | null): string {
  const text = percentOf(unavailabilityOf(part))
  return allowed === null ? text : besideLimit(text, unavailabilityOf(part), allowed, budgetLeft(part, allowed) < 0)
}

/** `3 incidents, 1h 12m of downtime and 99.9444%`; null without an incident. */
export function historySummary({ list, history }: HistoryFacts): string | null {
  if (list.incidents.length === 0) return null
  const availability = percentOf(unavailabilityOf(history))
  return `${counted(history.incidents, 'incident')}, ${formatRounded(history.downtime)} of downtime and ${availability}`
}

/** Two decimals, or one digit of a shorter time, so that an overspent budget keeps its sign. */
export function minutesOf(us: number): string {
  const minutes = us / MINUTE
  return minutes === 0 ? '0' : minutes.toFixed(Math.max(2, decimalsFor(Math.abs(minutes), 1))).replace(/\.?0+$/, '')
}

/** `2h 59m (178.61 min)` */
export const withMinutes = (us: number): string =>
  us < HOUR ? formatRounded(us) : `${formatRounded(us)} (${minutesOf(us)} min)`

export function momentText(time: number, { dated, zone }: IncidentList): string {
  return dated ? printMoment(time, zone) : formatDuration(time)
}

/** The error budget that is left; negative if it is overspent. */
export const budgetLeft = (
  { known, downtime }: Pick<RecordedDowntime, 'downtime' | 'known'>,
  allowed: number,
): number => Math.round(known * allowed) - downtime

/** The column by which incidents are grouped; null for a log, or if there is none. */
export function groupColumnOf({ kind, labels, table }: IncidentList): string | null {
  const column = labels.group ?? labels.severity
  return kind === 'states' || column === null ? null : table.header[column]
}

/** The columns that neither the figures nor the tables use. */
export function unusedIn(list: IncidentList): string[] {
  const shown = [groupColumnOf(list), list.table.header[list.labels.title ?? -1]]
  return list.unused.filter(name => !shown.includes(name))
}

/** A list of incidents does not say when its export begins and ends. Without the period, its outer months may lack some. */
export function mayBePartial(
  month: RecordedMonth,
  { list, history: { recorded, months, endsOpen }, asked }: HistoryFacts,
): boolean {
  if (list.kind === 'states' || !list.dated || recorded === null) return false
  const isFirst = !asked.from && month === months[0] && recorded.from - month.from >= DAY
  const isAssumed = !asked.to && !endsOpen
  return isFirst || (isAssumed && month === months[months.length - 1] && month.to - recorded.to >= DAY)
}

/** `1 of 3 months over the budget` */
export function monthsOverBudget({ months }: IncidentHistory, allowed: number): string {
  const measured = months.filter(({ known }) => known > 0)
  const missed = measured.filter(month => budgetLeft(month, allowed) < 0)
  return `${missed.length} of ${counted(measured.length, 'month')} over the budget`
}

/** All series of a log together. Each counts with the time in which it is known, so a pod of a minute has little weight. */
export const allSeriesOf = ({ groups, summed, incidents }: IncidentHistory): RecordedDowntime => ({
  known: sum(groups.map(({ known }) => known)),
  downtime: summed,
  incidents,
})

/** Mean up time and mean outage, which together give the availability; null without outages. */
export function cycleOf({
  known,
  downtime,
  outages,
}: IncidentHistory): { readonly meanUp: number; readonly meanOutage: number } | null {
  return outages === 0 ? null : { meanUp: (known - downtime) / outages, meanOutage: downtime / outages }
}

/** A duration for a scenario, to about a thousandth, in days and not in weeks. */
function pasted(us: number): string {
  const unit = [HOUR, MINUTE, SECOND, 1000].find(length => us >= 500 * length) ?? 1
  const rounded = Math.max(1, Math.round(us / unit) * unit)
  if (rounded < WEEK) return printDuration(rounded)
  return `${Math.floor(rounded / DAY)}d${rounded % DAY === 0 ? '' : printDuration(rounded % DAY)}`
}

/**
 * The keys of nodes that fail as recorded. A log has as many nodes as it has series at a time, on average, because pods
 * and hosts replace each other. A list has one node for the whole.
 */
export function yamlOf({ list, history }: HistoryFacts): string[] {
  const isFleet = list.kind === 'states' && history.groups.length > 1
  const { known, downtime } = isFleet ? allSeriesOf(history) : history
  const outages = isFleet ? history.incidents : history.outages
  if (downtime === 0 || downtime === known) return []
  const [mtbf, mttr] = [known - downtime, downtime].map(time => pasted(time / outages))
  const count = isFleet ? [`count: ${Math.round(known / history.known)}`] : []
  const merged = !isFleet && history.summed > downtime ? '  # the mean outage, with overlapping incidents merged' : ''
  return [...count, `mtbf: ${mtbf}`, `mttr: ${mttr}${merged}`]
}

export const timeWithoutData = ({ withinHours, planned, known }: IncidentHistory): number =>
  withinHours - planned - known

/** Whether the budget holds only with time after the last one in the file, which may not have passed. */
export const needsLaterTime = ({ known, downtime, afterLastTime }: IncidentHistory, allowed: number): boolean =>
  budgetLeft({ known, downtime }, allowed) >= 0 && budgetLeft({ known: known - afterLastTime, downtime }, allowed) < 0

/** A target passes only if it also holds with the time without data as downtime: an outage may have stopped the checks. */
export function verdictOn(history: IncidentHistory, allowed: number): Verdict {
  if (budgetLeft(history, allowed) < 0) return 'fail'
  const gaps = timeWithoutData(history)
  const atWorst = { known: history.known + gaps, downtime: history.downtime + gaps }
  return history.endsOpen || needsLaterTime(history, allowed) || budgetLeft(atWorst, allowed) < 0 ? 'unknown' : 'pass'
}

/** The verdict in words. */
export function targetOutcome(history: IncidentHistory, allowed: number): string {
  if (budgetLeft(history, allowed) < 0) return 'missed'
  if (history.endsOpen || needsLaterTime(history, allowed)) return 'inconclusive without --to'
  return timeWithoutData(history) > 0 ? 'met in the time with data' : 'met'
}
