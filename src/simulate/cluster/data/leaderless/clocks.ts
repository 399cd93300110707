/** Writes that lose to an earlier one, because the clock of their coordinator is behind. */
import { sum } from '../../../../base/numerics/index.js'
import type { MemberIndex } from '../../world/indices.js'
import { shareWrittenIn } from '../decay.js'
import { countLost } from '../state.js'
import { requestsBetween, writesBetween } from '../write-rate.js'
import { clockDrift } from './causes.js'
import type { Store } from './copyset.js'
import type { ClockState } from './state.js'

/** Takes over the members that serve, and any step of a clock. */
export function refreshClocks(store: Store, serving: readonly MemberIndex[], share: number): void {
  const { world, s, service, state } = store
  const nodes = service.members.map(n => world.state.nodes[n])
  if (state.clocks === undefined && nodes.every(({ drift, stepped }) => drift === 0 && stepped === 0)) return
  const clocks = (state.clocks ??= {
    since: world.now,
    writers: [],
    share: 0,
    cause: -1,
    steppedAt: 0,
    offsets: nodes.map(() => [{ since: 0, by: 0, highest: 0 }]),
  })
  const stepped = [...nodes.keys()].filter(m => nodes[m].stepped !== clocks.offsets[m].at(-1)!.by)
  advanceClocks(store, world.now)
  clocks.writers = [...serving]
  clocks.share = world.state.services[s].ownUp || service.sharding !== undefined ? share : 0
  for (const m of stepped) {
    const { by, highest } = clocks.offsets[m].at(-1)!
    const shown = world.now * (1 + nodes[m].drift) + by
    clocks.offsets[m].push({ since: world.now, by: nodes[m].stepped, highest: Math.max(highest, shown) })
    clocks.cause = world.currentSource
    clocks.steppedAt = world.now
  }
}

/** Gauss's rule of three points on [0, 1]: places and weights. */
const GAUSS = [
  [0.5 - Math.sqrt(0.15), 5 / 18],
  [0.5, 8 / 18],
  [0.5 + Math.sqrt(0.15), 5 / 18],
] as const

/** Counts the lost writes up to `until`, and the reads that miss them. */
export function advanceClocks(store: Store, until: number): void {
  const { world, state, replication, tally, ofWrites, ofReads } = store
  const { clocks } = state
  if (clocks === undefined) return
  const start = world.plan.from
  let from = Math.max(clocks.since, start)
  clocks.since = until
  while (from < until && clocks.share > 0 && clocks.writers.length > 0) {
    // The share changes fastest right after a step.
    const to = Math.min(until, from + Math.max(1000, Math.ceil((from - clocks.steppedAt) / 2)))
    const points = GAUSS.map(([place]) => losingShares(store, clocks, from + place * (to - from)))
    const losing = (weights: readonly number[]): number =>
      clocks.share * sum(points.map((of, p) => GAUSS[p][1] * sum(of.map((share, k) => share * weights[k]))))
    const cause = clocks.cause < 0 ? clockDrift(world.plan) : clocks.cause
    countLost(tally, cause, losing(ofWrites) * writesBetween(replication.load, from - start, to - start))
    for (const [l, load] of replication.load.entries())
      tally.reads[l].stale += losing(ofReads[l]) * load.reads * requestsBetween(load, from - start, to - start)
    from = to
  }
}

/** By class of keys, the share of the writes at a time for which an earlier write has a higher timestamp. */
function losingShares({ world, service, steady }: Store, clocks: ClockState, time: number): number[] {
  const { writers, offsets, share } = clocks
  const speeds = service.members.map(n => 1 + world.state.nodes[n].drift)
  const stamps = Float64Array.from(writers, m => time * speeds[m] + offsets[m].at(-1)!.by).sort()
  // A clock shows each timestamp of a stretch between two steps for 1 / speed. Stretches below all stamps add nothing.
  const ends: StretchEnd[] = []
  for (const m of writers) {
    for (let i = offsets[m].length - 1; i >= 0; i--) {
      const { since, by, highest } = offsets[m][i]
      const until = offsets[m][i + 1]?.since ?? time
      ends.push({ stamp: until * speeds[m] + by, slope: 1 / speeds[m] })
      if (since * speeds[m] + by > stamps[0]) ends.push({ stamp: since * speeds[m] + by, slope: -1 / speeds[m] })
      if (highest <= stamps[0]) break
    }
  }
  const exposures = timesAbove(stamps, ends).map(length => (share * length) / writers.length)
  return steady.classes.map(one => sum(exposures.map(exposure => shareWrittenIn(one, exposure))) / writers.length)
}

/** Below this timestamp, the time that the clocks have spent above a stamp grows faster by `slope`. */
interface StretchEnd {
  readonly stamp: number
  readonly slope: number
}

/** For each of the ascending stamps, the time that all clocks together have spent above it. It sweeps downwards. */
function timesAbove(stamps: Float64Array, ends: StretchEnd[]): number[] {
  ends.sort((a, b) => a.stamp - b.stamp)
  const lengths: number[] = []
  let length = 0
  let slope = 0
  let reached = 0
  for (let i = stamps.length - 1; i >= 0; i--) {
    while (ends.length > 0 && ends.at(-1)!.stamp > stamps[i]) {
      const end = ends.pop()!
      length += slope * (reached - end.stamp)
      slope += end.slope
      reached = end.stamp
    }
    lengths[i] = length + slope * (reached - stamps[i])
  }
  return lengths
}
