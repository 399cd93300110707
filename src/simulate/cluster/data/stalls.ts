/**
 * The causes of the time in which a service with a primary acknowledges no writes.
 *
 * Causes are `ChargeSets`: each set lists faults whose joint end would let writes through again. For example,
 * [[a], [b]] means that the repair of either a or b is enough, [[a, b]] that both are needed, and [] that writes flow.
 * Sets of members are bit masks, in which bit m stands for member m.
 */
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

/** As the peer of `faultsOf`, this asks what keeps a member from running or from reaching the clients. */
const CLIENTS = -1

/**
 * Returns the causes of an outage, once the replicas are taken into account.
 *
 * @param protocolCauses the causes that the protocol has found; empty if it has a leader that serves
 */
export function chargeOutage(set: ReplicaSet, protocolCauses: ChargeSets): ChargeSets {
  const causes = causesWithReplicas(set, protocolCauses)
  if (causes.length === 0 || !lacksControllers(set)) return causes
  // Kafka's controllers would elect another leader or shrink the in-sync set, so their repair also ends the outage.
  const controllers = set.world.state.services[set.replication.controllers!]
  return disjunction(causes, controllers.charges)
}

/**
 * Replicas change the protocol's answer in two cases. A primary that serves may still hold its writes back. And a
 * failover that the protocol expects may be impossible, because no member that is up may take over.
 */
function causesWithReplicas(set: ReplicaSet, protocolCauses: ChargeSets): ChargeSets {
  const { world, s, state } = set
  if (state.primary < 0) return protocolCauses
  const isUpByProtocol = protocolCauses.length === 0
  if (isUpByProtocol) return state.mode === 'acknowledges' ? protocolCauses : causesOfStall(set)
  if (!lacksCandidates(set)) return protocolCauses
  const serviceState = world.state.services[s]
  // A failover that needs a repair is not measured as a failover.
  serviceState.failoverSince = -1
  if (serviceState.manual !== undefined) allowStart(world, s)
  const faults = faultsOfInSyncMembers(set)
  return faults.length > 0 ? faults : protocolCauses
}

/**
 * Returns the faults that keep the in-sync members away. The return of any one of them is taken to end the outage. A
 * member that runs is away if the first live member cannot reach it.
 *
 * For example, a replica falls out of sync, and then the primary crashes. The primary is the only in-sync member, so
 * its crash is charged, and the earlier fault of the replica is not.
 */
function faultsOfInSyncMembers(set: ReplicaSet): ChargeSets {
  const [firstLiveMember = CLIENTS] = membersIn(set.live)
  const faultsByMember = membersIn(set.state.inSync).map(m => {
    const peer = m === firstLiveMember || !hasBit(set.live, m) ? CLIENTS : firstLiveMember
    return faultsOf(set, m, peer)
  })
  return disjunction(...faultsByMember.filter(faults => faults.length > 0))
}

/** Whether `replication` keeps the writes of a service waiting until something is repaired. */
export function writesAwaitRepair(world: World, s: ServiceIndex): boolean {
  const primary = world.state.data?.[s]?.withPrimary?.primary ?? -1
  if (primary < 0 || !followsReplication(world.plan.scenario.services[s])) return false
  const set = replicaSetOf(world, s)
  if (lacksCandidates(set)) return true
  const canAnyMemberWrite = set.peers.some(peers => bitCount(peers) >= set.replication.minAcks)
  if (!canAnyMemberWrite) return true
  if (!lacksReplicas(set)) return false
  // A replica that follows the primary but does not stream yet is catching up, and needs no repair.
  const catchingUpReplicas = followersOf(set) & ~set.state.streaming
  return catchingUpReplicas === 0
}

/** Whether the primary of a service stalls or refuses writes. */
export function holdsWrites(world: World, s: ServiceIndex): boolean {
  const mode = world.state.data?.[s]?.withPrimary?.mode
  return (mode === 'stalls' || mode === 'refuses') && followsReplication(world.plan.scenario.services[s])
}

/** Whether a standby has no primary, and none of its members may take over. */
const lacksCandidates = (set: ReplicaSet): boolean =>
  hasCandidates(set) && (set.leading & set.live) === 0 && candidatesAmong(set, set.live) === 0

/**
 * Whether writes wait for a replica that only a repair or a resynchronisation brings back. Without a fall-back, that is
 * so if too few of the awaited replicas answer. With one, it is so only if the primary and all replicas that answer are
 * fewer than `min-acks`.
 */
function lacksReplicas({ world, s, state, replication }: ReplicaSet): boolean {
  if (!holdsWrites(world, s)) return false
  const { among: awaitedReplicas, count: awaitedCount } = awaitedOf(world, s)
  const answeringReplicas = answeringIn(state)
  if (replication.fallBack === undefined) return bitCount(awaitedReplicas & answeringReplicas) < awaitedCount
  return 1 + bitCount(answeringReplicas) < replication.minAcks
}

/**
 * Returns the causes for which a primary that the protocol counts as serving acknowledges no writes. A write needs k of
 * n replicas, so the causes are the minimal sets of faults whose end would give it k.
 *
 * For example, three copies have `acks: 2` and no fall-back, and both replicas have crashed. Then k = 1 and n = 2, so
 * each crash is a set of its own. With `acks: 3`, k = 2, and both crashes are one set.
 */
function causesOfStall(set: ReplicaSet): ChargeSets {
  const { world, s, state, replication } = set
  if (state.mode === 'absent') return causesOfSilence(set, state.primary)
  const { among: awaitedReplicas, count: awaitedCount } = awaitedOf(world, s)
  const causesByMember = (members: number): ChargeSets[] =>
    membersIn(members).map(m => (hasBit(answeringIn(state), m) ? [] : causesOfSilence(set, m)))
  if (replication.fallBack === undefined) return kOfN(awaitedCount, causesByMember(awaitedReplicas))
  if (lacksReplicas(set)) {
    // Any replica may fill the in-sync set up to `min-acks`, in which the primary counts as one.
    const allReplicas = state.holders & ~(1 << state.primary)
    return kOfN(replication.minAcks - 1, causesByMember(allReplicas))
  }
  // The fall-back ends this stall without a repair, so its time is charged as that of a detection.
  const causes = kOfN(awaitedCount, causesByMember(awaitedReplicas))
  return causes.map(charges => charges.map(({ cause }) => ({ cause, phase: 'detect' })))
}

/**
 * Returns the causes for which member `m` does not answer. They are the first of these that exists:
 *
 * 1. the faults that stop it, or separate it from the primary (or from the clients, if it is the primary);
 * 2. the faults that make its answers late;
 * 3. its last fault, after which it is still catching up;
 * 4. what made a rival or the present member a primary, because it may follow the other one;
 * 5. a false suspicion.
 */
function causesOfSilence(set: ReplicaSet, m: MemberIndex): ChargeSets {
  const { primary, members } = set.state
  const faults = faultsOf(set, m, m === primary ? CLIENTS : primary)
  if (faults.length > 0) return faults
  if (hasBit(set.state.late, m)) return [ascending(slowingFaults(set, m)).map(source => chargeFor(set.world, source))]
  const causesOfPromotions = [...membersIn(rivalsOf(set)), primary].map(leader => members[leader].movedBy)
  const pastCause = [members[m].cause, ...causesOfPromotions].find(cause => cause >= 0)
  return [[{ cause: pastCause ?? falseSuspicion(set.world.plan), phase: 'restore' }]]
}
