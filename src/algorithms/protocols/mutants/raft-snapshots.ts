import { raft } from '../raft/raft.js'
import { newSessions } from '../sessions.js'
import { mutate } from './mutant.js'
import { snapshots } from './needs.js'
import { receivingSnapshots } from './raft-wrappers.js'
import { after, ignoringSessions, messageOf, notRestoring } from './wrappers.js'

/** Snapshots, and the sessions that are part of them. */
export const raftSnapshotMutants = mutate(raft, [
  {
    id: 'raft-retry-applied-twice',
    rule: 'a request that is retried in its session is applied again',
    source: 'thesis 6.3',
    step: ignoringSessions(raft),
  },
  {
    id: 'raft-session-limits-differ',
    rule: 'members keep different numbers of sessions',
    source: 'thesis 6.3',
    step: (config, state, input, out) => raft.step({ ...config, sessions: 1 + state.self }, state, input, out),
  },
  {
    id: 'raft-snapshot-not-restored',
    rule: 'a restarted member does not restore its snapshot',
    needs: snapshots,
    step: notRestoring(raft, 'start'),
  },
  {
    id: 'raft-snapshot-not-installed',
    rule: 'a received snapshot does not reach the state machine',
    needs: snapshots,
    step: notRestoring(raft, 'message'),
  },
  {
    id: 'raft-snapshot-lacks-sessions',
    rule: 'a snapshot is sent without its sessions',
    source: 'thesis 6.3',
    needs: snapshots,
    step: receivingSnapshots(() => ({ sessions: newSessions() })),
  },
  {
    id: 'raft-restart-loses-sessions',
    rule: 'a restarted member forgets the sessions of its snapshot',
    source: 'thesis 6.3',
    needs: snapshots,
    init: (config, self, stored) => ({ ...raft.init(config, self, stored), sessions: newSessions() }),
  },
  {
    id: 'raft-snapshot-term-regress',
    rule: 'the term of a received snapshot becomes the current term',
    needs: snapshots,
    step: after(raft, (_config, state, input) => {
      const snapshot = messageOf(input, 'MsgSnap')?.snapshot
      if (snapshot?.index === state.base && state.log.length === 0) state.currentTerm = snapshot.term
    }),
  },
])
