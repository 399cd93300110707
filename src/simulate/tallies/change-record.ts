import { lowerBound } from '../../base/numerics/index.js'
import { SECOND } from '../../base/units/index.js'
import type { Slot, SlotTally } from './minutes.js'

/** Requests around a change are timed to this precision. */
export const CHANGE_SLOT = SECOND / 10

/** The requests around one change, by the time at which they began. */
export interface ChangeRecord {
  readonly length: number
  /** Ascending from 0. Between two of these times, requests are evenly spread. */
  readonly times: readonly number[]
  /** The requests before each time. */
  readonly answered: readonly number[]
  readonly failed: readonly number[]
  /** If the simulation ended early: the time that it left out, and the share that failed last. */
  readonly rest?: { readonly length: number; readonly share: number }
}

/** Requests that are further apart keep their own times. */
const LONGEST_GAP = 2 * SECOND

const outcomeOf = ({ total, failed }: Slot): string =>
  failed === 0 ? 'answered' : failed === total ? 'failed' : 'both'

/**
 * The record of the requests that began between two absolute times. It stays small, because successive slots with the
 * same outcome are one entry. Those with both outcomes are joined up to a second.
 */
export function changeRecordOf({ start, length, slots }: SlotTally, from: number, to: number): ChangeRecord {
  const times = [0]
  const answered = [0]
  const failed = [0]
  const middleOf = (i: number): number => start + (slots[i].index + 0.5) * length - from
  let first = 0
  let after = slots.length
  while (first < after) {
    const middle = (first + after) >>> 1
    if (middleOf(middle) < 0) first = middle + 1
    else after = middle
  }
  const extend = (time: number, isJoined: boolean, { total, failed: lost }: Pick<Slot, 'total' | 'failed'>): void => {
    const last = times.length - 1
    const at = isJoined ? last : last + 1
    times[at] = time
    answered[at] = answered[last] + total - lost
    failed[at] = failed[last] + lost
  }
  for (let i = first; i < slots.length && middleOf(i) < to - from; i++) {
    const begin = middleOf(i) - length / 2
    const end = Math.min(to - from, middleOf(i) + length / 2)
    const outcome = outcomeOf(slots[i])
    const isNear = i > first && begin - times.at(-1)! < LONGEST_GAP
    const isJoined =
      isNear && outcome === outcomeOf(slots[i - 1]) && (outcome !== 'both' || end - times.at(-2)! <= SECOND)
    if (!isJoined && begin > times.at(-1)!) extend(begin, false, { total: 0, failed: 0 })
    extend(end, isJoined, slots[i])
  }
  return { length: to - from, times, answered, failed }
}

/** The requests of a record that began between two of its times. */
export function requestsBetween(
  { times, answered, failed }: ChangeRecord,
  from: number,
  to: number,
): Pick<Slot, 'total' | 'failed'> {
  const before = (counts: readonly number[], time: number): number => {
    const i = lowerBound(times, time)
    if (i === 0 || i === times.length) return counts[Math.max(0, i - 1)]
    return Math.round(counts[i] - ((counts[i] - counts[i - 1]) * (times[i] - time)) / (times[i] - times[i - 1]))
  }
  const lost = before(failed, to) - before(failed, from)
  return { total: before(answered, to) - before(answered, from) + lost, failed: lost }
}
