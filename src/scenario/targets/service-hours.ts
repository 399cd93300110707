/** What the SLO of a service with `hours` counts. Without the key, each of these is the whole of its time. */
import { afterOpenTime, monthLength, openShare, openTimeUntil, yearLength } from '../../base/units/index.js'
import { isAbout, type MetricName, type Note, type ServiceHoursCounted, traitsOf } from '../../results/index.js'
import type { Measure, Scenario, Service } from '../scenario.js'

/** The share of all time that counts. */
export const countedShare = (service: Pick<Service, 'hours'> | undefined): number =>
  service?.hours === undefined ? 1 : openShare(service.hours)

/** The time that counts from the start of measuring until `time`. */
export const countedUntil = ({ hours }: Pick<Service, 'hours'>, time: number): number =>
  hours === undefined ? time : openTimeUntil(hours, time)

/** The moment within the hours at which so much time has counted. */
export const realTimeAt = ({ hours }: Pick<Service, 'hours'>, counted: number): number =>
  hours === undefined ? counted : afterOpenTime(hours, 0, counted)

/** The real end of an outage that begins at the real time `start`, and of which `length` counts. */
export const realEnd = (service: Pick<Service, 'hours'>, start: number, length: number): number =>
  realTimeAt(service, countedUntil(service, start) + length - 1) + 1

export const countedYear = ({ calendar, services }: Pick<Scenario, 'calendar' | 'services'>, s: number): number =>
  yearLength(calendar) * countedShare(services[s])

export const countedMonth = ({ calendar, services }: Pick<Scenario, 'calendar' | 'services'>, s: number): number =>
  monthLength(calendar) * countedShare(services[s])

/** The metrics that count only the hours of their service. */
// biome-ignore format: a name on each line would fill the page
const METRICS_OF_HOURS: readonly string[] = [
  'availability', 'nines', 'downtime', 'degraded', 'outages', 'longest-outage', 'mean-outage', 'mean-up',
  'outage-length', 'months-broken', 'years-broken',
] satisfies MetricName[]

/** Whether a measure of this service would count all hours. Only those about requests may, and a note says so. */
export function isRefusedByHours({ metric, ofWorkload }: Measure, service: Service | undefined): boolean {
  if (service?.hours === undefined || ofWorkload || METRICS_OF_HOURS.includes(metric)) return false
  return traitsOf(metric).subjects?.includes('service') === true && !isAbout(metric, 'stale-reads', 'balance')
}

/** The index of the service whose hours a measure counts; -1 if it counts all time. */
export function serviceWithHours({ services }: Pick<Scenario, 'services'>, measure: Measure): number {
  if (measure.ofWorkload || !METRICS_OF_HOURS.includes(measure.metric)) return -1
  return services.findIndex(({ id, hours }) => id === measure.subject && hours !== undefined)
}

/** The part of a year that a measure counts. */
export const yearCountedBy = (scenario: Pick<Scenario, 'calendar' | 'services'>, measure: Measure): number =>
  countedYear(scenario, serviceWithHours(scenario, measure))

/** The field of a result that names the hours of a service. */
export function hoursField({ services, horizon }: Scenario, s: number): { readonly hours?: ServiceHoursCounted } {
  const hours = services[s]?.hours
  if (hours === undefined) return {}
  return { hours: { text: hours.text, share: openShare(hours), inTrial: openTimeUntil(hours, horizon) } }
}

/** Says that the requests to services with `hours` count at all hours. */
export function notesOnHours({ services, workloads, expectations }: Scenario): Note[] {
  const isAsked = ({ id }: Service, s: number): boolean =>
    workloads.some(({ service }) => service === s) ||
    expectations.some(({ subject, metric }) => subject === id && !METRICS_OF_HOURS.includes(metric))
  const ids = services.flatMap((service, s) => (service.hours !== undefined && isAsked(service, s) ? [service.id] : []))
  if (ids.length === 0) return []
  const message = `targets on requests count all hours, also those outside the hours of ${ids.join(', ')}`
  return [{ code: 'R534', severity: 'note', message, services: ids }]
}
