import { type CellFormat, type CellReading, rivals } from './format.js'

export interface Cell {
  readonly text: string
  /** The line of the file on which its row begins. */
  readonly line: number
}

/** The values of a column in the order of its cells, or why they cannot be read. */
export type Settled =
  | { readonly kind: 'values'; readonly values: readonly number[] }
  /** The first cell that cannot be read, and the number of others. */
  | { readonly kind: 'wrong'; readonly cell: Cell; readonly others: number }
  /** No format fits all cells. These two need different ones. */
  | { readonly kind: 'mixed'; readonly cells: readonly [Cell, Cell] }
  /** This cell does not have the format that was named. */
  | { readonly kind: 'contradicted'; readonly cell: Cell }
  /** The first ambiguous cell, with the meanings that the other cells allow. */
  | { readonly kind: 'open'; readonly cell: Cell; readonly meanings: readonly CellReading[] }

interface Choice {
  left: readonly CellFormat[]
  /** The cell that excluded a format last. */
  by: Cell | null
}

/**
 * Reads the cells of a column, which all have the same format. So unambiguous cells decide the format of ambiguous
 * ones. `preferred` decides if no cell does, and is refused if the cells exclude it.
 */
export function settle(
  cells: readonly Cell[],
  read: (text: string) => readonly CellReading[],
  preferred: CellFormat | null,
): Settled {
  const choices = rivals.map((formats): Choice => ({ left: formats, by: null }))
  const values: number[] = []
  const open: { readonly at: number; readonly meanings: readonly CellReading[] }[] = []
  const wrong: Cell[] = []
  let mixed: readonly [Cell, Cell] | null = null
  for (const cell of cells) {
    const meanings = read(cell.text)
    if (meanings.length === 0) {
      wrong.push(cell)
    } else {
      if (meanings.length > 1) open.push({ at: values.length, meanings })
      mixed ??= narrow(choices, meanings, cell)
    }
    values.push(meanings[0]?.value ?? 0)
  }
  if (wrong.length > 0) return { kind: 'wrong', cell: wrong[0], others: wrong.length - 1 }
  if (mixed !== null) return { kind: 'mixed', cells: mixed }
  const named = choices.find((_, i) => preferred !== null && rivals[i].includes(preferred))
  if (named?.by && !named.left.includes(preferred as CellFormat)) return { kind: 'contradicted', cell: named.by }
  const allowed = choices.flatMap(({ left }) => left)
  for (const { at, meanings } of open) {
    const left = meanings.filter(({ as }) => as === null || allowed.includes(as))
    const chosen = left.find(({ as }) => as === preferred) ?? left[0]
    if (chosen.as !== preferred && left.some(({ value }) => value !== chosen.value)) {
      return { kind: 'open', cell: cells[at], meanings: left }
    }
    values[at] = chosen.value
  }
  return { kind: 'values', values }
}

/** Keeps the formats that fit the cell. If none is left, returns this cell and the one that excluded its format. */
function narrow(
  choices: readonly Choice[],
  meanings: readonly CellReading[],
  cell: Cell,
): readonly [Cell, Cell] | null {
  if (meanings[0].as === null) return null
  const choice = choices.find(({ left }) => left.some(format => meanings.some(({ as }) => as === format)))
  if (choice === undefined) {
    const [first] = choices.filter((_, i) => rivals[i].includes(meanings[0].as as CellFormat))
    return [first.by ?? cell, cell]
  }
  if (choice.left.every(format => meanings.some(({ as }) => as === format))) return null
  choice.left = choice.left.filter(format => meanings.some(({ as }) => as === format))
  choice.by = cell
  return null
}
