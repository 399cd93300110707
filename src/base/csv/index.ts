/**
 * Reads CSV files as spreadsheets and programs write them. An ambiguous cell is decided by the others in its column, or
 * refused. It is never guessed.
 */
export { type Cell, settle } from './column.js'
export { readDuration, readNumber } from './durations.js'
export { type CellFormat, type CellReading, FORMATS, isOfDates } from './format.js'
export { isTimeOfDay, readMoment, type ToUtc } from './moments.js'
export { holdsMoments, readDurations, readMoments } from './read-column.js'
export {
  type CsvRefusal,
  type CsvTable,
  cellsOf,
  everyCell,
  findColumn,
  linesWithout,
  readAnyTable,
  readTable,
  refuseInvalidBytes,
} from './table.js'
export { refuseTotal } from './total-row.js'
export { writeColumns } from './write-columns.js'
