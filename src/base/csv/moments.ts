import { DAY, dayNumber, daysInMonth, HOUR, MILLISECOND, MINUTE, SECOND } from '../units/index.js'
import type { CellFormat, CellReading } from './format.js'

const months = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec']

/** An optional weekday, a date, and the rest: the time of day with its zone. */
const numeric = /^(?:[a-z]{2,9}\.?,? )?(\d{1,4})([-/.])(\d{1,2})\2(\d{1,4})(?:[T ,:]+(.*))?$/i
const dayFirst =
  /^(?:[a-z]{3,9},? )?(\d{1,2})(?:st|nd|rd|th)?[-/. ]+([a-z]{3,9})[-/., ]+(\d{4}|\d{2})(?:[T ,:]+(.*))?$/i
const monthFirst = /^(?:[a-z]{3,9},? )?([a-z]{3,9})\.? (\d{1,2})(?:st|nd|rd|th)?,? (\d{4})(?:[T ,:]+(.*))?$/i
const timeOfDay =
  /^(?:at |- )?(\d{1,2})(?::([0-5]\d)(?::([0-5]\d)(?:[.,](\d{1,9}))?)?|(?=\s?[ap]\.?m))\s?(?:([ap])\.?\s?m\.?|Uhr)?\s?(?:(?:UTC|GMT)?([+-])(\d\d|\d(?!\d)):?(\d{2})?(?: \(?[a-z ]+\)?)?|\(?([a-z]{1,4})\)?)?$/i
const plainIso = /^2\d{3}-(?:0[1-9]|1[0-2])-(?:0[1-9]|[1-3]\d)[T ](?:[01]\d|2[0-3]):[0-5]\d:[0-5]\dZ?$/
/** As `date` and `ctime` print it: `Fri Jan  3 10:00:00 UTC 2025`. */
const yearLast = /^(?:[a-z]{3} )?([a-z]{3}) +(\d{1,2}) (\d\d:.*) (\d{4})$/i

/** Hours ahead of UTC. Names with several meanings, such as CST, IST and BST, are missing. */
const ZONES = new Map(
  Object.entries({
    Z: 0,
    UTC: 0,
    GMT: 0,
    WET: 0,
    WEST: 1,
    CET: 1,
    CEST: 2,
    MEZ: 1,
    MESZ: 2,
    EET: 2,
    EEST: 3,
    JST: 9,
    KST: 9,
    EST: -5,
    EDT: -4,
    CDT: -5,
    MST: -7,
    MDT: -6,
    PST: -8,
    PDT: -7,
    AEST: 10,
    AEDT: 11,
    NZST: 12,
    NZDT: 13,
  }),
)

/** Turns the time on a local clock into UTC. `name` is an abbreviation behind it that is not known; null refuses it. */
export type ToUtc = (local: number, name: string | undefined) => number | null

const asUtc: ToUtc = (local, name) => (name === undefined ? local : null)

/**
 * In seconds since 1970 this number is the year 5138, in milliseconds it is 1973. So larger numbers are milliseconds.
 */
const leastMilliseconds = 1e11

/**
 * The possible meanings of a trimmed cell as a time in microseconds since 1970, in UTC unless it has a zone.
 * `03/04/2025` may be in March or in April. A bare number counts seconds or, if it is large, milliseconds since 1970.
 */
export function readMoment(text: string, toUtc = asUtc): readonly CellReading[] {
  // Long exports are mostly in this form, which needs no groups and no strings.
  if (plainIso.test(text)) {
    const two = (at: number) => 10 * text.charCodeAt(at) + text.charCodeAt(at + 1) - 11 * 48
    const date = { year: 100 * two(0) + two(2), month: two(5), day: two(8) }
    if (date.day > daysInMonth(date.year, date.month)) return []
    const local = dayNumber(date) * DAY + two(11) * HOUR + two(14) * MINUTE + two(17) * SECOND
    const value = text.endsWith('Z') ? local : toUtc(local, undefined)
    return value === null ? [] : [{ value, as: null }]
  }
  if (/^\d{9,13}(\.\d+)?$/.test(text)) {
    const number = Number(text)
    return [{ value: number * (number < leastMilliseconds ? SECOND : MILLISECOND), as: null }]
  }
  const digits = numeric.exec(text)
  if (digits !== null) return inDigits(digits, toUtc)
  const named = dayFirst.exec(text)
  const [, day, month, year, time] = named ?? []
  if (named !== null) return momentOf(year, monthOf(month), Number(day), time, toUtc, null)
  const american = monthFirst.exec(text)
  if (american !== null)
    return momentOf(american[3], monthOf(american[1]), Number(american[2]), american[4], toUtc, null)
  const unix = yearLast.exec(text)
  return unix === null ? [] : momentOf(unix[4], monthOf(unix[1]), Number(unix[2]), unix[3], toUtc, null)
}

/** 0 if the name is not a month. */
function monthOf(name: string): number {
  return months.indexOf(name.slice(0, 3).toLowerCase()) + 1
}

function inDigits([, first, mark, second, third, time]: RegExpExecArray, toUtc: ToUtc): readonly CellReading[] {
  const [a, b, c] = [first, second, third].map(Number)
  if (first.length > 2) return momentOf(first, b, c, time, toUtc, null)
  // In dates with dots the day comes first everywhere.
  if (mark === '.') return momentOf(third, b, a, time, toUtc, null)
  return [
    ...momentOf(third, b, a, time, toUtc, 'd/m/y'),
    ...momentOf(third, a, b, time, toUtc, 'm/d/y'),
    ...(third.length === 2 ? momentOf(first, b, c, time, toUtc, 'y/m/d') : []),
  ]
}

/**
 * A year of two digits is in this century. Dates before 1970 are refused, because `0001-01-01` and `1899-12-30` stand
 * for a missing date.
 */
function momentOf(
  written: string,
  month: number,
  day: number,
  time: string | undefined,
  toUtc: ToUtc,
  as: CellFormat | null,
): CellReading[] {
  const year = Number(written.length === 2 ? `20${written}` : written)
  if (year < 1970 || year > 9999 || month < 1 || month > 12 || day < 1 || day > daysInMonth(year, month)) return []
  const midnight = dayNumber({ year, month, day }) * DAY
  const value = time === undefined || time === '' ? toUtc(midnight, undefined) : atTimeOfDay(midnight, time, toUtc)
  return value === null ? [] : [{ value, as }]
}

/** Whether a trimmed cell is a time of day without a date. */
export const isTimeOfDay = (text: string): boolean => atTimeOfDay(0, text, local => local) !== null

/** The time in UTC on the day that begins at `midnight`; null if the text is not a time of day. */
function atTimeOfDay(midnight: number, text: string, toUtc: ToUtc): number | null {
  const found = timeOfDay.exec(text)
  if (found === null) return null
  const [, hours, minutes = '0', seconds = '0', fraction, half, sign, zoneHours, zoneMinutes = '0', name] = found
  const hour = Number(hours)
  if (half === undefined ? hour > 24 : hour < 1 || hour > 12) return null
  const of24 = half === undefined ? hour : (hour % 12) + (half.toLowerCase() === 'p' ? 12 : 0)
  const part = fraction === undefined ? 0 : Number(fraction.slice(0, 6).padEnd(6, '0'))
  const local = midnight + of24 * HOUR + Number(minutes) * MINUTE + Number(seconds) * SECOND + part
  if (sign !== undefined) {
    const offset = Number(zoneHours) * HOUR + Number(zoneMinutes) * MINUTE
    return sign === '-' ? local + offset : local - offset
  }
  const ahead = name === undefined ? undefined : ZONES.get(name.toUpperCase())
  if (ahead !== undefined) return local - ahead * HOUR
  return name === undefined || /^[A-Z]+[TK]$/.test(name) ? toUtc(local, name) : null
}
