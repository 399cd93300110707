/** The writes that a primary has acknowledged: which member has them, and how many a lost stretch contains. */
import { lowerBound } from '../../../../base/numerics/index.js'
import type { WriteRange } from '../../data/primary-state.js'
import { behindSince } from '../../data/queries.js'
import type { MemberIndex } from '../../world/indices.js'
import { putKey } from './key-table.js'
import type { Peers } from './peers.js'
import type { AcknowledgedWrite, Counts } from './state.js'

/** A longer history loses every other time of its older half. Counts that reach into it are interpolated. */
const LONGEST_HISTORY = 16_384

export function hasWrite({ world, s }: Peers, m: MemberIndex, { at, arrivals, isLost }: AcknowledgedWrite): boolean {
  if (isLost) return false
  const since = behindSince(world, s, m)
  return since === null ? (arrivals[m] ?? 0) <= world.now : at <= since
}

/** Makes a write the one that later reads of its key must return. */
export function noteLatest(peers: Peers, counts: Counts, key: string, write: AcknowledgedWrite): void {
  if (counts.reads === null || (counts.latest.entries[key]?.at ?? -1) > write.at) return
  const isSettled = (one: AcknowledgedWrite): boolean => peers.holders.every(m => hasWrite(peers, m, one))
  if (!putKey(counts.latest, key, write, isSettled)) counts.reads = null
}

/** Adds an acknowledgement to the history. Answers may reach their clients in another order. */
export function addToHistory({ history }: Counts, at: number): void {
  const { times, totals } = history
  let place = times.length
  for (; place > 0 && times[place - 1] > at; place--) times[place] = times[place - 1]
  times[place] = at
  totals.push((totals.at(-1) ?? 0) + 1)
  if (times.length <= LONGEST_HISTORY) return
  const isKept = (_: number, i: number): boolean => i % 2 === 0 || i >= LONGEST_HISTORY / 2
  history.times = times.filter(isKept)
  history.totals = totals.filter(isKept)
}

function acknowledgedUpTo({ history: { times, totals } }: Counts, time: number): number {
  const next = lowerBound(times, Math.floor(time) + 1)
  if (next === 0 || next === times.length) return totals[next - 1] ?? 0
  const share = (time - times[next - 1]) / (times[next] - times[next - 1])
  return totals[next - 1] + Math.floor(share * (totals[next] - totals[next - 1]))
}

/** Marks the writes of a lost stretch, and returns their number. */
export function loseWriteRange(counts: Counts, { from, to }: WriteRange): number {
  const { entries } = counts.latest
  for (const [key, write] of Object.entries(entries))
    if (write.at > from && write.at <= to) entries[key] = { ...write, isLost: true }
  return acknowledgedUpTo(counts, to) - acknowledgedUpTo(counts, from)
}
