/**
 * Bounds for causes whose rate is only known to be at most some figure. Such a figure cannot show that trials have seen
 * a cause. But trials can lack only about ten occurrences, and those are at most the ten largest that the figures
 * allow. So the occurrences are ranked by their size, and cut into causes of which each is rare until trials reach its
 * rank.
 *
 * For example, a trial may have 2 outages of 1 h. A run of 1,000 trials may then have 2,000 of them, but what it shows
 * is trusted from ten on. Only the ranks that end below ten are rare, and the ranks double. So the run is taken to lack
 * 5 to 10 outages, or 5 h to 10 h, and not 2,000 h. Five are enough for a 95% interval: a run that expects five
 * outages has none with the chance e⁻⁵ = 0.7%, and the upper end may be too low in 2.5% of the runs.
 */
import type { Scenario } from '../../../scenario/index.js'
import { boundUnseenCause, enoughOutages, type MissedCause, type OutageCause } from './missed.js'

/** Occurrences of about equal size. */
export interface Occurrences extends Omit<OutageCause, 'trials' | 'longRun' | 'begun' | 'ended'> {
  /** In the long run. */
  readonly share: number
  readonly rate: number
  /** The rate of occasions to see them. Outages that come in a burst are one. */
  readonly occasions: number
  /** The part of them that trials have. */
  readonly inTrials: number
}

/** A rank ends at a mean number of occasions in one trial. The first ends at ten in a billion trials. */
const FIRST_RANK = enoughOutages / 1e9

interface Rank {
  /** The occurrences with the largest share in this rank, which give it its name. */
  main: Occurrences
  mainShare: number
  /** The occasions in a trial of this rank and of all ranks with larger occurrences. */
  end: number
  longest: number
  readonly trials: { share: number; rate: number }
  readonly longRun: { share: number; rate: number }
}

export function largestFirst(all: readonly Occurrences[], { horizon, start }: Scenario): MissedCause[] {
  // A trial that starts in the steady state may also begin during an occurrence.
  const countOf = ({ occasions, inTrials, share }: Occurrences): number =>
    occasions * inTrials * horizon + (start === 'steady' ? share : 0)
  const sizeOf = ({ share, occasions }: Occurrences): number => Math.min(Number.MAX_VALUE, share / occasions)
  const ranks = new Map<number, Rank>()
  let rankedCount = 0
  let rankLimit = FIRST_RANK
  for (const occurrences of all.filter(({ share }) => share > 0).sort((a, b) => sizeOf(b) - sizeOf(a))) {
    const count = countOf(occurrences)
    // Occurrences that do not fit into a rank go on in the next one, whose limit is twice as high.
    for (let remainingPart = 1; remainingPart > 0;) {
      const room = rankLimit >= enoughOutages ? Infinity : rankLimit - rankedCount
      const part = remainingPart * count <= room ? remainingPart : room / count
      rankedCount += part * count
      if (part > 0) ranks.set(rankLimit, withPart(ranks.get(rankLimit), occurrences, part, rankedCount))
      remainingPart -= part
      if (remainingPart > 0) rankLimit *= 2
    }
  }
  return [...ranks.values()].flatMap(({ main, end, longest, trials, longRun }) => {
    const { share: _, rate: __, occasions: ___, inTrials: ____, ...cause } = main
    return boundUnseenCause({ ...cause, longest, trials, longRun, begun: end, ended: end })
  })
}

function withPart(before: Rank | undefined, one: Occurrences, part: number, end: number): Rank {
  const rank = before ?? {
    main: one,
    mainShare: 0,
    end,
    longest: 0,
    trials: { share: 0, rate: 0 },
    longRun: { share: 0, rate: 0 },
  }
  if (part * one.share > rank.mainShare) Object.assign(rank, { main: one, mainShare: part * one.share })
  rank.end = end
  rank.longest = Math.max(rank.longest, one.longest)
  for (const of of ['share', 'rate'] as const) {
    rank.longRun[of] += part * one[of]
    rank.trials[of] += part * one[of] * one.inTrials
  }
  return rank
}
