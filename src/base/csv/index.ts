/**
 * Reads CSV files as spreadsheets and programs write them. An ambiguous cell is decided by the others in its column, or
 * refused. It is never guessed.
 */
export type { Cell } from './column.js'
export { type CellFormat, FORMATS, isOfDates } from './format.js'
export { holdsMoments, readDurations, readMoments } from './read-column.js'
export { type CsvRefusal, type CsvTable, cellsOf, everyCell, findColumn, linesWithout, readTable } from './table.js'
export { refuseTotal } from './total-row.js'
