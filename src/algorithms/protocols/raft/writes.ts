import type { Plain, Write } from '../contract.js'
import type { Configuration } from './configuration.js'
import type { Entry, Snapshot } from './messages.js'
import type { RaftState } from './state.js'

/** Figure 2, "updated on stable storage before responding to RPCs": the term and the vote, always together. */
export function voteWrites(state: RaftState): Write[] {
  return [
    { kind: 'put', key: 'currentTerm', value: state.currentTerm },
    { kind: 'put', key: 'votedFor', value: state.votedFor },
  ]
}

/** The write that replaces all entries after `index`. */
export function entriesWrite(index: number, entries: readonly Entry[]): Write {
  return { kind: 'append', from: index, entries }
}

/** The atomic writes that store a snapshot and drop the log up to entry `base`, which has term `baseTerm`. */
export function snapshotWrites(snapshot: Snapshot, base: number, baseTerm: number): Write[] {
  return [
    { kind: 'put', key: 'snapshot', value: snapshot as unknown as Plain },
    { kind: 'put', key: 'base', value: { index: base, term: baseTerm } },
    { kind: 'drop', before: base },
  ]
}

/** Stores a configuration that takes effect when applied. The log does not record whether it was applied. */
export function configurationWrite(index: number, configuration: Configuration): Write {
  return { kind: 'put', key: 'configuration', value: { index, configuration } }
}
