import type { Interval } from './interval.js'
import { ratioInterval, type Share } from './ratio.js'

/**
 * The largest share of any member divided by the mean of all members, from the figures of independent trials.
 *
 * Each member's ratio has a jackknife interval over trials. The largest ratio lies between the largest of their lower
 * ends and the largest of their upper ends. The upper end needs only the interval of the member that is truly the
 * largest. The lower end must hold for all members at once, because chance puts one of several equal members on top in
 * every study. There the error is divided among the members (Bonferroni). The lower end is at least 1, because a
 * maximum is never below its mean.
 *
 * @param trials for each trial, in order, the figure of each member
 *
 * @returns null for fewer than two trials, or if all figures are zero
 */
export function peakInterval(trials: readonly (readonly number[])[], level = 0.95): Interval | null {
  const members = trials[0]?.length ?? 0
  const sums = trials.map(all => all.reduce((sum, value) => sum + value, 0))
  const every = Array.from({ length: members }, (_, m): Ends[] => {
    const shares = trials.map((all, t): Share => ({ numerator: members * all[m], denominator: sums[t] }))
    const own = ratioInterval(shares, level)
    const strict = ratioInterval(shares, 1 - (1 - level) / members)
    // A member with a figure of zero is not the largest.
    return own === null || strict === null ? [] : [{ value: own.value, low: strict.low, high: own.high }]
  }).flat()
  if (every.length === 0) return null
  const most = (of: keyof Ends): number => every.reduce((peak, ends) => Math.max(peak, ends[of]), 0)
  const value = most('value')
  const method = `jackknife on the log of each ratio over ${trials.length} trials, the lower end for ${members} members at once`
  // Rounding may put the ratio of equal members slightly beside 1.
  const low = Math.min(Math.max(1, most('low')), value)
  const high = Math.max(value, Math.min(most('high'), members))
  return { value, low, high, level, method }
}

type Ends = Record<'value' | 'low' | 'high', number>
