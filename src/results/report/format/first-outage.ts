import { type Estimate, type ExpectationResult, NO_UPPER_BOUND, traitsOf } from '../../index.js'
import { longTime } from './duration-text.js'
import { durationInterval, shareInterval } from './numbers.js'
import { levelText } from './percent-text.js'

export function firstOutageInterval(e: Estimate): string {
  if (e.low >= NO_UPPER_BOUND) return 'never'
  return e.high < NO_UPPER_BOUND ? durationInterval(e) : `at least ${longTime(e.low)} (${levelText(e.level)} bound)`
}

/** Without a whole period in a trial only the upper end is known. */
export function reliabilityInterval(e: Estimate): string {
  if (e.low > 0 || e.value === 0) return shareInterval(e)
  if (e.high === 1) return 'unknown'
  return `at most ${Math.ceil(1000 * e.high) / 10}% (${levelText(e.level)} bound)`
}

/** Whether most first outages are failovers, from a figure with and without them. */
export function dominateFailovers(metric: string, value: number, without: number): boolean {
  return traitsOf(metric).overPeriod ? value < without * without || (value === 0 && without > 0) : without > 2 * value
}

export const WITHOUT_FAILOVERS = 'not counting failovers'
export const OF_A_YEAR = 'chance of a year without one'

/** What stands under a target on the first outage. */
export function firstOutageLines({
  metric,
  observed,
  yearWithoutOutage,
  withoutFailovers,
}: ExpectationResult): string[] {
  const text = traitsOf(metric).overPeriod ? reliabilityInterval : firstOutageInterval
  const isOpen = withoutFailovers?.high === NO_UPPER_BOUND && observed?.high !== NO_UPPER_BOUND
  const differs =
    observed && withoutFailovers && (isOpen || dominateFailovers(metric, observed.value, withoutFailovers.value))
  const year = yearWithoutOutage && reliabilityInterval(yearWithoutOutage)
  return [
    ...(year ? [`${OF_A_YEAR}: ${year === 'unknown' ? 'needs a horizon of a year' : year}`] : []),
    ...(differs ? [`${WITHOUT_FAILOVERS}: ${text(withoutFailovers)}`] : []),
  ]
}
