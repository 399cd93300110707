/** An export of incidents or requests has customers and tokens. The reader of a page or a part must not get them. */
import { type CsvTable, everyCell, findColumn, readTable, writeColumns } from '../../base/csv/index.js'
import type { Original } from '../load.js'
import { storedRules } from '../prometheus/stored-rules.js'
import type { AskedColumns, FileUse } from '../shape/reading.js'
import { patchesOf, readVariant } from './variant.js'

interface UsedColumn {
  readonly name: string
  readonly cells: readonly string[]
  /** The keys of the scenario that name it, such as `column` and `key`. */
  readonly roles: ReadonlySet<string>
}

interface UsedTable {
  readonly table: CsvTable
  readonly columns: readonly UsedColumn[]
}

/**
 * The files that a scenario and its variants name, by their paths, for storing with it. A CSV file has only the columns
 * that are read, and numbers in place of keys. A rule file has only the rules that pagers use, and a file without a known
 * use is empty. The scenario is the same with these files as with the real ones.
 */
export function storedTables(original: Original): Map<string, string> {
  if (original.tables.size === 0) return new Map()
  for (const patch of patchesOf(original)) readVariant(original, patch, [])
  const stored = new Map<string, string>()
  const used = new Map<string, UsedTable | null>()
  for (const [path, text] of original.tables) {
    const uses: FileUse[] = [...(original.uses.get(path)?.values() ?? [])]
    const ofPagers = uses.filter(use => 'rules' in use)
    const asked = uses.flatMap(use => ('columns' in use ? [use.columns] : []))
    stored.set(path, ofPagers.length === 0 ? '' : storedRules(text, ofPagers))
    if (asked.length > 0) used.set(path, findUsed(text, asked))
  }
  const numberOf = makeNumbering([...used.values()].flatMap(one => one?.columns ?? []))
  const numbered = (column: UsedColumn): UsedColumn =>
    column.roles.has('key') ? { ...column, cells: column.cells.map(numberOf) } : column
  for (const [path, one] of used) if (one !== null) stored.set(path, writeColumns(one.table, one.columns.map(numbered)))
  return stored
}

/** Null if no column can be read, as in a file that only a variant with an error names. */
function findUsed(text: string, uses: readonly AskedColumns[]): UsedTable | null {
  const namesIn = (use: AskedColumns): string[] => Object.values(use).filter(name => name !== null)
  const readable = uses.length === 1 ? uses : uses.filter(use => !('refused' in readTable(text, '', namesIn(use))))
  const table = readTable(text, '', readable.flatMap(namesIn))
  if ('refused' in table) return null
  const rolesOf = new Map<number, Set<string>>()
  for (const [role, name] of readable.flatMap(use => Object.entries(use))) {
    // Only `column` may be left out and still mean a column: the only one.
    const index = name === null && role !== 'column' ? null : findColumn(table, name)
    if (typeof index === 'number') rolesOf.set(index, (rolesOf.get(index) ?? new Set<string>()).add(role))
  }
  const columns = [...rolesOf].map(([index, roles]) => ({
    name: table.header[index],
    cells: everyCell(table, index).map(({ text }) => text),
    roles,
  }))
  return columns.length === 0 ? null : { table, columns }
}

/**
 * Gives equal keys equal numbers in all files, and different keys different ones. Keys that are also read as times or
 * classes need their text. An empty cell stays empty, because it causes a warning.
 */
function makeNumbering(columns: readonly UsedColumn[]): (key: string) => string {
  const staying = new Set(columns.flatMap(({ cells, roles }) => (roles.has('key') && roles.size > 1 ? cells : [])))
  const numbers = new Map<string, string>()
  let last = 0
  return key => {
    if (key === '' || staying.has(key)) return key
    while (!numbers.has(key)) if (!staying.has(`${++last}`)) numbers.set(key, `${last}`)
    return numbers.get(key)!
  }
}
