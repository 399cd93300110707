import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { cellsOf, findColumn, readDurations, readTable } from '../../../src/base/csv/index.js'

interface Style {
  readonly separator: ',' | ';' | '\t'
  readonly decimal: '.' | ','
  readonly group: '' | ' ' | 'other'
  readonly digits: number
  readonly quoteAll: boolean
  readonly end: '\n' | '\r\n' | '\r'
  readonly title: boolean
  readonly blankRows: boolean
  readonly mark: boolean
}

const style: fc.Arbitrary<Style> = fc.record({
  separator: fc.constantFrom(',', ';', '\t'),
  decimal: fc.constantFrom('.', ','),
  group: fc.constantFrom('', ' ', 'other'),
  digits: fc.integer({ min: 0, max: 4 }),
  quoteAll: fc.boolean(),
  end: fc.constantFrom('\n', '\r\n', '\r'),
  title: fc.boolean(),
  blankRows: fc.boolean(),
  mark: fc.boolean(),
})

const written = (value: number, { decimal, group, digits }: Style): string => {
  const [whole, fraction] = value.toFixed(digits).split('.')
  const between = group === 'other' ? (decimal === '.' ? ',' : '.') : group
  const grouped = whole.replace(/\B(?=(\d{3})+$)/g, between)
  return fraction === undefined ? grouped : `${grouped}${decimal}${fraction}`
}

function fileOf(values: readonly number[], how: Style): string {
  const { separator, quoteAll, end, title, blankRows, mark } = how
  const cell = (text: string) => (quoteAll || text.includes(separator) ? `"${text}"` : text)
  const row = (...cells: string[]) => cells.map(cell).join(separator) + end
  const rows = values.map((value, i) => row(`T-${i}`, written(value, how), 'late, again') + (blankRows ? end : ''))
  const above = title ? `Outages${end}${end}` : ''
  return (mark ? '\ufeff' : '') + above + row('ticket', 'hours', 'note') + rows.join('')
}

describe('a column written in any way', () => {
  it('is read as it was meant, or refused where two meanings are left', async () => {
    const of = (min: number, max: number) => fc.double({ min, max, noNaN: true })
    const values = fc.oneof(
      fc.array(of(0, 3e6), { minLength: 1, maxLength: 6 }),
      fc.array(of(1, 999), { minLength: 1, maxLength: 3 }),
    )
    const seen = { read: 0, open: 0 }
    await fc.assert(
      fc.property(values, style, (list, how) => {
        const table = readTable(fileOf(list, how), 'f.csv', ['hours'])
        if ('refused' in table) throw new Error(JSON.stringify(table))
        const read = readDurations(table, cellsOf(table, findColumn(table, 'hours') as number), 1, null)
        const meant = list.map(value => Number(value.toFixed(how.digits)))
        if ('refused' in read) {
          // Only what looks like one group of thousands, or three decimals, can be open.
          expect(read.open).toBe(true)
          expect(meant.some(value => written(value, how).match(/^[1-9]\d{0,2}[.,]\d{3}$/))).toBe(true)
          seen.open++
        } else {
          expect(read).toEqual(meant)
          seen.read++
        }
      }),
      { seed: 20251218, numRuns: 400 },
    )
    expect(seen.read).toBeGreaterThan(300)
    expect(seen.open).toBeGreaterThan(10)
  })
})
