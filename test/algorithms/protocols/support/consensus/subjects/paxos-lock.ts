import {
  type PaxosLockConfig,
  type PaxosLockMessage,
  type PaxosLockState,
  paxosLock,
} from '../../../../../../src/algorithms/protocols/index.js'
import { paxosLockMutants } from '../../../../../../src/algorithms/protocols/mutants/single-paxos.js'
import { late, rare, type Subject, sought } from '../subject.js'

/** The lock on Paxos: no commands, an epoch for a term, the holder for a leader. */
export const paxosLockSubject: Subject<PaxosLockConfig, PaxosLockState, PaxosLockMessage> = {
  name: 'lock on Paxos',
  protocol: paxosLock,
  commands: false,
  oneLeaderATerm: true,
  draw(stream) {
    const members = 3 + stream.below(3)
    return {
      processes: members,
      config: {
        members,
        heartbeat: 6000,
        backoff: { kind: 'uniform', low: 0, high: 10_000 * (1 + stream.below(3)) },
        patience: 20_000,
      },
      timeout: 20_000,
      calm: 3_000_000,
      detector: { timeout: 20_000, period: 3000 },
    }
  },
  // P1 and P2 themselves (`paxos-invariants.ts`) notice the rare ones at once.
  mutants: sought(paxosLockMutants, {
    'lock-promise-lost': { hostility: 'duels', ...rare },
    'lock-accept-below-promise': late,
    'lock-ignore-accepted': late,
    'lock-duplicate-counted': { hostility: 'duels', ...rare },
  }),
}
