/**
 * The start-up bias of a trial. Trials begin with equal replicas and fresh connections, also with `start: steady`, so
 * they have less than the long run of any state that builds up over time.
 */
import { expm1 } from '../../../base/numerics/index.js'

/**
 * The share by which a trial falls short of the long run, for a state that takes an exponential `time` to build up. At
 * t it falls short by e^(−t / time), and this is the mean of that over the horizon H:
 *
 *     (time / H) × (1 − e^(−H / time))
 *
 * For example, a time of 1 h gives 0.63 for a horizon of 1 h, and 0.01 for one of 100 h.
 */
export function startUpShare(time: number, horizon: number): number {
  if (time === 0) return 0
  if (time === Infinity) return 1
  return (time / horizon) * -expm1(-horizon / time)
}
