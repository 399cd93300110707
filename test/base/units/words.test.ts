import { describe, expect, it } from 'vitest'
import {
  countIn,
  DAY,
  fromIso,
  HOUR,
  MINUTE,
  NINES_IN_WORDS,
  parseAllowance,
  parseDate,
  parseDuration,
  parseNines,
  parseRatio,
  SECOND,
  WEEK,
  windowBoundaries,
  windowLength,
  YEAR,
} from '../../../src/base/units/index.js'

describe('numbers of nines in words', () => {
  it('one to twelve', () => {
    const words = 'one two three four five six seven eight nine ten eleven twelve'.split(' ')
    expect(words.map(countIn)).toEqual(['1', '2', '3', '4', '5', '6', '7', '8', '9', '10', '11', '12'])
  })

  it.each([
    ['Three and a half', '3.5'],
    [' four-and-a-quarter ', '4.25'],
    ['5', '5'],
    ['5 and a half', '5.5'],
    ['thirteen', null],
    ['three and half', null],
    ['three nines', null],
  ])('%s', (text, digits) => {
    expect(countIn(text)).toBe(digits)
  })

  it('are found in a sentence', () => {
    const found = (text: string) => new RegExp(NINES_IN_WORDS, 'i').exec(text)?.[0]
    expect(found('we promise three and a half nines a year')).toBe('three and a half nines')
    expect(found('at least 4 nines')).toBe('4 nines')
    expect(found('one nine')).toBe('one nine')
    expect(found('half nines')).toBeUndefined()
  })
})

it.each([
  ['99.9 percent', '99.9%'],
  ['99.9 Per  Cent', '99.9%'],
  ['99.9pct', '99.9%'],
  ['99.9 pc', '99.9%'],
  ['0.5％', '0.5%'],
  ['5 permille', '5‰'],
  ['20 PPM', '20ppm'],
])('the share %s is corrected to %s', (text, suggestion) => {
  expect(parseRatio(text)).toMatchObject({ ok: false, suggestion })
})

describe('dates', () => {
  it.each(['x2024-01-31', '2024-01-311', '2024-01-31T00:00', '2024-1-31', '20240131'])('%s is refused', text => {
    expect(parseDate(text).ok).toBe(false)
  })

  it.each([
    ['2024/1/31', '2024-01-31'],
    ['20240131', '2024-01-31'],
    ['2024.02.9', '2024-02-09'],
  ])('%s is corrected to %s', (text, suggestion) => {
    expect(parseDate(text)).toMatchObject({ ok: false, suggestion })
  })
})

it('a day has 24 hours and a week seven days in every calendar', () => {
  for (const calendar of ['plain', 'julian', 'gregorian'] as const) {
    expect([windowLength(calendar, 'day'), windowLength(calendar, 'week')]).toEqual([86_400e6, 7 * 86_400e6])
    expect(windowBoundaries(calendar, 'day', 2.5 * DAY)).toEqual([0, DAY, 2 * DAY])
  }
})

it.each([
  ['P1Y2M3W4DT5H6M7,5S', '1y2mo3w4d5h6m7.5s'],
  ['PT5M', '5m'],
  ['p2w', '2w'],
  ['P', 'P'],
  ['P5MT', 'P5MT'],
])('ISO 8601: %s is %s', (iso, expected) => {
  expect(fromIso(iso)).toBe(expected)
})

it.each([
  [YEAR, 'y a yr yrs year years Years'],
  [WEEK, 'w wk wks week weeks'],
  [DAY, 'd day days'],
  [HOUR, 'h hr hrs hour hours H'],
  [MINUTE, 'm min mins minute minutes'],
  [SECOND, 's sec secs second seconds'],
  [1000, 'ms msec msecs millis millisecond milliseconds'],
  [1, 'us µs μs usec usecs micros microsecond microseconds'],
])('%d microseconds are written as 1 %s', (length, names) => {
  for (const name of names.split(' ')) expect(parseDuration(`1 ${name}`)).toEqual({ ok: true, value: length })
})

it.each(['1y2d', '1w2d', '1d2h', '1h2m', '1m2s', '1s2ms', '1ms2us'])(
  '%s is suggested where its last unit is missing',
  text => {
    expect(parseDuration(text.replace(/[a-z]+$/, ''))).toMatchObject({ ok: false, suggestion: text })
  },
)

it.each([
  ['day', 'd day'],
  ['week', 'w wk week'],
  ['month', 'mo mon month'],
  ['quarter', 'q quarter'],
  ['year', 'y yr year'],
])('a budget per %s is written as 5m/%s', (per, names) => {
  for (const name of names.split(' ')) {
    expect(parseAllowance(`5m/${name}`)).toEqual({ ok: true, value: { downtime: 5 * MINUTE, per } })
  }
})

it('300 nines are the most', () => {
  expect(parseNines('300 nines')).toMatchObject({ ok: true, value: { complement: 1e-300 } })
  expect(parseNines('300.5 nines').ok).toBe(false)
})
