/** Causes as the SLO of a service with `hours` meets them. Shares and rates are then those of the time within the hours. */
import { openShare, openTimeUntil, WEEK } from '../../../base/units/index.js'
import { findCalendarCause } from '../../../scenario/index.js'
import type { Plan } from '../../cluster/index.js'
import { type MissedCause, remembered } from './missed.js'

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
 * Trials see only σ of its occurrences, so it needs more of them to stop being rare.
 */
export function withinHours(plan: Plan, s: number, causes: readonly MissedCause[]): readonly MissedCause[] {
  const { services, horizon } = plan.scenario
  const { hours } = services[s]
  if (hours === undefined) return causes
  const open = Math.min(openShare(hours), openTimeUntil(hours, horizon) / horizon)
  const openingRate = hours.windows.length / (open * WEEK)
  return causes.map(cause => {
    const { share, rate } = cause
    const perTrial = cause.perTrial * open
    return hasUnevenHours(plan, s)
      ? { ...cause, perTrial, share: Math.min(1, share / open), rate: rate / open, exact: false }
      : { ...cause, perTrial, rate: Math.min(rate / open, rate + (share / (cause.failing ?? 1)) * openingRate) }
  })
}
