/** The event rate may fall after a busy start, but a trial that exceeds the limit by this factor will not recover. */
export const excessFactor = 3

/** A count for a message: `12,345`. */
export const grouped = (count: number): string => String(count).replace(/\B(?=(\d{3})+$)/g, ',')
