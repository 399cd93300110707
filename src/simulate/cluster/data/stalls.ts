/** The causes of the time in which a service with a primary acknowledges no writes. */
import { followsReplication } from '../../../scenario/index.js'
import { ascending, type ChargeSets, disjunction, kOfN } from '../../tallies/index.js'
import { chargeFor, falseSuspicion } from '../services/charges.js'
import { allowStart } from '../services/manual-failover.js'
import { bitCount, hasBit } from '../services/views.js'
import type { MemberIndex, ServiceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { answeringIn } from './primary-state.js'
import { lacksControllers } from './products.js'
import { awaitedOf } from './queries.js'
import { faultsOf, membersIn, type ReplicaSet, replicaSetOf } from './replica-set.js'
import { followersOf, rivalsOf } from './replicas.js'
import { candidatesAmong, hasCandidates } from './succession.js'
import { slowingFaults } from './trips.js'

/** Completes the causes of an outage that the protocol has found, which may be none. */
export function chargeOutage(set: ReplicaSet, sets: ChargeSets): ChargeSets {
  const own = chargeReplicas(set, sets)
  if (own.length === 0 || !lacksControllers(set)) return own
  // Either repair ends the outage.
  return disjunction(own, set.world.state.services[set.replication.controllers!].charges)
}

function chargeReplicas(set: ReplicaSet, sets: ChargeSets): ChargeSets {
  const { world, s, state } = set
  if (state.primary < 0) return sets
  if (sets.length === 0) return state.mode === 'acknowledges' ? sets : stallCharges(set)
  if (!lacksCandidates(set)) return sets
  const own = world.state.services[s]
  // A failover that needs a repair is not measured as a failover.
  own.failoverSince = -1
  if (own.manual !== undefined) allowStart(world, s)
  const [asking = -1] = membersIn(set.live)
  const awaited = membersIn(state.inSync).map(m => faultsOf(set, m, m === asking || !hasBit(set.live, m) ? -1 : asking))
  const faults = disjunction(...awaited.filter(one => one.length > 0))
  return faults.length > 0 ? faults : sets
}

/** Whether `replication` keeps the writes of a service waiting until something is repaired. */
export function writesAwaitRepair(world: World, s: ServiceIndex): boolean {
  if ((world.state.data?.[s]?.withPrimary?.primary ?? -1) < 0) return false
  if (!followsReplication(world.plan.scenario.services[s])) return false
  const set = replicaSetOf(world, s)
  if (lacksCandidates(set) || set.peers.every(peers => bitCount(peers) < set.replication.minAcks)) return true
  return lacksReplicas(set) && (followersOf(set) & ~set.state.streaming) === 0
}

/** Whether the primary of a service stalls or refuses writes. */
export function holdsWrites(world: World, s: ServiceIndex): boolean {
  const mode = world.state.data?.[s]?.withPrimary?.mode
  return (mode === 'stalls' || mode === 'refuses') && followsReplication(world.plan.scenario.services[s])
}

/** Whether a standby has no primary, and none of its members may take over. */
const lacksCandidates = (set: ReplicaSet): boolean =>
  hasCandidates(set) && (set.leading & set.live) === 0 && candidatesAmong(set, set.live) === 0

/** Whether writes wait for a replica that only a repair or a resynchronisation brings back. */
function lacksReplicas({ world, s, state, replication }: ReplicaSet): boolean {
  if (!holdsWrites(world, s)) return false
  const { among, count } = awaitedOf(world, s)
  return replication.fallBack === undefined
    ? bitCount(among & answeringIn(state)) < count
    : 1 + bitCount(answeringIn(state)) < replication.minAcks
}

function stallCharges(set: ReplicaSet): ChargeSets {
  const { world, s, state, replication } = set
  if (state.mode === 'absent') return chargesOf(set, state.primary)
  const { among, count } = awaitedOf(world, s)
  const partsOf = (members: number): ChargeSets[] =>
    membersIn(members).map(m => (hasBit(answeringIn(state), m) ? [] : chargesOf(set, m)))
  if (replication.fallBack === undefined) return kOfN(count, partsOf(among))
  if (lacksReplicas(set)) return kOfN(replication.minAcks - 1, partsOf(state.holders & ~(1 << state.primary)))
  // The fall-back ends this stall, so its length is that of a detection.
  return kOfN(count, partsOf(among)).map(one => one.map(({ cause }) => ({ cause, phase: 'detect' })))
}

/** A member without a fault is too slow, is catching up after its last one, or follows another primary. */
function chargesOf(set: ReplicaSet, m: MemberIndex): ChargeSets {
  const { primary, members } = set.state
  const faults = faultsOf(set, m, m === primary ? -1 : primary)
  if (faults.length > 0) return faults
  if (hasBit(set.state.late, m)) return [ascending(slowingFaults(set, m)).map(source => chargeFor(set.world, source))]
  const moves = [...membersIn(rivalsOf(set)), primary].map(leader => members[leader].movedBy)
  const cause = [members[m].cause, ...moves].find(one => one >= 0) ?? falseSuspicion(set.world.plan)
  return [[{ cause, phase: 'restore' }]]
}
