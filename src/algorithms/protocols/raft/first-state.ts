import type { Stored } from '../contract.js'
import { newOutbox } from '../outbox.js'
import { newSessions } from '../sessions.js'
import { firstVoters, type RaftConfig } from './config.js'
import { firstConfiguration } from './configuration.js'
import { noteChange, useLast } from './in-use.js'
import type { Entry, Snapshot } from './messages.js'
import { type ConfigurationAt, NO_ANSWER, type Progress, type RaftState } from './state.js'

/** Values on disk beside the log: the term and the vote, the last snapshot, and the entry before the log's first. */
interface OnDisk {
  readonly currentTerm?: number
  readonly votedFor?: number
  readonly snapshot?: Snapshot
  readonly base?: { readonly index: number; readonly term: number }
  /** The last applied configuration, where configurations take effect when applied. */
  readonly configuration?: ConfigurationAt
}

/** Restores the state from the snapshot and the log. The state machine itself is restored at `start`. */
export function init(config: RaftConfig, self: number, stored: Stored): RaftState {
  const { currentTerm = 0, votedFor = -1, snapshot = null, base, configuration } = stored.values as unknown as OnDisk
  const log = (stored.log as readonly Entry[]).slice()
  const first = firstConfiguration(firstVoters(config), config.learners ?? [])
  const captured = { index: snapshot?.index ?? 0, configuration: snapshot?.configuration ?? first }
  const later =
    config.configurationWhen === 'applied' && configuration !== undefined && configuration.index > captured.index
  const configurations = [later ? configuration : captured]
  const state: RaftState = {
    self,
    role: 'follower',
    leader: -1,
    currentTerm,
    votedFor,
    dirty: false,
    log,
    base: base?.index ?? 0,
    baseTerm: base?.term ?? 0,
    commitIndex: snapshot?.index ?? 0,
    lastApplied: snapshot?.index ?? 0,
    votes: [],
    told: false,
    sticky: false,
    stickyArmed: false,
    configurations,
    configuration: configurations[0].configuration,
    peers: [],
    changeIndex: 0,
    progress: [],
    termStart: 0,
    uncommitted: 0,
    waiting: [],
    forwarded: [],
    forwards: 0,
    reads: [],
    round: 0,
    transfer: -1,
    transferRequest: -1,
    leaseBroken: false,
    sessions: snapshot === null ? newSessions() : { open: snapshot.sessions.open.slice() },
    snapshot,
    outbox: newOutbox(),
    isHostDriven: false,
  }
  for (let member = 0; member < config.members; member++) {
    state.votes.push(NO_ANSWER)
    state.progress.push(newProgress())
  }
  useLast(state)
  if (config.configurationWhen !== 'applied') for (const entry of log) noteChange(state, entry)
  return state
}

export function newProgress(): Progress {
  return {
    member: false,
    match: 0,
    next: 1,
    state: 'probe',
    paused: false,
    pendingSnapshot: 0,
    sentCommit: 0,
    active: false,
    silent: 0,
    waited: 0,
    round: 0,
    reading: -1,
    inflight: [],
    inflightSizes: [],
    inflightBytes: 0,
    handed: [],
    handedBefore: 0,
  }
}
