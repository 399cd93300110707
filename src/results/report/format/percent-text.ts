/** Every way in which a report writes a share without an interval. Availabilities are in `base/units`. */
import { formatAvailability, grouped, inPercent } from '../../../base/units/index.js'

export const MOST_DECIMALS = 15

/** Decimals with which a number above zero shows this many digits. */
export const decimalsFor = (x: number, digits: number): number =>
  Math.min(MOST_DECIMALS, Math.max(0, digits - 1 - Number(x.toExponential(digits - 1).split('e')[1])))

/** A share as a percentage of at least this many digits, with its trailing zeros. */
export const percentWithDigits = (share: number, digits: number): string =>
  share === 0 ? '0%' : `${grouped((100 * share).toFixed(decimalsFor(100 * share, digits)))}%`

/** A share as a percentage of at most this many digits. Without `digits`, it is written as a user would have. */
export const roundedShareText = (share: number, digits?: number): string => `${inPercent(share, digits)}%`

/** A part that may exceed the whole, as a whole percentage. */
export const wholePercent = (part: number, whole: number): string => `${grouped(Math.round((100 * part) / whole))}%`

/** A share as a whole percentage; `<1%` if it is above zero but rounds to zero. */
export function percent(part: number, whole: number): string {
  if (whole <= 0 || part <= 0) return '0%'
  const share = (part / whole) * 100
  if (share < 0.5) return '<1%'
  return share > 99.5 && part < whole ? '>99%' : `${Math.round(share)}%`
}

/** A share as a percentage with at most one decimal; `<0.1%` if it is above zero but rounds to zero. */
export const tenthsText = (share: number): string =>
  share > 0 && share < 0.0005 ? '<0.1%' : `${Number((100 * share).toFixed(1))}%`

/** The level of a confidence interval: `95%`, `99.9%`. */
export const levelText = (level: number): string => `${Math.round(level * 1000) / 10}%`

/** A share as a percentage with two digits. Only a share of 1 is `100%`. */
export function shareText(share: number): string {
  const decimals = Math.max(0, 1 - Number((100 * share).toExponential(1).split('e')[1]))
  if (share > 0.995 && share < 1) return '>99%'
  return share === 0 ? '0%' : `${(100 * share).toFixed(Math.min(MOST_DECIMALS, decimals))}%`
}

/** A share as a percentage of four digits. It has more digits where four would round it to 100%. */
export function preciseShareText(share: number): string {
  if (share > 0.999 && share < 1) return formatAvailability(1 - share)
  return roundedShareText(share, 4)
}

/** A chance with three digits: `2.90e-11`, `0.157%`. */
export function chanceText(chance: number): string {
  if (chance === 0) return '0'
  if (chance < 1e-4) return chance.toExponential(2)
  return chance > 0.99 ? formatAvailability(1 - chance) : roundedShareText(chance, 3)
}

/** A percentage with so many digits of the chance or of its complement, whichever is smaller. */
export function chanceValue(chance: number, digits: number): string {
  if (chance === 0 || chance === 1) return `${100 * chance}%`
  if (chance < 1e-6) return '<0.0001%'
  const exponent = Number((100 * Math.min(chance, 1 - chance)).toExponential().split('e')[1])
  return `${(100 * chance).toFixed(Math.min(14, Math.max(0, digits - 1 - exponent)))}%`
}
