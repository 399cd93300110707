import { expect, it } from 'vitest'
import { readFailureRecords, timeSamplesOf } from '../../../src/base/incidents/index.js'
import { DAY } from '../../../src/base/units/index.js'
import { listOf } from './support.js'

/** The lifetimes or the repairs in days, with `+` behind a censored one; or the code of the refusal. */
function fitted(text: string, options = {}) {
  const found = readFailureRecords(text.replaceAll(' / ', '\n'), 'a', { unit: DAY, ...options })
  if ('code' in found) return found.code
  const { samples } = 'list' in found ? timeSamplesOf(found, { from: null, to: null }) : found
  const { kind, ended, censored } = samples.find(sample => sample.kind === 'repair-time') ?? samples[0]
  return [kind, ...ended.map(time => time / DAY), ...censored.map(time => `${time / DAY}+`)].join(' ')
}

const spans = (name: string, first: string, second: string) =>
  `start,end,${name} / 2025-01-01 00:00,2025-01-11 00:00,${first} / 2025-01-01 00:00,2025-01-21 00:00,${second}`

it.each([
  ['date,days,dead / 2025-01-01,10,TRUE / 2025-01-02,20,FALSE', 'up-time 10 20+'],
  ['date,days,status / 2025-01-01,10,failed / 2025-01-02,20,ok', 'up-time 10 20+'],
  ['t,days,status / 500,10,1 / 502,20,0', 'up-time 10 20+'],
  ['duration,event / 10,1 / 20,0', 'up-time 10 20+'],
  [spans('censored', '0', '1'), 'up-time 10 20+'],
  [spans('status', 'failed', 'running'), 'up-time 10 20+'],
  // These do not tell failed parts from survivors, or the name of the times says more.
  [spans('status', 'failed', 'failed'), 'repair-time 10 20'],
  ['duration,status / 10,closed / 20,open', 'repair-time 10 20+'],
  ['date,downtime,failed / 2025-01-01,10,1 / 2025-02-02,20,0', 'repair-time 10 20'],
  ['downtime,failed / 10,1 / 20,0', 'repair-time 10 20+'],
])('tells lifetimes from repairs in %j', (text, expected) => {
  expect(fitted(text)).toBe(expected)
})

it.each([
  ['date,days / 2020-01-01,90', 'repair-time 90'],
  ['date,days / 2020-01-01,91', 'S145'],
  ['duration / 90', 'repair-time 90'],
  ['duration / 91', 'S145'],
  ['repair / 365', 'repair-time 365'],
  ['repair / 366', 'S145'],
  ['start,end / 2020-01-01 00:00,2022-01-01 00:00', 'S145'],
  ['duration / 1 / 2 / 900', 'repair-time 1 2 900'],
])('refuses a median repair of months or years: %j', (text, expected) => {
  expect(fitted(text)).toBe(expected)
})

it('reads long times as the options say', () => {
  expect(fitted('duration / 900', { kind: 'repair-time' })).toBe('repair-time 900')
  expect(fitted('date,days / 2020-01-01,900', { kind: 'repair-time' })).toBe('repair-time 900')
  expect(fitted(spans('dead', '1', '0'), { kind: 'repair-time' })).toBe('repair-time 10 20')
  const censored = { column: 'x', values: ['b'] }
  expect(fitted(spans('x', 'a', 'b'), { kind: 'up-time', censored })).toBe('up-time 10 20+')
})

it('refuses a log with outages of years, whose rows may be parts that replace each other', () => {
  const text = 'start,end,status / 2020-01-01 00:00,2022-01-01 00:00,failed / 2022-01-01 00:00,2022-01-11 00:00,running'
  expect([fitted(text), fitted(text, { kind: 'up-time' })]).toEqual(['S145', 'up-time 731 10+'])
})

it('refuses a history of incidents that last over a year, unless their column is named', () => {
  const codeOf = (days: number, options = {}) => listOf(`date,days / 2020-01-01,${days}`, options).code
  expect([codeOf(365), codeOf(366), codeOf(366, { durationColumn: 'days' })]).toEqual([undefined, 'S145', undefined])
})

it.each([
  ['days,count / 1.5,1.000 / 3,2.000', {}, 'up-time 1.5 3 3'],
  ['days;count / 1,5;1,000 / 3;2,000', {}, 'up-time 1.5 3 3'],
  ['days,count / 4,1.0 / 3,2.00', {}, 'up-time 4 3 3'],
  ['days,count / 4.000,1.000 / 3.000,2.000', {}, 'up-time 4 3 3'],
  ['days;count / 1,5;1.000', {}, `up-time${' 1.5'.repeat(1000)}`],
  ['days,count / 4,1.000', { decimal: 'decimal-comma' }, `up-time${' 4'.repeat(1000)}`],
  ['days,count / 4,1.000 / 3,2', {}, 'S139'],
  ['days,count / 4,1.5 / 3,2', {}, 'S138'],
  ['days,failures / 4,1.000 / 3,5.000', {}, 'S144'],
])('reads the counts of %j with %j', (text, options, expected) => {
  expect(fitted(text, options)).toBe(expected)
})
