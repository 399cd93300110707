import { expect, it } from 'vitest'
import { SECOND } from '../../../src/base/units/index.js'
import { listOf, read } from './support.js'

it.each([
  ['start,end / 10,10 / 20,25', '20+5'],
  ['start,end / 10,9 / 20,25', 'S138'],
  ['start,end,note / ,,a / 20,25,b', '20+5'],
  ['start,end / ,15 / 20,25', 'S138'],
  ['start,seconds / ,5 / 20,5', 'S138'],
  ['start,end / n/a, / 20,25', 'S138'],
  ['start,end,status / 10,15,open', '10+5'],
  ['start,seconds,status / 10,5,open', '10+5…'],
  ['start,seconds / 19, / 20,5', 'S138'],
  ['start,seconds / 20, / 20,5', '20+0… 20+5'],
  // Beside ends, a duration fills their gaps if its unit is known.
  ['start,end,seconds / 10,,7 / 20,25,9', '10+7 20+5'],
  ['start,end,duration / 10,,7s / 20,25,9s', '10+7 20+5'],
  ['start,end,duration / 10,,7 / 20,25,9', '10+0… 20+5'],
  ['start,end,seconds / 10,, / 20,25,9', '10+0… 20+5'],
  // Rows with one id and one start are one incident, unless they have different ends.
  ['id,start,end / a,10, / a,10,15', '10+5'],
  ['id,start,end / a,10,15 / a,10,', '10+5'],
  ['id,start,end / a,10,15 / a,10,16', '10+6'],
  ['id,start,end / a,10,15 / a,20,25', '10+5 20+5'],
  ['id,start,end / ,10,15 / ,10,15 / a,20,25', '10+5 10+5 20+5'],
  ['id,seconds / a,5 / a,5', '0+5 0+5'],
  // Under a name that does not say so, only large numbers are times.
  ['failure,seconds / 99999999,5', '0+5'],
  ['failure,seconds / 100000000,5', '100000000+5'],
  // Other times and lengths are not those of the outage.
  ['planned start,created,end / 1,2,5', '2+3'],
  ['start,uptime seconds,seconds / 1,9,5', '1+5'],
  ['start,seconds to resolve,closed / 1,9,5', '1+4'],
  // A total is among the last three rows.
  ['host,start,end / total,,2 / a,3,4 / b,5,6', '3+1 5+1'],
  ['host,start,end / total,,2 / a,3,4 / b,5,6 / c,7,8', 'S138'],
  // Other tickets are left out only beside incidents.
  ['issue type,start,end / Bug,1,2 / Task,3,4', '1+1 3+1'],
  ['issue type,start,end / Bug,1,2 / Outage request,3,4 / Alarm,5,6', '3+1 5+1'],
])('reads %j as %j', (text, expected) => {
  expect(read(text)).toBe(expected)
})

it.each([
  ['1000000000,99999999', '1000000000+99999999'],
  ['1000000000,100000000', 'S138'],
  ['999999999,60', 'S138'],
])('takes an end as a duration only below a tenth of a start since 1970: %s', (row, expected) => {
  expect(read(`start,end / ${row}`, { unit: SECOND, endColumn: 'end' })).toBe(expected)
})

it.each([
  ['db', '1+1 7+1'],
  ['db*', '1+1 3+1 7+1'],
  ['*db', '1+1 5+1 7+1'],
  ['*db*b', '5+1'],
  ['db*b', 'S143'],
])('keeps the rows that fit %s, whose parts must not overlap', (pattern, expected) => {
  const filters = [{ column: 'tags', values: [pattern], keep: true }]
  expect(read('start,end,tags / 1,2,db / 3,4,db-1 / 5,6,adb-db / 7,8,"x, db"', { filters })).toBe(expected)
})

it('proposes numbers without a header as starts only from 1e9 on', () => {
  expect(read('1000000000,1000000005', { endColumn: '2' })).toBe('1000000000+5')
  expect(read('999999999,1000000005', { endColumn: '2' })).toBe('S137')
})

it('skips invalid rows only if a valid one is left', () => {
  const skipping = text => read(text, { skipInvalid: true })
  expect(['start,end / 10,9 / 20,25', 'start,end / 10,9 / 20,19'].map(skipping)).toEqual(['20+5', 'S138'])
})

it('notes how many rows it leaves out for each reason, and nothing else', () => {
  const notesOf = rows => listOf(`id,start,end / a,1,2 / ${rows}`, { timeUnit: SECOND, skipOpen: true }).notes
  expect(notesOf('b,3,4')).toEqual([])
  expect(notesOf('a,1,2 / b,, / c,3, / d,4,').map(note => /\d+ \w+/.exec(note)[0])).toEqual([
    '1 row',
    '1 row',
    '2 open',
  ])
})

it.each([
  [{ total: 1, more: false, isLast: true, paging: {} }, false],
  [{ total: 2 }, true],
  [{ more: true }, true],
  [{ isLast: false }, true],
  [{ paging: { next: 'b' } }, true],
])('notes whether one incident with %j is a page of a longer list', (keys, isPage) => {
  const { notes } = listOf(JSON.stringify({ incidents: [{ start: 1, end: 2 }], ...keys }))
  expect(notes.some(note => note.includes('one page'))).toBe(isPage)
})
