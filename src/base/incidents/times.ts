import {
  type Cell,
  type CellFormat,
  type CellReading,
  readDuration,
  readMoment,
  readNumber,
  settle,
  type ToUtc,
} from '../csv/index.js'
import { type Phrase, say, words } from '../diagnostics/index.js'
import { DAY, formatDuration, HOUR, MILLISECOND, MINUTE, SECOND, WEEK, YEAR } from '../units/index.js'
import { isNothing, type Profile } from './cells.js'
import { unitInName } from './column-names.js'
import type { TimeColumns } from './columns.js'
import type { IncidentOptions } from './incident-list.js'
import { addNote, cellAt, type Reading, refuse } from './reading.js'
import type { RemedyFlags } from './remedy.js'
import { fixedZone, printMoment, type TimeZone, UTC, utcOf } from './time-zone.js'

/** A value for each row: null for an empty cell, NaN for one that cannot be read. */
export type Values = readonly (number | null)[]

export interface Times {
  /** For each of the columns that were asked for. */
  readonly values: readonly Values[]
  readonly as: string
  readonly dated: boolean
  readonly zone: TimeZone
  readonly hasLocalTimes: boolean
  /** The order of day and month, if the dates leave a choice. */
  readonly order?: IncidentOptions['dateOrder']
}

const UNITS = new Map([
  [0.001, 'nanoseconds'],
  [1, 'microseconds'],
  [MILLISECOND, 'milliseconds'],
  [SECOND, 'seconds'],
  [MINUTE, 'minutes'],
  [HOUR, 'hours'],
  [DAY, 'days'],
  [WEEK, 'weeks'],
  [YEAR, 'years'],
])

/** The option that selects a format, and the format in words. */
const FORMATS: Readonly<Record<CellFormat, readonly [option: string, words: string, flags: RemedyFlags]>> = {
  'd/m/y': ['--date-order dmy', 'day first', { dateOrder: 'dmy' }],
  'm/d/y': ['--date-order mdy', 'month first', { dateOrder: 'mdy' }],
  'y/m/d': ['--date-order ymd', 'year first', { dateOrder: 'ymd' }],
  'h:mm': ['--unit h:mm', 'hours and minutes', { unit: 'h:mm' }],
  'm:ss': ['--unit m:ss', 'minutes and seconds', { unit: 'm:ss' }],
  'decimal-point': ['--decimal point', '', { decimal: 'point' }],
  'decimal-comma': ['--decimal comma', '', { decimal: 'comma' }],
}

const inWords = (format: CellFormat | undefined): string => (format === undefined ? '' : FORMATS[format][1])

/** The text of a time in a row; empty if there is none. */
export function writtenTime({ table }: Reading, row: number, [first, second]: TimeColumns): string {
  const text = cellAt(table, row, first.index)
  if (second === undefined) return isNothing(text) ? '' : text
  const time = cellAt(table, row, second.index)
  if (isNothing(time)) return ''
  // An end may have a date of its own, and a start a time.
  if (time.length > 12 && readMoment(time).length > 0) return time
  if (text === '') return ''
  return `${first.kind === 'moment' ? text.replace(/[T ]+\d+:.*/, '') : text} ${time}`.trim()
}

/** `0001-01-01` and `1899-12-30` stand for a missing date in too many files. */
export const isBefore1970 = (text: string): boolean =>
  /(?<![\d:.])1(?:[0-8]\d|9[0-6])\d(?![\d:])/.test(text) && /\d[-/. ]/.test(text)

/** The text of a time that cannot be read, and the reason. */
export function noTime(reading: Reading, row: number, columns: TimeColumns): Phrase {
  const text = writtenTime(reading, row, columns)
  return isBefore1970(text)
    ? say`${text}, but dates before 1970 are not read`
    : say`${text}, which is not a time such as ${'2025-04-03 10:42'}`
}

/** A larger number is a mistake, and would overflow in sums of squares. */
const LONGEST = 1e9 * YEAR

const wholeTime = (value: number): number => (value > LONGEST ? Number.NaN : Math.round(value))

const UNREADABLE: readonly CellReading[] = [{ value: Number.NaN, as: null }]

/** Reads columns that share one format, so that a cell of any of them decides it. */
function settled(
  reading: Reading,
  columns: readonly TimeColumns[],
  read: (text: string) => readonly CellReading[],
  preferred: CellFormat | undefined,
  show: (value: number) => string,
): { readonly values: Values[]; readonly format: CellFormat | undefined } {
  const { rows, lines, file } = reading.table
  const cells: Cell[] = []
  const values = columns.map(column =>
    rows.map((_, row): number | null => {
      const text = writtenTime(reading, row, column)
      return text === '' ? null : cells.push({ text, line: lines[row] }) - 1
    }),
  )
  let decisive: CellFormat | null = null
  const result = settle(
    cells,
    text => {
      const meanings = read(text)
      if (meanings.length === 1) decisive ??= meanings[0].as
      return meanings.length === 0 ? UNREADABLE : meanings
    },
    preferred ?? null,
  )
  const at = ({ text, line }: Cell): Phrase => say`${text} in row ${words(`${line}`)}`
  if (result.kind === 'mixed') {
    refuse(
      'S139',
      say`${at(result.cells[0])} and ${at(result.cells[1])} of ${file} differ in format`,
      words('all cells of a column must have the same format'),
    )
  }
  if (result.kind === 'open') {
    const ways = result.meanings.map(({ value, as }) => ({
      flags: FORMATS[as as CellFormat][2],
      when: words(`if it means ${show(value)}`),
    }))
    refuse('S139', say`${at(result.cell)} of ${file} is ambiguous, and no other row decides`, ...ways)
  }
  if (result.kind !== 'values')
    refuse('S139', say`${at(result.cell)} of ${file} contradicts ${FORMATS[preferred as CellFormat][0]}`)
  const format = decisive ?? preferred
  return {
    values: values.map(places => places.map(place => (place === null ? null : result.values[place]))),
    format,
  }
}

/** Reads the start and the ends, in this order. */
export function readTimes(reading: Reading, columns: readonly TimeColumns[]): Times {
  const { options, table } = reading
  const [[first]] = columns
  const ownZone = options.zone ?? zoneIn(columns[0].map(({ name }) => name).join(' '), reading)
  const zone = ownZone ?? UTC
  if (first.kind === 'clock') {
    refuse(
      'S137',
      say`${first.name} of ${table.file} has times of day, and no column has their dates`,
      say`name both columns: ${'--start-column Date+Time'}`,
    )
  }
  const isCompact =
    first.kind === 'number' && options.timeUnit === undefined && first.sample.every(text => COMPACT.test(text))
  if (first.kind === 'number' && !isCompact) return readCounts(reading, columns, zone)
  let hasLocalTimes = false
  const toUtc: ToUtc = (local, name) => {
    hasLocalTimes = true
    if (name === undefined || ownZone !== null) return utcOf(zone, local)
    return refuse(
      'S139',
      say`the time zone ${name} in ${table.file} is unknown or has several meanings`,
      say`name the zone, as in ${'--zone America/Chicago'} or ${'--zone +05:30'}`,
    )
  }
  const order = options.dateOrder
  const isYearLast = order === undefined && hasYearLast(first)
  const read = (text: string) => {
    const meanings = readMoment(
      isCompact
        ? text.replace(COMPACT, (_, y, m, d, h = '00', min = '00', s = '00') => `${y}-${m}-${d} ${h}:${min}:${s}`)
        : text,
      toUtc,
    )
    return isYearLast && meanings.length > 1 ? meanings.filter(({ as }) => as !== 'y/m/d') : meanings
  }
  const { values, format } = settled(reading, columns, read, order, value => printMoment(value, zone))
  return { values, as: inWords(format), dated: true, zone, hasLocalTimes, order: format as Times['order'] }
}

/** `20250103` and `20250103104200` */
const COMPACT = /^((?:19|20)\d\d)(0[1-9]|1[0-2])([0-3]\d)(?:([0-2]\d)([0-5]\d)([0-5]\d)?)?$/

/** In `13/01/25` the year is last if the first numbers of the column, as years, would spread over far more time. */
function hasYearLast({ sample }: Profile): boolean {
  const parts = sample.map(text => /^(\d\d?)[-/]\d\d?[-/](\d\d)(?!\d)/.exec(text)).filter(found => found !== null)
  const spread = (at: number) =>
    Math.max(...parts.map(found => Number(found[at]))) - Math.min(...parts.map(found => Number(found[at])))
  return parts.some(found => found[1].length === 1) || spread(1) > 5 + 2 * spread(2)
}

/** The zone in a name such as `Start (UTC+2)` or `Created At (Europe/Berlin)`. */
function zoneIn(name: string, { options }: Reading): TimeZone | null {
  const fixed = /(?<![a-z])(?:utc|gmt)(?: ?[+-][\d:]+)?(?![a-z])/i.exec(name)
  if (fixed !== null) return fixedZone(fixed[0])
  const named = /[A-Z][a-z]+\/[A-Z][\w/]+/.exec(name)
  return named === null ? null : (options.zoneNamed?.(named[0]) ?? null)
}

/** Numbers from here on, up to 2100, count from 1970. */
const isDate = (time: number): boolean => time >= 10 * YEAR && time < 130 * YEAR

/** The number of 1970-01-01 in spreadsheets. */
const SPREADSHEET_EPOCH = 25_569

/** Times that are numbers: since 1970, since the start of a recording, or the days of a spreadsheet. */
function readCounts(reading: Reading, columns: readonly TimeColumns[], zone: TimeZone): Times {
  const { options, table } = reading
  const [[{ name }]] = columns
  const numbers = settled(reading, columns, readNumber, options.decimal, String).values
  const starts = numbers[0].filter((value): value is number => value !== null && !Number.isNaN(value))
  const least = starts.reduce((a, b) => Math.min(a, b), Infinity)
  const most = starts.reduce((a, b) => Math.max(a, b), 0)
  const middle = Float64Array.from(starts).sort()[starts.length >> 1]
  const sinceEpoch = [SECOND, MILLISECOND, 1, 0.001].find(unit => isDate(middle * unit) && least * unit > YEAR)
  let unit = options.timeUnit ?? unitInName(name) ?? sinceEpoch
  if (unit === undefined && isDate((least - SPREADSHEET_EPOCH) * DAY) && most < 60_000) {
    if (!/dat/i.test(name)) {
      const day = printMoment((least - SPREADSHEET_EPOCH) * DAY, UTC)
      refuse(
        'S140',
        say`the numbers in ${name} of ${table.file} may be dates of a spreadsheet`,
        { flags: { timeUnit: 'spreadsheet' }, when: words(`if the first means ${day}`) },
        { flags: { timeUnit: 's' }, when: say`if they are seconds since a start` },
      )
    }
    unit = 'spreadsheet'
  }
  if (unit === 'spreadsheet') {
    const timeOf = (days: number) => utcOf(zone, Math.round(((days - SPREADSHEET_EPOCH) * DAY) / SECOND) * SECOND)
    const values = numbers.map(column =>
      column.map(days => (days === null || Number.isNaN(days) ? days : timeOf(days))),
    )
    return { values, as: 'dates of a spreadsheet', dated: true, zone, hasLocalTimes: true }
  }
  unit ??= typeof options.unit === 'number' ? options.unit : undefined
  if (unit === undefined)
    addNote(reading, say`The times in ${name} have no unit and are read as seconds; ${'--time-unit'} changes that.`)
  const length = unit ?? SECOND
  const dated = isDate(middle * length) && least * length > YEAR
  // Programs write 0 for an end that has not come.
  const values = numbers.map(column =>
    column.map(value => (value === null || (dated && value === 0) ? null : wholeTime(value * length))),
  )
  return { values, as: `${UNITS.get(length)} since ${dated ? '1970' : 'a start'}`, dated, zone, hasLocalTimes: false }
}

/** Reads plain numbers, such as counts. */
export const readNumbers = (reading: Reading, column: Profile): Values =>
  settled(reading, [[column]], readNumber, reading.options.decimal, String).values[0]

/** Reads durations. Numbers need a unit: from the options, from the name of the column, or `known`. */
export function readLengths(
  reading: Reading,
  column: Profile,
  known: number | null = null,
): { readonly values: Values; readonly as: string } {
  const { options, table } = reading
  const unit = typeof options.unit === 'number' ? options.unit : (unitInName(column.name) ?? known)
  const clock =
    typeof options.unit === 'string'
      ? options.unit
      : /\bh+:mm/i.test(column.name)
        ? 'h:mm'
        : /\bm+:ss/i.test(column.name)
          ? 'm:ss'
          : undefined
  let hasNumbers = false
  const read = (text: string) => {
    const meanings = readDuration(text, unit ?? Number.NaN)
    if (unit !== null) {
      hasNumbers ||= readNumber(text).length > 0
    } else if (Number.isNaN(meanings[0]?.value)) {
      if (Number(text) === 0) return [{ value: 0, as: null }]
      refuse(
        'S140',
        say`the duration ${text} in ${column.name} of ${table.file} has no unit`,
        say`name it with ${'--unit'}`,
        ...['s', 'm', 'h', 'd'].map(name => ({ flags: { unit: name } })),
      )
    }
    return meanings
  }
  const { values, format } = settled(reading, [[column]], read, clock ?? options.decimal, formatDuration)
  return {
    values: values[0].map(value => (value === null ? null : wholeTime(value))),
    as: hasNumbers ? (UNITS.get(unit as number) ?? '') : inWords(format),
  }
}
