import { type IncidentList, printMoment, type TimeZone } from '../../../../base/incidents/index.js'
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
import type { IncidentHistory, RecordedDowntime, RecordedMonth } from '../../../index.js'
import { counted } from '../../format/numbers.js'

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

/** `3 incidents, 1h 12m of downtime and 99.9444%`; null without an incident. */
export function historySummary({ list, history }: HistoryFacts): string | null {
  if (list.incidents.length === 0) return null
  const availability = percentOf(unavailabilityOf(history))
  return `${counted(history.incidents, 'incident')}, ${formatRounded(history.downtime)} of downtime and ${availability}`
}

export const minutesOf = (us: number): string => String(Number((us / MINUTE).toFixed(2)))

/** `2h 59m (178.61 min)` */
export const withMinutes = (us: number): string =>
  us < HOUR ? formatRounded(us) : `${formatRounded(us)} (${minutesOf(us)} min)`

export function momentText(time: number, { dated, zone }: IncidentList): string {
  return dated ? printMoment(time, zone) : formatDuration(time)
}

/** The error budget that is left; negative if it is overspent. */
export const budgetLeft = ({ known, downtime }: RecordedDowntime, allowed: number): number =>
  Math.round(known * allowed) - downtime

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
  { list, history: { recorded, months }, asked }: HistoryFacts,
): boolean {
  if (list.kind === 'states' || !list.dated || recorded === null) return false
  const isFirst = !asked.from && month === months[0] && recorded.from - month.from >= DAY
  return isFirst || (!asked.to && month === months[months.length - 1] && month.to - recorded.to >= DAY)
}

/** `1 of 3 months over the budget` */
export function monthsOverBudget({ months }: IncidentHistory, allowed: number): string {
  const measured = months.filter(({ known }) => known > 0)
  const missed = measured.filter(month => budgetLeft(month, allowed) < 0)
  return `${missed.length} of ${counted(measured.length, 'month')} over the budget`
}

export const meanOfSeries = ({ groups }: IncidentHistory): number =>
  groups.reduce((sum, group) => sum + unavailabilityOf(group), 0) / groups.length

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

/** The keys of nodes that fail as recorded: one for each series of a log, otherwise one for the whole. */
export function yamlOf({ list, history }: HistoryFacts): string[] {
  const isFleet = list.kind === 'states' && history.groups.length > 1
  const known = isFleet ? history.groups.reduce((sum, group) => sum + group.known, 0) : history.known
  const [downtime, outages] = isFleet ? [history.summed, history.incidents] : [history.downtime, history.outages]
  if (downtime === 0 || downtime === known) return []
  const [mtbf, mttr] = [known - downtime, downtime].map(time => pasted(time / outages))
  const count = isFleet ? [`count: ${history.groups.length}`] : []
  const merged = !isFleet && outages < history.incidents ? '  # the mean outage, with overlapping incidents merged' : ''
  return [...count, `mtbf: ${mtbf}`, `mttr: ${mttr}${merged}`]
}
