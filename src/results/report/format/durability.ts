import { formatAvailability, formatNines, nines } from '../../../base/units/index.js'
import type { DataLayout, Estimate, SolvedFigure } from '../../index.js'
import { manyNines } from './exact.js'
import { atLeast, availabilityInterval } from './numbers.js'
import { levelText } from './percent-text.js'

/** With more nines, a percentage is too long to read. */
const MOST_NINES = 14

/** A durability from the chance of a loss: `99.9999999971% (10.54 nines)`. */
export function durabilityText(loss: number, withNines = true): string {
  if (loss === 0 || loss === 1) return formatAvailability(loss)
  if (nines(loss) > MOST_NINES) return nines(loss) > 30 ? manyNines(1e-30 / 2) : `${formatNines(loss)} nines`
  const text = formatAvailability(loss, Math.max(1, Math.floor(nines(Math.min(loss, 1 - loss))) + Number(loss < 0.5)))
  return withNines && loss <= 0.01 ? `${text} (${formatNines(loss)} nines)` : text
}

/** Bounds that are further apart than this factor are shown in place of the estimate. */
const TELLING = 1.25

export function solvedDurabilityText({ value, low, high }: SolvedFigure, isOpen = false): string {
  if (low === high) return durabilityText(value)
  if (!isOpen && (high ?? 1) <= TELLING * low) return `about ${durabilityText(value)}`
  if ((high ?? 1) === 1) return low === 0 ? 'unknown' : `at most ${durabilityText(low)}`
  if (low === 0) return `at least ${durabilityText(high!)}`
  return `${durabilityText(high!, false)} to ${durabilityText(low, false)}`
}

/** The estimate of a run. Where the horizon cuts years short, only the losses that were seen are known. */
export function durabilityInterval(loss: Estimate, threshold?: number): string {
  const bound = `(${levelText(loss.level)} bound)`
  if (loss.low === loss.high) return durabilityText(loss.value)
  if (loss.high === 1) return loss.low === 0 ? 'unknown' : `≤ ${formatAvailability(0.995 * loss.low)} ${bound}`
  return loss.value === 0 ? `≥ ${atLeast(loss.high)} ${bound}` : availabilityInterval(loss, threshold)
}

/** `a shard is lost when 4 of its 20 blocks are erased at once` */
export function lossRule({ shards, copies, rebuildFrom, hasUnreadableSectors }: DataLayout): string {
  const what = shards === 1 ? 'data' : 'a shard'
  if (copies === 1) return `${what} is lost when its only copy is erased`
  const some =
    rebuildFrom > 1
      ? `${copies - rebuildFrom + 1} of its ${copies} blocks`
      : copies === 2
        ? 'both copies'
        : `all ${copies} copies`
  const orUnread = hasUnreadableSectors ? `, or a rebuild of ${copies - rebuildFrom} meets a bad sector` : ''
  return `${what} is lost when ${some} ${copies === rebuildFrom ? 'is erased' : 'are erased at once'}${orUnread}`
}
