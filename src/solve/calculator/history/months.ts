import { type IncidentList, type TimeSpan, utcOf } from '../../../base/incidents/index.js'
import { addMonths, DAY, dateOfDay, dayNumber, printDate } from '../../../base/units/index.js'

export interface Month extends TimeSpan {
  /** `2025-01`, or `days 31-60` without dates. */
  readonly name: string
}

const PLAIN_MONTH = 30 * DAY

/** The calendar month of a time in the zone of a list. Without dates, months have 30 days. */
export function monthAt(time: number, { dated, zone }: Pick<IncidentList, 'dated' | 'zone'>): Month {
  if (!dated) {
    const index = Math.floor(time / PLAIN_MONTH)
    return {
      name: `days ${30 * index + 1}-${30 * index + 30}`,
      from: index * PLAIN_MONTH,
      to: (index + 1) * PLAIN_MONTH,
    }
  }
  const own = { ...dateOfDay(Math.floor((time + zone.offsetAt(time)) / DAY)), day: 1 }
  const startOf = (months: number) => utcOf(zone, dayNumber(addMonths(own, months)) * DAY)
  // Where clocks go back at midnight, the last hour of a month comes again after the next has begun.
  const ahead = time < startOf(1) ? 0 : 1
  return { name: printDate(addMonths(own, ahead)).slice(0, -3), from: startOf(ahead), to: startOf(ahead + 1) }
}

/** The whole months that a period touches. */
export function monthsOf(period: TimeSpan, list: IncidentList): Month[] {
  const months = [monthAt(period.from, list)]
  while (months[months.length - 1].to < period.to) months.push(monthAt(months[months.length - 1].to, list))
  return months
}
