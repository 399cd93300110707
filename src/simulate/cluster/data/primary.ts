/** One update of a service with a primary, after its members or their links have changed. */
import { isHalted, isPaused } from '../fleet/nodes.js'
import { initiatorsOf } from '../services/protocol-service.js'
import { hasBit } from '../services/views.js'
import { assertSame } from '../world/assert-same.js'
import type { MemberIndex } from '../world/indices.js'
import { lateReplicasOf } from './delays.js'
import { endFlow, releaseStalledWrites } from './flow.js'
import { loseErased, loseWrites } from './losses.js'
import {
  copyFrom,
  deliverWrites,
  eraseWriteRanges,
  fixPositions,
  giveUpTo,
  lacksWrites,
  tidyWriteRanges,
} from './positions.js'
import { noteEligible, notePublished } from './products.js'
import { causeOf, electsByVotes, faultsOf, keepsWrites, membersIn, type ReplicaSet } from './replica-set.js'
import { advanceReplicas, followersOf, isInitialFault, modeOf, noteSilence, setTimer } from './replicas.js'
import { pictureOf, traceChanges } from './tracing.js'

export function updatePrimary(set: ReplicaSet): void {
  const { world, s, state } = set
  const { primary, mode, inSync, streaming } = state
  const picture = world.trace.story ? pictureOf(set) : null
  endFlow(set, world.now)
  const risen = membersIn(set.leading & ~state.leading)
  for (const m of risen) state.members[m].rank = termOf(set, m)
  if (primary >= 0) {
    endConnections(set)
    for (const m of risen) prepareLeader(set, m)
    advanceReplicas(set)
  }
  if (modeOf(set) !== 'acknowledges') findPrimary(set)
  enterMode(set, primary)
  state.leading = set.leading
  state.serving = set.serving
  if (set.replication.maxLag !== undefined) notePublished(set)
  noteEligible(set, inSync)
  tidyWriteRanges(set)
  setTimer(set)
  if (picture !== null) traceChanges(set, picture)
  if (primary !== state.primary || mode !== state.mode || inSync !== state.inSync || streaming !== state.streaming)
    world.hooks.replicasChanged?.(world, s)
}

/** A standby between services has one leader at a time, and no terms. */
const termOf = ({ world, s, service }: ReplicaSet, m: MemberIndex): number =>
  service.of === undefined ? world.state.processes[world.plan.firstProcess[s] + m].status!.term : world.now

/** Fixes what the replicas have, if one of them stops answering or the primary stops acknowledging. */
function endConnections(set: ReplicaSet): void {
  const { world, state, service } = set
  const followers = followersOf(set)
  const stops = state.mode === 'acknowledges' && !hasBit(set.serving & set.reachable, state.primary)
  const answering = followers & ~(lateReplicasOf(set).late & ~state.late)
  if (stops || (state.streaming & ~answering) !== 0) fixPositions(set)
  deliverWrites(set)
  const heirs = heirsOf(set)
  if (heirs !== 0) giveUpTo(set, heirs, world.now)
  state.heirs |= heirs
  state.streaming &= followers
  state.isClosing = service.of === undefined && isClosing(set, service.members[state.primary])
  tidyWriteRanges(set)
  eraseWriteRanges(set)
}

const isClosing = ({ world }: ReplicaSet, n: number): boolean =>
  world.state.nodes[n].closingBy >= 0 && !isPaused(world, n)

/**
 * The members that get the last writes of a primary that has just stopped in order: by a hand-over or a shutdown. What a
 * crash before measuring has lost does not count.
 */
function heirsOf({ world, state, service, serving, peers }: ReplicaSet): number {
  const own = 1 << state.primary
  if ((state.serving & ~serving & own) === 0 || state.leading !== own) return 0
  if (isInitialFault(world)) return state.streaming
  if (state.isClosing && isHalted(world, service.members[state.primary])) return state.streaming
  return peers[state.primary] & ~own
}

/**
 * Notes why a member has begun to lead. The winner of an election catches up with the members that it reaches. Any
 * other does so with the former primary, if that is back.
 */
function prepareLeader(set: ReplicaSet, m: MemberIndex): void {
  const { world, s, state, service, peers, leading } = set
  const { primary, members } = state
  copyFrom(state, m, electsByVotes(service) ? peers[m] : peers[m] & ~leading & (1 << primary))
  const causes = [causeOf(faultsOf(set, primary, -1)), causeOf(faultsOf(set, m, primary))]
  if (!hasBit(leading, primary)) causes.push(members[primary].cause)
  const own = world.state.services[s]
  members[m].movedBy =
    causes.find(cause => cause >= 0) ?? (own.standby ? causeOf(own.standby.causes) : initiatorsOf(world, s)[0])
}

/** Clients go to the latest primary that they reach. One that they do not reach counts once the former has given up. */
function findPrimary(set: ReplicaSet): void {
  const { state, serving, reachable, live, leading, peers } = set
  const stays = state.primary >= 0 && hasBit(leading, state.primary)
  const among = serving & ((serving & reachable) !== 0 || stays ? reachable : live)
  for (const m of membersIn(among).sort((a, b) => state.members[b].rank - state.members[a].rank)) {
    if (m === state.primary) return
    if (keepsWrites(set)) copyFrom(state, m, peers[m])
    if (!keepsWrites(set) || !lacksWrites(state, m)) return changePrimary(set, m)
  }
}

function changePrimary(set: ReplicaSet, m: MemberIndex): void {
  const { world, state } = set
  const { primary: former, members } = state
  if (former >= 0) {
    if (state.streaming !== 0) fixPositions(set)
    const isPlanned = hasBit(state.heirs, m)
    loseWrites(set, ({ has }) => !hasBit(has, m), members[m].movedBy, !isPlanned)
    members[former].mustCopy ||= !isPlanned && set.service.of === undefined
    // If it never stops leading and gets the clients back, the same fault is the cause.
    members[former].movedBy = members[m].movedBy
    // The former primary has been silent for the new one since their connection ended.
    const { silentSince } = members[m]
    if (members[former].silentSince < 0) noteSilence(set, former, silentSince < 0 ? world.now : silentSince)
    // Kafka's controller and Patroni replace the primary and drop it in one step.
    if (set.replication.cutOff !== undefined) members[former].leavesAt = world.now
  }
  if (!hasBit(state.inSync, m)) state.inSync = 1 << m
  state.primary = m
  state.streaming = state.heirs = 0
  state.isClosing = false
  for (const replica of members) {
    replica.copiedAt = replica.disconnectedAt = -1
    delete replica.delay
    delete replica.arriving
  }
  advanceReplicas(set)
}

function enterMode(set: ReplicaSet, former: MemberIndex): void {
  const { world, state } = set
  const mode = modeOf(set)
  const isSame = state.primary === former
  if (mode === state.mode && isSame) return
  if (mode === 'acknowledges' && state.mode === 'stalls' && isSame) releaseStalledWrites(set)
  if (mode !== 'absent') {
    loseErased(set)
    state.heirs = 0
    state.members[state.primary].cause = -1
  }
  state.mode = mode
  state.modeSince = world.now
}

/** @throws Error unless the state is up to date with the members and their links */
export function checkPrimary(set: ReplicaSet): void {
  const { state, service } = set
  assertSame(`what the primary of ${service.id} does with writes`, state.mode, modeOf(set))
  assertSame(`the members that lead ${service.id}`, state.leading, set.leading)
  const strays = state.streaming & ~(followersOf(set) & (state.inSync | state.late))
  assertSame(`the streaming replicas of ${service.id} that are not in sync`, strays, 0)
  const lacks = state.primary >= 0 && lacksWrites(state, state.primary)
  assertSame(`whether the primary of ${service.id} lacks writes that are not lost`, lacks, false)
}
