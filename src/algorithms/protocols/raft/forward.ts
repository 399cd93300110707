import type { Plain, Session } from '../contract.js'
import { defaultBacklog, type RaftConfig } from './config.js'
import { watchForwarded } from './forwarded-timer.js'
import { isBusy, propose, sizeOf } from './leader.js'
import { makeEntry, makeMessage, type RaftMessage } from './messages.js'
import type { Out, Progress, RaftState } from './state.js'

// A follower forwards its clients' requests to the leader (etcd's `MsgProp`), and answers them when it applies their
// entries.

export function forward(
  config: RaftConfig,
  state: RaftState,
  out: Out,
  request: number,
  command: Plain,
  session: Session | undefined,
): void {
  const { leader, self, forwarded, waiting } = state
  if (forwarded.length + waiting.length >= (config.backlog ?? defaultBacklog)) {
    out.reply(request, { kind: 'busy' })
    return
  }
  forwarded.push({ request, age: 0 })
  watchForwarded(config, state, out)
  const { client = -1, sequence = 0 } = session ?? {}
  const entry = makeEntry({ kind: 'command', command, client, sequence })
  // The number lets the leader take each request once, also after a restart in the same term, because it follows the
  // clock.
  state.forwards = Math.max(state.forwards + 1, Math.floor(out.clock()))
  const { currentTerm, forwards } = state
  out.send(
    leader,
    makeMessage({
      type: 'MsgProp',
      to: leader,
      from: self,
      term: currentTerm,
      index: forwards,
      entries: [entry],
      context: request,
    }),
  )
}

/**
 * Numbers of requests that the leader remembers, because the network may duplicate messages. It limits how far a
 * message can overtake others.
 */
const kept = 64

function isRepeat({ handed, handedBefore }: Progress, number: number): boolean {
  return number <= handedBefore || handed.includes(number)
}

function noteHanded(progress: Progress, number: number): void {
  progress.handed.push(number)
  if (progress.handed.length <= kept) return
  progress.handed.sort((a, b) => a - b)
  progress.handedBefore = progress.handed.shift() ?? 0
}

/** The leader takes a forwarded request and reports the index of its entry. */
export function onProp(config: RaftConfig, state: RaftState, out: Out, message: RaftMessage): void {
  const { from, context, entries, index: number } = message
  const { self, currentTerm, role, transfer } = state
  // A process that restarted or stepped down may have taken the request before, so it must not deny that.
  if (role !== 'leader' || isRepeat(state.progress[from], number)) return
  noteHanded(state.progress[from], number)
  for (const { kind, command, client, sequence } of entries) {
    const free = transfer === -1 && !isBusy(config, state, sizeOf(config, kind, command))
    if (!free || kind !== 'command') {
      const refusal = makeMessage({ type: 'MsgPropResp', to: from, from: self, reject: true, context })
      out.send(from, refusal)
      continue
    }
    // The index is sent first, because the follower can use it only until it applies the entry.
    const index = state.base + state.log.length + 1
    out.send(from, makeMessage({ type: 'MsgPropResp', to: from, from: self, term: currentTerm, index, context }))
    propose(config, state, out, kind, command, client, sequence)
  }
}

export function onPropResp(state: RaftState, out: Out, message: RaftMessage): void {
  const { context, index, term, reject } = message
  const place = state.forwarded.findIndex(({ request }) => request === context)
  if (place === -1) return
  const [{ request }] = state.forwarded.splice(place, 1)
  if (reject) {
    out.reply(request, { kind: 'busy' })
  } else if (index <= state.lastApplied) {
    out.reply(request, { kind: 'unknown', redirect: state.leader })
  } else {
    const { waiting } = state
    let before = waiting.length
    while (before > 0 && waiting[before - 1].index > index) before -= 1
    waiting.splice(before, 0, { index, term, request })
  }
}
