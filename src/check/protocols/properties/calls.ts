import type { ClientCall, Plain } from '../../../algorithms/protocols/index.js'
import { CheckError } from '../check-error.js'
import { holdsList } from '../host/contents.js'
import { shown } from '../host/contract.js'
import type { Asked } from '../host/operation.js'
import type { StatedWorkload } from '../host/workload.js'

/** An operation of the history, which gets its outcome later. */
export type OpenCall = { -readonly [field in keyof ClientCall]: ClientCall[field] }

type Model = StatedWorkload['model']

/** The operation as its step has it. */
export function askedIn({ op, key, value, expected, write = [], client }: ClientCall): Asked {
  return {
    value,
    operation: { op, key: key ?? (write.length > 1 ? 'all' : write[0]), expected: expected ?? 0, client },
  }
}

/** Whether the result of an operation depends on the others. */
export const hasResult = ({ op }: Pick<ClientCall, 'op'>): boolean =>
  !['write', 'increment', 'add', 'append', 'enqueue'].includes(op)

/** Whether an operation has changed the store, or may yet do so. */
export function mayTakeEffect({ op, outcome, result, expected = null }: ClientCall): boolean {
  if (op === 'read' || outcome !== 'ok') return op !== 'read' && outcome === 'open'
  if (op === 'cas' || op === 'acquire' || op === 'release') return result === expected
  return op !== 'dequeue' || result !== null
}

export const writesTo = (call: ClientCall, key: string): boolean =>
  mayTakeEffect(call) && (call.write?.includes(key) ?? call.key === key)

/**
 * A copy of the result of a reply, in the one form that the state machine gives.
 *
 * @throws CheckError if it has the wrong type
 */
export function resultOf(model: Model, call: ClientCall, given: Plain | undefined): Plain {
  if (!hasResult(call)) return null
  const isValue = (one: unknown): boolean => Number.isSafeInteger(one ?? 0)
  let needed =
    call.op === 'read' || call.op === 'dequeue' ? 'a value, or null' : 'the value that the key had before, or null'
  if (call.op === 'txn') {
    if (Array.isArray(given) && given.length === call.read!.length && given.every(isValue))
      return given.map(one => one || null)
    needed = 'a list with a value or null for each key of `read`'
  } else if (call.op === 'read' && holdsList(model)) {
    const list = given ?? []
    if (Array.isArray(list) && list.every(Number.isSafeInteger))
      return model === 'set' ? list.toSorted((a, b) => a - b) : [...list]
    needed = 'a list of values'
  } else if (isValue(given)) {
    return given || (model === 'counter' ? 0 : null)
  } else if (model === 'counter') {
    needed = 'a whole number'
  }
  throw new CheckError(
    `\`${call.op}\` was answered with ${shown(given)}`,
    `in the model ${model} its \`result\` is ${needed}`,
  )
}

/** What a result shows beyond the writes that were requested and not rejected, in words; null for nothing. */
export function invented(model: Model, history: readonly ClientCall[], call: ClientCall): string | null {
  if (call.op !== 'txn') return inventedIn(model, history, call.key!, call.result)
  const results = call.result as readonly Plain[]
  return call.read!.map((key, i) => inventedIn(model, history, key, results[i])).find(why => why !== null) ?? null
}

function inventedIn(model: Model, history: readonly ClientCall[], key: string, result: Plain): string | null {
  const possible = history.filter(call => writesTo(call, key)).map(({ value }) => value)
  if (model === 'counter') {
    return (result as number) >= 0 && (result as number) <= possible.length
      ? null
      : `but at most ${possible.length} of its increments can have happened`
  }
  const values = Array.isArray(result) ? result : result === null ? [] : [result]
  const known = new Set<unknown>(possible)
  const stray = values.find(value => !known.delete(value))
  if (stray === undefined) return null
  return possible.includes(stray) ? `which has ${stray} twice` : `but no client has put ${stray} there`
}

/** Whether one client made both writes at one member, one after the other. Only the protocol knows the order of others. */
const precedes = (first: ClientCall, second: ClientCall): boolean =>
  first.end! < second.start && first.member >= 0 && first.member === second.member && first.client === second.client

/** An acknowledged write that none of the results of final reads shows, in words; null for none. */
export function missingFrom(
  model: Model,
  history: readonly ClientCall[],
  key: string,
  results: readonly Plain[],
): string | null {
  const acknowledged = history.filter(call => call.outcome === 'ok' && writesTo(call, key))
  if (acknowledged.length === 0) return null
  if (model === 'counter') {
    const most = Math.max(...(results as number[]))
    return most >= acknowledged.length
      ? null
      : `${key} is ${most}, but ${acknowledged.length} of its increments ${acknowledged.length === 1 ? 'was' : 'were'} acknowledged`
  }
  const shows = new Set(results.flat())
  const sources = results.filter(one => one !== null).map(one => acknowledged.find(({ value }) => value === one))
  const lost = holdsList(model)
    ? acknowledged.find(({ value }) => !shows.has(value))
    : acknowledged.find(write => sources.every(source => source !== undefined && precedes(source, write)))
  return lost ? `the write of ${lost.value} to ${key} was acknowledged, but no read shows it` : null
}
