/**
 * Converts causes for a service whose SLO counts only its `hours`. Shares and rates are then those of the time within
 * the hours, which are the share σ of all time. At worst a cause falls wholly within them, which divides its figures by
 * σ. Scheduled work outside the hours adds a union bound on the time by which it overruns into them.
 */

import { mean, survival, survivalQuantile } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import { closedTimes, type Hours, nextOpening, openShare, openTimeUntil, WEEK } from '../../../base/units/index.js'
import { findCalendarCause } from '../../../scenario/index.js'
import type { Plan } from '../../cluster/index.js'
import { boundUnseenCause, type MissedCause, remembered, unknownEffect } from './missed.js'
import { meanExcess } from './rare-draws.js'
import { type TimedCause, timedCauses } from './timed-causes.js'

const calendars = remembered<boolean>()

/** Whether service `s` has hours, and may be down for another share of them than of all time. */
export const hasUnevenHours = (plan: Plan, s: number): boolean =>
  plan.scenario.services[s].hours !== undefined && calendars(plan, '', () => findCalendarCause(plan.scenario) !== null)

/**
 * The hours are the share σ of all time. A cause of share u and rate λ that falls wholly within them has u / σ and λ / σ
 * there, which are upper bounds. If nothing keeps to the calendar, it has its share u. Its rate is then λ, and u for
 * each opening, because an outage of the night may reach into the morning.
 *
 * For example, 4 h in 20 years are 0.0023% of all time, and at most 0.0064% of 60 hours a week.
 *
 * Trials see only the occurrences that begin within the hours or reach them, so it needs more trials to stop being rare.
 */
export function withinHours(plan: Plan, s: number, causes: readonly MissedCause[]): readonly MissedCause[] {
  const { services, horizon } = plan.scenario
  const { hours } = services[s]
  if (hours === undefined) return causes
  const open = Math.min(openShare(hours), openTimeUntil(hours, horizon) / horizon)
  const openingRate = hours.windows.length / (open * WEEK)
  const scaled = causes.map(cause => {
    const { share, rate } = cause
    // Other causes have only an upper bound for their length.
    const length = (cause.exact || cause.waits) && rate > 0 ? share / rate : 0
    // An outage reaches the hours if it begins less than its length before the end of a closed period.
    const reachingShare = sum(closedTimes(hours).map(closed => Math.min(closed, length))) / WEEK
    const perTrial = cause.perTrial * Math.min(1, open + reachingShare)
    // A partial outage is under way at an opening for its time on the clock, which is its share over `failing`.
    return hasUnevenHours(plan, s)
      ? { ...cause, perTrial, share: Math.min(1, share / open), rate: rate / open, exact: false }
      : { ...cause, perTrial, rate: Math.min(rate / open, rate + (share / (cause.failing ?? 1)) * openingRate) }
  })
  return [...scaled, ...overruns(plan, `${s}`, () => timedCauses(plan, s).flatMap(one => overrun(plan, hours, one)))]
}

const overruns = remembered<readonly MissedCause[]>()

const OVERRUNS_PER_LONG_ONE = 20

/**
 * A patch of the night reaches the hours if one of its n random times X is long enough. The time until the opening that
 * their means leave is divided among them, which gives each a limit g. Their sum then overruns by at most Σ (X − g)⁺.
 *
 * For example, a weekly patch at 01:00 takes 1 h, exponentially distributed. It reaches 07:00 with the chance e⁻⁶, and
 * then takes another hour on average. That is 0.0025 h in 60, or 0.0041%.
 */
function overrun(
  { scenario: { horizon } }: Plan,
  hours: Hours,
  { label, times, length, distributions }: TimedCause,
): MissedCause[] {
  const openTime = openTimeUntil(hours, horizon)
  let begun = 0
  let overrunTime = 0
  let longest = 0
  for (const [gap, equal] of Map.groupBy(times, at => nextOpening(hours, at) - at)) {
    for (const distribution of gap === 0 ? [] : distributions) {
      const limit = Math.max(0, Math.min(horizon, mean(distribution)) + (gap - length) / distributions.length)
      const chance = survival(distribution, limit)
      if (!(chance > NEGLIGIBLE)) continue
      begun += equal.length * chance
      overrunTime += equal.length * meanExcess(distribution, limit, horizon)
      // One overrun in twenty is longer.
      longest = Math.max(longest, survivalQuantile(distribution, chance / OVERRUNS_PER_LONG_ONE) - limit)
    }
  }
  if (begun === 0) return []
  const trials = { rate: begun / openTime, share: Math.min(1, overrunTime / openTime) }
  return boundUnseenCause({
    ...unknownEffect,
    label: `an overrun of ${label}`,
    trials,
    longRun: trials,
    begun,
    ended: begun,
    longest,
  })
}

/** A smaller chance of an overrun is dropped. A daily patch would hardly have one in a million years. */
const NEGLIGIBLE = 1e-12
