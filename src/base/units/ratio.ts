import {
  DECIMAL_PATTERN,
  type Decimal,
  leadingDecimal,
  printDecimal,
  refuseComma,
  refuseNumber,
  shortestDecimal,
  tenTo,
  toNumber,
} from './decimal.js'
import { accept, type Parsed, parseCorrecting, refuse, tooLong } from './parsed.js'

/** A share between 0 and 1 and its complement, each the double nearest to the exact decimal. */
export interface Ratio {
  readonly value: number
  readonly complement: number
}

/** The power of ten of each suffix. */
const SUFFIXES: Readonly<Record<string, number>> = { '': 0, '%': -2, '‰': -3, ppm: -6, ppb: -9 }

/** Words that stand for a suffix. */
const WORDS: Readonly<Record<string, string>> = {
  percent: '%',
  'per cent': '%',
  pct: '%',
  pc: '%',
  '％': '%',
  permille: '‰',
}

/** The suffix for a word; undefined for other words. */
function suffixOf(word: string): string | undefined {
  const lower = word.toLowerCase().replace(/\s+/g, ' ')
  if (Object.hasOwn(WORDS, lower)) return WORDS[lower]
  return Object.hasOwn(SUFFIXES, lower) ? lower : undefined
}

const fraction = '(\\.[0-9]+)?'
const whole = '(\\.0+)?'
const shares = [
  `(0+${fraction}|0*1${whole})`,
  `0*([0-9]{1,2}${fraction}|100${whole})\\s*%`,
  `[0-9]+${fraction}\\s*(‰|ppm|ppb)`,
  `[0-9]+${fraction}[eE][+-]?[0-9]{1,3}\\s*(%|‰|ppm|ppb)?`,
]

/**
 * The texts that `parseRatio` accepts, as a regular expression without flags. It does not check the size of unusual
 * forms such as `2000‰`.
 */
export const RATIO_PATTERN = `^\\s*\\+?(${shares.join('|')})\\s*$`

/**
 * Parses a share: `99.95%`, `0.9995`, `20ppm`. The complement is computed in decimal before either is rounded, so the
 * unavailability of `99.9999999999%` is exactly 1e-12.
 */
export function parseRatio(text: string): Parsed<Ratio> {
  return parseCorrecting(text, readRatio)
}

function readRatio(text: string): Parsed<Ratio> {
  const long = tooLong(text)
  if (long !== undefined) return long
  const trimmed = text.trim()
  const start = text.length - text.trimStart().length
  const number = leadingDecimal(trimmed)
  if (number === undefined) return refuseNumber(text, '99.95%')
  const suffix = trimmed.slice(number.length).trimStart()
  const suffixAt = start + trimmed.length - suffix.length
  const comma = refuseComma(text, start + number.length)
  if (comma !== undefined) return comma
  if (!Object.hasOwn(SUFFIXES, suffix)) {
    const meant = suffixOf(suffix)
    const suggestion = meant === undefined ? undefined : trimmed.slice(0, number.length) + meant
    const reason = `a share must end in \`%\`, in \`ppm\` or in a digit, not in \`${suffix}\``
    return refuse(reason, suffixAt, suffix.length, suggestion)
  }
  const share: Decimal = { digits: number.value.digits, exponent: number.value.exponent + SUFFIXES[suffix] }
  if (share.digits < 0n) return refuse('a share cannot be negative', start, 1)
  const missing = complement(share)
  if (missing.digits < 0n) {
    const percent = suffix === '' ? `${trimmed}%` : undefined
    const readable = percent !== undefined && toNumber(share) <= 100 ? percent : undefined
    return refuse('a share cannot be above 100%', start, trimmed.length, readable)
  }
  return accept({ value: toNumber(share), complement: toNumber(missing) })
}

/** 1 - share, exactly. */
function complement({ digits, exponent }: Decimal): Decimal {
  if (exponent >= 0) return { digits: 1n - digits * tenTo(exponent), exponent: 0 }
  return { digits: tenTo(-exponent) - digits, exponent }
}

/** A share as a percentage with all its digits. `parseRatio` reads the same value back. */
export function printRatio(value: number): string {
  const { digits, exponent } = shortestDecimal(value)
  return `${printDecimal({ digits, exponent: exponent + 2 })}%`
}

/** An availability with all its digits, from the unavailability. `parseRatio` reads the same complement back. */
export function printAvailability(unavailability: number): string {
  const { digits, exponent } = complement(shortestDecimal(unavailability))
  return `${printDecimal({ digits, exponent: exponent + 2 })}%`
}

/** The texts from zero on that `parsePartsPerMillion` accepts, as a regular expression without flags. */
export const DRIFT_PATTERN = `^\\s*\\+?${DECIMAL_PATTERN}\\s*ppm\\s*$`

/** Parses the drift of a clock in parts per million, with an optional sign: `-20ppm` is -20. */
export function parsePartsPerMillion(text: string): Parsed<number> {
  return parseCorrecting(text, readPartsPerMillion)
}

function readPartsPerMillion(text: string): Parsed<number> {
  const long = tooLong(text)
  if (long !== undefined) return long
  const trimmed = text.trim()
  const start = text.length - text.trimStart().length
  const number = leadingDecimal(trimmed)
  if (number === undefined) return refuseNumber(text, '20ppm')
  const suffix = trimmed.slice(number.length).trimStart()
  const comma = refuseComma(text, start + number.length)
  if (comma !== undefined) return comma
  if (suffix === '') return refuse('a drift needs a unit', start, trimmed.length, `${trimmed}ppm`)
  if (suffix !== 'ppm') {
    const meant = suffixOf(suffix)
    const { digits, exponent } = number.value
    const millionths = meant === undefined ? '' : printDecimal({ digits, exponent: exponent + SUFFIXES[meant] + 6 })
    const suggestion = meant === undefined ? undefined : `${millionths}ppm`
    const at = start + trimmed.length - suffix.length
    return refuse(`a drift must be in \`ppm\`, not in \`${suffix}\``, at, suffix.length, suggestion)
  }
  const value = toNumber(number.value)
  if (!Number.isFinite(value)) return refuse('the drift is too large', start, trimmed.length)
  return accept(value)
}
