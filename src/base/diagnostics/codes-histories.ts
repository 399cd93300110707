import { type CodePage, errorPage } from './page.js'

const event = (process: number, type: string, f = 'write', value = '1'): string =>
  `{:process ${process}, :type :${type}, :f :${f}, :value ${value}}\n`

const call = event(0, 'invoke')

const timed = (process: number, time: number): string => event(process, 'invoke').replace('}', `, :time ${time}}`)

/** Errors in histories of operations. */
export const historyPages: readonly CodePage[] = [
  errorPage(
    'H701',
    'a history that cannot be read',
    'A history is a text file of less than 64 MiB, in EDN, JSON or the lines of a Jepsen log. A test that was killed can leave half an event at the end. Remove that event, and close the list if there is one.',
    '{:process 0, :type :invoke, :f :write',
    call,
  ),
  errorPage(
    'H702',
    'a missing or incomplete event',
    'An event is a map with `process`, `type`, `f` and `value`. The type is `invoke` for a call. A return has `ok` if the operation took effect, `fail` if it did not, and `info` if that is not known. A history needs at least one call.',
    '{:process 0, :f :write, :value 1}',
    call,
  ),
  errorPage(
    'H703',
    'overlapping operations of one process',
    'A return belongs to the last call of its process, so a process runs one operation at a time. Record a timeout as `info` before the next call. Give concurrent clients different processes.',
    call + call,
    call + event(1, 'invoke'),
  ),
  errorPage(
    'H704',
    'a return without a matching call',
    'Each `ok` and `fail` follows an `invoke` of the same process, with the same operation, key and written value. Events must be in the order in which they happened. Check whether the beginning of the history is missing.',
    call + event(1, 'ok'),
    call + event(0, 'ok'),
  ),
  errorPage(
    'H705',
    'an operation that does not fit the model',
    'Each model has a fixed set of operations, and some need values of a certain form. The message names another model if one fits the whole history. Without `--model`, the first model that fits is used.',
    event(0, 'invoke', 'cas'),
    event(0, 'invoke', 'cas', '[1 2]'),
  ),
  errorPage(
    'H706',
    'events that are out of order',
    'The order of the file says which operations came before which. Here `index` or `time` steps back by over half of the history, as in logs of clients that were joined. In that order a stale read could pass, and a right one fail. Sort the events by their time.',
    timed(0, 20) + timed(1, 10),
    timed(1, 10) + timed(0, 20),
  ),
]
