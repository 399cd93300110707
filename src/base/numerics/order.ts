/** Compares by code units, which is the same order on every machine. */
export const byText = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0)

/**
 * Rounded to nine digits, because figures of equal parts may differ in the last bit, which must not determine their
 * order.
 */
export const nearly = (share: number): number => Number(share.toPrecision(9))

/** The index of the first of these ascending values that is at least `value`; their number if none is. */
export function lowerBound(sorted: ArrayLike<number>, value: number): number {
  let low = 0
  let high = sorted.length
  while (low < high) {
    const middle = (low + high) >>> 1
    if (sorted[middle] < value) low = middle + 1
    else high = middle
  }
  return low
}
