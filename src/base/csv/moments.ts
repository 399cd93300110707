import { DAY, dayNumber, daysInMonth, HOUR, MILLISECOND, MINUTE, SECOND } from '../units/index.js'
import type { CellFormat, CellReading } from './format.js'

const months = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec']

/** An optional weekday, a date, and the rest: the time of day with its zone. */
const numeric = /^(\d{1,4})([-/.])(\d{1,2})\2(\d{1,4})(?:[T ,:]+(.*))?$/i
const dayFirst = /^(?:[a-z]{3,9},? )?(\d{1,2})[-/. ]+([a-z]{3,9})[-/., ]+(\d{4}|\d{2})(?:[T ,:]+(.*))?$/i
const monthFirst = /^(?:[a-z]{3,9},? )?([a-z]{3,9})\.? (\d{1,2}),? (\d{4})(?:[T ,:]+(.*))?$/i
const timeOfDay =
  /^(\d{1,2}):([0-5]\d)(?::([0-5]\d)(?:[.,](\d{1,9}))?)?\s?(?:([ap])\.?\s?m\.?)?\s?(?:(Z|UTC|GMT)|([+-])(\d{2}):?(\d{2})?)?$/i

/**
 * In seconds since 1970 this number is the year 5138, in milliseconds it is 1973. So larger numbers are milliseconds.
 */
const leastMilliseconds = 1e11

/**
 * The possible meanings of a trimmed cell as a time in microseconds since 1970, in UTC unless it has a zone.
 * `03/04/2025` may be in March or in April. A bare number counts seconds or, if it is large, milliseconds since 1970.
 */
export function readMoment(text: string): readonly CellReading[] {
  if (/^\d{9,13}(\.\d+)?$/.test(text)) {
    const number = Number(text)
    return [{ value: number * (number < leastMilliseconds ? SECOND : MILLISECOND), as: null }]
  }
  const digits = numeric.exec(text)
  if (digits !== null) return inDigits(digits)
  const named = dayFirst.exec(text)
  const [, day, month, year, time] = named ?? []
  if (named !== null) return momentOf(year, monthOf(month), Number(day), time, null)
  const american = monthFirst.exec(text)
  if (american === null) return []
  return momentOf(american[3], monthOf(american[1]), Number(american[2]), american[4], null)
}

/** 0 if the name is not a month. */
function monthOf(name: string): number {
  return months.indexOf(name.slice(0, 3).toLowerCase()) + 1
}

function inDigits([, first, mark, second, third, time]: RegExpExecArray): readonly CellReading[] {
  const [a, b, c] = [first, second, third].map(Number)
  if (first.length > 2) return momentOf(first, b, c, time, null)
  // In dates with dots the day comes first everywhere.
  if (mark === '.') return momentOf(third, b, a, time, null)
  return [
    ...momentOf(third, b, a, time, 'd/m/y'),
    ...momentOf(third, a, b, time, 'm/d/y'),
    ...(third.length === 2 ? momentOf(first, b, c, time, 'y/m/d') : []),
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
  as: CellFormat | null,
): CellReading[] {
  const year = Number(written.length === 2 ? `20${written}` : written)
  if (year < 1970 || year > 9999 || month < 1 || month > 12 || day < 1 || day > daysInMonth(year, month)) return []
  const clock = time === undefined || time === '' ? 0 : sinceMidnight(time)
  return clock === null ? [] : [{ value: dayNumber({ year, month, day }) * DAY + clock, as }]
}

/** Microseconds since midnight in UTC; null if the text is not a time of day. */
function sinceMidnight(text: string): number | null {
  const found = timeOfDay.exec(text)
  if (found === null) return null
  const [, hours, minutes, seconds = '0', fraction = '', half, , sign, zoneHours = '0', zoneMinutes = '0'] = found
  const hour = Number(hours)
  if (half === undefined ? hour > 24 : hour < 1 || hour > 12) return null
  const of24 = half === undefined ? hour : (hour % 12) + (half.toLowerCase() === 'p' ? 12 : 0)
  const zone = Number(zoneHours) * HOUR + Number(zoneMinutes) * MINUTE
  return (
    of24 * HOUR +
    Number(minutes) * MINUTE +
    Number(`${seconds}${fraction.slice(0, 6).padEnd(6, '0')}`) +
    (sign === '-' ? zone : -zone)
  )
}
