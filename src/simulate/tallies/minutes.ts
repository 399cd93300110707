import { lowerBound } from '../../base/numerics/index.js'
import { MINUTE } from '../../base/units/index.js'

/**
 * Requests, or the time of a service, by calendar window. Each list has an entry for every window, and a last one for
 * the rest of the trial.
 */
export interface WindowCounts {
  readonly total: number[]
  readonly failed: number[]
  /** Ascending by threshold. */
  readonly minutes: readonly BadMinutes[]
}

/** The minutes in which at least `errorShare` failed. A minute without requests is not among them. */
export interface BadMinutes {
  readonly errorShare: number
  readonly bad: number[]
  /** Number of stretches of bad minutes. Only a good minute with requests ends one. */
  runs: number
}

/** The requests that began in one interval. */
export interface Slot {
  /** Number of the interval, from 0. */
  readonly index: number
  total: number
  failed: number
  /** Requests without an outcome so far. */
  waiting: number
}

/** Requests by the interval in which they began, as plain data. */
export interface SlotTally {
  /** Absolute time at which the first interval begins. */
  readonly start: number
  readonly length: number
  /** Ascending. Intervals without requests have no slot. */
  readonly slots: Slot[]
}

/** A tally that keeps only the minutes whose requests have not all ended, and counts the others. */
export interface MinuteTally extends SlotTally {
  /** The first minute of every window but the first. */
  readonly edges: readonly number[]
  /** Number of whole minutes in the trial. A part of a minute at its end is neither good nor bad. */
  readonly whole: number
  readonly counts: WindowCounts
  /** For each threshold, whether the last counted minute was bad. */
  readonly wasBad: boolean[]
}

/** The measured time of a trial, with the boundaries of its calendar windows from `from`. */
interface Measured {
  readonly from: number
  readonly to: number
  readonly windows: readonly number[]
}

export function openMinutes({ from, to, windows }: Measured, errorShares: readonly number[]): MinuteTally {
  const edges = windows.slice(1).map(time => Math.round(time / MINUTE))
  const zeros = (): number[] => new Array<number>(edges.length + 1).fill(0)
  const minutes = errorShares.map(errorShare => ({ errorShare, bad: zeros(), runs: 0 }))
  return {
    start: from,
    length: MINUTE,
    slots: [],
    edges,
    whole: Math.floor((to - from) / MINUTE),
    counts: { total: zeros(), failed: zeros(), minutes },
    wasBad: errorShares.map(() => false),
  }
}

/** A share that equals the threshold is bad, also where it is the result of a rounded product. */
export const ROUNDING = 1 - 1e-9

export const isBadMinute = ({ total, failed }: Pick<Slot, 'total' | 'failed'>, errorShare: number): boolean =>
  failed > 0 && failed >= ROUNDING * errorShare * total

/** The window that contains a minute. */
export const windowOf = ({ edges }: MinuteTally, minute: number): number => lowerBound(edges, minute + 1)

/** The slot of an absolute time, which must not be before that of the last call. */
export function slotAt(tally: SlotTally, now: number): Slot {
  const index = Math.floor((now - tally.start) / tally.length)
  const { slots } = tally
  if (slots.length > 0 && slots[slots.length - 1].index === index) return slots[slots.length - 1]
  if (isMinuteTally(tally)) while (slots.length > 0 && slots[0].waiting === 0) countMinutes(tally, slots.shift()!, 1)
  slots.push({ index, total: 0, failed: 0, waiting: 0 })
  return slots[slots.length - 1]
}

export const isMinuteTally = (tally: SlotTally): tally is MinuteTally => 'counts' in tally

export function noteRequestBegun(tally: SlotTally, now: number): void {
  if (now >= tally.start) slotAt(tally, now).waiting++
}

/** @param failed null for a request that was cancelled, which has no outcome */
export function noteRequestEnded({ start, length, slots }: SlotTally, started: number, failed: boolean | null): void {
  if (started < start) return
  const index = Math.floor((started - start) / length)
  let place = slots.length - 1
  while (slots[place].index > index) place--
  const slot = slots[place]
  slot.waiting--
  if (failed !== null) slot.total++
  if (failed === true) slot.failed++
}

/** Counts a time in which a service fails `share`. Times are absolute, and each call continues where the last ended. */
export function countTime(tally: MinuteTally, from: number, to: number, share: number): void {
  for (let at = from; at < to;) {
    const slot = slotAt(tally, at)
    const length = Math.min(to, tally.start + (slot.index + 1) * MINUTE) - at
    slot.total += length
    slot.failed += length * share
    const minutes = length === MINUTE ? Math.floor((to - at) / MINUTE) : 0
    if (minutes > 0) countMinutes(tally, tally.slots.pop()!, minutes)
    at += Math.max(length, minutes * MINUTE)
  }
}

/** Counts `times` successive minutes that are like this one. */
function countMinutes(tally: MinuteTally, { index, total, failed }: Slot, times: number): void {
  if (total === 0) return
  const { counts, edges, whole, wasBad } = tally
  for (let first = index, w = windowOf(tally, index); first < index + times; first = edges[w++] ?? Infinity) {
    const count = Math.min(index + times, edges[w] ?? Infinity) - first
    counts.total[w] += count * total
    counts.failed[w] += count * failed
    if (first >= whole) return
    for (const [k, minutes] of counts.minutes.entries()) {
      const isBad = isBadMinute({ total, failed }, minutes.errorShare)
      if (isBad) minutes.bad[w] += count
      if (isBad && !wasBad[k]) minutes.runs++
      wasBad[k] = isBad
    }
  }
}

/** Counts the minutes that are still open. Requests without an outcome are left out. */
export function closeMinutes(tally: MinuteTally): WindowCounts {
  for (const slot of tally.slots.splice(0)) countMinutes(tally, slot, 1)
  return tally.counts
}
