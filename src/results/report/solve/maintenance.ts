/** As in a run, the most urgent target of a service decides whether its figures count maintenance. */
import type { SolvedService, SolveResult } from '../../index.js'
import type { Fact } from '../document/blocks.js'
import { duration } from '../format/numbers.js'
import { byUrgency } from '../run/brief.js'
import { isUnplannedFirst } from '../run/maintenance.js'
import { type Period, shortAvailability } from './facts.js'

/** `whole` is present if its other figures leave out maintenance. */
type ShownService = SolvedService & { readonly whole?: SolvedService }

export function withLeadingSolutions(result: SolveResult): SolveResult {
  const targets = byUrgency(result.expectations).filter(({ verdict }) => verdict !== 'not-solved')
  const services = result.services.map((service): ShownService => {
    const { id, unplanned, total, outages } = service
    if (unplanned === undefined || 'whole' in service || !isUnplannedFirst(targets, id)) return service
    const {
      advice: _,
      changesTruncated: __,
      monthsBroken: _months,
      firstOutage: _first,
      wideBounds: _bounds,
      ...rest
    } = service
    return { ...rest, ...unplanned, outages: unplanned.total === total ? outages : null, whole: service }
  })
  return { ...result, services }
}

/** The figure that the others of a service are not about; none if nothing is planned. */
export function solvedMaintenanceFacts(service: ShownService, period: Period): Fact[] {
  const { unplanned, whole = service } = service
  if (unplanned === undefined || whole.total === unplanned.total) return []
  const planned = (whole.total - unplanned.total) / (1 - unplanned.total)
  const other =
    service.whole === undefined
      ? `without it ${shortAvailability({ ...service, wideBounds: undefined, ...unplanned })}`
      : `not counted above; with it ${shortAvailability(whole)}`
  return [{ label: 'maintenance', value: `${duration(planned * period.length)} ${period.text}; ${other}` }]
}
