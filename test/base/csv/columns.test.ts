import { describe, expect, it } from 'vitest'
import {
  type CellFormat,
  cellsOf,
  findColumn,
  readDurations,
  readMoments,
  readTable,
  refuseTotal,
} from '../../../src/base/csv/index.js'
import { plain } from '../../../src/base/diagnostics/index.js'
import { MILLISECOND, MINUTE, SECOND } from '../../../src/base/units/index.js'

/** The values of a column, or why they cannot be read. */
function column(text: string, name: string | null, format: CellFormat | null = null, read = durations) {
  const table = readTable(text, 'f.csv', name === null ? [] : [name])
  if ('refused' in table) return plain(table.refused)
  const at = findColumn(table, name)
  if (typeof at !== 'number') return plain(at.refused)
  const cells = cellsOf(table, at)
  const values = read(table, cells, format)
  if ('refused' in values) return plain(values.refused)
  const total = refuseTotal(table, cells, values)
  return total === null ? values : plain(total.refused)
}

const durations = (
  table: Parameters<typeof readDurations>[0],
  cells: ReturnType<typeof cellsOf>,
  format: CellFormat | null,
) => readDurations(table, cells, 1, format)

describe('a table', () => {
  it.each([
    ['commas', 'a,b\n1,2\n'],
    ['semicolons and a decimal comma', 'a;b\n0,5;2\n'],
    ['tabs', 'a\tb\n1,5\t2\n'],
    ['quotes', '"a, all","b"\n"1,5","2"\n'],
    ['a byte-order mark', '\ufeffb,a\n2,1\n'],
    ['CRLF and a lone LF', 'a,b\r\n1,2\n\r\n'],
    ['CR', 'a,b\r1,2\r'],
    ['the line for Excel', 'sep=;\na;b\n0,5;2'],
    ['a title above', 'Outages of 2025\n\na,b\n1,2\n'],
    ['a title with separators', 'Outages, all;\n;\na;b\n1;2\n'],
    ['exported facts above', 'by,ops\non,2025-01-03\na,b\n1,2\n'],
    ['groups of columns above', 'what,,how long\na,,b\n1,,2\n'],
    ['another case, more spaces', 'A, B \n1,2\n'],
    ['empty cells at the end', 'a,b\n1,2,,\n,,\n'],
    ['a name of several lines', 'a,"b"\n"1\n",2\n'],
  ])('with %s', (_, text) => {
    expect(column(text, 'b')).toEqual([2])
  })

  it('has the one column that there is, whatever its numbers look like', () => {
    expect(column('hours\n0,5\n0,75\n12\n', null)).toEqual([0.5, 0.75, 12])
    expect(column('hours,\n5,\n', null)).toEqual([5])
    // The first decimal comma comes late.
    expect(column(`hours\n${'7\n'.repeat(300)}0,5\n`, null)).toHaveLength(301)
  })

  it.each([
    ['a,b\n1,0,5\n', 'b', 'row `2` of `f.csv` has `3` cells, and its header `2`'],
    ['a,"b\nc",b\n"1\n2",1,2\n\n1,2,3,4\n', 'b', 'row `6` of `f.csv` has `4` cells, and its header `3`'],
    ['b,a,b\n1,2,3\n', 'b', '`f.csv` has `2` columns `b`'],
    ['b,a,B\n1,2,3\n', 'b', [1]],
    ['a,b\n1,2\n', null, '`f.csv` has `2` columns; name one of them'],
    ['a,b\n1,2\n', 'c', '`f.csv` has no column `c`'],
    ['0.5\n0.75\n', null, '`f.csv` has no header: row `1` has the value `0.5`'],
    ['\n7,0:42:00\n8,0:43:00\n', 'b', '`f.csv` has no header: row `2` has the value `7`'],
    ['a,b\n1,"2\n3,4\n', 'b', 'the quotes in row `2` of `f.csv` are not closed, or text follows them'],
    ['a,b\n1,"2"x\n', 'b', 'the quotes in row `2` of `f.csv` are not closed, or text follows them'],
    ['', 'b', '`f.csv` has no values'],
    ['a;b\n1,2\n3,4\n', 'a', 'row `2` of `f.csv` has `1` cell, and its header `2`'],
  ])('%j is told what is wrong with it', (text, name, expected) => {
    expect(column(text, name)).toEqual(expected)
  })

  it('has no header among its values', () => {
    expect(column('ticket,team\n1,ops\n2,db\n', 'ops')).toBe('`f.csv` has no column `ops`')
  })
})

describe('a column', () => {
  it('settles a cell that could be read in two ways', () => {
    expect(column('a\n1.234\n0.5\n', null)).toEqual([1.234, 0.5])
    expect(column('a;b\n1.234;\n0,5;\n', 'a')).toEqual([1234, 0.5])
    expect(column('a;b\n"1,234";\n"1,234.5";\n', 'a')).toEqual([1234, 1234.5])
    expect(column('a\n0:42\n42:00.0\n', null)).toEqual([42 * SECOND, 42 * MINUTE])
  })

  it('refuses what it leaves open, unless it is said', () => {
    expect(column('a\n5\n1.234\n', null)).toBe('`1.234` in row `3` of `f.csv` has `2` possible meanings')
    expect(column('a\n5\n1.234\n', null, 'decimal-point')).toEqual([5, 1.234])
    expect(column('a\n5\n1.234\n', null, 'decimal-comma')).toEqual([5, 1234])
    expect(column('a\n0:42\n1:30:00\n', null)).toBe('`0:42` in row `2` of `f.csv` has `2` possible meanings')
    expect(column('a\n0:42\n', null, 'h:mm')).toEqual([42 * MINUTE])
    expect(column('a\n0:00\n', null)).toEqual([0])
  })

  it('refuses a format that a cell contradicts', () => {
    const told = (cell: string, format: string) =>
      `\`${cell}\` in row \`3\` of \`f.csv\` does not have the format \`${format}\``
    expect(column('a\n1.234\n0.5\n', null, 'decimal-comma')).toBe(told('0.5', 'decimal-comma'))
    expect(column('a\n0:42\n42:00.0\n', null, 'h:mm')).toBe(told('42:00.0', 'h:mm'))
    expect(column('a\n03/04/2025\n25/04/2025\n', null, 'm/d/y', readMoments)).toBe(told('25/04/2025', 'm/d/y'))
    // Whole numbers and times in full are written alike in all formats.
    expect(column('a\n5\n0:42:00\n', null, 'decimal-comma')).toEqual([5, 42 * MINUTE])
  })

  it('is told what each format would make of a cell', () => {
    const ways = (text: string, read: typeof durations) => {
      const table = readTable(text, 'f.csv', [])
      const values = 'refused' in table ? table : read(table, cellsOf(table, 0), null)
      return 'refused' in values ? values.help.map(plain) : []
    }
    expect(ways('a\n0:42\n', durations)).toEqual(['`format: h:mm` reads it as 42m', '`format: m:ss` reads it as 42s'])
    expect(ways('a\n12/01/2024 10:00\n', readMoments)).toEqual([
      '`format: d/m/y` reads it as 2024-01-12',
      '`format: m/d/y` reads it as 2024-12-01',
    ])
  })

  it('is not read where its cells need different formats', () => {
    const both = 'row `4` of `f.csv` differ in format'
    expect(column('a;b\n1;\n0.5;\n0,5;\n', 'a')).toBe(`\`0.5\` in row \`3\` and \`0,5\` in ${both}`)
  })

  it('names the first cell that is no value', () => {
    expect(column('a\n5\n\n\n7\nabc\nx\n', null)).toBe('`abc` in row `6` of `f.csv` is not a duration from zero on')
  })

  it('ends before a total', () => {
    expect(column('a,b\n1,5\n2,7\nTotal,12\n', 'b')).toBe('row `4` of `f.csv` is a total of the rows above it')
    expect(column('a,b\n1,5\n2,7\nMean,6\n', 'b')).toBe('row `4` of `f.csv` is a total of the rows above it')
    expect(column('a,b\nshop,5\nweb,7\nTotal,3\n', 'b')).toEqual([5, 7, 3])
    expect(column('a,b\nshop,5\nweb,5\nTotal outage,5\n', 'b')).toEqual([5, 5, 5])
    expect(column('a,b\n1,5\n2,7\n3,12\n', 'b')).toEqual([5, 7, 12])
  })

  it('settles the order of day and month', () => {
    const at = (text: string) => Date.parse(text) * MILLISECOND
    const dates = (text: string, format: CellFormat | null = null) => column(text, null, format, readMoments)
    expect(dates('a\n03/04/2025\n25/04/2025\n')).toEqual([at('2025-04-03'), at('2025-04-25')])
    expect(dates('a\n3/4/25 1:00 PM\n4/25/25 0:30\n')).toEqual([at('2025-03-04T13:00Z'), at('2025-04-25T00:30Z')])
    expect(dates('a\n03/04/2025\n')).toBe('`03/04/2025` in row `2` of `f.csv` has `2` possible meanings')
    expect(dates('a\n03/04/2025\n', 'm/d/y')).toEqual([at('2025-03-04')])
    // 13 January 2025, or 25 January 2013: no cell of 2025 can tell.
    expect(dates('a\n13/01/25 1:00 p.m.\n')).toBe(
      '`13/01/25 1:00 p.m.` in row `2` of `f.csv` has `2` possible meanings',
    )
    expect(dates('a\n13/01/25 1:00 p.m.\n', 'd/m/y')).toEqual([at('2025-01-13T13:00Z')])
  })
})

describe('what a locale writes is read back', () => {
  // Intl is the oracle: it knows how each country writes numbers and dates.
  const numbers = Array.from({ length: 40 }, (_, i) => Math.round(((i * 7919) % 997) ** 2 * 12.5) / 100)
  it.each(['en-US', 'de-DE', 'fr-FR', 'de-CH', 'sv-SE', 'es-MX', 'pt-BR'])('numbers of %s', locale => {
    const format = new Intl.NumberFormat(locale, { minimumFractionDigits: 2 })
    expect(column(`a;b\n${numbers.map(n => `"${format.format(n)}";`).join('\n')}\n`, 'a')).toEqual(numbers)
  })

  const days = Array.from({ length: 40 }, (_, i) => Date.UTC(2025, 0, 1 + i * 9, 13, i))
  it.each(['en-US', 'en-GB', 'de-DE', 'fr-FR', 'sv-SE', 'ja-JP', 'nl-NL'])('dates of %s', locale => {
    const format = new Intl.DateTimeFormat(locale, { dateStyle: 'short', timeStyle: 'short', timeZone: 'UTC' })
    const text = `a;b\n${days.map(day => `"${format.format(day)}";`).join('\n')}\n`
    expect(column(text, 'a', null, readMoments)).toEqual(days.map(day => day * MILLISECOND))
  })
})
