import { findPlaceholder, shellCommand } from '../../../base/diagnostics/index.js'
import type { RangeShare } from '../../index.js'

/** With a wider interval, the estimate would say more than is known. */
const WIDEST = 0.5

/** A share that is not all or none is never rounded to that. */
function percentage(share: number, round: (value: number) => number = Math.round): number {
  const digits = share > 0.99 || share < 0.01 ? 10 : 1
  const rounded = round(100 * share * digits) / digits
  return share > 0 && share < 1 ? Math.min(99.9, Math.max(0.1, rounded)) : rounded
}

/** `53% of the values in your ranges meet it (46–60%)` */
function shareOfRanges({ meeting, low, high }: RangeShare): string {
  const ends = `${percentage(low, Math.floor)}–${percentage(high, Math.ceil)}%`
  return high - low > WIDEST
    ? `${ends} of the values in your ranges meet it`
    : `${percentage(meeting)}% of the values in your ranges meet it (${ends})`
}

/** The same with the input to measure, unless all draws agree; empty for a target without a share. */
export function rangesText({ ranges }: { readonly ranges?: RangeShare }): string {
  if (ranges === undefined) return ''
  const { meeting, low, high, first, draws, skipped, trials } = ranges
  const isUnanimous = (meeting === 1 && low > 0.9) || (meeting === 0 && high < 0.1)
  const remedy = high - low > WIDEST && trials > 0 ? '; more --trials narrow that' : ''
  const lacking = skipped === 0 ? '' : `; ${skipped} of ${draws} draws were invalid or did not end`
  return (
    shareOfRanges(ranges) +
    lacking +
    remedy +
    (isUnanimous || first === undefined
      ? ''
      : `; measure ${first} first, because it matters most; see ${howToMeasure(first)}`)
  )
}

/** An input with a path, or with a name of the user's own, has no row among the starting values. */
const howToMeasure = (input: string): string =>
  shellCommand(['nines', 'explain', ...(findPlaceholder(input) === null ? ['starting', 'values'] : [input])])

/** For one line on all targets: the lowest share, with its target unless that is the one that the line is about. */
export function lowestShareText<T extends { readonly text: string; readonly ranges?: RangeShare }>(
  targets: readonly T[],
  shown: T | undefined,
): string {
  const ranged = targets.filter(({ ranges }) => ranges !== undefined)
  const [lowest] = ranged.sort((a, b) => a.ranges!.meeting - b.ranges!.meeting)
  if (lowest === undefined) return ''
  return (lowest.text === shown?.text ? '' : `${lowest.text}: `) + rangesText(lowest)
}
