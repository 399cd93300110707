import { inverseBetaI, normalQuantile, studentQuantile, sum } from '../numerics/index.js'
import { type Interval, requireCount, requireLevel } from './interval.js'
import { type Share, spreadOf } from './ratio.js'

/**
 * The exact interval for a proportion with `hits` among `total` independent draws. Its coverage is at least `level` for
 * every proportion, and higher near 0 and 1. Clopper & Pearson 1934, by quantiles of the beta distribution.
 *
 * @throws RangeError unless 0 <= hits <= total are whole and total > 0
 */
export function clopperPearson(hits: number, total: number, level = 0.95): Interval {
  requireDraws(hits, total, level)
  return { value: hits / total, ...ends(hits, total, level), level, method: `Clopper–Pearson, ${hits} of ${total}` }
}

/** The ends for counts that need not be whole. */
function ends(hits: number, total: number, level: number): Pick<Interval, 'low' | 'high'> {
  const tail = (1 - level) / 2
  return {
    low: hits === 0 ? 0 : inverseBetaI(hits, total - hits + 1, tail),
    high: hits === total ? 1 : inverseBetaI(hits + 1, total - hits, 1 - tail),
  }
}

/**
 * The interval for a proportion whose draws may be correlated within a trial. It is the exact interval for the number
 * of independent draws that has the observed variance between trials (Korn & Graubard 1998; method `beta` of
 * `svyciprop` in R's package survey). That number never exceeds the number of draws. With one draw in each trial, the
 * interval is the exact one.
 *
 * @param trials hits and draws of each trial
 *
 * @throws RangeError without a draw
 */
export function clusteredProportion(trials: readonly Share[], level = 0.95): Interval {
  const hits = sum(trials.map(({ numerator }) => numerator))
  const total = sum(trials.map(({ denominator }) => denominator))
  requireDraws(hits, total, level)
  const share = hits / total
  const single = trials.every(({ denominator }) => denominator === 1)
  if (single || trials.length < 2 || hits === 0 || hits === total) return clopperPearson(hits, total, level)
  const influences = trials.map(({ numerator, denominator }) => (numerator - share * denominator) / total)
  const student = (dof: number): number => studentQuantile((1 + level) / 2, dof)
  const unsure = student(total - 1) / student(trials.length - 1)
  const independent = ((share * (1 - share)) / spreadOf(influences).variance) * unsure * unsure
  const draws = Math.min(total, independent)
  const method = `Korn–Graubard, ${hits} of ${total} in ${trials.length} trials`
  return { value: share, ...ends(share * draws, draws, level), level, method }
}

/**
 * An interval for a proportion whose coverage is near `level` on average, and may be lower for single values (Wilson
 * 1927; Brown, Cai & DasGupta 2001). It is shorter than the exact one, and has sensible ends at 0 and 1.
 *
 * @throws RangeError as `clopperPearson`
 */
export function wilson(hits: number, total: number, level = 0.95): Interval {
  requireDraws(hits, total, level)
  const z = normalQuantile((1 + level) / 2)
  const share = hits / total
  const z2 = (z * z) / total
  const centre = share + z2 / 2
  const spread = z * Math.sqrt((share * (1 - share)) / total + z2 / (4 * total))
  return {
    value: share,
    low: hits === 0 ? 0 : Math.max(0, (centre - spread) / (1 + z2)),
    high: hits === total ? 1 : Math.min(1, (centre + spread) / (1 + z2)),
    level,
    method: `Wilson, ${hits} of ${total}`,
  }
}

function requireDraws(hits: number, total: number, level: number): void {
  requireLevel(level)
  requireCount(hits, 'hits')
  requireCount(total, 'total')
  if (total === 0 || hits > total)
    throw new RangeError(`a proportion needs draws, and at most as many hits, not ${hits} of ${total}`)
}
