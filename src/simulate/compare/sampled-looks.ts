/**
 * Decides what a comparison with sampled traffic does after a look that has left a difference open: more trials, or more
 * draws of one sample or both. Each goes where it narrows the deciding end of the interval.
 */
import { INFINITE_LATENCY, ROUGH } from '../../results/index.js'
import type { Narrowing } from '../study/index.js'
import { reachesOfTrials } from './evidence.js'
import type { PairwiseTest } from './ranking.js'
import { NO_REACHES } from './sample-errors.js'
import type { ComparedSide } from './variant-run.js'

/** Each look has an equal share of the risk of error (Bonferroni), so the interval of the last holds wherever they end. */
export const LOOKS = 4

/** A difference whose interval contains the value that it must be told from. */
export interface UndecidedDifference {
  readonly sides: readonly ComparedSide[]
  readonly test: PairwiseTest
  /** The limit of a target; null if only the order is asked for. */
  readonly threshold: number | null
}

/**
 * The shares of the distance to the threshold that the trials, each sample's chance, and what each has missed may take.
 * Together they reach √(0.45² + 2 · 0.35²) + 0.25 = 0.92 of it, so an estimate that moves a little still decides.
 */
const SHARES = { trials: 0.45, chance: 0.35, missed: 0.25 }

/** From one look to the next, the trials grow at most by this factor. */
const MOST_GROWTH = 4

/** The least shares of an error that a look aims at. Both take about nine times the draws. */
const LEAST_LEFT = { chance: 1 / 3, missed: 1 / 9 }

/** A latency has no upper end while its interval reaches the failed requests. No distance then says what would be enough. */
export const isUnbounded = ({ estimate }: PairwiseTest): boolean =>
  Math.max(-estimate.low, estimate.high) >= INFINITE_LATENCY

const LEFT_OF_UNBOUNDED = { chance: 1 / 2, missed: 1 / 4 }

/** A tie is an answer. So an order gets further work only while the interval is wide beside the figures. */
export function isWorthWork({ test, threshold }: UndecidedDifference): boolean {
  const { estimate, difference, settled } = test
  if (isUnbounded(test)) return !settled && difference.samples !== undefined
  return threshold !== null || (estimate.high - estimate.low) / 2 > ROUGH * difference.size
}

function decidingEnd({ test: { estimate, difference }, threshold }: UndecidedDifference) {
  const limit = threshold ?? 0
  const least = threshold === null ? ROUGH * difference.size : 0
  return {
    end: estimate.value < limit ? 'above' : 'below',
    distance: Math.max(least, Math.abs(limit - estimate.value)),
  } as const
}

/** The factor by which the trials should grow. Their chance falls with its root, and unseen faults with the factor itself. */
export function growthOfTrials(open: UndecidedDifference): number {
  if (isUnbounded(open.test)) return 1
  const { end, distance } = decidingEnd(open)
  const { chance, missed } = reachesOfTrials(open.test.difference, open.test.level)[end]
  let factor = 1
  while (factor < MOST_GROWTH && chance / Math.sqrt(factor) + missed / factor > SHARES.trials * distance) factor *= 2
  return factor
}

/** For each of the two sides, what its sample should draw. */
export function narrowingsFor(open: UndecidedDifference): Narrowing[][] {
  const { end, distance } = decidingEnd(open)
  const { difference, level } = open.test
  return (difference.samples ?? []).map((sample, side) => {
    if (isUnbounded(open.test)) return sample?.narrowing(LEFT_OF_UNBOUNDED) ?? []
    const reach = (sample?.reachesAt(level) ?? NO_REACHES)[(end === 'above') === (side === 0) ? 'above' : 'below']
    const left = (part: 'chance' | 'missed'): number =>
      Math.max(LEAST_LEFT[part], Math.min(1, (SHARES[part] * distance) / reach[part])) || 1
    const shares = { chance: left('chance'), missed: left('missed') }
    return sample === null || Math.min(shares.chance, shares.missed) === 1 ? [] : sample.narrowing(shares)
  })
}
