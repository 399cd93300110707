/** Without a primary: the writes that lose to another one, by a conflict or by a clock that is behind. */
import { writesOverlap } from '../../../../scenario/consistency/index.js'
import { clockDrift, concurrentWrites } from '../../data/leaderless/causes.js'
import type { RequestIndex } from '../../world/indices.js'
import { areConnected, type Peers } from './peers.js'
import type { Counts, KeyCopies, Rival, Round, Version } from './state.js'

/** The last writer wins. Of equal timestamps, the one that is truly later does. */
export const beats = (a: Version, b: Version): boolean => a.stamp > b.stamp || (a.stamp === b.stamp && a.id > b.id)

/**
 * Lets a new write replace those that its coordinator has seen. One that is still on its way there is a conflict.
 *
 * @returns the cause if the new write loses, otherwise null
 */
export function addRival(
  peers: Peers,
  counts: Counts,
  copies: KeyCopies,
  version: Version,
  request: RequestIndex,
): number | null {
  const { replicas } = copies
  const own = replicas.indexOf(version.coordinator)
  // A coordinator without the shard knows what the replicas that it reaches know.
  const places =
    own >= 0 ? [own] : [...replicas.keys()].filter(i => areConnected(peers, version.coordinator, replicas[i]))
  let loses = false
  for (const rival of copies.rivals.filter(({ known }) => places.some(i => known[i] !== 'missed'))) {
    const crosses = !writesOverlap(peers.replication) && places.every(i => rival.known[i] !== 'seen')
    if (crosses) countConflict(peers, counts)
    if (beats(rival.version, version)) {
      loses = true
    } else {
      copies.rivals = copies.rivals.filter(other => other !== rival)
      if (crosses) loseRival(peers, counts, rival, -1)
    }
  }
  if (loses) return causeOfSkew(peers)
  copies.rivals.push({ version, known: replicas.map(() => 'expected'), cause: -1, request })
  return null
}

function causeOfSkew({ world, s }: Peers): number {
  const { cause = -1 } = world.state.data![s]!.leaderless!.clocks ?? {}
  return cause < 0 ? clockDrift(world.plan) : cause
}

/** Replicas that are in contact learn of each other's writes. Two rivals that one of them has seen are a conflict. */
export function compareRivals(peers: Peers, counts: Counts, copies: KeyCopies): void {
  const { replicas, rivals } = copies
  for (const { known } of rivals) {
    for (let i = known.indexOf('missed'); i >= 0; i = known.indexOf('missed', i + 1))
      if (known.some((how, j) => how === 'seen' && areConnected(peers, replicas[j], replicas[i]))) known[i] = 'seen'
  }
  if (rivals.length > 1) loseToRivals(peers, counts, copies, haveMet)
}

const haveMet = (a: Rival, b: Rival): boolean => a.known.some((how, i) => how === 'seen' && b.known[i] === 'seen')

/** Sides that are still apart meet at the end. Otherwise a short horizon would hide their conflicts. */
export function closeConflicts(peers: Peers, counts: Counts): void {
  for (const copies of Object.values(counts.copies.entries)) loseToRivals(peers, counts, copies, () => true)
}

function loseToRivals(peers: Peers, counts: Counts, copies: KeyCopies, meet: typeof haveMet): void {
  const { rivals } = copies
  for (const loser of rivals) {
    const winner = rivals.find(other => beats(other.version, loser.version) && meet(other, loser))
    if (winner === undefined) continue
    copies.rivals = copies.rivals.filter(rival => rival !== loser)
    if (!writesOverlap(peers.replication)) {
      countConflict(peers, counts)
      loseRival(peers, counts, loser, loser.cause >= 0 ? loser.cause : winner.cause)
    } else if (loser.version.id > winner.version.id) {
      loseRival(peers, counts, loser, causeOfSkew(peers))
    }
  }
}

function countConflict({ world }: Peers, counts: Counts): void {
  if (world.now >= world.plan.from) counts.conflicts++
}

/**
 * A write whose client still waits is lost when it gets its answer.
 *
 * @param fault the one that kept the rivals apart, or -1
 */
function loseRival(peers: Peers, counts: Counts, { request, version }: Rival, fault: number): void {
  const { now, plan, state } = peers.world
  const cause = fault < 0 ? concurrentWrites(plan) : fault
  if (request < 0) return countLostWrite(peers, counts, cause, fault < 0 ? -1 : now - plan.from)
  const { access, workload } = state.requests[request]
  if (plan.scenario.workloads[workload].service === peers.s && access?.round?.version?.id === version.id)
    access.round.lostBy = cause
}

function countLostWrite({ world }: Peers, { lost }: Counts, cause: number, at: number): void {
  if (world.now < world.plan.from) return
  const known = at < 0 ? lost.find(one => one.at < 0 && one.cause === cause) : lost.at(-1)
  if (known?.at === at && known.cause === cause) known.writes++
  else lost.push({ at, cause, writes: 1 })
}

/** Records that the client of a write has its answer. */
export function noteAcknowledged(peers: Peers, counts: Counts, key: string, { version, lostBy }: Round): void {
  if (lostBy !== null) countLostWrite(peers, counts, lostBy, -1)
  const copies = counts.copies.entries[key]
  if (copies === undefined || version === null) return
  copies.acknowledged = Math.max(copies.acknowledged, version.id)
  for (const rival of copies.rivals) if (rival.version.id === version.id) rival.request = -1
}
