import type { Needs } from './mutant.js'

// Settings that have the same name in several protocols.

export const snapshots: Needs<{ readonly snapshotEvery?: number }> = {
  text: 'snapshot-every above 0',
  met: ({ snapshotEvery = 0 }) => snapshotEvery > 0,
}

export const leases: Needs<{ readonly reads?: string }> = {
  text: 'reads: lease',
  met: ({ reads }) => reads === 'lease',
}
