/** What trials may lack of faults that follow the calendar. */
import { constant, type Distribution, exponential, mean } from '../../../base/distributions/index.js'
import { type Hours, openShare, openTimeUntil } from '../../../base/units/index.js'
import { type Fault, rateOf, type Scenario, type Timetable } from '../../../scenario/index.js'
import { asRenewal, type CalendarFault } from '../calendar/calendar-faults.js'
import { concentrationOf } from '../calendar/calendar-states.js'

/** A trial that lacks a smaller share of the occurrences has them all. */
const SAME = 1e-3

/** The life of a fault that supplies the occurrences which a trial lacks of the long run. Null if it lacks none. */
function lifeFor(lacking: number, rate: number, duration: Distribution): Distribution | null {
  return lacking > SAME * rate ? constant(Math.max(1, 1 / lacking - mean(duration))) : null
}

/** The same for recurring times. One that the horizon cuts off counts in part. */
export function lifeBeyondTrials(
  { times, recurs }: Timetable,
  duration: Distribution,
  horizon: number,
): Distribution | null {
  if (recurs === undefined) return null
  const length = mean(duration)
  const seen = times.reduce((sum, time) => sum + (time + length <= horizon ? 1 : (horizon - time) / length), 0)
  return lifeFor(rateOf(recurs) - seen / horizon, rateOf(recurs), duration)
}

/**
 * For each recurring fault of which trials lack occurrences, another with just those. They come at random, because equal
 * periods do not make two windows meet. `lateCoincidencesOf` has the windows that do.
 */
export function faultsBeyondTrials({ faults, horizon }: Scenario): Fault[] {
  return faults.flatMap(fault => {
    const distribution = fault.when.kind === 'at' ? lifeBeyondTrials(fault.when, fault.duration, horizon) : null
    return distribution === null
      ? []
      : [
          {
            ...fault,
            id: fault.id + BEYOND_TRIALS,
            when: { kind: 'law', law: exponential(mean(distribution)) } as const,
          },
        ]
  })
}

/** Each component needs an id of its own, but readers know the lacking occurrences by the name of their fault. */
const BEYOND_TRIALS = ' (lacking)'
export const asWritten = (label: string): string => label.replaceAll(BEYOND_TRIALS, '')

/** A trial may have fewer of the hours than the long run has. This is the share that it has, at most 1. */
export function shareOfHoursIn(horizon: number, hours: Hours | undefined): number {
  const share = hours === undefined ? 1 : openTimeUntil(hours, horizon) / horizon / openShare(hours)
  return share > 1 - SAME ? 1 : share
}

/** Faults that wait for their hours get the rate that follows from that. Without a formula they keep a higher one. */
export function withWaits(scenario: Scenario): Scenario {
  const faults = scenario.faults.map((fault): CalendarFault => {
    const { when } = fault
    if (when.kind !== 'law' || when.hours === undefined) return fault
    const renewal = asRenewal(fault, scenario)
    if (renewal.when.kind !== 'law') return { ...fault, starts: { hours: when.hours } }
    return { ...renewal, when: { ...renewal.when, hours: when.hours } }
  })
  return faults.every((fault, f) => fault === scenario.faults[f]) ? scenario : { ...scenario, faults }
}

/** The factor by which these faults of `withWaits` may meet more often than by chance. */
export function overlapFactor(faults: readonly CalendarFault[]): number {
  const factors = faults.flatMap(({ starts, duration }) => (starts ? [concentrationOf(starts, mean(duration))] : []))
  const isAnyScheduled = faults.some(({ when }) => when.kind === 'at')
  // One of them says when they can meet at all.
  const others = factors.sort((a, b) => b - a).slice(isAnyScheduled ? 0 : 1)
  return others.reduce((product, factor) => product * factor, 1)
}
