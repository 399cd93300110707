/**
 * Unnoticed damage changes nothing for a service. So the fault begins when it is noticed, and only the
 * restore looks back to the damage.
 */
import { say } from '../../base/diagnostics/index.js'
import { constant, type Distribution, mean, shifted } from '../../base/distributions/index.js'
import { formatRounded, type Hours, hoursFrom } from '../../base/units/index.js'
import { occurrencesOf } from '../faults/calendar.js'
import type { Fault } from '../scenario.js'
import { type Reading, report } from '../shape/reading.js'
import type { Located } from '../shape/shape.js'
import type { TrialCalendar } from './calendar.js'

/** @param when the times of the damage */
export function whenNoticed(
  when: Fault['when'],
  { value: noticed, place }: Located<Distribution>,
  { horizon }: TrialCalendar,
  reading: Reading,
): Pick<Fault, 'when' | 'noticed'> {
  if (!(mean(noticed) < horizon)) {
    report(reading, 'S172', place, say`this is longer than the horizon of ${formatRounded(horizon)}`, {
      help: [say`no trial would notice the damage: write a longer ${'horizon'}`],
    })
    return { when }
  }
  if (noticed.kind === 'constant') return { when: delayed(when, noticed.value, horizon), noticed }
  if (when.kind === 'at' || when.law.kind !== 'exponential' || when.hours !== undefined) {
    report(reading, 'S172', place, say`a distribution for ${'noticed'} needs damage at random times`, {
      help: [say`write a fixed time, or give the fault a plain ${'mtbf'} without ${'hours'}`],
    })
  }
  return { when, noticed }
}

function delayed(when: Fault['when'], by: number, horizon: number): Fault['when'] {
  const later = (times: readonly number[]): number[] => times.map(time => time + by)
  const laterHours = (hours: Hours | undefined): { hours?: Hours } => (hours ? { hours: hoursFrom(hours, -by) } : {})
  if (when.kind === 'law') return { ...when, law: delayedDistribution(when.law, by), ...laterHours(when.hours) }
  if (when.recurs === undefined) return { ...when, times: later(when.times) }
  const recurs = { ...when.recurs, first: later(when.recurs.first), ...laterHours(when.recurs.hours) }
  return { ...when, times: occurrencesOf(recurs, horizon), recurs }
}

/** A Poisson process whose points are delayed, also by independent random times, is a Poisson process of the same rate. */
function delayedDistribution(distribution: Distribution, by: number): Distribution {
  if (distribution.kind === 'exponential') return distribution
  return distribution.kind === 'constant' ? constant(distribution.value + by) : shifted(distribution, by)
}
