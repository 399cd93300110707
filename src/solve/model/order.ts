/** By code units, which is the same order on every machine. */
export const byText = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0)

/**
 * Rounded to nine digits, because figures of equal parts may differ in the last bit, which must not determine their
 * order.
 */
export const nearly = (share: number): number => Number(share.toPrecision(9))
