import { type Refusal, refuse, refuseWithExample } from './parsed.js'

/** digits * 10^exponent, exactly. */
export interface Decimal {
  readonly digits: bigint
  readonly exponent: number
}

/** The numbers that `leadingDecimal` parses, as the source of a regular expression without flags. They have no sign. */
export const DECIMAL_PATTERN = '[0-9]+(\\.[0-9]+)?([eE][+-]?[0-9]{1,3})?'

const NUMBER = /^[+-]?(\d+(?:\.\d+)?)(?:[eE]([+-]?\d{1,3}))?/

/** The decimal number at the beginning of `text`, and its length in characters; undefined if there is none. */
export function leadingDecimal(text: string): { value: Decimal; length: number } | undefined {
  const match = NUMBER.exec(text)
  if (match === null) return undefined
  const [whole, fraction = ''] = match[1].split('.')
  const digits = BigInt(whole + fraction)
  const value = {
    digits: match[0].startsWith('-') ? -digits : digits,
    exponent: Number(match[2] ?? 0) - fraction.length,
  }
  return { value, length: match[0].length }
}

/** The reason why `text` does not begin with a number. */
export function refuseNumber(text: string, example: string): Refusal {
  const trimmed = text.trimStart()
  const at = text.length - trimmed.length
  if (trimmed === '') return refuseWithExample('a value is missing here', 0, 1, example)
  if (/^[+-]?\.\d/.test(trimmed)) {
    return refuse('a number needs a digit before its point', at, 1, text.replace('.', '0.'))
  }
  if (/^[+-]?\.?(inf|∞)/i.test(trimmed)) return refuse('an infinite quantity cannot be used', at, trimmed.length)
  if (/^\.?nan/i.test(trimmed)) return refuse('this is not a number', at, trimmed.length)
  return refuseWithExample('this does not begin with a number', at, 1, example)
}

/**
 * Refuses a comma after the number before index `at`. It is taken for a decimal comma, unless it may separate
 * thousands.
 */
export function refuseComma(text: string, at: number): Refusal | undefined {
  const digits = /^,(\d+)/.exec(text.slice(at))
  if (digits === null) return undefined
  if (digits[1].length === 3) return refuse('this comma may be a decimal point or a separator of thousands', at, 1)
  return refuse('the decimal separator must be a point', at, 1, `${text.slice(0, at)}.${text.slice(at + 1)}`)
}

/** 10^n for n >= 0. */
export function tenTo(n: number): bigint {
  return BigInt(`1${'0'.repeat(n)}`)
}

/** The nearest double. V8 rounds any decimal text correctly. */
export function toNumber({ digits, exponent }: Decimal): number {
  return Number(`${digits}e${exponent}`)
}

/** The decimal that JavaScript prints for a finite double: the shortest one that reads back as the same number. */
export function shortestDecimal(x: number): Decimal {
  const parsed = leadingDecimal(String(x))
  if (parsed === undefined) throw new RangeError(`${x} has no decimal form`)
  return parsed.value
}

/** `factor` times the decimal if that is a whole number, otherwise undefined. */
export function wholeMultiple({ digits, exponent }: Decimal, factor: bigint): bigint | undefined {
  const product = digits * factor
  if (exponent >= 0) return product * tenTo(exponent)
  const divisor = tenTo(-exponent)
  return product % divisor === 0n ? product / divisor : undefined
}

/** The double nearest to numerator/denominator, for a numerator >= 0 and a denominator > 0. */
export function nearestQuotient(numerator: bigint, denominator: bigint): number {
  if (numerator === 0n) return 0
  const bits = (n: bigint) => n.toString(16).length * 4
  // At least 64 bits of quotient, with a last bit that records whether there is a remainder.
  const shift = Math.max(0, 68 - (bits(numerator) - bits(denominator)))
  const scaled = numerator << BigInt(shift)
  const quotient = scaled / denominator
  const sticky = scaled % denominator === 0n ? 0n : 1n
  let result = Number((quotient << 1n) | sticky)
  for (let left = shift + 1; left > 0; left -= 512) result /= Number(1n << BigInt(Math.min(left, 512)))
  return result
}

/**
 * The double nearest to share * whole, for a share >= 0. The share is taken as the decimal it prints as, so that a
 * thousandth of a day is exactly 86.4 s.
 */
export function shareOf(share: number, whole: number): number {
  const { digits, exponent } = shortestDecimal(share)
  const numerator = digits * BigInt(whole) * tenTo(Math.max(0, exponent))
  return nearestQuotient(numerator, tenTo(Math.max(0, -exponent)))
}

/** Fixed notation with all digits and without trailing zeros: `0.0005`, `99.95`, `1200`. */
export function printDecimal({ digits, exponent }: Decimal): string {
  const sign = digits < 0n ? '-' : ''
  const magnitude = (digits < 0n ? -digits : digits).toString()
  if (exponent >= 0) return sign + (magnitude === '0' ? '0' : magnitude + '0'.repeat(exponent))
  const padded = magnitude.padStart(1 - exponent, '0')
  const point = padded.length + exponent
  const fraction = padded.slice(point).replace(/0+$/, '')
  return sign + padded.slice(0, point) + (fraction === '' ? '' : `.${fraction}`)
}

/** 12345 as `12,345`. */
export function grouped(n: number | string): string {
  const [whole, fraction] = String(n).split('.')
  const groups = whole.replace(/\B(?=(\d{3})+(?!\d))/g, ',')
  return fraction === undefined ? groups : `${groups}.${fraction}`
}

/** A share in per cent, rounded to significant digits. The default removes only the error of the multiplication. */
export const inPercent = (share: number, digits = 12): number => Number((100 * share).toPrecision(digits))
