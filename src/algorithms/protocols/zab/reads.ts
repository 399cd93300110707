import type { Effects, Plain, Reply } from '../contract.js'
import type { ZabMessage } from './messages.js'
import type { ZabState } from './state.js'

type Out = Effects<ZabMessage>

/** Answers from the transactions that are applied here. */
export function readHere(out: Out, request: number, query: Plain): void {
  const reply: Reply = { kind: 'done', index: 0, result: out.read(query) }
  out.reply(request, reply as unknown as Plain)
}

/**
 * Everything that the leader had proposed at the time of the question is applied here. A waiting read is made, and a
 * plain sync is complete.
 */
export function answerSynced(state: ZabState, out: Out, number: number): void {
  const place = state.waiting.findIndex(one => one.number === number)
  if (place < 0) return
  const [{ request, kind, query }] = state.waiting.splice(place, 1)
  if (kind === 'read') readHere(out, request, query)
  else out.reply(request, { kind: 'done', index: 0, result: null })
}
