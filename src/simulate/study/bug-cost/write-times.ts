import { type Stream, sample } from '../../../base/random/index.js'
import { SECOND } from '../../../base/units/index.js'

/** A simulated write, and the number of the workload's writes that it represents. */
export interface SampledWrite {
  readonly at: number
  readonly weight: number
}

/** Mean number of writes just before a change that are all simulated, so that the change meets the real load. */
const dense = 8
/** Each stratum ends this many times as far from the change as it begins. */
const growth = 4
/** A busy disk delays writes more than an idle one. So it gets this many writes per sync, for some syncs before a change. */
const perSync = 5
const busySyncs = 3

/**
 * Draws a stratified sample of the writes between two changes, in order. Strata grow with the distance from the nearer
 * change, because a bug may lose the writes of a millisecond or of a day. They cover the whole time, so the weights in
 * any interval add up to its number of writes on average.
 *
 * @param rate writes a second
 * @param sync mean time of a sync on the slowest disk
 */
export function writeTimes(from: number, to: number, rate: number, sync: number, stream: Stream): SampledWrite[] {
  const mean = SECOND / rate
  const last = Math.min(dense * mean, to - from)
  // The random part puts the change anywhere within a sync.
  const busy = Math.min(Math.max(last, (busySyncs + stream.unit()) * sync), to - from)
  const middle = Math.min((from + to) / 2, to - busy)
  const writes: SampledWrite[] = []
  const add = (at: number, weight: number): void => {
    writes.push({ at: Math.max(from, Math.min(to - 1, Math.floor(at))), weight })
  }
  const stratum = (start: number, end: number): void => add(start + stream.unit() * (end - start), (end - start) / mean)
  for (let near = 0, far = last; from + near < middle; near = far, far *= growth)
    stratum(from + near, Math.min(middle, from + far))
  for (let near = busy; to - near > middle; near *= growth) stratum(Math.max(middle, to - near * growth), to - near)
  const poisson = (near: number, far: number, apart: number): void => {
    const pause = (): number => sample({ kind: 'exponential', mean: apart }, stream)
    for (let before = near + pause(); before < far; before += pause()) add(to - before, apart / mean)
  }
  poisson(0, last, mean)
  poisson(last, busy, Math.max(mean, sync / perSync))
  return writes.sort((a, b) => a.at - b.at)
}
