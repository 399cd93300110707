/** Replicas that take writes apart from each other, and the conflicts that they find when they meet. */
import { type KeyClass, keysWrittenByBoth } from '../../../../scenario/consistency/index.js'
import { maskOfAll } from '../../services/views.js'
import type { CopysetState, UnseenWrites } from './state.js'

export function addUnseen({ apart }: CopysetState, writes: UnseenWrites): void {
  const known = apart.find(({ seenBy }) => seenBy === writes.seenBy)
  if (known === undefined) return void apart.push(writes)
  known.exposure += writes.exposure
  known.window += writes.window
}

export interface Meeting {
  conflicts: number
  /** The longest time in which both sides took writes. */
  window: number
  cause: number
}

/** Lets the replicas of each side meet, one after the other. A key that n of them have written loses n − 1 writes. */
export function meetSides(copyset: CopysetState, sides: readonly number[], classes: readonly KeyClass[]): Meeting {
  const meeting = { conflicts: 0, window: 0, cause: -1 }
  const { apart, members } = copyset
  for (const side of apart.length === 0 ? [] : sides) {
    for (let met = side & -side; met !== side;) {
      const next = side & ~met & -(side & ~met)
      const ours = onlyOn(apart, met, next)
      const theirs = onlyOn(apart, next, met)
      if (ours.exposure > 0 && theirs.exposure > 0) {
        meeting.conflicts += keysWrittenByBoth(classes, ours.exposure, theirs.exposure)
        meeting.window = Math.max(meeting.window, Math.min(ours.window, theirs.window))
        meeting.cause = theirs.cause
      }
      met |= next
      for (const writes of apart) if ((writes.seenBy & met) !== 0) writes.seenBy |= met
    }
  }
  copyset.apart = []
  for (const writes of apart) if (writes.seenBy !== maskOfAll(members.length)) addUnseen(copyset, writes)
  return meeting
}

/** The sum of the writes that one set of replicas has seen and another has not. */
function onlyOn(apart: readonly UnseenWrites[], these: number, those: number): Omit<UnseenWrites, 'seenBy'> {
  const found = { exposure: 0, window: 0, cause: -1 }
  for (const { seenBy, exposure, window, cause } of apart) {
    if ((seenBy & these) === 0 || (seenBy & those) !== 0) continue
    found.exposure += exposure
    found.window += window
    found.cause = cause
  }
  return found
}
