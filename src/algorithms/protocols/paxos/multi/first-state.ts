import type { Stored } from '../../contract.js'
import { newOutbox } from '../../outbox.js'
import { newSessions } from '../../sessions.js'
import { grantedLease, type MultiPaxosConfig } from './config.js'
import { firstConfiguration } from './configuration.js'
import type { Entry, Snapshot } from './messages.js'
import type { MultiPaxosState, Peer } from './state.js'

interface OnDisk {
  readonly promised?: number
  readonly chosen?: number
  readonly snapshot?: Snapshot
}

/** Restores the state from the snapshot and the log. The state machine itself is restored at `start`. */
export function init(config: MultiPaxosConfig, self: number, stored: Stored): MultiPaxosState {
  const { promised = 0, chosen = 0, snapshot = null } = stored.values as unknown as OnDisk
  const executed = snapshot?.index ?? 0
  const known = Math.max(executed, chosen)
  return {
    self,
    role: 'follower',
    leader: -1,
    promised,
    dirty: false,
    log: (stored.log as unknown as readonly Entry[]).slice(),
    base: stored.dropped,
    chosen: known,
    executed,
    configurations: snapshot === null ? [firstConfiguration(config)] : snapshot.configurations.slice(),
    sessions: snapshot === null ? newSessions() : { open: snapshot.sessions.open.slice() },
    snapshot,
    told: { chosen: 0, last: 0 },
    leased: grantedLease(config) > 0,
    highest: promised,
    ballot: 0,
    promisedBy: 0,
    inherited: [],
    inheritedBase: 0,
    next: 0,
    acks: [],
    barrier: 0,
    served: false,
    fillTo: 0,
    peers: Array.from({ length: config.members }, (_, peer) => ({ ...newPeer(), known: peer === self ? known : 0 })),
    queue: [],
    waiting: [],
    reads: [],
    round: 0,
    changeSlot: 0,
    changeRequest: -1,
    outbox: newOutbox(),
  }
}

export function newPeer(): Peer {
  return { silent: 0, known: 0, round: 0, reading: -1 }
}
