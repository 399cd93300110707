import { nines } from '../../base/units/index.js'
import { countedYear, type Measure } from '../../scenario/index.js'
import { type BoundedEstimate, partBounds, serviceBounds } from './bounds.js'
import { overPageDelays } from './failover/page-delays.js'
import type { Model } from './model.js'

const MOST_NINES = 99

/** The number of nines without any downtime is infinite; 99 is used instead, as in a simulation. */
export const inNines = (u: number): number => Math.min(MOST_NINES, nines(u))

/** The bounds of a metric that is the unavailability in some unit; null for any other. */
export function shareOfTimeFor(model: Model, { metric, subject }: Measure): BoundedEstimate | null {
  if (metric !== 'availability' && metric !== 'nines' && metric !== 'downtime') return null
  const s = model.scenario.services.findIndex(({ id }) => id === subject)
  const ofPart = (one: Model): BoundedEstimate => partBounds(one, subject)
  const u = s < 0 ? overPageDelays(model, ofPart(model), ofPart) : serviceBounds(model, s)
  if (metric === 'availability') return u
  if (metric === 'nines')
    return { ...u, observed: inNines(u.observed), low: u.high === null ? 0 : inNines(u.high), high: inNines(u.low) }
  const year = countedYear(model.scenario, s) * (1 - (s < 0 ? 0 : model.excluded(s).value))
  return { ...u, observed: u.observed * year, low: u.low * year, high: u.high === null ? null : u.high * year }
}
