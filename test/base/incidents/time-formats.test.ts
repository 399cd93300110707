import { expect, it } from 'vitest'
import { fixedZone } from '../../../src/base/incidents/index.js'
import { HOUR, SECOND, YEAR } from '../../../src/base/units/index.js'
import { listOf, read, secondsAt } from './support.js'

const year = YEAR / SECOND

// Day 25,569 of a spreadsheet is 1970-01-01, so ten years later is day 29,221 and a half.
it.each([
  [[29_218], 'seconds since a start'],
  [[29_222], 'dates of a spreadsheet'],
  [[45_000, 59_999], 'dates of a spreadsheet'],
  [[45_000, 60_000], 'seconds since a start'],
  [[10 * year - 1], 'seconds since a start'],
  [[10 * year], 'seconds since 1970'],
  [[130 * year - 1], 'seconds since 1970'],
  [[130 * year], 'seconds since a start'],
  [[10_000 * year], 'milliseconds since 1970'],
  [[year, 50 * year, 50 * year], 'seconds since a start'],
  [[year + 1, 50 * year, 50 * year], 'seconds since 1970'],
  [[1000 * year, 50_000 * year, 50_000 * year], 'seconds since a start'],
])('reads the numbers %j as %s', (starts, as) => {
  expect(listOf(`start date,minutes / ${starts.map(start => `${start},5`).join(' / ')}`).uses[0].as).toBe(as)
})

// The year is last if the first numbers spread by more than 5 plus twice the spread of the last ones.
it.each([
  ['20/01/24', '27/01/25', 'S139'],
  ['20/01/24', '28/01/25', `${secondsAt('2024-01-20T00:00')}+60 ${secondsAt('2025-01-28T00:00')}+60`],
])('guesses the place of the year in %s and %s only from a wide spread', (first, second, expected) => {
  expect(read(`date,minutes / ${first},1 / ${second},1`)).toBe(expected)
})

// The clocks of Berlin skip 02:00 to 03:00 on 30 March 2025, and show that hour twice on 26 October.
const [spring, autumn] = ['2025-03-30T01:00', '2025-10-26T01:00'].map(utc => secondsAt(utc) * SECOND)
const berlin = { name: 'Berlin', offsetAt: utc => (utc >= spring && utc < autumn ? 2 : 1) * HOUR }

it.each([
  ['2025-03-30', '01:30', '03:30', '00:30', 60],
  ['2025-03-30', '02:30', '04:00', '01:30', 30],
  ['2025-10-26', '02:10', '02:50', '00:10', 40],
  ['2025-10-26', '02:10', '02:11', '00:10', 1],
  ['2025-10-26', '02:50', '02:10', '00:50', 20],
  ['2025-10-26', '02:50', '03:10', '00:50', 80],
  ['2025-10-25', '23:00', '04:00', '21:00', 360],
])('follows the clocks on %s from %s to %s', (date, start, end, utc, minutes) => {
  const found = read(`date,start,end / ${date},${start},${end}`, { zone: berlin })
  expect(found).toBe(`${secondsAt(`${date}T${utc}`)}+${60 * minutes}`)
})

it('gives the minutes of an offset the sign of its hours', () => {
  expect(['+05:30', '-03:30'].map(text => fixedZone(text).offsetAt(0) / HOUR)).toEqual([5.5, -3.5])
})
