/** Trials begin with equal replicas, also with `start: steady`. */
import { expm1 } from '../../../base/numerics/index.js'

/**
 * The share by which a trial falls short of the long run, for a state that takes an exponential `time` to build up. At t it
 * falls short by e^(−t / time), and this is the mean of that over the horizon.
 */
export function startUpShare(time: number, horizon: number): number {
  return time === 0 ? 0 : time === Infinity ? 1 : (time / horizon) * -expm1(-horizon / time)
}
