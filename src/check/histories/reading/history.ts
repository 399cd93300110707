import { hasInvalidBytes, type Problem, SAVE_AS_UTF8, type SourceText, say } from '../../../base/diagnostics/index.js'
import type { HistoryModel } from '../../../results/index.js'
import { HistoryError } from '../history-error.js'
import { keysOf, type Operation } from '../operation.js'
import { entriesOf, isMap, nameOf, print, type Value } from '../value.js'
import { type Event, eventsIn } from './events.js'
import { type Exchange, pair } from './exchanges.js'
import { FREE, holdsStrings, modelFor, operationOf } from './infer-model.js'
import { requestsOf } from './requests.js'

/** A history that can be judged. */
export interface History {
  readonly source: SourceText
  readonly model: HistoryModel
  readonly inferred: boolean
  /** Whether `append` joins strings. */
  readonly strings: boolean
  readonly initial: (key: string) => Value
  /** All operations in the order of their calls, including those that failed. */
  readonly operations: readonly Operation[]
  readonly faults: readonly Event[]
  readonly notes: readonly string[]
}

export interface Stated {
  readonly model?: HistoryModel
  readonly initial?: Value
}

/** Reads a history, or finds its first problem. */
export function readHistory(source: SourceText, stated: Stated): History | Problem {
  try {
    return historyIn(source, stated)
  } catch (error) {
    if (error instanceof HistoryError) return error.problemIn(source)
    throw error
  }
}

function historyIn(source: SourceText, stated: Stated): History {
  const { exchanges, faults, notes: ofEvents } = pair(eventsIn(source.text))
  if (hasInvalidBytes(source.text)) refuseInvalidBytes(exchanges)
  const { requests, notes: ofValues } = requestsOf(exchanges, stated.model)
  const model = modelFor(requests, stated.model)
  const operations = requests.map(request => operationOf(request, model))
  const zero = stated.initial === undefined && model.endsWith('register') && startsAtZero(operations)
  const assumed =
    'The initial value was taken to be 0, because 0 is read before it is written. --initial nil forbids this.'
  return {
    source,
    model,
    inferred: stated.model === undefined,
    strings: holdsStrings(requests),
    initial: initialValues(zero ? 0 : (stated.initial ?? null), model, operations),
    operations,
    faults,
    notes: [...ofEvents, ...ofValues, ...(zero ? [assumed] : [])],
  }
}

function refuseInvalidBytes(exchanges: readonly Exchange[]): void {
  const broken = exchanges
    .flatMap(({ call, reply }) => (reply === null ? [call] : [call, reply]))
    .find(({ process, f, key, value }) => hasInvalidBytes([process, f, print(key), print(value)].join()))
  if (broken !== undefined)
    throw new HistoryError('H701', broken.at, say`this event has a byte that is not valid UTF-8`, SAVE_AS_UTF8)
}

function initialValues(given: Value, model: HistoryModel, operations: readonly Operation[]): History['initial'] {
  if (given === null) return () => (model === 'lock' ? FREE : null)
  const byKey =
    isMap(given) && keysOf(operations).some(key => key !== '')
      ? new Map(entriesOf(given).map(([key, value]) => [nameOf(key), value]))
      : null
  const integers = [...(byKey?.values() ?? [given])].every(Number.isSafeInteger)
  if (!model.endsWith('register') && !(model === 'counter' && integers)) {
    const help = '--initial takes any value for registers, and an integer for counters'
    throw new HistoryError('H705', operations[0].start, say`model ${model} cannot start with ${print(given)}`, help)
  }
  return key => (byKey === null ? given : (byKey.get(key) ?? byKey.get(key.slice(key.indexOf('/') + 1)) ?? null))
}

/**
 * Tests often set registers to 0 before they record. The sign is that nil is never read, and that 0 is read before any
 * write of the key has returned and before any write of 0, even a failed one, was called.
 */
function startsAtZero(operations: readonly Operation[]): boolean {
  const written = new Map<string, number>()
  const zeroed = new Map<string, number>()
  const reads: { key: string; start: number; end: number }[] = []
  for (const { actions, start, end } of operations) {
    for (const { verb, key, value } of actions) {
      if (verb === 'write') {
        written.set(key, Math.min(end, written.get(key) ?? end))
        if (value === 0 && !zeroed.has(key)) zeroed.set(key, start)
      } else if (end !== Infinity && value === null) {
        return false
      } else if (value === 0) {
        reads.push({ key, start, end })
      }
    }
  }
  return reads.some(
    ({ key, start, end }) => start < (written.get(key) ?? Infinity) && end < (zeroed.get(key) ?? Infinity),
  )
}
