import { type Decimal, leadingDecimal, printDecimal, refuseComma, refuseNumber, wholeMultiple } from './decimal.js'
import { DURATION_UNITS, unitIndex, YEAR } from './duration-units.js'
import { fromIso } from './iso-duration.js'
import { accept, type Parsed, parseCorrecting, type Refusal, refuse, refuseWithoutUnit, tooLong } from './parsed.js'

/** The longest duration: 285 years, within 2^53 µs. */
export const LONGEST_DURATION = 285 * YEAR

/** The longest mean, scale or other parameter of a distribution. */
export const LONGEST_MEAN = 1_000_000_000 * YEAR

const UNIT_LIST = 'us, ms, s, m, h, d, w, y'

interface Part {
  readonly amount: Decimal
  readonly unit: number
  readonly start: number
  readonly end: number
}

/** A part with an unknown unit: `text` from `start` to `end` is its number and `name`, which begins at `at`. */
interface Unread {
  readonly text: string
  readonly start: number
  readonly at: number
  readonly name: string
  readonly amount: Decimal
}

function refuseUnit({ text, start, at, name, amount }: Unread): Refusal {
  const inPlace = (part: string) => text.slice(0, start) + part + text.slice(at + name.length)
  if (name === 'M') return refuse('`M` may mean minutes or months; write `m` for minutes, and days for months', at, 1)
  if (/^(mo|mos|mon|mth|mths|months?)$/i.test(name)) {
    const days = printDecimal({ digits: amount.digits * 30n, exponent: amount.exponent })
    return refuse('a month is not a unit of duration; write days', at, name.length, inPlace(`${days}d`))
  }
  if (/^(ns|nsecs?|nanos?|nanoseconds?)$/i.test(name)) {
    const us = printDecimal({ digits: amount.digits, exponent: amount.exponent - 3 })
    return refuse('a duration must be a whole number of microseconds', at, name.length, inPlace(`${us}us`))
  }
  return refuse(`unknown unit \`${name}\`; the units are ${UNIT_LIST}`, at, name.length)
}

/** The probable unit of a bare number after each unit: `1h30` means `1h30m`. */
const NEXT_SMALLER = ['d', 'd', 'h', 'm', 's', 'ms', 'us']

/**
 * Parses one number with its unit from index `start` on. `previous` is the unit index of the part before, or -1 for the
 * first part.
 */
function readPart(text: string, start: number, previous: number): Part | Refusal {
  const rest = text.slice(start)
  const number = leadingDecimal(rest)
  if (number === undefined || rest.startsWith('+') || rest.startsWith('-')) {
    return rest.startsWith('-')
      ? refuse('a duration cannot be negative', start, 1, text.replace('-', ''))
      : shifted(refuseNumber(rest, '30s'), start, text.slice(0, start))
  }
  const comma = refuseComma(text, start + number.length)
  if (comma !== undefined) return comma
  const unitText = /^\s*([^\s\d,]*)/.exec(rest.slice(number.length)) as RegExpExecArray
  const name = unitText[1]
  const at = start + number.length + unitText[0].length - name.length
  if (name === '') {
    // Zero is the same in every unit.
    if (previous < 0 && number.value.digits !== 0n)
      return refuseWithoutUnit('duration', start, number.length, ['ms', 's', 'm', 'h', 'd', 'y'])
    const unit = NEXT_SMALLER[previous] ?? 's'
    const end = start + number.length
    return refuse('a duration needs a unit', start, number.length, `${text.slice(0, end)}${unit}${text.slice(end)}`)
  }
  const unit = unitIndex(name)
  if (unit < 0) return refuseUnit({ text, start, at, name, amount: number.value })
  return { amount: number.value, unit, start, end: at + name.length }
}

/** Translates a refusal of the text after `before` into one of the whole text. */
function shifted(refusal: Refusal, by: number, before = ''): Refusal {
  const whole = { ...refusal, at: (refusal.at ?? 0) + by }
  return refusal.suggestion === undefined ? whole : { ...whole, suggestion: before + refusal.suggestion }
}

/** Separators between two parts: `1h30m`, `1 hour, 30 minutes`, `1 hour and 30 minutes`. */
const JOINT = /(\s*,)?(\s+and\s)?\s*/iy

/** Refuses a time of day as a duration. `0:42:00` has one meaning, `1:30` has two. */
function refuseClock(text: string): Refusal | undefined {
  const found = /^\s*(\d+):([0-5]\d)(?::([0-5]\d))?\s*$/.exec(text)
  if (found === null) return undefined
  if (found[3] === undefined) {
    return refuse('this may be hours and minutes, or minutes and seconds; write units', 0, text.length)
  }
  const parts = ['h', 'm', 's'].map((unit, i) => [Number(found[i + 1]), unit] as const).filter(([count]) => count > 0)
  return refuse('a duration must have units', 0, text.length, parts.flat().join('') || '0s')
}

/**
 * Parses a duration like `250us`, `5m`, `1.5h`, `1h30m`, `6 min 12 s` or `PT5M` to exact microseconds. The units are
 * us, ms, s, m (minute), h, d, w and y (365 days), by any of their names; there is no month. Parts must go from large
 * to small units. Bare numbers, fractions of a microsecond and durations above 285 years are refused.
 */
export function parseDuration(text: string): Parsed<number> {
  return parseCorrecting(text, readDuration)
}

function readDuration(text: string): Parsed<number> {
  const us = wholeMicroseconds(text)
  if (typeof us !== 'bigint') return us
  if (us <= BigInt(LONGEST_DURATION)) return accept(Number(us))
  return tooMuch('longer than 285 years, the maximum for a time', text, LONGEST_DURATION)
}

/**
 * Like `parseDuration`, for a parameter of a distribution. It may be longer than a simulation: disks are sold with a mean time
 * to failure of 2.5 million hours. The result is exact up to 2^53 µs, and the nearest double beyond. Values above a
 * billion years are refused.
 */
export function parseMeanDuration(text: string): Parsed<number> {
  return parseCorrecting(text, readMeanDuration)
}

function readMeanDuration(text: string): Parsed<number> {
  const us = wholeMicroseconds(text)
  if (typeof us !== 'bigint') return us
  if (us <= BigInt(LONGEST_MEAN)) return accept(Number(us))
  return tooMuch('longer than a billion years', text, LONGEST_MEAN)
}

function tooMuch(reason: string, text: string, most: number): Refusal {
  return { ...refuse(reason, 0, text.trimEnd().length), most: `${most / YEAR}y` }
}

function wholeMicroseconds(written: string): bigint | Refusal {
  const long = tooLong(written) ?? refuseClock(written)
  if (long !== undefined) return long
  const text = fromIso(written.trim())
  if (text === written.trim()) return sumOfParts(written)
  const us = sumOfParts(text)
  return typeof us === 'bigint' ? us : { ...us, at: 0, length: written.length }
}

function sumOfParts(text: string): bigint | Refusal {
  const end = text.trimEnd().length
  let position = text.length - text.trimStart().length
  let total = 0n
  let lastUnit = -1
  for (;;) {
    const part = readPart(text.slice(0, end), position, lastUnit)
    if ('ok' in part) return part
    if (part.unit <= lastUnit) {
      return refuse('the parts of a duration must go from large units to small ones', part.start, part.end - part.start)
    }
    const us = wholeMultiple(part.amount, BigInt(DURATION_UNITS[part.unit][1]))
    if (us === undefined) {
      return refuse('a duration must be a whole number of microseconds', part.start, part.end - part.start)
    }
    total += us
    lastUnit = part.unit
    position = part.end
    if (position === end) return total
    JOINT.lastIndex = position
    position += (JOINT.exec(text) as RegExpExecArray)[0].length
  }
}

/** Like `parseDuration`, with an optional sign, for the steps of a clock. */
export function parseSignedDuration(text: string): Parsed<number> {
  const sign = /^\s*[+-]/.exec(text)
  if (sign === null) return parseDuration(text)
  const rest = parseDuration(text.slice(sign[0].length))
  if (!rest.ok) return shifted(rest, sign[0].length, sign[0])
  return accept(sign[0].endsWith('-') && rest.value > 0 ? -rest.value : rest.value)
}
