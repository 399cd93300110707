import { commitTo } from '../raft/commit.js'
import type { Snapshot } from '../raft/messages.js'
import { raft } from '../raft/raft.js'
import type { RaftState } from '../raft/state.js'
import { after, receiving } from './wrappers.js'

/** A leader also commits up to the index that a wrong rule gives. */
export function committing(rule: (state: RaftState) => number): typeof raft.step {
  return after(raft, (config, state, _input, out) => {
    if (state.role === 'leader') commitTo(config, state, out, rule(state))
  })
}

/** During `act`, a leader behaves as if it had committed an entry of its term. */
export function asIfCommitted(state: RaftState, act: () => void): void {
  const { termStart, role } = state
  if (role === 'leader') state.termStart = 0
  act()
  if (role === 'leader') state.termStart = termStart
}

export function receivingSnapshots(change: (snapshot: Snapshot) => Partial<Snapshot>): typeof raft.step {
  return receiving(raft, message => {
    const { snapshot } = message
    return snapshot === null ? message : { ...message, snapshot: { ...snapshot, ...change(snapshot) } }
  })
}
