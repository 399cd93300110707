import type { BuiltInKind } from '../built-in.js'
import { multiPaxosMutants } from './multi-paxos.js'
import type { Mutant } from './mutant.js'
import { raftCoreMutants } from './raft-core.js'
import { raftMembershipMutants } from './raft-membership.js'
import { raftReadMutants } from './raft-reads.js'
import { raftSnapshotMutants } from './raft-snapshots.js'
import { paxosLockMutants, singlePaxosMutants } from './single-paxos.js'
import { vsrDisklessMutants, vsrDiskMutants, vsrMutants } from './vsr.js'
import { witnessMutants } from './witnesses.js'
import { zabMutants } from './zab.js'

/** Presets have none. */
const byKind: { readonly [K in BuiltInKind]?: readonly Mutant[] } = {
  raft: [...raftCoreMutants, ...raftReadMutants, ...raftSnapshotMutants, ...raftMembershipMutants],
  'multi-paxos': [...multiPaxosMutants, ...witnessMutants],
  zab: zabMutants,
  vsr: [...vsrMutants, ...vsrDisklessMutants, ...vsrDiskMutants],
  paxos: paxosLockMutants,
  'single-paxos': singlePaxosMutants,
  // It keeps no log and claims no agreement, and no two members share an epoch.
  standby: [],
}

/** The mutants of a built-in protocol; none for any other kind of service. */
export function mutantsOf(kind: string): readonly Mutant[] {
  return Object.hasOwn(byKind, kind) ? (byKind[kind as BuiltInKind] ?? []) : []
}
