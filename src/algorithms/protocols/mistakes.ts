import { type Distribution, quantile, survival } from '../../base/distributions/index.js'
import { pow } from '../../base/numerics/index.js'
import type { Silence } from './failover.js'

interface Link {
  readonly latency: Distribution
  readonly loss: number
}

/** Number of quantiles over which a random time-out is averaged. */
const POINTS = 32
/** Further heartbeats of a time-out are ignored, which only raises the estimate. */
const MOST_BEATS = 1000

/** Estimates how often lost and late messages alone make a healthy leader look silent, per microsecond. */
export function mistakeRate(silence: Silence, link: Link): number {
  const { timeout, period, watchers, together = 1 } = silence
  let one = 0
  for (let i = 0; i < POINTS; i++) one += missesAll(silence, quantile(timeout, (i + 0.5) / POINTS), link) / POINTS
  // Any of the watchers of a set can be the last one to miss the leader.
  let ways = together
  for (let i = 0; i < together; i++) ways *= Math.max(0, watchers - i) / (i + 1)
  return Math.min(1, ways * pow(one, together)) / period
}

/** The probability that a heartbeat arrives, and then none within the time-out. */
function missesAll({ period, retry, givesUp = Infinity }: Silence, timeout: number, { latency, loss }: Link): number {
  const misses = (time: number): number => loss + (1 - loss) * survival(latency, time)
  const usual = quantile(latency, 0.5)
  let all = 1 - loss
  let left = Math.min(timeout - period, givesUp)
  for (let beat = 0; beat < MOST_BEATS && left >= 0 && all > 0; beat++) {
    all *= retry === undefined ? misses(left + usual) : Math.min(1, 2 * misses(left / 2))
    left -= retry ?? period
  }
  return all
}
