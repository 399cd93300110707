/** The replicas of one shard without a primary: what they acknowledge, miss and lose between two changes. */
import { sum } from '../../../../base/numerics/index.js'
import {
  coordinatorsOf,
  type RoundTrip,
  remembered,
  type ShardRates,
  shardRatesOf,
  sidesOf,
} from '../../../../scenario/consistency/index.js'
import type { Replication, Service } from '../../../../scenario/index.js'
import type { ReplicationTally } from '../../../tallies/index.js'
import { blockersOf, isLive } from '../../fleet/nodes.js'
import { areLinked, cuts } from '../../network/cuts.js'
import { bitCount, hasBit, maskOfAll } from '../../services/views.js'
import type { MemberIndex, ServiceIndex } from '../../world/indices.js'
import type { World } from '../../world/world.js'
import { type LoadRates, tripBetween } from '../load-rates.js'
import { maskOf } from '../replica-set.js'
import { countLost } from '../state.js'
import { requestsBetween, writesBetween } from '../write-rate.js'
import { concurrentWrites } from './causes.js'
import { advanceKeys, type Lack, withHintsDelivered } from './keys-behind.js'
import { addUnseen, type Meeting, meetSides } from './sides.js'
import type { CopysetState, LeaderlessState } from './state.js'

/** A service without a primary, with its settings and its state. */
export interface Store extends LoadRates {
  readonly world: World
  readonly s: ServiceIndex
  readonly service: Service
  readonly replication: Replication
  readonly state: LeaderlessState
  readonly tally: ReplicationTally
  /** The fewest replicas whose lack of a write can matter. */
  readonly harmful: number
}

/** Whether two members run, and exchange messages in both directions. */
export function areConnected({ world, service: { members } }: Store, a: MemberIndex, b: MemberIndex): boolean {
  const from = members[a]
  const to = members[b]
  return isLive(world, from) && isLive(world, to) && (a === b || areLinked(world, from, to))
}

/** The rates of a shard, with what follows from them for every period. */
interface Known extends ShardRates {
  /** By writer, the replicas that it does not reach. */
  readonly missed: readonly number[]
  /** The sides that lack a replica, with their shares of the writes. */
  readonly sides: readonly { readonly seenBy: number; readonly share: number }[]
  /** By load, `stale` over all keys. */
  readonly lagging: readonly number[]
}

const caches = new WeakMap<LoadRates['steady'], { rates: Map<string, Known>; coordinators: Map<string, string> }>()

function cacheOf({ steady }: Store): NonNullable<ReturnType<typeof caches.get>> {
  if (!caches.has(steady)) caches.set(steady, { rates: new Map(), coordinators: new Map() })
  return caches.get(steady)!
}

export function ratesOf(store: Store, { coordinators, members }: CopysetState): Known {
  return remembered(cacheOf(store).rates, coordinators, () => {
    const rates = shardRatesOf(store.steady, store.service, JSON.parse(coordinators))
    const all = maskOfAll(members.length)
    const reached = rates.writers.map(({ trips }) => maskOf(members.length, i => trips[i] !== null))
    const shareOf = (side: number): number => sum(rates.writers.map(({ share }, w) => (reached[w] & side ? share : 0)))
    return {
      ...rates,
      missed: reached.map(mask => all & ~mask),
      sides: sidesOf(reached).flatMap(seenBy => (seenBy === all ? [] : [{ seenBy, share: shareOf(seenBy) }])),
      lagging: rates.stale.map((stale, l) => sum(stale.map((share, k) => share * store.ofReads[l][k]))),
    }
  })
}

/** Counts the time up to `until`, in pieces that end where measuring begins and where hints end. */
export function advanceCopyset(store: Store, copyset: CopysetState, until: number): void {
  while (copyset.since < until) {
    const { since, hintsUntil } = copyset
    let to = since < store.world.plan.from ? Math.min(until, store.world.plan.from) : until
    for (const time of hintsUntil) if (time > since && time < to) to = time
    if (copyset.share > 0) countPeriod(store, copyset, since, to)
    copyset.since = to
  }
}

function countPeriod(store: Store, copyset: CopysetState, from: number, to: number): void {
  const { world, steady, replication, tally, ofReads, harmful } = store
  const { share, hintsUntil, members, cause } = copyset
  const rates = ratesOf(store, copyset)
  const length = to - from
  let behind: readonly number[] = []
  if (copyset.behind.length > 0 || rates.missed.some(mask => bitCount(mask) >= harmful)) {
    const hinted = maskOf(members.length, i => hintsUntil[i] > from)
    const written = rates.writers.map(({ own }, w): Lack => ({ lacking: rates.missed[w], hinted, by: own }))
    behind = advanceKeys(copyset.behind, { length, classes: steady.classes, rates, share, written, harmful })
  }
  for (const side of rates.sides)
    addUnseen(copyset, { seenBy: side.seenBy, exposure: length * share * side.share, window: length, cause })
  if (from < world.plan.from) return
  const start = from - world.plan.from
  const end = to - world.plan.from
  const part = share * copyset.weight
  const writes = part * writesBetween(replication.load, start, end)
  tally.acknowledged += writes * rates.acknowledged
  tally.waited += writes * rates.wait
  tally.conflicts += writes * rates.crossing
  countLost(tally, concurrentWrites(world.plan), writes * rates.crossing)
  for (const [l, load] of replication.load.entries()) {
    if (load.reads === 0 || rates.answered === 0) continue
    const reads = part * load.reads * requestsBetween(load, start, end)
    let stale = rates.lagging[l]
    for (let k = 0; k < behind.length; k++)
      stale += ofReads[l][k] * behind[k] * (1 - rates.stale[l][k] / rates.answered)
    tally.reads[l].answered += reads * rates.answered
    tally.reads[l].stale += reads * stale
  }
}

/**
 * Takes over the state of nodes and links. Replicas that meet again get their hints and find their conflicts.
 *
 * @param serving null to take all members but its own replicas as serving; there must be no network fault then
 */
export function refreshCopyset(
  store: Store,
  copyset: CopysetState,
  serving: readonly MemberIndex[] | null,
): Meeting | null {
  const { world, service, state, steady, replication, harmful, kinds } = store
  const { members, live } = copyset
  const tripOf = (m: MemberIndex, replica: MemberIndex): RoundTrip | null => {
    const from = service.members[m]
    const to = service.members[replica]
    const isReached = serving === null ? isLive(world, to) : areConnected(store, m, replica)
    return isReached ? tripBetween(world, steady, from, to) : null
  }
  const takesRequests = (m: MemberIndex): boolean => !members.includes(m) || hasBit(copyset.serving, members.indexOf(m))
  const describe = (): string =>
    JSON.stringify(coordinatorsOf(serving ?? [...service.members.keys()].filter(takesRequests), members, tripOf))
  const key = `${members.map(m => kinds[m])} ${live} ${copyset.serving}`
  copyset.coordinators = serving === null ? remembered(cacheOf(store).coordinators, key, describe) : describe()
  copyset.hintsUntil = members.map(m => (state.awaySince[m] < 0 ? -1 : state.awaySince[m] + replication.hints))
  copyset.cause = ratesOf(store, copyset).sides.length === 0 ? -1 : causeOfDistance(store, members)
  if (copyset.behind.length + copyset.apart.length === 0) return null
  const peers = members.map(a => maskOf(members.length, i => areConnected(store, a, members[i])))
  const back = maskOf(members.length, i => state.awaySince[members[i]] < 0)
  copyset.behind = withHintsDelivered(copyset.behind, by => (by < 0 ? back : peers[by]), harmful)
  return meetSides(copyset, sidesOf(peers.filter(mask => mask !== 0)), steady.classes)
}

/** A fault that cuts two of these members off from each other, or else one that stops a member; -1 if none does. */
function causeOfDistance({ world, service }: Store, members: readonly MemberIndex[]): number {
  const nodes = members.map(m => service.members[m])
  const cutting = world.state.networkFaults.find(f => nodes.some(a => nodes.some(b => a !== b && cuts(world, f, a, b))))
  return cutting ?? nodes.flatMap(n => blockersOf(world, n))[0] ?? -1
}
