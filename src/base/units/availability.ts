import { log10, pow } from '../numerics/index.js'
import { leadingDecimal, refuseComma, refuseNumber, shortestDecimal, tenTo, toNumber } from './decimal.js'
import { countIn } from './nines-in-words.js'
import { accept, type Parsed, parseCorrecting, refuse, refuseWithExample, tooLong } from './parsed.js'
import { parseRatio, type Ratio } from './ratio.js'

/** -log10 of an unavailability: 99.95 % has 3.30 nines. Infinity for zero. */
export function nines(unavailability: number): number {
  return unavailability === 1 ? 0 : -log10(unavailability)
}

/** Whether a text looks like a number of nines. */
export function isNines(text: string): boolean {
  return /(?:nines?|\s9s)$/i.test(text.trimEnd())
}

/** A text that ends in `nines`, with the part before it. */
const NINES = /^(.*?)(?:[\s-]*nines?|\s+9s)\s*$/i

/** Parses a number of nines: `5 nines` is exactly 99.999 %, `three and a half nines` is 99.968 %. */
export function parseNines(text: string): Parsed<Ratio> {
  return parseCorrecting(text, readNines)
}

function readNines(text: string): Parsed<Ratio> {
  const long = tooLong(text)
  if (long !== undefined) return long
  const match = NINES.exec(text)
  if (match === null) {
    return refuseWithExample('this does not end in `nines`', 0, Math.max(1, text.length), '3 nines')
  }
  const [, before] = match
  const written = countIn(before) ?? before.trim()
  const number = leadingDecimal(written)
  const comma = number && refuseComma(text, text.indexOf(written) + number.length)
  if (comma !== undefined) return comma
  if (number === undefined || number.length < written.length) return refuseNumber(before, '3 nines')
  const count = toNumber(number.value)
  const at = text.length - text.trimStart().length
  if (!(count >= 0 && count <= 300))
    return refuse('the number of nines must be between 0 and 300', at, before.trim().length)
  // A whole number of nines is a decimal, which is rounded once. Other numbers need a power.
  if (Number.isInteger(count)) return parseRatio(count === 0 ? '0' : `0.${'9'.repeat(count)}`)
  const missing = pow(10, -count)
  return accept({ value: 1 - missing, complement: missing })
}

/** Nines with two decimals, never rounded up to a whole number: slightly less than four nines is `3.99`. */
export function formatNines(unavailability: number): string {
  const count = nines(unavailability)
  if (count === Infinity) return 'all nines'
  const rounded = Math.round(count * 100) / 100
  const whole = rounded === Math.floor(rounded) && rounded > count
  return (whole ? rounded - 0.01 : rounded).toFixed(2)
}

/** The number of decimals of the percentage that shows two digits of the unavailability; at least two. */
function enoughDigits(unavailability: number): number {
  if (unavailability === 0 || unavailability >= 0.01) return 2
  return Math.max(2, Math.ceil(nines(unavailability)) - 1)
}

/** round(100 * (1 - U) * 10^digits), half up, and whether the result is exact. */
function scaledPercentage(unavailability: number, digits: number): bigint {
  const u = shortestDecimal(unavailability)
  const places = Math.max(-u.exponent, digits + 2)
  const missing = u.digits * tenTo(places + u.exponent)
  const present = tenTo(places) - missing
  const divisor = tenTo(places - digits - 2)
  return (2n * present + divisor) / (2n * divisor)
}

/**
 * An availability as a percentage, from the unavailability, which has more precision. `digits` is the number of
 * decimals. There are more where rounding would give 100 % or 0 % for another value. Without `digits`, two digits of
 * the unavailability are shown.
 *
 * @throws RangeError if the unavailability is not between 0 and 1
 */
export function formatAvailability(unavailability: number, digits?: number): string {
  if (!(unavailability >= 0 && unavailability <= 1)) {
    throw new RangeError(`an unavailability must be between 0 and 1, not ${unavailability}`)
  }
  if (unavailability === 0) return '100%'
  if (unavailability === 1) return '0%'
  let places = digits ?? enoughDigits(unavailability)
  let scaled = scaledPercentage(unavailability, places)
  const rarer = Math.min(unavailability, 1 - unavailability)
  while (scaled === 0n || scaled === tenTo(places + 2)) {
    places = Math.max(places + 1, Math.floor(nines(rarer)) - 2)
    scaled = scaledPercentage(unavailability, places)
  }
  const text = scaled.toString().padStart(places + 1, '0')
  const point = text.length - places
  const fraction = digits === undefined ? text.slice(point).replace(/0+$/, '') : text.slice(point)
  return `${text.slice(0, point)}${fraction === '' ? '' : `.${fraction}`}%`
}
