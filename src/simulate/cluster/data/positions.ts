/** Which member has which of the acknowledged writes. */
import { survivalQuantile } from '../../../base/distributions/index.js'
import { sample } from '../../../base/random/index.js'
import { isErased } from '../faults/erasure.js'
import { isCut } from '../network/cuts.js'
import { hasBit } from '../services/views.js'
import type { MemberIndex } from '../world/indices.js'
import { receivedUpTo } from './delays.js'
import type { PrimaryState, WriteRange } from './primary-state.js'
import { awaitedOf } from './queries.js'
import { maskOf, membersIn, type ReplicaSet, streamOf } from './replica-set.js'
import { endsOf } from './trips.js'
import { writesBetween } from './write-rate.js'

/** Above this number, stretches are joined across gaps and primaries. A position inside one is then approximate. */
const mostWriteRanges = 64

/** Draws of the lag end here, so that a streaming replica certainly has all older writes. */
const longestLag = ({ replication }: ReplicaSet): number => Math.ceil(survivalQuantile(replication.lag, 1e-9))

/** How far a replica is behind now. With batches, it has the last one that has arrived. */
function drawLag(set: ReplicaSet, m: MemberIndex): number {
  const { world, replication } = set
  const { batches } = replication
  const lag = sample((batches ?? replication).lag, streamOf(set, m, 'lag'))
  if (batches === undefined) return lag
  const now = world.now - world.plan.from
  return now - Math.floor((now - lag) / batches.every) * batches.every
}

/**
 * Fixes the positions of the streaming replicas, because a connection or the flow ends. Each is one draw of `lag`
 * and its delay behind. While writes were acknowledged, the awaited replicas had them all, and the others were behind
 * those.
 */
export function fixPositions(set: ReplicaSet): void {
  const { world, s, state } = set
  const replicas = membersIn(state.streaming)
  const longest = longestLag(set)
  const lags: number[] = []
  for (const m of replicas) lags[m] = Math.min(longest, Math.round(drawLag(set, m)))
  const { among, count } = awaitedOf(world, s)
  const awaited = state.mode === 'acknowledges' ? membersIn(among & state.streaming) : []
  const delayOf = (m: MemberIndex): number => world.now - receivedUpTo(state.members[m], world.now)
  const wait = awaited.map(m => lags[m] + delayOf(m)).sort((a, b) => a - b)[count - 1] ?? 0
  for (const m of replicas) {
    giveUpTo(set, 1 << m, world.now - Math.max(0, lags[m] + delayOf(m) - wait))
    if (delayOf(m) > 0) state.members[m].arriving = { at: world.now, behind: lags[m] - wait }
  }
}

/** Hands over the delayed writes that have arrived. The others are lost to a replica that stops, leads or is cut off. */
export function deliverWrites(set: ReplicaSet): void {
  const { world, state, live, leading } = set
  for (const [m, replica] of state.members.entries()) {
    if (replica.arriving === undefined) continue
    const { at, behind } = replica.arriving
    const received = Math.min(at, receivedUpTo(replica, world.now))
    giveUpTo(set, 1 << m, Math.min(at, received - behind))
    if (received === at || !hasBit(live & ~leading, m) || isCut(world, ...endsOf(set, m)!)) delete replica.arriving
  }
}

/** Gives members the writes that were acknowledged up to `time`. */
export function giveUpTo({ world, state, replication }: ReplicaSet, members: number, time: number): void {
  const { stretches } = state
  for (let i = 0; i < stretches.length; i++) {
    const one = stretches[i]
    if (one.has === 0 || (one.has & members) === members || one.from > time) continue
    if (one.to > time) {
      const start = world.plan.from
      const writes = Math.min(one.writes, one.share * writesBetween(replication.load, time - start, one.to - start))
      const rest: WriteRange = { ...one, from: time, writes, window: Math.min(one.window, one.to - time) }
      Object.assign(one, { to: time, writes: one.writes - writes, window: one.window - rest.window })
      stretches.splice(++i, 0, rest)
    }
    one.has |= members
  }
}

/** Gives member `m` every write that one of the `sources` has. */
export function copyFrom({ stretches, streaming }: PrimaryState, m: MemberIndex, sources: number): void {
  for (const one of stretches) if (one.has !== 0 && ((one.has | streaming) & sources) !== 0) one.has |= 1 << m
}

/** Whether a member lacks writes that another one has. */
export const lacksWrites = ({ stretches }: PrimaryState, m: MemberIndex): boolean =>
  stretches.some(({ has }) => has !== 0 && !hasBit(has, m))

/** The time after which a member lacks writes that another one has or is getting; infinite if it lacks none. */
export function positionOf(state: PrimaryState, m: MemberIndex): number {
  const { flow, primary, streaming, stretches } = state
  if (hasBit(streaming, m)) return Number.POSITIVE_INFINITY
  const first = stretches.find(({ has }) => has !== 0 && !hasBit(has, m))
  return first?.from ?? (flow.since >= 0 && m !== primary ? flow.since : Number.POSITIVE_INFINITY)
}

/** Forgets the stretches that all members have, and joins neighbours that the same members have. */
export function tidyWriteRanges(set: ReplicaSet): void {
  const { state, world } = set
  const received = state.members.reduce((least, one) => Math.min(least, receivedUpTo(one, world.now)), world.now)
  const settled = received - longestLag(set)
  const isCrowded = state.stretches.length > mostWriteRanges
  const kept: WriteRange[] = []
  for (const one of state.stretches) {
    if (one.to <= settled && one.has !== 0) one.has |= state.streaming
    if (one.has === state.holders || (one.window === 0 && one.writes === 0)) continue
    const last = kept.at(-1)
    // A stretch that can still be split must not have a gap.
    const isSeamless = last?.to === one.from && last.share === one.share && one.window > 0
    const joins = last?.has === one.has && (isCrowded || (last.by === one.by && (one.to <= settled || isSeamless)))
    if (!joins) {
      kept.push(one)
    } else {
      const sums = { writes: last.writes + one.writes, window: last.window + one.window }
      Object.assign(last, sums, { by: last.by === one.by ? one.by : -1, to: one.to, share: one.share })
    }
  }
  state.stretches = kept
}

/**
 * Destroys the writes that only erased members had. A rebuild restores the others. That all members are erased is a
 * matter of `durability`.
 */
export function eraseWriteRanges({ world, s, state, live }: ReplicaSet): void {
  const nodes = world.plan.replicaNodes![s]
  const isEmpty = (m: MemberIndex): boolean =>
    !hasBit(live, m) && nodes[m].length > 0 && nodes[m].every(n => isErased(world, n))
  const erased = maskOf(state.members.length, isEmpty)
  if (erased !== 0) for (const one of state.stretches) if ((one.has & ~erased) === 0) one.has = 0
}
