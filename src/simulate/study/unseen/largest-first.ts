/**
 * Bounds for causes whose rate is only known to be at most some figure. Such a figure cannot show that trials have seen
 * a cause. But trials can lack only about ten occurrences, and those are at most the ten largest that the figures allow.
 * So the occurrences are ranked by their size, and cut into causes of which each is rare until trials reach its rank.
 */
import type { Scenario } from '../../../scenario/index.js'
import { enoughOutages, type MissedCause, missedOf, type OutageCause } from './missed.js'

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

/** Ranks are counted in a trial. The first cause has those that a billion trials would hardly show. */
const FIRST_RANK = enoughOutages / 1e9

interface Rank {
  main: Occurrences
  mainShare: number
  end: number
  longest: number
  readonly trials: { share: number; rate: number }
  readonly longRun: { share: number; rate: number }
}

export function largestFirst(all: readonly Occurrences[], { horizon, start }: Scenario): MissedCause[] {
  // A trial that starts in the steady state may also begin within one.
  const countOf = ({ occasions, inTrials, share }: Occurrences): number =>
    occasions * inTrials * horizon + (start === 'steady' ? share : 0)
  const sizeOf = ({ share, occasions }: Occurrences): number => Math.min(Number.MAX_VALUE, share / occasions)
  const ranks = new Map<number, Rank>()
  let [passed, limit] = [0, FIRST_RANK]
  for (const one of all.filter(({ share }) => share > 0).sort((a, b) => sizeOf(b) - sizeOf(a))) {
    const count = countOf(one)
    for (let left = 1; left > 0; ) {
      const room = limit >= enoughOutages ? Infinity : limit - passed
      const part = left * count <= room ? left : room / count
      passed += part * count
      if (part > 0) ranks.set(limit, withPart(ranks.get(limit), one, part, passed))
      left -= part
      if (left > 0) limit *= 2
    }
  }
  return [...ranks.values()].flatMap(({ main, end, longest, trials, longRun }) => {
    const { share: _, rate: __, occasions: ___, inTrials: ____, ...cause } = main
    return missedOf({ ...cause, longest, trials, longRun, begun: end, ended: end })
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
