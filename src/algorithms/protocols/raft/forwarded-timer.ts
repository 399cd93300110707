import { leastElectionTimeout, type RaftConfig } from './config.js'
import type { Out, RaftState } from './state.js'

/** Forwarded requests are abandoned after one to two election timeouts, because messages may be lost. */
export function watchForwarded(config: RaftConfig, state: RaftState, out: Out): void {
  if (state.forwarded.length + state.reads.length === 1) arm(config, out)
}

export function onForwardedTimer(config: RaftConfig, state: RaftState, out: Out): void {
  const { forwarded, reads, leader, role } = state
  if (role === 'leader') return
  for (const one of forwarded) if (one.age > 0) out.reply(one.request, { kind: 'unknown', redirect: leader })
  for (const one of reads) if (one.age > 0) out.reply(one.request, { kind: 'redirect', redirect: leader })
  state.forwarded = forwarded.filter(({ age }) => age === 0)
  state.reads = reads.filter(({ age }) => age === 0)
  for (const one of state.forwarded) one.age += 1
  for (const one of state.reads) one.age += 1
  if (state.forwarded.length + state.reads.length > 0) arm(config, out)
}

function arm(config: RaftConfig, out: Out): void {
  out.after('forwarded', { kind: 'constant', value: leastElectionTimeout(config) })
}
