import { followsReplication, hasPrimary, replicationOf } from '../../../../scenario/index.js'
import type { MemberIndex, ServiceIndex } from '../../world/indices.js'
import type { Plan } from '../../world/plan.js'
import type { WorldState } from '../../world/state.js'

declare module '../../world/state.js' {
  interface WorldState {
    /** For each service; null unless it has `replication` and gets requests. Absent if none does. */
    readonly stores?: (Store | null)[]
  }
}

/** What the requests to one service with `replication` have left behind. */
export interface Store {
  /** Whether the current event may have changed who answers whom. */
  hasChanged: boolean
  /** Null where the figures come from rates alone. */
  counts: Counts | null
}

export interface Counts {
  acknowledged: number
  waited: number
  conflicts: number
  /** Lost writes: by cause and by the `at` of their `LossRecord`, or -1 if they have none. */
  readonly lost: { readonly at: number; readonly cause: number; writes: number }[]
  /** In the order of `Replication.load`; null if the versions of keys are not followed. */
  reads: { answered: number; stale: number }[] | null
  /** With a primary: the last acknowledged write of each key. */
  readonly latest: KeyTable<AcknowledgedWrite>
  /** With a primary: when writes were acknowledged, and how many up to each of these times. */
  readonly history: { times: number[]; totals: number[] }
  /** Without a primary: the copies of each key. */
  readonly copies: KeyTable<KeyCopies>
  /** Without a primary: the number of the last write, and since when each member is down or paused, or -1. */
  lastVersion: number
  readonly awaySince: number[]
}

/** The keys on which members may differ. All members have the last write of any other. */
export interface KeyTable<Entry> {
  entries: { [key: string]: Entry }
  size: number
  /** At this size, the keys on which all members agree are removed. */
  sweepAt: number
}

export interface AcknowledgedWrite {
  readonly at: number
  /** By member, when the write arrives there; 0 for one that gets it by catching up. */
  readonly arrivals: readonly number[]
  readonly isLost: boolean
}

/** A write of a service without a primary. */
export interface Version {
  /** Writes are numbered in the order of true time. */
  readonly id: number
  /** The wall clock of its coordinator. */
  readonly stamp: number
  readonly coordinator: MemberIndex
}

/** The lists are in the order of the key's replicas. */
export interface KeyCopies {
  readonly replicas: readonly MemberIndex[]
  readonly held: Version[]
  /** The newest version that was not delivered. */
  readonly missed: Version[]
  /** The highest number of a write whose client got its answer. */
  acknowledged: number
  /** The last writes, of which none was made with knowledge of another. */
  rivals: Rival[]
  hints: { readonly to: MemberIndex; readonly version: Version }[]
  /** Copies that are on their way. */
  travelling: number
}

export interface Rival {
  readonly version: Version
  /** For each replica. One that has missed the write learns of it when it meets one that has seen it. */
  readonly known: ('expected' | 'seen' | 'missed')[]
  /** The fault that last kept it from a replica, or -1. */
  cause: number
  /** Its request, until the client has its answer; then -1. */
  request: number
}

/** A read or write of a service with `replication`. */
export interface Access {
  readonly key: string
  /** What a read must return at least: the last write that was acknowledged when it began. */
  readonly latest: AcknowledgedWrite | null
  readonly latestVersion: number
  /** Null until a member has done the work of an attempt. */
  round: Round | null
}

/** The exchange between the member that has an attempt and the other replicas. */
export interface Round {
  /** The number of the attempt. */
  readonly serial: number
  /** Caller, workload and member, encoded by `placeOf`. */
  readonly where: number
  readonly incarnation: number
  readonly began: number
  /** The other replicas that take part, and when the answer of each is back: `SILENT`, `NEVER` or a time. */
  readonly others: readonly MemberIndex[]
  readonly answers: number[]
  /** Of a write with a primary, as in `AcknowledgedWrite`. */
  readonly arrivals: number[]
  /** When enough answers are back, or -1 while too few replicas answer. */
  due: number
  isOver: boolean
  /** Without a primary: the write, or the newest version that a read has found. */
  version: Version | null
  /** Of a read: whether all copies so far lack the write that it must return. */
  isStale: boolean
  /** Of a write that another has beaten before its client got the answer: the cause. Otherwise null. */
  lostBy: number | null
}

/** The answer of a replica that cannot answer now, and that of one whose message the network has lost. */
export const SILENT = -1
export const NEVER = -2

export const FIRST_SWEEP = 4096

export function firstStores(plan: Plan): Pick<WorldState, 'stores'> {
  const { scenario } = plan
  const stores = scenario.services.map((one, s) =>
    !followsReplication(one) || scenario.workloads.every(({ service }) => service !== s)
      ? null
      : { hasChanged: false, counts: firstCounts(plan, s) },
  )
  return stores.some(store => store !== null) ? { stores } : {}
}

/**
 * The versions of keys need every write as a request. Requests without keys go to all shards, although they count as
 * one key. Versions know no erasure.
 */
function firstCounts({ scenario: { services, traffic }, sources }: Plan, s: ServiceIndex): Counts | null {
  const service = services[s]
  const { load } = replicationOf(service)
  const followsKeys = load.every(
    ({ workload, keys }) => workload !== undefined && (keys !== undefined || service.sharding === undefined),
  )
  const mayErase = sources.some(({ erases, services }) => erases && services.includes(s))
  if (traffic !== undefined || (!hasPrimary(service) && (!followsKeys || mayErase))) return null
  return {
    acknowledged: 0,
    waited: 0,
    conflicts: 0,
    lost: [],
    reads: followsKeys ? load.map(() => ({ answered: 0, stale: 0 })) : null,
    latest: { entries: {}, size: 0, sweepAt: FIRST_SWEEP },
    history: { times: [], totals: [] },
    copies: { entries: {}, size: 0, sweepAt: FIRST_SWEEP },
    lastVersion: 0,
    awaySince: service.members.map(() => -1),
  }
}
