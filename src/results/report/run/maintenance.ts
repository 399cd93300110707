/** A report tells of a service with or without maintenance, as its most urgent target does, and adds the other figure. */

import { type Estimate, type RunResult, type ServiceResult, UNPLANNED_FIELDS } from '../../index.js'
import type { Fact } from '../document/blocks.js'
import { availabilityInterval, duration } from '../format/numbers.js'
import { countedPeriod } from '../format/service-hours.js'
import { byUrgency } from './brief.js'

/** `whole` is present if its other figures leave out maintenance. */
type ShownService = ServiceResult & { readonly whole?: Pick<ServiceResult, 'unavailability' | 'downtime'> }

interface Marked {
  readonly subject: string
  readonly unplanned?: true
}

/** Whether the first of these targets that is about a service leaves out maintenance. */
export const isUnplannedFirst = (targets: readonly Marked[], id: string): boolean =>
  targets.find(({ subject }) => subject === id)?.unplanned === true

/** The targets that are about the figures which a report shows. */
export const shownTargets = <T extends Marked>(
  targets: readonly T[],
  services: readonly { readonly id: string }[],
): T[] =>
  targets.filter(({ subject, unplanned = false }) => {
    const service = services.find(({ id }) => id === subject)
    return service === undefined || !('unplanned' in service) || unplanned === 'whole' in service
  })

export function withLeadingFigures(result: RunResult): RunResult {
  const targets = byUrgency(result.expectations)
  const services = result.services.map((service): ShownService => {
    const { id, unplanned, unavailability, downtime } = service
    if (unplanned === undefined || 'whole' in service || !isUnplannedFirst(targets, id)) return service
    const shown = { ...service, whole: { unavailability, downtime } }
    for (const field of UNPLANNED_FIELDS) delete shown[field]
    return { ...shown, ...unplanned }
  })
  return { ...result, services }
}

/** ` without maintenance` if the figures of a service leave it out. */
export const qualifierOf = (service: object): string => ('whole' in service ? ' without maintenance' : '')

/** The availability of a service that cannot fail. A preset may leave out faults, so it speaks of the model alone. */
export const neverDownText = (service: object): string =>
  `100%: ${qualifierOf(service) === '' ? 'nothing that is modelled' : 'in the model, only maintenance'} can take it down`

/** The figure that the others of a service are not about; none if nothing is planned. */
export function maintenanceFacts(
  service: ShownService,
  period: { readonly text: string; readonly length: number },
): Fact[] {
  const { unplanned, whole = service, measured } = service
  if (unplanned === undefined || whole.downtime === 0) return []
  const planned = ((whole.downtime - unplanned.downtime) / measured) * countedPeriod(service, period).length
  if (planned <= 0) return [{ label: 'maintenance', value: 'never takes it down by itself' }]
  const textOf = (u: Estimate): string => (u.value > 0 ? availabilityInterval(u) : 'no outage')
  const other =
    service.whole === undefined
      ? `without it ${textOf(unplanned.unavailability)}`
      : `not counted above; with it ${textOf(whole.unavailability)}`
  return [{ label: 'maintenance', value: `${duration(planned)} ${period.text}; ${other}` }]
}
