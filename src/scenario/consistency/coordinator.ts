/** The members that take requests, and how they reach the replicas of one shard. */

import type { Scenario } from '../scenario.js'
import type { Replication } from '../services/replication.js'

/** A message takes one draw of each of these delays, which are indices into those of `SteadyRates`. */
export type Way = readonly number[]

/** The way to a replica, and the way back. */
export type RoundTrip = readonly [there: Way, back: Way]

export interface Coordinator {
  /** Its share of the requests. It may stand for several members that are alike. */
  readonly share: number
  /** Its own place among the replicas, or -1. */
  readonly own: number
  /** By replica; null for one that it does not reach. Its own copy has empty ways. */
  readonly trips: readonly (RoundTrip | null)[]
}

/** The reads that one coordinator sends to the same replicas. */
export interface Reader {
  readonly share: number
  readonly by: Coordinator
  /** A bit mask of replicas. */
  readonly asked: number
}

export const placesReachedBy = ({ trips }: Coordinator): number[] => [...trips.keys()].filter(i => trips[i] !== null)

/** Among more copies, a read has too many ways to choose its replicas. */
const MOST_COPIES_TO_CHOOSE = 7

/** Whether reads are taken to ask one replica although they ask more. Their stale share is then an upper bound. */
export const hasTooManyChoices = ({ copies, readFrom }: Replication): boolean =>
  typeof readFrom === 'number' && readFrom > 1 && copies > MOST_COPIES_TO_CHOOSE

/** Whether any two acknowledged writes meet at a replica, which orders them. Then they never conflict. */
export const writesOverlap = ({ copies, minAcks }: Replication): boolean => 2 * minAcks > copies

/** Whether every read asks a replica that has acknowledged the last write. */
export const quorumsOverlap = ({ copies, readFrom, minAcks }: Replication): boolean =>
  typeof readFrom === 'number' && readFrom + minAcks > copies

/** Whether the clocks of these nodes can make a later write lose to an earlier one. */
export const clocksDiffer = ({ nodes, faults }: Scenario, among: readonly number[]): boolean =>
  among.some(n => nodes[n].clock.drift > 0) ||
  faults.some(({ effect }) => effect.kind === 'clock-step' && effect.nodes.some(n => among.includes(n)))

/** A read asks the copy of its coordinator, and as many others as it needs, at random. */
export function readersOf(by: Coordinator, replication: Replication): Reader[] {
  const { readFrom } = replication
  const needed = typeof readFrom === 'number' && !hasTooManyChoices(replication) ? readFrom : 1
  const others = placesReachedBy(by).filter(i => i !== by.own)
  const choices = by.own < 0 ? choicesOf(others, needed, 0) : choicesOf(others, needed - 1, 1 << by.own)
  return choices.map(asked => ({ share: by.share / choices.length, by, asked }))
}

const choicesOf = (places: readonly number[], count: number, chosen: number): number[] =>
  count === 0
    ? [chosen]
    : places.flatMap((place, i) => choicesOf(places.slice(i + 1), count - 1, chosen | (1 << place)))

/** Joins sets that overlap. Replicas that a third one connects hear of each other's writes. */
export function sidesOf(sets: readonly number[]): number[] {
  let sides: number[] = []
  for (const set of sets) {
    const joined = sides.reduce((all, side) => ((side & set) === 0 ? all : all | side), set)
    sides = [...sides.filter(side => (side & set) === 0), joined]
  }
  return sides
}
