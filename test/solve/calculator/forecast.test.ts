import { expect, it } from 'vitest'
import { readIncidents } from '../../../src/base/incidents/index.js'
import { DAY, HOUR, YEAR } from '../../../src/base/units/index.js'
import { chanceOfMeeting, forecastYear } from '../../../src/solve/calculator/history/forecast.js'
import { historyOf } from '../../../src/solve/calculator/history/index.js'
import { sharedLengths } from '../../../src/solve/calculator/history/spans.js'
import { trendIn } from '../../../src/solve/calculator/history/years.js'

const hours = (count, length = 1) => Array(count).fill(length * HOUR)

it('gives the range of the closed form, worked by hand', () => {
  // 48 equal outages in two years: ln(1 + 3/48) + 0.81 = 0.87062, whose root times 1.28155 is ln(3.3061).
  const { median, low, high } = forecastYear(hours(48), 2 * YEAR, YEAR)
  expect(median).toBe(24 * HOUR)
  expect(high / median).toBeCloseTo(3.3061, 3)
  expect(median / low).toBeCloseTo(3.3061, 3)
})

it('is wider where one outage has most of the downtime, and never exceeds the year', () => {
  expect(forecastYear([...hours(9), 90 * HOUR], YEAR, YEAR).factor).toBeGreaterThan(5)
  expect(forecastYear(hours(4, 1000), YEAR, YEAR).high).toBe(YEAR)
})

it('meets a target at an end of the range in one or nine years of ten', () => {
  const forecast = forecastYear(hours(10), YEAR, YEAR)
  const chances = [forecast.low, forecast.median, forecast.high, 0].map(time => chanceOfMeeting(forecast, time / YEAR))
  expect(chances.map(chance => Number(chance.toFixed(6)))).toEqual([0.1, 0.5, 0.9, 0])
})

it('needs six months and three outages', () => {
  expect(forecastYear(hours(30), 179 * DAY, YEAR)).toBe('too-short')
  expect(forecastYear(hours(2), 5 * YEAR, YEAR)).toBe('too-few-outages')
  expect(forecastYear(hours(3), 181 * DAY, YEAR).median).toBeCloseTo((3 * HOUR * 365) / 181)
})

const monthsWith = downtimes => downtimes.map(downtime => ({ downtime, known: 100, serviceTime: 100 }))
const numbers = Array.from({ length: 24 }, (_, i) => i + 1)

// For 24 different values the variance is 1,625.3, so a surplus above 80 is a trend. The 276 pairs have a surplus of 276
// less two for each pair out of order, and moving the k largest values to the front puts k(24 - k) pairs out of order.
it.each([
  [numbers, 'rising'],
  [numbers.toReversed(), 'falling'],
  [[...numbers.slice(19), ...numbers.slice(0, 19)], 'rising'],
  [[...numbers.slice(18), ...numbers.slice(0, 18)], 'none'],
  [[...Array(23).fill(0), 90], 'none'],
  [Array(24).fill(0), 'none'],
  [numbers.slice(1), null],
])('finds the trend of %j', (downtimes, trend) => {
  expect(trendIn(monthsWith(downtimes))).toBe(trend)
})

it('counts years back from the end of the record', () => {
  const rows = ['2023-11-05', '2024-02-05', '2025-01-05', '2025-06-05', '2026-01-05'].map(
    day => `${day} 10:00,${day} 11:00`,
  )
  const { years } = historyOf(readIncidents(`start,end\n${rows.join('\n')}`, 'a'), { from: null, to: null })
  expect(years.map(({ first, last, downtime, partial }) => [first, last, downtime / HOUR, partial])).toEqual([
    ['2023-11', '2024-01', 1, true],
    ['2024-02', '2025-01', 2, false],
    ['2025-02', '2026-01', 2, false],
  ])
})

it('shares the time in which causes overlap', () => {
  const span = (from, to) => ({ from, to })
  expect(sharedLengths([[span(0, 12), span(20, 21)], [span(6, 18)], [span(6, 12)], []])).toEqual([9, 8, 2, 0])
})
