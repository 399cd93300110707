import { gammaP, normalCdf, sum } from '../../numerics/index.js'
import type { Distribution } from '../distribution.js'
import { equilibriumCdf, equilibriumQuantile } from '../equilibrium.js'
import { cdf, mean, quantile, survival, variance } from '../functions.js'
import { momentBelow } from '../partial-moments.js'

/** Lives and repairs that follow each other, beginning with a life: an alternating renewal process. */
export interface RenewalCycle {
  readonly life: Distribution
  /** The successive steps of a repair. */
  readonly repair: readonly Distribution[]
}

export const meanRepair = ({ repair }: RenewalCycle): number => repair.reduce((total, step) => total + mean(step), 0)

/** A length that about one repair in twenty exceeds. */
export const longRepair = ({ repair }: RenewalCycle): number => sum(repair.map(step => quantile(step, 0.95)))

/** After this many cycles the start changes their number by a thousandth or less. */
const MANY = 1000
/** Distributions with a larger squared coefficient of variation, or an infinite one, are taken to have this one. */
const MOST_SPREAD = 10
const NEGLIGIBLE = 1e-9

/**
 * Expected number of failures before `t`. The first has the distribution of the life. The time of each later one is taken to
 * have the gamma distribution of its mean and variance, which is exact for constant cycles and for exponential lives alone.
 */
export function failuresBy(cycle: RenewalCycle, t: number): number {
  if (t <= 0) return 0
  const { life } = cycle
  const estimate = failuresByMoments(cycle, t)
  if (mean(life) < Infinity && spreadOf(life) === variance(life)) return estimate
  // The mean of a heavy tail is mostly due to lives beyond t. Lives that are cut off at t give the same failures, and
  // have moments that fit the asymptote. It lacks the half cycle of a constant life, so that it is 0 without failures.
  const up = momentBelow(life, 1, t) + t * survival(life, t)
  const ofUp = momentBelow(life, 2, t) + t * t * survival(life, t) - up * up
  const length = up + meanRepair(cycle)
  return Math.max(estimate, t / length + ofUp / (2 * length * length) - 1)
}

function failuresByMoments(cycle: RenewalCycle, t: number): number {
  const up = mean(cycle.life)
  const down = meanRepair(cycle)
  const length = up + down
  // Times are whole microseconds, and a failure at `t` itself is too late.
  const first = cdf(cycle.life, t - 0.5)
  if (!Number.isFinite(length)) return first
  const ofUp = spreadOf(cycle.life)
  const ofDown = sum(cycle.repair.map(spreadOf))
  const cycles = t / length
  const spread = (ofUp + ofDown) / (length * length)
  if (cycles > MANY) return cycles
  // The asymptote holds once the times of failures vary by more than a cycle, and many cycles have passed.
  if (cycles * spread > 1 && cycles > 4 * MOST_SPREAD * spread) return cycles + (1 + spread) / 2 - up / length
  let total = first
  let reached = first
  for (let n = 2; reached > NEGLIGIBLE; n++) {
    reached = Math.min(reached * first, below(t - 0.5, n * length - down, n * ofUp + (n - 1) * ofDown))
    total += reached
  }
  return total
}

const spreadOf = (distribution: Distribution): number =>
  Math.min(variance(distribution), MOST_SPREAD * mean(distribution) * mean(distribution))

/** Gamma distributions of a larger shape are nearly normal. */
const NORMAL = 400

/** P(X <= t) for the gamma distribution of this mean and variance. */
function below(t: number, average: number, spread: number): number {
  if (!(spread > 0)) return average <= t ? 1 : 0
  const shape = (average * average) / spread
  return shape > NORMAL ? normalCdf((t - average) / Math.sqrt(spread)) : gammaP(shape, (t * average) / spread)
}

const POINTS = 32

/**
 * Expected time in repair before `t`: the integral over u of P(repair > u) times the failures before t − u. Only the
 * longest step of a repair varies here; the others take their mean time.
 */
export function downtimeBy(cycle: RenewalCycle, t: number): number {
  const down = meanRepair(cycle)
  if (t <= 0 || down === 0) return 0
  if ([cycle.life, ...cycle.repair].every(({ kind }) => kind === 'constant')) {
    const period = mean(cycle.life) + down
    return Math.floor(t / period) * down + Math.max(0, (t % period) - mean(cycle.life))
  }
  const middles = Array.from({ length: POINTS }, (_, i) => (i + 0.5) / POINTS)
  const failuresBefore = (ages: readonly number[]): number => sum(ages.map(u => failuresBy(cycle, t - u))) / POINTS
  if (!Number.isFinite(down)) return t * failuresBefore(middles.map(p => p * t))
  const longest = cycle.repair.reduce((a, b) => (mean(b) > mean(a) ? b : a))
  const whole: Distribution =
    down > mean(longest) ? { kind: 'shifted', law: longest, by: down - mean(longest) } : longest
  const within = equilibriumCdf(whole, t)
  return Math.min(t, down * within * failuresBefore(middles.map(p => equilibriumQuantile(whole, p * within))))
}
