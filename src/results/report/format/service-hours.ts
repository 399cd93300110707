/** How reports name the hours of a service, and state its figures for a month or a year of them. */
import { type Calendar, yearLength } from '../../../base/units/index.js'
import type { ServiceHoursCounted } from '../../index.js'

export interface WithHours {
  readonly id: string
  readonly hours?: ServiceHoursCounted | undefined
}

interface PeriodLengths {
  readonly length: number
  readonly isTrial?: boolean
  readonly year?: number
}

/** The time of a period that a service counts. */
export function countedPeriod<P extends PeriodLengths>({ hours }: Pick<WithHours, 'hours'>, period: P): P {
  if (hours === undefined) return period
  const length = period.isTrial ? hours.inTrial : period.length * hours.share
  return { ...period, length, ...(period.year !== undefined && { year: period.year * hours.share }) }
}

export const shareCounted = ({ hours }: Pick<WithHours, 'hours'>): number => hours?.share ?? 1

/** `lab counts only Mon-Fri 07:00-19:00`. Services with the same hours share a line. */
export function hoursLines(services: readonly WithHours[]): string[] {
  return [...new Set(services.flatMap(({ hours }) => hours?.text ?? []))].map(text => {
    const ids = services.filter(({ hours }) => hours?.text === text).map(({ id }) => id)
    return `${ids.join(', ')} ${ids.length === 1 ? 'counts' : 'count'} only ${text}`
  })
}

/** ` during Mon-Fri 07:00-19:00`, for the figure of a target; empty if its subject counts all hours. */
export function duringText(subject: object | undefined): string {
  const { hours } = (subject ?? {}) as Partial<WithHours>
  return hours === undefined ? '' : ` during ${hours.text}`
}

/** The time of a year that the service with this id counts. */
export function countedYearIn(
  { scenario, services }: { readonly scenario: { readonly calendar: string }; readonly services: readonly WithHours[] },
  id: string,
): number {
  return yearLength(scenario.calendar as Calendar) * shareCounted(services.find(one => one.id === id) ?? {})
}
