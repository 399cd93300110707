import type { Plain } from '../../contract.js'
import { defaultBacklog, type MultiPaxosConfig } from './config.js'
import { advanceLeader } from './progress.js'
import type { MultiPaxosState, Out, Proposal } from './state.js'

/** Queues a client's request, or rejects it when too many are in progress. */
export function enqueue(config: MultiPaxosConfig, state: MultiPaxosState, out: Out, proposal: Proposal): void {
  const { next, chosen, queue } = state
  if (next - 1 - chosen + queue.length >= (config.backlog ?? defaultBacklog)) {
    out.reply(proposal.request, { kind: 'busy' } as Plain)
    return
  }
  queue.push(proposal)
  advanceLeader(config, state, out)
}

/** A client's read. A member that does not lead names the leader. */
export function onRead(
  config: MultiPaxosConfig,
  state: MultiPaxosState,
  out: Out,
  request: number,
  query: Plain,
): void {
  if (state.role !== 'leader') {
    out.reply(request, { kind: 'redirect', redirect: state.leader })
  } else if (config.reads === 'log') {
    enqueue(config, state, out, { request, kind: 'no-op', command: query, client: -1, sequence: 0, read: true })
  } else {
    state.reads.push({ request, query, round: -1 })
    advanceLeader(config, state, out)
  }
}
