import { type Phrase, say } from '../../../base/diagnostics/index.js'
import { HistoryError } from '../history-error.js'
import { print } from '../value.js'
import { type Event, EXAMPLE } from './events.js'

/** A call with what became of it. */
export interface Exchange {
  readonly call: Event
  /** The event `ok`; null if the operation failed or has no answer. */
  reply: Event | null
  failed: boolean
}

export interface Paired {
  /** In the order of their calls. */
  readonly exchanges: readonly Exchange[]
  readonly faults: readonly Event[]
  readonly notes: readonly string[]
}

/** Pairs each call with the next event of its process. */
export function pair(events: Iterable<Event>): Paired {
  const exchanges: Exchange[] = []
  const faults: Event[] = []
  const open = new Map<string | null, Exchange>()
  let strays = 0
  for (const event of events) {
    const { at, type, process } = event
    const running = open.get(process)
    const stray = type === 'info' && running === undefined
    if (process === 'nemesis' || (stray && !/^\d/.test(process ?? ''))) {
      faults.push(event)
      continue
    }
    const first = exchanges[0]?.call ?? event
    if ((process === null) !== (first.process === null)) {
      throw new HistoryError('H702', process === null ? at : first.at, say`this event has no ${'process'}`, EXAMPLE)
    }
    if (stray) {
      strays++
    } else if (type === 'invoke') {
      if (running !== undefined) throw overlap(running.call, event)
      const exchange = { call: event, reply: null, failed: false }
      exchanges.push(exchange)
      open.set(process, exchange)
    } else {
      close(running, event)
      open.delete(process)
    }
  }
  if (exchanges.length === 0) throw new HistoryError('H702', 0, say`the file has no operations`, EXAMPLE)
  requireOrder(exchanges)
  const notes = strays > 0 ? [`Events of type info without a call were skipped: ${strays}.`] : []
  return { exchanges, faults, notes }
}

const subject = ({ process }: Event): Phrase => (process === null ? say`the process` : say`process ${process}`)

function overlap(first: Event, second: Event): HistoryError {
  const message = say`${subject(second)} calls an operation before its last one has returned`
  const help = 'end the first with ok, fail or info, or give each client its own `process`'
  return new HistoryError('H703', second.at, message, help, { at: first.at, text: 'still open' })
}

function close(exchange: Exchange | undefined, event: Event): void {
  if (exchange === undefined) {
    const help = 'an event of type invoke with the same process must come first'
    throw new HistoryError('H704', event.at, say`${subject(event)} returns without a call`, help)
  }
  const { call } = exchange
  if (event.f !== null && call.f !== null && event.f !== call.f) throw mismatch(call, event, call.f, event.f)
  if (event.key !== null && event.key !== call.key && print(event.key) !== print(call.key)) {
    throw mismatch(call, event, `key ${print(call.key)}`, `key ${print(event.key)}`)
  }
  exchange.failed = event.type === 'fail'
  if (event.type === 'ok') exchange.reply = event
}

export function mismatch(call: Event, reply: Event, called: string, returned: string): HistoryError {
  const message = say`this return has ${returned}, but its call has ${called}`
  const help = 'a return repeats the operation, key and written value of its call'
  return new HistoryError('H704', reply.at, message, help, { at: call.at, text: 'the call' })
}

/** Recorded times are often slightly out of order. A step back by half of the history shows joined logs of clients. */
function requireOrder(exchanges: readonly Exchange[]): void {
  let low = Infinity
  let high = -Infinity
  let back = { by: 0, at: 0 }
  for (const { call } of exchanges) {
    if (call.stamp === null) return
    low = Math.min(low, call.stamp)
    high = Math.max(high, call.stamp)
    if (high - call.stamp > back.by) back = { by: high - call.stamp, at: call.at }
  }
  if (back.by <= (high - low) / 2) return
  const help =
    'sort the events of all clients by their time; if the order of the file is right, leave out `index` and `time`'
  throw new HistoryError('H706', back.at, say`by its index or time, this call is long before earlier lines`, help)
}
