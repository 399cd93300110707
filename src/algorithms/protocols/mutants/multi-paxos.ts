import { grantedLease, type MultiPaxosConfig } from '../paxos/multi/config.js'
import { configurationOf, settleConfigurations } from '../paxos/multi/configuration.js'
import { type Entry, noEntry } from '../paxos/multi/messages.js'
import { multiPaxos } from '../paxos/multi/multi-paxos.js'
import { bit, hasBit } from '../paxos/multi/state.js'
import { syncingEarly } from './early-sync.js'
import { mutate, type Needs } from './mutant.js'
import { leases, snapshots } from './needs.js'
import {
  after,
  before,
  configured,
  messageOf,
  notWriting,
  overwriting,
  readingLocally,
  receiving,
  sending,
} from './wrappers.js'

/** A group with witnesses cannot change its members. */
const changes: Needs<MultiPaxosConfig> = { text: 'no witnesses', met: ({ witnesses = [] }) => witnesses.length === 0 }

const readsWithoutSlots: Needs<MultiPaxosConfig> = {
  text: 'reads: index or lease',
  met: ({ reads }) => reads !== 'log',
}

/** Changes the entries that a heartbeat reports as chosen. A follower learns those that have the heartbeat's ballot. */
function learning(change: (entry: Entry, ballot: number) => Entry): typeof multiPaxos.step {
  return before(multiPaxos, (_config, { log, base, chosen, promised }, input) => {
    const beat = messageOf(input, 'heartbeat')
    if (beat === null || beat.ballot < promised) return
    const end = Math.min(log.length, beat.chosen - base)
    for (let place = chosen - base; place < end; place++) log[place] = change(log[place], beat.ballot)
  })
}

const noSessions = { sessions: { open: [] } }
const storingNoSessions = overwriting(multiPaxos, 'snapshot', () => noSessions)

export const multiPaxosMutants = mutate(multiPaxos, [
  {
    id: 'paxos-promise-not-persisted',
    rule: 'promises are not persisted',
    source: 'Lamport 2001, 2.5',
    step: notWriting(multiPaxos, 'promised'),
  },
  {
    id: 'mpaxos-acts-before-sync',
    rule: 'a member acts before its disk has synced',
    source: 'Lamport 2001, 2.5',
    step: syncingEarly(multiPaxos),
  },
  {
    id: 'mpaxos-ignore-accepted',
    rule: 'a leader ignores what others accepted in earlier ballots',
    source: 'Lamport 2001, P2c',
    step: receiving(multiPaxos, message => {
      if (message.type !== 'promise') return message
      const { chosen, slot, entries } = message
      return { ...message, entries: entries.slice(0, Math.max(0, chosen - slot + 1)) }
    }),
  },
  {
    id: 'mpaxos-last-value-wins',
    rule: 'a leader takes the last value heard, not that of the highest ballot',
    source: 'Lamport 2001, P2c',
    step: before(multiPaxos, (_config, state, input) => {
      if (messageOf(input, 'promise') === null) return
      // Below every real ballot, and above the 0 of a gap.
      state.inherited = state.inherited.map(entry => (entry.ballot > 0 ? { ...entry, ballot: 0.5 } : entry))
    }),
  },
  {
    id: 'mpaxos-accept-below-promise',
    rule: 'an acceptor accepts below its promise',
    source: 'Lamport 2001, P1a',
    step(config, state, input, out) {
      const { promised, leader } = state
      const accept = messageOf(input, 'accept')
      const below = accept !== null && accept.ballot < promised
      if (below) state.promised = accept.ballot
      multiPaxos.step(config, state, input, out)
      if (!below) return
      state.promised = promised
      state.leader = leader
    },
  },
  {
    id: 'mpaxos-gap-not-filled',
    rule: 'gaps are closed up instead of filled with no-ops',
    source: 'Lamport 2001, 3',
    step: receiving(multiPaxos, message =>
      message.type === 'promise'
        ? { ...message, entries: message.entries.filter(({ ballot }) => ballot > 0) }
        : message,
    ),
  },
  {
    id: 'mpaxos-gap-is-no-op',
    rule: 'a follower treats a gap as a no-op',
    source: 'Lamport 2001, 3',
    step: learning((entry, ballot) => (entry.ballot === 0 ? { ...noEntry, ballot } : entry)),
  },
  {
    id: 'mpaxos-learns-old-ballot',
    rule: 'a follower treats a value of another ballot as chosen',
    step: learning((entry, ballot) => (entry.ballot > 0 ? { ...entry, ballot } : entry)),
  },
  {
    id: 'mpaxos-own-ack-before-sync',
    rule: 'a leader counts its own acceptance before it is on disk',
    step: after(multiPaxos, (_config, state) => {
      if (state.role === 'leader') state.acks = state.acks.map(acks => acks | bit(state.self))
    }),
  },
  {
    id: 'mpaxos-duplicate-counted',
    rule: 'an acceptance that arrives twice counts twice',
    step: before(multiPaxos, (_config, state, input) => {
      const { role, ballot, acks, chosen } = state
      const accepted = messageOf(input, 'accepted')
      if (input.kind !== 'message' || role !== 'leader' || accepted?.ballot !== ballot) return
      const end = Math.min(acks.length, accepted.last - chosen)
      for (let place = Math.max(0, accepted.slot - chosen - 1); place < end; place++) {
        if (!hasBit(acks[place], input.from)) continue
        const other = configurationOf(state, chosen + 1 + place).members.find(member => !hasBit(acks[place], member))
        if (other !== undefined) acks[place] |= bit(other)
      }
    }),
  },
  {
    id: 'mpaxos-promise-lacks-snapshot',
    rule: 'a promise omits the slots that a snapshot has replaced',
    needs: snapshots,
    step: receiving(multiPaxos, message =>
      message.type === 'promise' ? { ...message, chosen: message.slot - 1, snapshot: null } : message,
    ),
  },
  {
    id: 'mpaxos-snapshot-lacks-sessions',
    rule: 'snapshots do not contain the sessions',
    needs: snapshots,
    step(config, state, input, out) {
      const bare = sending(out, message =>
        'snapshot' in message && message.snapshot !== null
          ? { ...message, snapshot: { ...message.snapshot, ...noSessions } }
          : message,
      )
      storingNoSessions(config, state, input, bare)
    },
  },
  {
    id: 'mpaxos-read-before-barrier',
    rule: 'a leader answers reads before it has executed inherited slots',
    needs: readsWithoutSlots,
    step: after(multiPaxos, (_config, state) => {
      if (state.role === 'leader') state.barrier = Math.min(Math.max(1, state.chosen), state.barrier || 1)
    }),
  },
  {
    id: 'mpaxos-lease-too-long',
    rule: 'a leader uses its lease four times as long as it was granted',
    needs: leases,
    // Members set the timer of their grant at the start, and only restart it later.
    step: (config, state, input, out) =>
      multiPaxos.step(
        input.kind === 'start' ? config : { ...config, lease: 4 * grantedLease(config) },
        state,
        input,
        out,
      ),
  },
  {
    id: 'mpaxos-restart-forgets-lease',
    rule: 'a restarted member forgets the lease that it granted',
    needs: leases,
    init: (config, self, stored) => ({ ...multiPaxos.init(config, self, stored), leased: false }),
  },
  {
    id: 'mpaxos-lease-ignores-drift',
    rule: 'a lease has no margin for clock drift',
    needs: { text: 'reads: lease, drift-bound above 0', met: config => leases.met(config) && config.driftBound !== 0 },
    ...configured(multiPaxos, config => ({ ...config, driftBound: 0 })),
  },
  {
    id: 'mpaxos-stale-local-read',
    rule: 'a leader answers reads without asking whether it still leads',
    step: readingLocally(multiPaxos),
  },
  {
    id: 'mpaxos-change-at-once',
    rule: 'a new configuration also decides slots that were already proposed',
    source: 'Lamport 2001, 3',
    needs: { text: 'no witnesses, window above 1', met: config => changes.met(config) && config.window !== 1 },
    step: after(multiPaxos, (_config, state) => {
      const last = state.configurations[state.configurations.length - 1]
      if (last.from <= state.chosen + 1) return
      state.configurations = state.configurations.map(one => ({ ...one, from: Math.min(one.from, state.chosen + 1) }))
      settleConfigurations(state)
    }),
  },
  {
    id: 'mpaxos-change-without-promises',
    rule: 'a leader proposes to new members without their promises',
    needs: changes,
    step: after(multiPaxos, (_config, state) => {
      if (state.role === 'leader') state.promisedBy = 0x7fffffff
    }),
  },
])
