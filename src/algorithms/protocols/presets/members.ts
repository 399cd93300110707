import type { Quorum } from '../../quorum/index.js'

/** The places of the first members: those on the nodes that `on` names. */
export const firstPlaces = (members: number): number[] => Array.from({ length: members }, (_, m) => m)

/** Unlike `count` it accepts impossible numbers, which a scenario reports as conflicts. */
export const atLeast = (needed: number, of: readonly number[]): Quorum => ({ kind: 'count', of, needed })

/** One of `leaders` and `needed` of `voters`. It is a plain count where possible, because formulas are exact for it. */
export function leaderAndVoters(leaders: readonly number[], needed: number, voters: readonly number[]): Quorum {
  const votes = atLeast(needed, voters)
  const same = leaders.length === voters.length && leaders.every(m => voters.includes(m))
  return same ? votes : { kind: 'joint', of: [atLeast(1, leaders), votes] }
}
