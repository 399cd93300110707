/**
 * The rules of `elect`. Each member has a rank, which its heartbeats carry, and the lowest rank takes over. A rank that
 * a peer has last heard is never above the present one. So old news makes members wait for each other, and never lets
 * two of them think that they come first.
 *
 * - `oldest`: the wall clock at the member's start, and 0 until it has read it.
 * - `random`: the epoch plus a lot below 1, which the member draws for each epoch. It counts once it is on disk.
 * - `newest`: minus the number of the primary's last heartbeat that the copy includes. This rank falls with time, so
 *   a member reveals it only when it has lost the primary.
 */
import type { Effects, Write } from '../contract.js'
import type { PrimaryBackupMessage } from './messages.js'
import { type Election, NO, type PrimaryBackupState, UNKNOWN, YES } from './state.js'

type Out = Effects<PrimaryBackupMessage>

/** Whether `peer` takes over before this member, if their copies are equally good. */
export function comesFirst({ election, self }: PrimaryBackupState, peer: number): boolean {
  if (election === undefined || election.peerRank[peer] === election.rank) return peer < self
  return election.peerRank[peer] < election.rank
}

/** Whether a peer may still follow the primary. Its copy could then become the best one, even if it is not ready yet. */
export const awaitsRanks = ({ election, self, suspected }: PrimaryBackupState): boolean =>
  election?.rule === 'newest' &&
  election.peerRank.some((rank, peer) => rank === UNKNOWN && peer !== self && suspected[peer] === NO)

export const rankToSend = ({ follows, rank }: Election): number => (follows === YES ? UNKNOWN : rank)

/** Draws the lot for a new epoch, and returns the write that keeps it. */
export function drawLot(election: Election | undefined, out: Out): Write[] {
  if (election?.rule !== 'random') return []
  election.lot = out.draw('lot', { kind: 'uniform', low: 0, high: 1 })
  return [{ kind: 'put', key: 'lot', value: election.lot }]
}

/** Forgets the final ranks of `newest`, because a leader has been heard. An up-to-date copy advances with it. */
export function followLeader(state: PrimaryBackupState, out: Out, { rank = 0 }: PrimaryBackupMessage): void {
  const { election } = state
  if (election?.rule !== 'newest' || state.part !== 'backup') return
  election.follows = YES
  election.peerRank.fill(UNKNOWN)
  if (state.ready === YES) moveCopy(state, election, out, rank)
}

/** A host that follows the writes knows the position better than heartbeats do. */
export function readPosition({ election }: PrimaryBackupState, out: Out): void {
  if (election?.rule !== 'newest') return
  const position = out.position?.() ?? null
  if (position !== null) election.rank = 0 - position
}

/** Each heartbeat of a primary stands for the writes since the one before. */
export function countWrites(state: PrimaryBackupState, out: Out): void {
  const { election } = state
  if (election?.rule === 'newest' && state.part === 'primary') moveCopy(state, election, out, election.rank - 1)
}

/** Nothing waits for this write, so it repeats the last token. */
function moveCopy({ outbox }: PrimaryBackupState, election: Election, out: Out, rank: number): void {
  if (rank === election.rank) return
  election.rank = rank
  out.persist(outbox.written, [{ kind: 'put', key: 'position', value: -rank }])
}
