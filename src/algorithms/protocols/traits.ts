import type { Traits } from './contract.js'

/** Of a protocol that does not state otherwise. */
export const usualTraits: Traits<unknown> = {
  round: 'term',
  hasLeader: true,
  keepsLog: true,
  roles: { leading: ['leader'], choosing: ['candidate'] },
  servesAlone: false,
  mayLead: () => true,
  waits: () => [],
  orders: {
    change: members => ({ kind: 'change', members }),
    snapshot: { kind: 'snapshot' },
  },
  opensSession: null,
}
