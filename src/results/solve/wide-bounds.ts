/** An estimate says little if its bounds are more than this factor apart. */
const WIDE = 3

export const areWide = (low: number, high: number): boolean => high > WIDE * low
