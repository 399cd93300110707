import { describe, expect, it } from 'vitest'
import { readDuration, readNumber } from '../../../src/base/csv/durations.js'
import { readMoment } from '../../../src/base/csv/moments.js'
import { DAY, HOUR, MILLISECOND, MINUTE, SECOND } from '../../../src/base/units/index.js'

const meanings = (readings: readonly { readonly value: number; readonly as: string | null }[]) =>
  readings.map(({ value, as }) => (as === null ? value : `${value} ${as}`))

describe('a number', () => {
  it.each([
    ['42', [42]],
    ['1e1', [10]],
    ['0.5', ['0.5 decimal-point']],
    ['.5', ['0.5 decimal-point']],
    ['0,5', ['0.5 decimal-comma']],
    ['1,5E+2', ['150 decimal-comma']],
    ['0.123', ['0.123 decimal-point']],
    ['1.234', ['1.234 decimal-point', '1234 decimal-comma']],
    ['1,234', ['1234 decimal-point', '1.234 decimal-comma']],
    ['1,234.5', ['1234.5 decimal-point']],
    ['1.234.567,8', ['1234567.8 decimal-comma']],
    ['1,234,567', ['1234567 decimal-point']],
    ['1 234', [1234]],
    ['1\u202f234,5', ['1234.5 decimal-comma']],
    ['1’234.5', ['1234.5 decimal-point']],
    ['1234.567', ['1234.567 decimal-point']],
  ])('%s', (text, expected) => {
    expect(meanings(readNumber(text))).toEqual(expected)
  })

  it.each(['', '-5', '1,2,3', '1.2.3', '12,34,567', '1,234 567', '5.', 'NaN', '#REF!', '5 %', '0x10', 'Infinity'])(
    'is not %j',
    text => {
      expect(readNumber(text)).toEqual([])
    },
  )
})

describe('a duration', () => {
  it.each([
    // Excel's [h]:mm:ss and mm:ss.0
    ['0:42:00', [42 * MINUTE]],
    ['26:03:04', [26 * HOUR + 3 * MINUTE + 4 * SECOND]],
    ['42:00.5', [`${42 * MINUTE + SECOND / 2} m:ss`]],
    ['0:42', [`${42 * MINUTE} h:mm`, `${42 * SECOND} m:ss`]],
    // Python: str(timedelta(days=1, hours=2, minutes=3, seconds=4)), str(timedelta(microseconds=1))
    ['1 day, 2:03:04', [DAY + 2 * HOUR + 3 * MINUTE + 4 * SECOND]],
    ['0:00:00.000001', [1]],
    // pandas, PostgreSQL, .NET, Go, ISO 8601
    ['0 days 00:42:00.250000000', [42 * MINUTE + 250 * MILLISECOND]],
    ['2 days 01:00:00', [2 * DAY + HOUR]],
    ['1.02:03:04.5000000', [DAY + 2 * HOUR + 3 * MINUTE + 4.5 * SECOND]],
    ['1h30m0s', [90 * MINUTE]],
    ['350.5µs', ['350.5 decimal-point']],
    ['PT1H30M', [90 * MINUTE]],
    ['P1DT0.5S', [DAY + SECOND / 2]],
    ['PT0.123456789S', [123_456.789]],
    ['PT1,234S', [1_234_000]],
    // by hand
    ['1h 30m', [90 * MINUTE]],
    ['42 min', [42 * MINUTE]],
    ['1 hour, 5 minutes and 2 secs', [65 * MINUTE + 2 * SECOND]],
    ['1,5 h', [`${90 * MINUTE} decimal-comma`]],
    ['1.234 h', [`${1.234 * HOUR} decimal-point`, `${1234 * HOUR} decimal-comma`]],
    ['2.5', [`${2.5 * MINUTE} decimal-point`]],
  ])('%s', (text, expected) => {
    expect(meanings(readDuration(text, MINUTE))).toEqual(expected)
  })

  it.each([
    ...['-1 day, 23:59:00', '-0:05:00', '0:60:00', '10:00 AM', '1 month', 'P1M', 'P', 'PT', '30m 1h', '5m 5m'],
    ...['1:02:03:04', '2025-01-03', 'h', '5 apples', '5 M'],
  ])('is not %j', text => {
    expect(readDuration(text, MINUTE)).toEqual([])
  })
})

describe('a moment', () => {
  const at = (iso: string) => Date.parse(iso) * MILLISECOND
  it.each([
    ['2025-01-03 10:42:00', [at('2025-01-03T10:42Z')]],
    ['2025-01-03T10:42:00.5+01:30', [at('2025-01-03T09:12:00.5Z')]],
    ['2025-01-03', [at('2025-01-03T00:00Z')]],
    ['2025/01/03 24:00', [at('2025-01-04T00:00Z')]],
    ['1734711480', [at('2024-12-20T16:18Z')]],
    ['1734711480000', [at('2024-12-20T16:18Z')]],
    ['03.04.2025 10:00', [at('2025-04-03T10:00Z')]],
    ['11/Feb/25 2:30 PM', [at('2025-02-11T14:30Z')]],
    ['10/Oct/2000:13:55:36 -0700', [at('2000-10-10T20:55:36Z')]],
    ['Fri, 03 Jan 2025 10:00:00 GMT', [at('2025-01-03T10:00Z')]],
    ['January 3, 2025 12:05 am', [at('2025-01-03T00:05Z')]],
    ['03/04/2025', [`${at('2025-04-03')} d/m/y`, `${at('2025-03-04')} m/d/y`]],
    ['03/14/2025', [`${at('2025-03-14')} m/d/y`]],
    ['14-03-2025', [`${at('2025-03-14')} d/m/y`]],
    ['25/12/31', [`${at('2031-12-25')} d/m/y`, `${at('2025-12-31')} y/m/d`]],
  ])('%s', (text, expected) => {
    expect(meanings(readMoment(text))).toEqual(expected)
  })

  it.each([
    ...[
      '0001-01-01T00:00:00Z',
      '1899-12-30',
      '2025-02-29',
      '31/02/2025',
      '2025-13-01',
      '13:00 PM',
      '2025-01-03 13:00 PM',
    ],
    ...['2025-01-03 25:00', '3/4', '12', 'soon', '32 Mai 2025', '2025-01-03 10:00 CST'],
  ])('is not %j', text => {
    expect(readMoment(text)).toEqual([])
  })
})
