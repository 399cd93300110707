import type { PrimaryBackupConfig } from './config.js'
import { awaitsRanks, comesFirst } from './election.js'
import { PRIMARYS_OWN } from './messages.js'
import { NO, type PrimaryBackupState, UNHEARD, YES } from './state.js'

/** Whether this member is a backup that knows of no live primary. */
export function lacksPrimary(state: PrimaryBackupState): boolean {
  if (state.part !== 'backup') return false
  for (let peer = 0; peer < state.peerLeads.length; peer++) {
    if (peer !== state.self && state.peerLeads[peer] === YES && state.suspected[peer] === NO) return false
  }
  return true
}

/** The highest epoch of a peer that leads and is not suspected; 0 if there is none. */
export function epochOfLiveLeader({ peerLeads, peerEpoch, suspected }: PrimaryBackupState): number {
  let epoch = 0
  for (let peer = 0; peer < peerLeads.length; peer++)
    if (peerLeads[peer] === YES && suspected[peer] === NO) epoch = Math.max(epoch, peerEpoch[peer])
  return epoch
}

/**
 * Whether a peer follows a leader of a later epoch than this member's. That leader lives, although this member may not
 * have heard it yet, as in the first heartbeat interval after a partition.
 */
export function hearsOfNewerLeader({ peerFollows, suspected, epoch }: PrimaryBackupState): boolean {
  for (let peer = 0; peer < peerFollows.length; peer++)
    if (peerFollows[peer] > epoch && suspected[peer] === NO) return true
  return false
}

/** Whether this member knows of no better candidate. */
export function isNext(config: PrimaryBackupConfig, state: PrimaryBackupState): boolean {
  if (state.epoch === 0 && !knowsOfAll(state)) return false
  if (awaitsRanks(state)) return false
  return state.ready === YES ? isPreferred(state) : isBestLeft(config, state)
}

/** Whether this member comes first among the candidates that its host has named, as a bit mask. */
export function isFirstOf(candidates: number, state: PrimaryBackupState): boolean {
  const isCandidate = (member: number): boolean => (candidates & (1 << member)) !== 0
  if (!isCandidate(state.self) || !knowsOfAll(state)) return false
  return !state.suspected.some((_, peer) => peer !== state.self && isCandidate(peer) && comesFirst(state, peer))
}

/** The most preferred member that can be promoted and is not suspected. */
function isPreferred(state: PrimaryBackupState): boolean {
  for (let peer = 0; peer < state.peerReady.length; peer++) {
    if (state.suspected[peer] === NO && state.peerReady[peer] === YES && comesFirst(state, peer)) return false
  }
  return true
}

/**
 * Decides after all members with an up-to-date copy were lost, for example by a power cut. This member's copy must then
 * be the best one: of the highest epoch, in that epoch the primary's own before a backup's, and among equals that of
 * the preferred member. The state of a suspected peer is not known. `allow` ignores it, and `refuse` waits until all
 * members have answered.
 */
function isBestLeft(config: PrimaryBackupConfig, state: PrimaryBackupState): boolean {
  const refuse = config.stale === 'refuse'
  for (let peer = 0; peer < config.members; peer++) {
    if (peer === state.self) continue
    if (state.suspected[peer] === YES && !refuse) continue
    if (state.peerEpoch[peer] === UNHEARD || state.peerReady[peer] === YES) return false
    if (isBetterCopy(state, peer)) return false
  }
  return true
}

function isBetterCopy(state: PrimaryBackupState, peer: number): boolean {
  if (state.peerEpoch[peer] !== state.epoch) return state.peerEpoch[peer] > state.epoch
  if (state.peerCopy[peer] !== state.copy) return state.peerCopy[peer] > state.copy
  return comesFirst(state, peer)
}

/**
 * Whether the state of every peer is known or the peer is suspected, so that the first member to start does not assume
 * that it is alone.
 */
function knowsOfAll(state: PrimaryBackupState): boolean {
  for (let peer = 0; peer < state.peerEpoch.length; peer++) {
    if (peer !== state.self && state.peerEpoch[peer] === UNHEARD && state.suspected[peer] === NO) return false
  }
  return true
}

/**
 * Whether a promotion of this member can lose writes. It certainly loses none if its copy was kept up to date, or if it
 * was the last primary and all others have answered.
 */
export function mayBeStale(state: PrimaryBackupState): boolean {
  if (state.ready === YES) return false
  if (state.copy !== PRIMARYS_OWN) return true
  for (let peer = 0; peer < state.suspected.length; peer++) if (state.suspected[peer] === YES) return true
  return false
}
