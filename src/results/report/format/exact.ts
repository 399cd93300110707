import { nines } from '../../../base/units/index.js'
import type { Estimate } from '../../index.js'
import { availabilityInterval } from './numbers.js'

/** An exact figure as an estimate with an interval of zero width. */
export const exactly = (value: number): Estimate => ({
  value,
  low: value,
  high: value,
  level: 1,
  method: 'exact',
  basis: 'exact',
})

/** The availability after a change, with two digits of its unavailability, or as many as tell it from the target. */
export const availabilityAfter = (unavailability: number, target?: number): string =>
  unavailability > 0 && nines(unavailability) > 8
    ? manyNines(unavailability)
    : availabilityInterval(exactly(unavailability), target)

/** `more than 58 nines`, `59 nines`. */
export function manyNines(unavailability: number): string {
  const count = nines(unavailability)
  const whole = Math.round(count)
  return Math.abs(count - whole) < 1e-9 ? `${whole} nines` : `more than ${Math.floor(count)} nines`
}

/**
 * A figure after a word such as `about ` or `at most `. Two hedges are never stacked: 10.4 nines alone are `more than
 * 10 nines`, but as an estimate `about 10 nines`, and as an upper bound `at most 11 nines`.
 */
export function hedged(hedge: string, figure: string): string {
  const [, whole] = /^more than (\d+) nines$/.exec(figure) ?? []
  if (hedge === '' || whole === undefined) return hedge + figure
  return `${hedge}${Number(whole) + (/^at (most|best)/.test(hedge) ? 1 : 0)} nines`
}
