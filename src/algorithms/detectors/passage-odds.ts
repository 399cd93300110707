import { type BeatDistribution, good, NEGLIGIBLE } from './beat-distribution.js'

/**
 * The probability that the next beat is mild if absorption happens at exactly the n-th beat from now, at (n - 2) *
 * needed + r for n from 2 on. The last row holds for all larger n.
 */
export interface PassageOdds {
  readonly mild: Float64Array
  readonly rows: number
}

/** Rows count as equal if no probability differs by more than this part of itself. */
const ALIKE = 1 / 562949953421312

/**
 * Doob's h-transform with f(r, n), the probability of absorption at exactly the n-th beat. The next beat is mild in
 * proportion to mild f(r + 1, n - 1), and good in proportion to good f(0, n - 1). Rows are computed until as many in a
 * row are equal as the recurrence looks back, because the odds have then converged, or until no run lasts that long.
 */
export function passageOdds(distribution: BeatDistribution): PassageOdds {
  const { needed, mild, veryLate } = distribution
  const f = new Float64Array(needed).fill(veryLate)
  f[needed - 1] += mild
  const alive = new Float64Array(needed).fill(1)
  const odds: number[] = []
  for (let alike = 0; alike <= needed;) {
    scale(f)
    const before = odds.length - needed
    let same = before >= 0
    const recovered = good(distribution) * f[0]
    for (let r = 0; r < needed; r++) {
      const worse = r + 1 < needed ? mild * f[r + 1] : 0
      f[r] = worse + recovered
      odds.push(worse === 0 ? 0 : worse / f[r])
      const now = odds[odds.length - 1]
      same &&= Math.abs(now - odds[before + r]) <= ALIKE * now
    }
    alike = same ? alike + 1 : 0
    if (outlived(distribution, alive) < NEGLIGIBLE) break
  }
  return { mild: Float64Array.from(odds), rows: odds.length / needed }
}

/** Only proportions matter. Without scaling, the values would underflow. */
function scale(f: Float64Array): void {
  let most = 0
  for (const value of f) most = Math.max(most, value)
  if (most > 0) for (let r = 0; r < f.length; r++) f[r] /= most
}

/** Adds one beat. Returns the highest probability of surviving all beats so far. */
function outlived(distribution: BeatDistribution, alive: Float64Array): number {
  const recovered = good(distribution) * alive[0]
  for (let r = 0; r < alive.length; r++)
    alive[r] = recovered + (r + 1 < alive.length ? distribution.mild * alive[r + 1] : 0)
  return alive[0]
}
