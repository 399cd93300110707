/**
 * The rules of Kafka's controller and of Patroni. Both keep the in-sync set outside the members, and drop a dead member
 * sooner than one that is only cut off.
 */
import { quantile, uniform } from '../../../base/distributions/index.js'
import { sample } from '../../../base/random/index.js'
import { SECOND } from '../../../base/units/index.js'
import { standbyOf } from '../../../scenario/index.js'
import { isHalted, isPaused } from '../fleet/nodes.js'
import { bitCount, hasBit, viewOf } from '../services/views.js'
import type { MemberIndex } from '../world/indices.js'
import { lacksWrites } from './positions.js'
import { awaitedOf } from './queries.js'
import { maskOf, membersIn, type ReplicaSet, streamOf } from './replica-set.js'
import { writesBetween } from './write-rate.js'

/** PostgreSQL's default, after which a primary closes the connection of a standby that does not answer. */
const WAL_SENDER_TIMEOUT = 60 * SECOND

/** Kafka's controller hears the brokers that clients reach. Patroni's primary sees only that a connection was closed. */
function seemsAlive({ world, service, replication, reachable }: ReplicaSet, m: MemberIndex): boolean {
  return replication.preset === 'kafka' ? hasBit(reachable, m) : !isHalted(world, service.members[m])
}

function reachesStore({ world, s, service: { redundancy } }: ReplicaSet, m: MemberIndex): boolean {
  if (redundancy.kind !== 'patroni') return false
  const { store } = redundancy.config
  return 2 * bitCount(viewOf(world, s).peers[m] & store.reduce((mask, one) => mask | (1 << one), 0)) > store.length
}

/** Draws the time for which a replica that has just fallen silent stays in the set. One that shuts down leaves at once. */
export function drawWait(set: ReplicaSet, m: MemberIndex): number {
  const { fallBack, cutOff } = set.replication
  const replica = set.state.members[m]
  if (replica.isClosing) return 0
  replica.isCutOff = cutOff !== undefined && seemsAlive(set, m)
  const stream = streamOf(set, m, 'fall-back')
  // A standby that still renews its member key is dropped only when the primary has closed its connection.
  if (replica.isCutOff && reachesStore(set, m)) return WAL_SENDER_TIMEOUT + sample(fallBack!, stream)
  return sample(replica.isCutOff ? cutOff! : fallBack!, stream)
}

/** Whether Kafka's controller quorum is down. No leader is elected then, and the in-sync set stays as it is. */
export const lacksControllers = ({ world, replication: { controllers } }: ReplicaSet): boolean =>
  controllers !== undefined && !world.state.services[controllers].up

/** Notes a replica that shuts down, and shortens the wait for one that dies while it is cut off. */
export function watchReplica(set: ReplicaSet, m: MemberIndex): void {
  const { world, service, state } = set
  const replica = state.members[m]
  const n = service.members[m]
  const { running, closingBy } = world.state.nodes[n]
  if (running) replica.isClosing = closingBy >= 0 && !isPaused(world, n)
  if (replica.leavesAt < 0 || !replica.isCutOff || seemsAlive(set, m)) return
  replica.isCutOff = false
  replica.leavesAt = Math.min(replica.leavesAt, Math.round(world.now + drawWait(set, m)))
}

/** Whether Kafka's controller makes member `m` wait for the session of a leader to end. A leader may hand over. */
export function awaitsSession({ world, state, replication, leading, reachable }: ReplicaSet, m: MemberIndex): boolean {
  if (replication.preset !== 'kafka' || hasBit(leading, m)) return false
  return (leading & reachable) !== 0 || world.now - state.modeSince < quantile(replication.fallBack!, 0)
}

/** The brokers that the controller may elect. It does not ask whether the new leader can take writes. */
export function electableBrokers(set: ReplicaSet): number {
  const { state, service, reachable } = set
  if (lacksControllers(set)) return 0
  const { inSync, eligible = 0, crashed = 0 } = state
  // After a crash a broker may lack what it had not flushed. It is elected only when no eligible replica is left.
  const trusted = eligible === 0 ? inSync : inSync & ~crashed
  const clean = trusted & reachable || eligible & reachable
  return clean !== 0 || standbyOf(service)!.stale === 'refuse' ? clean : reachable
}

/**
 * Nothing is committed while the in-sync set is below its minimum, so a replica that leaves it then has every committed
 * write (KIP-966; PartitionChangeBuilder.java). It stays eligible until the set has recovered, or it returns from a crash.
 *
 * @param before the in-sync set before this update
 */
export function noteEligible({ world, service, state, replication, live }: ReplicaSet, before: number): void {
  const { eligibleBelow, copies } = replication
  if (eligibleBelow === undefined) return
  const { inSync, members, streaming, primary, mode, eligible = 0, crashed = 0 } = state
  const down = maskOf(copies, m => !world.state.nodes[service.members[m]].running && !members[m].isClosing)
  const lacking = bitCount(inSync) < eligibleBelow
  // Of several that leave at once, only the last ones leave a set that is too small.
  const left = membersIn(before & ~inSync).sort((a, b) => members[b].leavesAt - members[a].leavesAt)
  const joined = left.slice(0, Math.max(0, eligibleBelow - bitCount(inSync))).reduce((mask, m) => mask | (1 << m), 0)
  state.crashed = (crashed | down) & ~streaming & ~(mode === 'absent' ? 0 : 1 << primary)
  state.eligible = lacking ? (eligible | joined) & ~inSync & ~(state.crashed & live) : 0
}

/** The members that Patroni may promote. `safe` are those that know that they have every write. */
export function promotableMembers(set: ReplicaSet, safe: number): number {
  const { world, s, state, replication } = set
  const { acks, awaits, maxLag = 0, copies } = replication
  if (acks === 1) return maskOf(copies, m => lagOf(set, m) <= maxLag)
  const recorded = (awaits === 'first' ? awaitedOf(world, s).among : safe) | state.heirs | (1 << state.primary)
  return recorded & maskOf(copies, m => !lacksWrites(state, m))
}

/** The writes that a member lacks, of those that the primary had when it last published its position. */
function lagOf({ world, state, replication }: ReplicaSet, m: MemberIndex): number {
  if (hasBit(state.streaming, m)) return 0
  const published = (state.publishedAt ?? world.now) - world.plan.from
  return state.stretches.reduce((sum, { has, from, to, writes, share }) => {
    if (has === 0 || hasBit(has, m) || from - world.plan.from >= published) return sum
    const end = to - world.plan.from
    return sum + writes - (end > published ? share * writesBetween(replication.load, published, end) : 0)
  }, 0)
}

/** Patroni's primary publishes its position in each loop while it reaches the store, and when it hands over. */
export function notePublished(set: ReplicaSet): void {
  const { world, state, service, live, leading } = set
  if (service.redundancy.kind !== 'patroni' || state.primary < 0) return
  const { period } = service.redundancy.config
  if (hasBit(live & leading, state.primary) && reachesStore(set, state.primary)) {
    state.publishedAt = null
  } else if (state.publishedAt === null) {
    const age = state.heirs === 0 ? sample(uniform(0, period), streamOf(set, state.primary, 'published')) : 0
    state.publishedAt = Math.round(world.now - age)
  }
}
