/** Stale reads of a service with a primary, from rates: writes on their way, replicas that are behind, lost writes. */
import { sum } from '../../../base/numerics/index.js'
import { SECOND } from '../../../base/units/index.js'
import { type Coordinator, coordinatorsOf, type KeyClass, readersOf } from '../../../scenario/consistency/index.js'
import { replicationOf, writeRateOf } from '../../../scenario/index.js'
import { hasBit } from '../services/views.js'
import type { MemberIndex, ServiceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { relaxed, shareWrittenIn } from './decay.js'
import { loadRatesOf, tripBetween } from './load-rates.js'
import type { WriteRange } from './primary-state.js'
import { awaitedOf } from './queries.js'
import { membersIn, type ReplicaSet } from './replica-set.js'
import { requestsBetween } from './write-rate.js'

declare module './state.js' {
  interface DataState {
    /** With a primary and a load that reads, from the first update on. */
    reads?: ReadsState
  }
}

/** How reads are answered since the last update. Shares are of all reads. */
interface ReadsState {
  since: number
  /** All that the following depend on. Many updates change none of it. */
  situation: string
  /** The share of the load that arrives, and that of the writes that are acknowledged. */
  share: number
  written: number
  answered: number
  /** By load, the reads that miss a write which is on its way. */
  lagging: number[]
  /** Reads that ask only members which get no writes, and the time in which the load brings those that they lack. */
  behind: { readonly share: number; exposure: number }[]
  /** By class of keys, the share whose last write is lost. Empty if there is none. */
  lost: number[]
}

const firstReads = (since: number): ReadsState => ({
  since,
  situation: '',
  share: 0,
  written: 0,
  answered: 0,
  lagging: [],
  behind: [],
  lost: [],
})

/** Counts the reads up to `until`. */
export function endReads(world: World, s: ServiceIndex, until: number): void {
  const { reads, tally } = world.state.data![s]!
  if (reads === undefined) return
  const start = world.plan.from
  if (reads.since < start && start < until) endReads(world, s, start)
  const { since, share, written, answered, lagging, behind, lost } = reads
  reads.since = until
  if (until <= since) return
  const { steady, ofReads } = loadRatesOf(world, s)
  const length = until - since
  const missing = (one: KeyClass, k: number): number => {
    const inflow = written * one.lasting * length
    const rate = (written * one.lasting + share * one.turnover) * length
    const { mean: ofLost, after } = relaxed(lost[k] ?? 0, 0, rate)
    if (lost.length > 0) lost[k] = after
    const ofBehind = behind.map(
      ({ share, exposure }) => share * Math.min(1 - ofLost, relaxed(shareWrittenIn(one, exposure), inflow, rate).mean),
    )
    return answered * ofLost + sum(ofBehind)
  }
  const shares = lost.length + behind.length === 0 ? [] : steady.classes.map(missing)
  if (lost.every(one => one < 1e-15)) reads.lost = []
  for (const one of behind) one.exposure += written * length
  if (since < start) return
  for (const [l, load] of replicationOf(world.plan.scenario.services[s]).load.entries()) {
    const all = share * load.reads * requestsBetween(load, since - start, until - start)
    const stale = (lagging[l] ?? 0) + sum(shares.map((of, k) => of * ofReads[l][k]))
    tally.reads[l].answered += all * answered
    tally.reads[l].stale += all * Math.min(answered, stale)
  }
}

/** Follows `beginFlow`. `share` of the load reaches the service. */
export function beginReads(set: ReplicaSet, share: number): void {
  const { world, s, state, replication } = set
  if (replication.load.every(load => load.reads === 0)) return
  const reads = (world.state.data![s]!.reads ??= firstReads(world.now))
  const roles = [state.primary, state.mode, state.streaming, state.inSync, set.leading]
  const situation = `${share} ${roles} ${set.reachable} ${set.peers} ${world.state.networkFaults}`
  if (situation === reads.situation) return
  endReads(world, s, world.now)
  reads.situation = situation
  const { steady, ofReads } = loadRatesOf(world, s)
  const coordinators = (members: number, reaches: (m: MemberIndex) => number): Coordinator[] =>
    coordinatorsOf(membersIn(members), membersIn(state.holders), (m, replica) => {
      if (!hasBit(reaches(m), replica)) return null
      const [[from], [to]] = [m, replica].map(member => world.plan.replicaNodes![s][member])
      return from === undefined || to === undefined ? [[], []] : tripBetween(world, steady, from, to)
    })
  const asksOthers = typeof replication.readFrom === 'number' && replication.readFrom > 1
  const readers = coordinators(readingMembers(set), m => (asksOthers ? set.peers[m] : 0)).flatMap(one =>
    readersOf(one, replication),
  )
  const primary = state.primary < 0 ? 0 : 1 << state.primary
  const racing = state.flow.since < 0 ? [] : readers.filter(({ asked }) => (asked & primary) === 0)
  const writers = racing.length === 0 ? [] : coordinators(primary, () => state.streaming)
  const laggingOf = (l: number): number => {
    const { among, count } = awaitedOf(world, s)
    const each = racing.map(one => steady.stale(l, one, writers, count + 1, among | primary))
    return sum(each.map((of, r) => racing[r].share * sum(of.map((stale, k) => stale * ofReads[l][k]))))
  }
  const lacked = (m: MemberIndex): number =>
    exposureOf(world, s, sum(state.stretches.map(({ has, writes }) => (hasBit(has, m) ? 0 : writes))))
  reads.share = share
  reads.written = state.flow.since < 0 ? 0 : share
  reads.answered = sum(readers.map(one => one.share))
  reads.lagging = racing.length === 0 ? [] : replication.load.map((load, l) => (load.reads > 0 ? laggingOf(l) : 0))
  reads.behind = readers
    .filter(({ asked }) => (asked & (primary | state.streaming)) === 0)
    .map(one => ({ share: one.share, exposure: Math.min(...membersIn(one.asked).map(lacked)) }))
}

/** The members to which clients send their reads. */
function readingMembers({ state: { primary, mode, holders }, replication, reachable }: ReplicaSet): number {
  if (replication.readFrom === 'primary') return mode === 'absent' ? 0 : 1 << primary
  const spared = replication.readFrom === 'replicas' && replication.copies > 1 && primary >= 0 ? 1 << primary : 0
  return reachable & holders & ~spared
}

function exposureOf({ plan }: World, s: ServiceIndex, writes: number): number {
  return writes > 0 ? (writes * SECOND) / writeRateOf(replicationOf(plan.scenario.services[s])) : 0
}

/** A read misses a lost write until its key is written again. */
export function noteLostKeys(world: World, s: ServiceIndex, { writes }: WriteRange): void {
  const { reads } = world.state.data![s]!
  if (reads === undefined) return
  endReads(world, s, world.now)
  reads.situation = ''
  const exposure = exposureOf(world, s, writes)
  const before = reads.lost
  reads.lost = loadRatesOf(world, s).steady.classes.map((one, k) => {
    const known = before[k] ?? 0
    return known + (1 - known) * shareWrittenIn(one, exposure)
  })
}
