import { expect, it } from 'vitest'
import { readAnyTable } from '../../../src/base/csv/index.js'
import { plain } from '../../../src/base/diagnostics/index.js'

const tableOf = (text: string) => readAnyTable(text.replaceAll(' / ', '\n'), 'a', () => false, 100)

/** The header and the rows with `|` between their cells, or the refusal. */
function cells(text: string) {
  const table = tableOf(text)
  return 'refused' in table ? plain(table.refused) : [table.header, ...table.rows].map(row => row.join('|')).join(' / ')
}

it.each([
  ['Hours Event    Count / 420   Fail     1 / 910   Censored 2', 'Hours|Event|Count / 420|Fail|1 / 910|Censored|2'],
  ['hours event / 420,5 F / 910 S', 'hours|event / 420,5|F / 910|S'],
  ['hours event / 420 D / 910 S', 'hours|event / 420|D / 910|S'],
  ['unit hours / 1 420 / 2 910 / 3 1330', 'unit|hours / 1|420 / 2|910 / 3|1330'],
  ['420 F / 910 S', '1|2 / 420|F / 910|S'],
  ['"life hours" "part" / 420 "fan 1"', 'life hours|part / 420|fan 1'],
  ['start length / 2025-01-07 09:00 1h 30m', 'start|length / 2025-01-07 09:00|1h 30m'],
  ['  hours status / 1   420      1 / 2  1330      0', '|hours|status / 1|420|1 / 2|1330|0'],
  ['Time to failure  Status / 420              F / 910              S', 'Time to failure|Status / 420|F / 910|S'],
  ['length  cause    n / 90 min  bad fan  1 / 15 min           2', 'length|cause|n / 90 min|bad fan|1 / 15 min||2'],
  ['Life test 2024 /  / hours event / ----- ----- / 420 F / 910 S', 'hours|event / 420|F / 910|S'],
])('separates %j at its spaces', (text, expected) => {
  expect(cells(text)).toBe(expected)
})

it.each([
  'Life hours / 1 420 / 2 910',
  'Repair time / 90 min / 1h 30m / not known',
  'Start time / 3 Apr 2025 10:00 / 4 Apr 2025 11:00',
  'Repair time / 90 min / 15 min / 3 or 4 days',
])('keeps the one column of %j', text => {
  expect(cells(text)).toBe(text)
})

it('keeps the numbers of lines, and names a row that does not fit', () => {
  expect(tableOf('hours event / --- --- / 420 F /  / 910 S').lines).toEqual([3, 5])
  expect(cells('hours event count / 420 F 1 / 910 2 / 990 F 1')).toMatch(/row 3 has another number of cells/)
})
