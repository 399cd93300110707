/** Formats with texts in common: `1.234`, `0:42` and `03/04/2025` each fit two of them. */
export const FORMATS = ['decimal-point', 'decimal-comma', 'h:mm', 'm:ss', 'd/m/y', 'm/d/y', 'y/m/d'] as const

export type CellFormat = (typeof FORMATS)[number]

/** One possible meaning of a cell. */
export interface CellReading {
  readonly value: number
  /** The format in which the cell has this meaning; null if it has only one meaning. */
  readonly as: CellFormat | null
}

/** Formats of the same row exclude each other in a column. */
export const rivals: readonly (readonly CellFormat[])[] = [
  ['decimal-point', 'decimal-comma'],
  ['h:mm', 'm:ss'],
  ['d/m/y', 'm/d/y', 'y/m/d'],
]

/** Whether a format is for dates, and not for numbers and times. */
export const isOfDates = (format: CellFormat): boolean => format.endsWith('/y') || format.startsWith('y/')

/** The meanings of a cell in two formats; a single one if they agree. */
export function readings(first: CellReading | null, second: CellReading | null): readonly CellReading[] {
  if (first === null) return second === null ? [] : [second]
  if (second === null) return [first]
  return first.value === second.value ? [{ value: first.value, as: null }] : [first, second]
}
