/**
 * Computes the chance of a bad minute from the share p of requests that fail in a settled configuration. A minute is
 * bad if it has requests and at least the share e (`errorShare`) of them fail.
 *
 * - With n requests at equal intervals, the failures are binomial. The chance of at least k = ⌈e n⌉ is the regularised
 *   incomplete beta function I(p; k, n - k + 1). A fractional mean mixes the two nearest values of n.
 * - With Poisson arrivals of mean m, the failed requests F and the answered requests A are independent Poisson counts
 *   with the means m p and m (1 - p). The chance is the sum of P(F = f) P(A ≤ f / e - f) over f ≥ 1.
 *
 * If failures come in bursts, a minute counts as fewer independent requests: m divided by the design effect (`burst`).
 */
import {
  betaI,
  exp,
  gammaQ,
  inverseGammaP,
  log,
  log1p,
  logGamma,
  normalQuantile,
  studentQuantile,
} from '../../../../base/numerics/index.js'
import { clopperPearson } from '../../../../base/statistics/index.js'
import { ROUNDING } from '../../../tallies/index.js'

/** An estimate, or one end of its confidence interval. */
export type End = 'value' | 'low' | 'high'

/** The requests of a minute: their mean number, and whether they come at equal intervals or independently. */
export interface MinuteLoad {
  readonly mean: number
  readonly isRegular: boolean
}

/** The requests that were simulated in a settled configuration. */
export interface SettledShare {
  readonly requests: number
  readonly failed: number
  /** The share that fails, its variance over windows, and the degrees of freedom of that. */
  readonly share: number
  readonly variance: number
  readonly dof: number
  /** The share that the sample may have missed. */
  unseen(level: number): number
  /** The whole minutes that were simulated, and the bad ones by threshold. */
  readonly minutes?: { readonly all: number; readonly bad: readonly number[] }
}

/** What a settled configuration does to requests. */
export interface Chances {
  readonly share: number
  /** Mean number of failures that come together; 1 for independent ones. */
  readonly burst: number
  /** The chance of a bad minute by threshold. */
  readonly bad: readonly number[]
}

/** Chances that are further than this many standard deviations from the mean are left out. */
const REACH = 9

/** The chance that a minute has requests, and that at least `errorShare` of them fail, each independently with `p`. */
export function chanceOfBadMinute({ mean, isRegular }: MinuteLoad, p: number, errorShare: number): number {
  if (p === 0 || mean === 0) return 0
  const limit = errorShare * ROUNDING
  if (isRegular) {
    const binomialTail = (n: number): number => {
      const fewestFailures = Math.ceil(limit * n)
      return n === 0 ? 0 : p === 1 ? 1 : betaI(fewestFailures, n - fewestFailures + 1, p)
    }
    const floorOfMean = Math.floor(mean)
    return (floorOfMean + 1 - mean) * binomialTail(floorOfMean) + (mean - floorOfMean) * binomialTail(floorOfMean + 1)
  }
  if (p === 1) return 1 - exp(-mean)
  // The minute is bad if F (1 - e) - A e ≥ 0. That difference has the mean m (p - e) and the standard deviation
  // `deviation`, so the answer is 0 or 1 if its mean is far from zero.
  const failing = mean * p
  const answered = mean * (1 - p)
  const deviation = Math.sqrt(failing * (1 - limit) * (1 - limit) + answered * limit * limit)
  // A Poisson count with a small mean has a longer tail than a normal one, so this reach and the next add a margin.
  if (Math.abs(mean * (p - limit)) > REACH * (deviation + REACH)) return p > limit ? 1 : 0
  const reach = REACH * (Math.sqrt(failing) + 3)
  let chance = 0
  for (let failed = Math.max(1, Math.ceil(failing - reach)); failed <= failing + reach; failed++) {
    const poissonMass = exp(failed * log(failing) - failing - logGamma(failed + 1))
    // For a Poisson count A, P(A ≤ k) is the regularised upper incomplete gamma function Q(k + 1, mean of A).
    chance += poissonMass * gammaQ(Math.floor(failed / limit) - failed + 1, answered)
  }
  return Math.min(1, chance)
}

/** Independence is given up only on strong evidence, because the bounds without it are wide. */
const EVIDENCE = 0.999

/** The share, or one end of its interval. */
function shareAt({ requests, share, variance, dof, unseen }: SettledShare, end: End, level: number): number {
  if (end === 'value') return share
  if (requests === 0) return end === 'low' ? 0 : 1
  const half = studentQuantile((1 + level) / 2, dof) * Math.sqrt(variance)
  return end === 'low' ? Math.max(0, share - half) : Math.min(1, share + half + unseen(level))
}

/**
 * The design effect: the variance of the share over p (1 - p) / n, that of n independent requests. It is 1 unless a
 * one-sided chi-square test rejects independence. Twice the gamma quantile of shape dof / 2 is the chi-square quantile.
 */
function burstOf({ failed, requests, share, variance, dof }: SettledShare): number {
  // This is up to twice p (1 - p) / n, and never zero, so the test errs towards independence.
  const independentVariance = (Math.min(failed, requests - failed) + 1) / (requests * requests)
  const isBursty =
    variance > (independentVariance * 2 * inverseGammaP(dof / 2, EVIDENCE)) / dof && share > 0 && share < 1
  return isBursty ? (variance * requests) / (share * (1 - share)) : 1
}

/**
 * The chance of a bad minute for each of `errorShares`, as an estimate or as one end of its interval.
 *
 * The sizes of bursts are unknown, so with bursts the ends are widened to Cantelli's inequality: a share with the
 * variance v exceeds its mean by d or more with a chance of at most v / (v + d²), and the same holds below the mean.
 * That widening stops at the Clopper–Pearson interval of the bad minutes that were simulated. If those minutes
 * contradict the computed chance at the level `EVIDENCE`, their share and interval replace it.
 */
export function chancesOf(
  part: SettledShare,
  load: MinuteLoad,
  errorShares: readonly number[],
  end: End,
  level: number,
): Chances {
  const share = shareAt(part, end, level)
  const burst = burstOf(part)
  const bursts = { ...load, mean: Math.max(Math.min(1, load.mean), load.mean / burst) }
  const bad = errorShares.map((errorShare, k) => {
    const { all = 0, bad: counts = [] } = part.minutes ?? {}
    const observedAt = (at: number) => (all === 0 ? { value: 0, low: 0, high: 1 } : clopperPearson(counts[k], all, at))
    const expected = chanceOfBadMinute(bursts, part.share, errorShare)
    const possible = observedAt(EVIDENCE)
    if (expected < possible.low || expected > possible.high)
      return end === 'value' ? possible.value : observedAt(level)[end]
    const chance = chanceOfBadMinute(bursts, share, errorShare)
    if (burst === 1 || end === 'value') return chance
    const variance = (share * (1 - share)) / bursts.mean
    const cantelliBound = variance / (variance + (share - errorShare) * (share - errorShare))
    return end === 'high'
      ? Math.max(chance, Math.min(observedAt(level).high, share < errorShare ? cantelliBound : 1))
      : Math.min(chance, Math.max(observedAt(level).low, share > errorShare ? 1 - cantelliBound : 0))
  })
  return { share, burst, bad }
}

/** From this mean on a binomial count is taken as normal. */
const NORMAL = 100

/**
 * The `u`-quantile of a binomial count. Drawing by inversion means that, for one `u`, a higher `p` draws no fewer,
 * except by a count or two where the normal approximation takes over.
 */
export function binomialAt(n: number, p: number, u: number): number {
  if (p > 0.5) return n - binomialAt(n, 1 - p, 1 - u)
  if (n === 0 || p === 0) return 0
  if (n * p >= NORMAL) return Math.max(0, Math.round(n * p + normalQuantile(u) * Math.sqrt(n * p * (1 - p))))
  let count = 0
  let chance = exp(n * log1p(-p))
  let left = u
  for (; left > chance && chance > 0 && count < n; count++) {
    left -= chance
    chance *= ((n - count) * p) / ((count + 1) * (1 - p))
  }
  return count
}

/** With this many draws, a binomial count is practically a Poisson count of the same mean. */
const COUNTLESS = Number.MAX_SAFE_INTEGER

/** The quantile `u` of the number of requests. */
export const requestsAt = ({ mean, isRegular }: MinuteLoad, u: number): number =>
  isRegular ? Math.floor(mean + u) : binomialAt(COUNTLESS, mean / COUNTLESS, u)
