import { expect, it } from 'vitest'
import { readFailureRecords, timeSamplesOf } from '../../../src/base/incidents/index.js'
import { SECOND } from '../../../src/base/units/index.js'

/** Each sample as its kind and its times in seconds, with `+` behind a censored one; or the code of the refusal. */
function samples(text, { from = null, to = null, ...options } = {}) {
  const found = readFailureRecords(text.replaceAll(' / ', '\n'), 'a', { unit: SECOND, ...options })
  if ('code' in found) return found.code
  const data = 'list' in found ? timeSamplesOf(found, { from: from && from * SECOND, to: to && to * SECOND }) : found
  const line = ({ kind, ended, censored }) =>
    [kind.split('-')[0], ...ended.map(time => time / SECOND), ...censored.map(time => `${time / SECOND}+`)].join(' ')
  return data.samples.map(line).join(', ')
}

it.each([
  ['time / 10 / 30', {}, 'up 10 30'],
  ['time / 999999999 / 1000000020', {}, 'up 999999999 1000000020'],
  ['time / 1000000000 / 1000000020', {}, 'between 20'],
  ['time / 10 / 30', { startColumn: 'time' }, 'between 20'],
  ['start,duration / 10,5 / 30,2', {}, 'up 15, repair 5 2, between 20'],
  ['time,state / 10,down / 15,up', { stateColumn: 'state' }, 'up, repair 5, between 5+'],
  ['date,hours,lost / 2025-01-01,10,n / 2025-01-02,30,y', {}, 'between 86400, repair 10 30'],
  ['date,hours,lost / 2025-01-01,10,n / 2025-01-02,30,y', { censored: { column: 'lost', values: ['y'] } }, 'up 10 30+'],
  ['installed,age,failed / 2025-01-01,10,1 / 2025-01-02,30,0', {}, 'up 10 30+'],
  ['installed,failed,age / ,2025-01-01,10 / ,2025-01-02,30', {}, 'up 10 30'],
])('tells a list of incidents from a table of lifetimes: %j with %j', (text, options, expected) => {
  expect(samples(text, options)).toBe(expected)
})

it.each([
  ['repair / 10 / 30', 'repair 10 30'],
  ['time since repair / 10 / 30', 'up 10 30'],
  ['ttf,ttr,failed / 10,5,1 / 30,7,0', 'up 10 30+, repair 5 7'],
  ['ttf,age / 10,5 / 30,7', 'S146'],
  ['ttr,repair / 10,5 / 30,7', 'S146'],
  ['x,y / 1,10 / 2,30', 'up 10 30'],
  ['id,y / 7,10 / 9,30', 'up 10 30'],
  ['x,hours / 7,10 / 9,30', 'up 10 30'],
  ['x,y / 7,10s / 9,30s', 'up 10 30'],
  ['age,count / 10,2 / 20,0 / 30,1', 'up 10 10 30'],
  ['age / 10+ / 20 / -30', 'up 20 10+ 30+'],
  ['age / -10 / 20 / 30', 'S138'],
  ['age,censored / 10,1 / 30,0', 'up 30 10+'],
  ['age,censored / 10,1 / 30,2', 'S147'],
  ['age,status / 10,F / 30,F', 'up 10 30'],
  ['age,status / 10,F / 30,S', 'up 10 30+'],
  ['age,status / 10,F / 30,Q', 'S147'],
  ['age,status / 10,S / 30,S', 'S147'],
])('finds the times and their censoring in %j', (text, expected) => {
  expect(samples(text)).toBe(expected)
})

// Down from 10 to 15, from 30 to 40 and from 60 to 62.
it.each([
  [{}, 'up 15 20, repair 5 10 2, between 20 30'],
  [{ from: 30 }, 'up 20, repair 10 2, between 30'],
  [{ from: 31 }, 'up, repair 2, between'],
  [{ to: 39 }, 'up 15, repair 5 9+, between 20 9+'],
  [{ to: 40 }, 'up 15, repair 5 10, between 20 10+'],
  [{ to: 60 }, 'up 15 20+, repair 5 10, between 20 30+'],
])('counts the incidents that start in %j, and censors at its end', (period, expected) => {
  expect(samples('start,end / 10,15 / 30,40 / 60,62', period)).toBe(expected)
})

it.each([
  ['start,end / 20,25 / 10,20', 'up 0, repair 5 10, between 10'],
  ['start,end / 10,20 / 19,25 / 30,31', 'up 5, repair 10 6 1, between 9 11'],
  ['host,start,end / a,10,15 / b,30,40', 'up 25+, repair 5 10, between 20+'],
  ['cluster,host,start,end / x,a,10,15 / y,a,30,40', 'up 25+, repair 5 10, between 20+'],
  // A log is watched until its last row, which is 2 s after the last start.
  ['start,state / 10,down / 15,up / 22,unknown / 30,down / 32,up', 'up 7+, repair 5 2, between 12+ 2+'],
  ['start,state / 10,down / 15,unknown / 20,up / 30,down / 32,up', 'up, repair 2 5+, between 5+ 2+'],
])('takes up times only while one part is known to be up: %j', (text, expected) => {
  expect(samples(text, { startColumn: 'start' })).toBe(expected)
})

it('follows at most 6 different marks of censoring', () => {
  const marked = marks => samples(`age,status / ${marks.map(mark => `10,${mark}`).join(' / ')}`)
  const six = ['failed', 'dead', 'broken', 'running', 'alive', 'retired']
  expect([marked(six), marked([...six, 'removed'])]).toEqual(['up 10 10 10 10+ 10+ 10+', 'S147'])
})

it('refuses more than 5 million times, ended and censored together', () => {
  expect(readFailureRecords('hours,count\n10,2\n20+,3\n30,4999996', 'a', {}).code).toBe('S146')
})
