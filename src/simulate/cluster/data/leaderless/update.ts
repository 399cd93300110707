/** One update of a service without a primary, after its members or their links have changed. */
import { hasTooManyChoices, writesOverlap } from '../../../../scenario/consistency/index.js'
import { replicationOf } from '../../../../scenario/index.js'
import { isLive } from '../../fleet/nodes.js'
import { placementOf } from '../../services/sharded-service.js'
import { maskOfAll } from '../../services/views.js'
import type { MemberIndex, NodeIndex, ServiceIndex } from '../../world/indices.js'
import type { World } from '../../world/world.js'
import { loadRatesOf } from '../load-rates.js'
import { maskOf } from '../replica-set.js'
import { countLost } from '../state.js'
import { concurrentWrites } from './causes.js'
import { advanceClocks, refreshClocks } from './clocks.js'
import { advanceCopyset, areConnected, refreshCopyset, type Store } from './copyset.js'
import { loseErasedWrites } from './erasure.js'
import { type Meeting, meetSides } from './sides.js'
import type { CopysetState } from './state.js'

function storeOf(world: World, s: ServiceIndex): Store {
  const service = world.plan.scenario.services[s]
  const replication = replicationOf(service)
  const { tally, leaderless } = world.state.data![s]!
  const asked = hasTooManyChoices(replication) ? 1 : (replication.readFrom as number)
  const rates = loadRatesOf(world, s)
  const harmful = rates.mayErase ? 1 : replication.load.some(({ reads }) => reads > 0) ? asked : replication.copies
  return { world, s, service, replication, tally, state: leaderless!, harmful, ...rates }
}

/**
 * While this share of the members serves, a copyset takes no notice of those outside it. They change only how often its
 * replicas are coordinators.
 */
const MOST = 0.75

/** @param share of the load that gets past the dependencies and errors of the service */
export function updateLeaderless(world: World, s: ServiceIndex, share: number): void {
  const store = storeOf(world, s)
  const { service, state, replication } = store
  const { members } = service
  const isServing = (m: MemberIndex): boolean => world.state.nodes[members[m]].serving
  const serving = [...members.keys()].filter(isServing)
  const { networkFaults } = world.state
  const isUsual =
    networkFaults.length === 0 && (service.sharding === undefined || serving.length >= MOST * members.length)
  const surroundings = `${share} ${isUsual || `${networkFaults} ${serving}`}`
  const isNew = surroundings !== state.surroundings
  state.surroundings = surroundings
  noteAbsences(store, serving)
  if (replication.load.length === 0) return
  refreshClocks(store, serving, share)
  const meetings: Meeting[] = []
  for (const copyset of (state.copysets ??= copysetsOf(store))) {
    const { length } = copyset.members
    const live = maskOf(length, i => isLive(world, members[copyset.members[i]]))
    const taking = maskOf(length, i => isServing(copyset.members[i]))
    if (!isNew && live === copyset.live && taking === copyset.serving) continue
    advanceCopyset(store, copyset, world.now)
    copyset.live = live
    copyset.serving = taking
    copyset.share = share
    const meeting = refreshCopyset(store, copyset, isUsual ? null : serving)
    if (meeting !== null) meetings.push(weighted(meeting, copyset))
  }
  countConflicts(store, meetings)
}

/** Random placements have too many copysets to follow each. This many are followed, or one for each member. */
const FEWEST_FOLLOWED = 24

/** Shards are placed independently, so the first ones are a random sample, and its error is part of the interval. */
function copysetsOf({ world, s, service }: Store): CopysetState[] {
  const first = (members: readonly MemberIndex[], weight: number): CopysetState => ({
    members,
    weight,
    since: world.now,
    live: -1,
    serving: -1,
    share: 0,
    coordinators: '[]',
    hintsUntil: [],
    cause: -1,
    behind: [],
    apart: [],
  })
  if (service.sharding === undefined) return [first([...service.members.keys()], 1)]
  const { shards, replicas, copysets: fixed } = service.sharding
  const { members, shared } = placementOf(world, s)
  const most = Math.max(FEWEST_FOLLOWED, service.members.length)
  const followed = fixed !== undefined || members.length <= most * replicas ? shards : Math.min(shards, most)
  const counts = new Map<number, number>()
  for (let shard = 0; shard < followed; shard++) {
    const copyset = shared?.copysetOf[shard] ?? shard
    counts.set(copyset, (counts.get(copyset) ?? 0) + 1)
  }
  return [...counts].map(([c, count]) =>
    first([...members.subarray(c * replicas, (c + 1) * replicas)], count / followed),
  )
}

/** A member is away while a coordinator that acknowledges writes does not reach it. */
function noteAbsences(store: Store, serving: readonly MemberIndex[]): void {
  const { world, service, state, replication } = store
  const { members, sharding } = service
  const acknowledges = (c: MemberIndex): boolean =>
    sharding !== undefined || members.filter((_, m) => areConnected(store, c, m)).length >= replication.acks
  const writers = world.state.networkFaults.length === 0 ? [] : serving.filter(acknowledges)
  for (const [m, n] of members.entries()) {
    const since = state.awaySince[m]
    const isAway = !isLive(world, n) || writers.some(c => !areConnected(store, c, m))
    if (isAway === since >= 0) continue
    state.awaySince[m] = isAway ? world.now : -1
    if (world.trace.story) traceAbsence(store, m, since)
  }
}

/** @param since when the absence that ends began; -1 if one begins */
function traceAbsence({ world, service, replication }: Store, m: MemberIndex, since: number): void {
  const { now, trace } = world
  const member = world.endpointName(service.members[m])
  const of = { service: service.id }
  if (since < 0)
    return trace.record(now, 'story', member, 'replica', { ...of, state: 'behind', inSet: true, since: now })
  const delivered = Math.min(now - since, replication.hints)
  const missed = now - since - delivered
  trace.record(now, 'story', member, 'hints', { ...of, delivered, missed })
  trace.record(now, 'story', member, 'replica', { ...of, state: 'streaming', inSet: missed === 0, since: -1 })
}

const weighted = (meeting: Meeting, { weight }: CopysetState): Meeting => ({
  ...meeting,
  conflicts: meeting.conflicts * weight,
})

function countConflicts(store: Store, meetings: readonly Meeting[], at = store.world.now): void {
  const { world, service, tally } = store
  const found = meetings.filter(({ conflicts }) => conflicts > 0)
  if (found.length === 0 || at < world.plan.from || writesOverlap(store.replication)) return
  const keys = found.reduce((sum, { conflicts }) => sum + conflicts, 0)
  const window = found.reduce((most, one) => Math.max(most, one.window), 0)
  const cause = found[0].cause < 0 ? concurrentWrites(world.plan) : found[0].cause
  tally.conflicts += keys
  countLost(tally, cause, keys)
  tally.losses.push({ at: at - world.plan.from, window, writes: keys, cause })
  if (world.trace.story) world.trace.record(at, 'story', service.id, 'conflicts', { service: service.id, keys, window })
}

/** Follows an erasure of members, before the update that it causes. */
export function eraseLeaderless(world: World, s: ServiceIndex, cause: number, nodes: readonly NodeIndex[]): void {
  loseErasedWrites(storeOf(world, s), cause, nodes)
}

/** Sides that are still apart meet at the end. Otherwise a short horizon would hide their conflicts. */
export function closeLeaderless(world: World, s: ServiceIndex): void {
  const store = storeOf(world, s)
  const { to } = world.plan
  advanceClocks(store, to)
  const meetings = (store.state.copysets ?? []).map(copyset => {
    advanceCopyset(store, copyset, to)
    return weighted(meetSides(copyset, [maskOfAll(copyset.members.length)], store.steady.classes), copyset)
  })
  countConflicts(store, meetings, to)
  // A read that is stale for two reasons has been counted twice.
  for (const reads of store.tally.reads) reads.stale = Math.min(reads.stale, reads.answered)
}
