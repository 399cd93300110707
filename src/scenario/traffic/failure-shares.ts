/** How often independent failures add up to the share at which a balancer excludes a member. */
import type { ShareOfFailures } from '../../algorithms/balancers/index.js'
import { betaI, exp, pow } from '../../base/numerics/index.js'
import { chernoffBase } from './breakers.js'

/** A window has a Poisson number n of attempts with the mean m. The mean of Chernoff's bound rⁿ is exp(−m (1 − r)). */
function inWindow({ share, minimum = 1 }: ShareOfFailures, p: number, m: number): number {
  const r = chernoffBase(p, share)
  return Math.min(p * m, pow(r, minimum), exp(-m * (1 - r)))
}

/**
 * Each attempt has the weight 1 − exp(−gap / window) in a moving average, which is Beta(1, m) for Poisson arrivals. By the
 * stick-breaking construction of the Dirichlet process, the average is then Beta(pm + 1, (1 − p) m) just after a failure.
 */
const inMovingAverage = ({ share }: ShareOfFailures, p: number, m: number): number =>
  p * m * (p >= 1 ? 1 : betaI((1 - p) * m, p * m + 1, 1 - share))

/**
 * The exclusions in a microsecond of one member by one balancer. A moving average begins with the first attempt of a trial.
 * If that fails, any failure soon after the first window finds the average too high.
 *
 * @param failing the chance that an attempt fails
 * @param rate the attempts in a microsecond
 */
export function rateOfShare(rule: ShareOfFailures, failing: number, rate: number, horizon: number): number {
  const attempts = rate * rule.window
  if (failing * attempts === 0) return 0
  if (rule.minimum !== undefined) return inWindow(rule, failing, attempts) / rule.window
  const afterFirst = (failing * Math.min(1, failing * attempts)) / horizon
  return inMovingAverage(rule, failing, attempts) / rule.window + afterFirst
}
