import { sum } from '../../base/numerics/index.js'
import { emptyHistogram, type Histogram, record } from '../../base/statistics/index.js'

/** Attempts at the members of a balanced service, as plain data. Times are in microseconds. */
export interface BalancerTally {
  /** Requests rejected because no member was available. */
  refused: number
  /** Attempts repeated by the balancer itself. */
  repeated: number
  /** Waiting time at the balancer, for attempts that waited. */
  readonly waits: Histogram
  readonly members: MemberTally[]
  /** With `connections`: the figures of the trial's busiest member. */
  busiest?: { readonly work: PeakTally; readonly attempts: PeakTally }
}

/** The highest figure of any member, and the mean of all. Those of several trials add up. */
export interface PeakTally {
  readonly peak: number
  readonly mean: number
}

export interface MemberTally {
  /** Attempts sent to the member, and those without a successful answer. */
  sent: number
  failed: number
  /** Time from sending an attempt to its successful answer. */
  readonly latency: Histogram
  /** Time for which its slots worked. It is filled in when measuring ends. */
  busy: number
  /** Time for which the slot of a pod was outside the endpoints; absent if it never left them. */
  absent?: number
  /** Look-ups of keys that the member's cache held, and of those that it missed; absent before the first. */
  hits?: number
  misses?: number
  /** The misses whose key another member held. */
  moved?: number
  /** With `connections`: those that it holds when measuring ends. */
  connections?: number
}

export function openBalancer(members: number): BalancerTally {
  return {
    refused: 0,
    repeated: 0,
    waits: emptyHistogram(),
    members: Array.from({ length: members }, () => ({ sent: 0, failed: 0, latency: emptyHistogram(), busy: 0 })),
  }
}

/** Counts the end of an attempt. `latency` is the time since it was sent. */
export function countAttemptEnd(tally: BalancerTally, member: number, good: boolean, latency: number): void {
  const of = tally.members[member]
  if (good) record(of.latency, latency)
  else of.failed++
}

/** A pod counts as there for at least this share of a trial, because a few attempts in a moment say nothing. */
const BRIEF = 0.05

/**
 * Connections fall on other members in each trial, so sums over trials would hide how uneven they are. The figure of a
 * pod is scaled from its time in the endpoints to the whole trial.
 */
export function countBusiest(tally: BalancerTally, measured: number): void {
  const presences = tally.members.map(({ absent = 0 }) => 1 - absent / measured)
  const peakTally = (figures: readonly number[]): PeakTally => {
    const mean = sum(figures) / Math.max(BRIEF, sum(presences))
    return { peak: figures.reduce((most, one, m) => Math.max(most, one / Math.max(BRIEF, presences[m])), mean), mean }
  }
  tally.busiest = {
    work: peakTally(tally.members.map(({ busy }) => busy)),
    attempts: peakTally(tally.members.map(({ sent }) => sent)),
  }
}

export function countWait(tally: BalancerTally, time: number): void {
  record(tally.waits, time)
}

/** Counts a look-up of a key in a member's cache. */
export function countLookUp({ members }: BalancerTally, member: number, there: boolean, isMoved: boolean): void {
  const of = members[member]
  if (isMoved) of.moved = (of.moved ?? 0) + 1
  of.hits = (of.hits ?? 0) + (there ? 1 : 0)
  of.misses = (of.misses ?? 0) + (there ? 0 : 1)
}
