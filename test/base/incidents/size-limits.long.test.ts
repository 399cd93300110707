import { expect, it } from 'vitest'
import { costly } from '../../support/costly.js'
import { listOf, read } from './support.js'

const many = (count, one) => Array.from({ length: count }, (_, i) => one(i))

it('keeps the zone of a time of many words in a plain log', () => {
  const timeIn = time => listOf(`${time} down / ${time} up`).table.rows[0][0]
  expect(timeIn('Mon 13 Jan 2025 10:00 AM +0100')).toBe('Mon 13 Jan 2025 10:00 AM +0100')
  expect(timeIn('Mon 13 Jan 2025 at 10:00 AM +0100')).toBe('Mon 13 Jan 2025 at 10:00 AM +0100')
})

it('takes a column with at most 50 different values as states', () => {
  const log = count => read(`time,status / 0,503 / ${many(count - 1, i => `${i + 1},${200 + i}`).join(' / ')}`)
  expect([log(50), log(51)]).toEqual(['0+1', 'S137'])
})

it('takes a column as states only if more than half of its rows have one', () => {
  const log = rest => read(`time,state / 10,down / 15,up / ${rest}`, { skipInvalid: true })
  expect([log('20,x'), log('20,x / 25,y')]).toEqual(['10+5', 'S137'])
})

it('reads the first 1,000 keys of JSON records', () => {
  const withEndAt = place => [{ start: 1, ...Object.fromEntries(many(place - 2, i => [`k${i}`, ''])), end: 3 }]
  expect([1000, 1001].map(place => read(JSON.stringify(withEndAt(place))))).toEqual(['1+2', 'S137'])
})

it('looks three levels deep for the list in JSON, and for the values of a record', () => {
  const list = { incidents: [{ start: 1, end: 3 }] }
  const record = { a: { b: { start: 1, end: 3 } } }
  const documents = [{ a: { b: list } }, { a: { b: { c: list } } }, [record], [{ c: record }]]
  expect(documents.map(one => read(JSON.stringify(one)))).toEqual(['1+2', 'S136', '1+2', 'S137'])
})

costly('refuses a log of more than 2 million lines', () => {
  expect(read(`[1700000000] HOST ALERT: a;UP;HARD${'\n'.repeat(2_000_001)}`)).toBe('S136')
})

it('groups by the best column that at least half of the rows fill', () => {
  const groupOf = rest => listOf(`start,end,cause,service / 1,2,a,x / ${rest}`).labels.group
  expect([groupOf('3,4,,y'), groupOf('3,4,,y / 5,6,,z')]).toEqual([2, 3])
})

it('prefers the better name of a start while its column is 90% as full as another', () => {
  const rows = filled => many(10, i => `${i < filled ? 1 : ''},2,3`).join(' / ')
  const startOf = filled => listOf(`start,created,end / ${rows(filled)}`, { skipInvalid: true }).uses[0].columns
  expect([startOf(9), startOf(8)]).toEqual([['start'], ['created']])
})
