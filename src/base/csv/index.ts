/**
 * Reads CSV files as spreadsheets and programs write them. An ambiguous cell is decided by the others in its column, or
 * refused. It is never guessed.
 */
export type { Cell } from './column.js'
export { FORMATS, type Format, isOfDates } from './format.js'
export { holdsMoments, readDurations, readMoments } from './read-column.js'
export { cellsOf, everyCell, findColumn, linesWithout, type Refusal, readTable, type Table } from './table.js'
export { refuseTotal } from './total-row.js'
