import type { HistoryFailure, HistoryOperation, HistoryResult } from '../../index.js'
import type { Fact, Table } from '../document/blocks.js'
import { counted, grouped } from '../format/numbers.js'
import { abridged } from '../format/width.js'
import { type OperationRow, operationsTable } from './operations-table.js'

/** A file that could not be judged. */
export interface BrokenHistory {
  readonly format: 'nines.history/1'
  readonly file: string
  readonly verdict: 'error'
  readonly error: {
    readonly code: string
    readonly message: string
    readonly line: number | null
    readonly column: number | null
  }
}

export type HistoryOutcome = HistoryResult | BrokenHistory

const MOST_ROWS = 8
const MOST_CHARACTERS = 180

const LIMITS = {
  time: 'the time limit was reached; raise --time',
  memory: 'the memory limit was reached; record fewer operations for each key',
  interrupt: 'the search was interrupted',
}

/** Leaves out the middle of a long value, because a list changes at its end. */
const shortened = (text: string): string => abridged(text, MOST_CHARACTERS, '…')

/** The verdict in words. */
export function conclusion(judged: HistoryOutcome): string {
  if (judged.verdict === 'error') {
    const { line, message } = judged.error
    return line === null ? message : `line ${line}: ${message}`
  }
  const { verdict, failure, limit, model, inferred } = judged
  const as = `as ${model}${inferred ? ' (inferred)' : ''}`
  if (failure !== null) return `not linearizable ${as}, line ${endOf(failure.operation)}`
  if (limit === null) return verdict === 'pass' ? `linearizable ${as}` : `inconclusive ${as}: no read was answered`
  return `${verdict === 'fail' ? `not linearizable ${as}, place unknown` : `inconclusive ${as}`}: ${LIMITS[limit]}`
}

const endOf = (operation: HistoryOperation): string =>
  operation.line === operation.returnLine ? placeOf(operation) : String(operation.returnLine)

/** The lines of call and return. In a file of one line only the column helps. */
function placeOf({ line, column, returnLine }: HistoryOperation): string {
  return line === returnLine || (returnLine === null && column > 200)
    ? `${line}:${column}`
    : `${line}-${returnLine ?? '?'}`
}

/** Counts with their words, without those that are zero. */
function tally(counts: Readonly<Record<string, number>>): string {
  return Object.entries(counts)
    .filter(([, count]) => count > 0)
    .map(([word, count]) => `${grouped(count)} ${word}`)
    .join(', ')
}

export function totals(all: readonly HistoryOutcome[]): string {
  const count = (verdict: HistoryOutcome['verdict']): number => all.filter(one => one.verdict === verdict).length
  const counts = { passed: count('pass'), failed: count('fail'), unknown: count('unknown'), broken: count('error') }
  return `${counted(all.length, 'file')}: ${tally(counts)}`
}

export function factsOf({ operations, processes, keys, states, limit, failure, notes }: HistoryResult): Fact[] {
  const clients = `${grouped(processes)} ${processes === 1 ? 'process' : 'processes'}`
  return [
    { label: 'operations', value: `${tally(operations)} · ${clients}` },
    ...(keys.passed + keys.failed + keys.undecided > 1 ? [{ label: 'keys', value: tally(keys) }] : []),
    ...(limit === null ? [] : [{ label: 'explored', value: counted(states, 'state') }]),
    ...(failure === null ? [] : failureFacts(failure)),
    ...notes.map(value => ({ label: 'note', value })),
  ]
}

function failureFacts({ operation, keys, possible, complete, difference }: HistoryFailure): Fact[] {
  const { text, process, line, column, returnLine } = operation
  const place = line === returnLine ? `line ${line}, column ${column}` : `lines ${line}-${returnLine}`
  const values = possible.slice(0, possible.some(value => value.length > 20) ? 3 : undefined)
  const rest = values.length < possible.length ? ', and others' : complete ? '' : ', and perhaps others'
  const of = keys.length === 1 ? `key ${keys[0]}: ` : ''
  return [
    { label: 'cannot place', value: `${shortened(text)} (${process === null ? '' : `process ${process}, `}${place})` },
    { label: 'possible values', value: of + values.map(value => shortened(value)).join(', ') + rest },
    ...(difference === null ? [] : [{ label: 'difference', value: `after the order below, ${shortened(difference)}` }]),
  ]
}

export function tablesOf({ linearization, concurrent, faults }: HistoryFailure): Table[] {
  const titles = ['lines', 'process', 'operation']
  const row = (operation: HistoryOperation): OperationRow => ({
    place: placeOf(operation),
    process: operation.process ?? '',
    text: shortened(operation.text),
    isAnswered: operation.returnLine !== null,
  })
  const ordered = linearization.map(step => ({ ...row(step), more: [shortened(step.state ?? '')] }))
  return [
    operationsTable('Longest linearization before it', [...titles, 'value after it'], ordered, MOST_ROWS),
    operationsTable('Concurrent operations', titles, concurrent.map(row), MOST_ROWS),
    {
      title: 'Faults around it',
      titles: ['line', 'when', 'nemesis'],
      rows: faults.map(({ line, when, text }) => [String(line), when, shortened(text)]),
    },
  ]
}
