import {
  DECIMAL_PATTERN,
  leadingDecimal,
  nearestQuotient,
  printDecimal,
  refuseComma,
  refuseNumber,
  tenTo,
} from './decimal.js'
import { DURATION_UNITS, SECOND, UNIT_PATTERNS, unitLength } from './duration-units.js'
import { accept, type Parsed, parseCorrecting, refuse, refuseWithoutUnit, tooLong } from './parsed.js'

/** The texts that `parseRate` accepts, as a regular expression without flags. */
export const RATE_PATTERN = `^\\s*\\+?${DECIMAL_PATTERN}\\s*/\\s*(${UNIT_PATTERNS.join('|')})\\s*$`

/** The same for rates above zero. */
export const POSITIVE_RATE_PATTERN = `^(?=\\s*\\+?[0-9.]*[1-9])${RATE_PATTERN.slice(1)}`

/** Accepted spellings for `/s` and other units. */
const PER =
  /^\s*(?:(?:req(?:uest)?s?|quer(?:y|ies)|calls?|ops|events?)\s*)?(?:\/|per\s)\s*(?<unit>[a-zµμ]+)$|^\s*(?:(?<second>[rqto]ps|hz)|(?<minute>[rq]pm))$/i
const THOUSANDS = /^\s*k(?=\s*(?:[/rq]|per))/i

/**
 * Parses a rate like `200/s`, `12/hour` or `0.5/d` to events per second. The units are those of durations. The result
 * is the double nearest to the exact quotient.
 */
export function parseRate(text: string): Parsed<number> {
  return parseCorrecting(text, readRate)
}

function readRate(text: string): Parsed<number> {
  const long = tooLong(text)
  if (long !== undefined) return long
  const trimmed = text.trim()
  const start = text.length - text.trimStart().length
  const number = leadingDecimal(trimmed)
  if (number === undefined) return refuseNumber(text, '200/s')
  if (number.value.digits < 0n) return refuse('a rate cannot be negative', start, 1)
  const comma = refuseComma(text, start + number.length)
  if (comma !== undefined) return comma
  const written = trimmed.slice(0, number.length)
  const rest = trimmed.slice(number.length)
  const per = /^\s*\/\s*(.*)$/.exec(rest)
  const { digits, exponent } = number.value
  if (rest === '' && digits !== 0n)
    return refuseWithoutUnit('rate', start, number.length, ['/s', '/m', '/h', '/d', '/y'])
  if (per === null) {
    const amount = THOUSANDS.test(rest) ? printDecimal({ digits, exponent: exponent + 3 }) : written
    const meant = digits === 0n && rest === '' ? 's' : perOf(rest.replace(THOUSANDS, ''))
    const suggestion = meant === null ? undefined : `${amount}/${meant}`
    return refuse(
      'a rate must be a number per unit of time',
      start + number.length,
      Math.max(1, rest.length),
      suggestion,
    )
  }
  const length = unitLength(per[1])
  if (length === undefined) {
    const at = start + trimmed.length - per[1].length
    const reason = `\`${per[1]}\` is not a unit of time; a rate must be per us, ms, s, m, h, d, w or y`
    return refuse(reason, at, Math.max(1, per[1].length))
  }
  const numerator = digits * BigInt(SECOND) * tenTo(Math.max(0, exponent))
  const perSecond = nearestQuotient(numerator, BigInt(length) * tenTo(Math.max(0, -exponent)))
  if (!Number.isFinite(perSecond)) return refuse('the rate is too large', start, trimmed.length)
  return accept(perSecond)
}

/** The unit of `per second` or `rps`, and the default for an empty text; null for other words. */
function perOf(rest: string): string | null {
  const { unit, second, minute } = PER.exec(rest)?.groups ?? {}
  return unit ?? (second === undefined ? (minute === undefined ? null : 'm') : 's')
}

/** A readable rate with three digits, per the smallest unit for which it is at least one: `200/s`, `12/h`. */
export function formatRate(perSecond: number): string {
  const readable = DURATION_UNITS.filter(([name]) => /^[smhdy]$/.test(name)).reverse()
  const unit = readable.find(([, length]) => perSecond * (length / SECOND) >= 1) ?? readable[readable.length - 1]
  const count = perSecond === 0 ? 0 : Number((perSecond * (unit[1] / SECOND)).toPrecision(3))
  return `${count}/${perSecond === 0 ? 's' : unit[0]}`
}
