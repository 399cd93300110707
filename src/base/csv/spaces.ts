/** Tables whose columns are separated by spaces, as statistics programs and textbooks print them. */

/** The cells of each line of a text. */
type Cells = readonly (readonly string[])[]

/** A text in quotes, a date with its time of day, a duration such as `1h 30m`, or a word. */
const CELL =
  /"[^"]*"|\d+[-/.]\w+[-/.]\d+ \d+:\S+(?: (?:[AP]M|UTC|GMT|[+-]\d\d:?\d\d)(?!\S))*|\d+[dhm](?: \d+[hms](?!\S))+|\S+/g

/** Lines of dashes divide the header from the rows. */
const isRule = (line: string): boolean => /^[\s=+-]*$/.test(line)

const wordsIn = (line: string): string[] => line.match(CELL) ?? []

/**
 * The text with tabs between its columns and the same line numbers; null if it has only one column. If rows differ in
 * their number of cells, the line of the first that differs from the header.
 */
export function withTabs(text: string, isValue: (cell: string) => boolean): string | { readonly line: number } | null {
  const lines = text.split('\n').map(line => (isRule(line) ? '' : line.trimEnd()))
  const split = lines.map(wordsIn)
  const widths = split.map(cells => cells.length).filter(width => width > 0)
  const usual = widths.sort((a, b) => a - b)[widths.length >> 1]
  const isRow = (cells: readonly string[]): boolean => cells.length > usual / 2 && cells.some(isValue)
  // A title may have a number too, but then the header follows it.
  const isTitle = (line: number): boolean =>
    split.find((cells, i) => i > line && cells.length > 0)?.some(isValue) === false
  const first = split.findIndex((cells, i) => isRow(cells) && !(cells.length !== usual && isTitle(i)))
  if (first < 0) return null
  const rows = lines.slice(first).filter(line => line !== '')
  if (haveOneValue(rows, isValue)) return null
  const header = split.findLastIndex((cells, i) => i < first && cells.length > 0)
  const top = header >= 0 && split[header].length > 1 ? header : first
  const joined = (cells: Cells): string => [...lines.slice(0, top), ...cells.map(row => row.join('\t'))].join('\n')
  const table = withRowNames(split.slice(top))
  const differs = (cells: readonly string[]): boolean => cells.length > 0 && cells.length !== table[0].length
  if (!table.some(differs)) return joined(table)
  const aligned = top === header ? alignedCells(lines.slice(top)) : null
  if (aligned !== null) return joined(aligned)
  const isTable = table[0].length > 1 && table.filter(differs).length <= rows.length / 2
  return isTable ? { line: top + table.findIndex(differs) } : null
}

/** One value may have spaces, as `1 420`, `90 min` and `3 Apr 2025` do. In `420 S`, the letter is a mark for a survivor. */
function haveOneValue(rows: readonly string[], isValue: (cell: string) => boolean): boolean {
  const numbers = rows.map(row => row.trim()).filter(row => /\d/.test(row))
  const single = numbers.filter(row => !row.includes(' ') || (isValue(row) && !/ [A-Z]$/.test(row)))
  // Two columns of numbers look like thousands in some rows, so only units and dates outvote the other rows.
  return (
    single.length === numbers.length ||
    single.filter(row => !/^[\d.,]+ [\d., ]+$/.test(row)).length > numbers.length / 2
  )
}

/** R and pandas number the rows in a first column without a name. */
function withRowNames(table: Cells): Cells {
  const [header, ...below] = table
  const rows = below.filter(cells => cells.length > 0)
  const numberOf = (cells: readonly string[]): number => Number(cells[0].replaceAll('"', ''))
  const areNumbered = rows.every(
    (cells, i) => cells.length === header.length + 1 && numberOf(cells) === numberOf(rows[0]) + i,
  )
  return areNumbered && rows.length > 0 ? [['', ...header], ...below] : table
}

/** Cuts the lines where all have a space, so that cells may be empty or have several words; null if they are not aligned. */
function alignedCells(lines: readonly string[]): Cells | null {
  if (!lines.some(line => /\S {2}/.test(line))) return null
  const marks: string[] = []
  for (const line of lines)
    for (let at = 0; at < line.length; at++) if (marks[at] !== 'x') marks[at] = line[at] === ' ' ? ' ' : 'x'
  const [header, ...rows] = lines
  const columns: { readonly from: number; to: number }[] = []
  const hasValues = (from: number, to: number): boolean => rows.some(row => row.slice(from, to).trim() !== '')
  for (const { index: from, 0: run } of marks.join('').matchAll(/x+/g)) {
    const to = from + run.length
    const last = columns.at(-1)
    // The words of one name or value may all have a space at the same place, as a date and its time do.
    const isPart = (before: { from: number; to: number }): boolean =>
      header.slice(from, to).trim() === '' || !hasValues(from, to) || !hasValues(before.from, before.to)
    if (last !== undefined && from === last.to + 1 && isPart(last)) last.to = to
    else columns.push({ from, to })
  }
  const cells = lines.map(line => columns.map(({ from, to }) => line.slice(from, to).trim()))
  // A row that is out of line joins two columns.
  return columns.length > 1 && !cells[0].some(name => name.includes('  ')) ? cells : null
}
