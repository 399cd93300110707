/**
 * A ballot is a pair (round, member) in lexicographic order, stored in one number. So different members use disjoint
 * sets of numbers (Lamport 2001, section 2.2), and 0 is lower than all of them.
 */
export function ballotOf(round: number, member: number, members: number): number {
  return round * members + member
}

/** The lowest ballot of this member in a round above that of `ballot`. */
export function nextBallot(ballot: number, member: number, members: number): number {
  return ballotOf(Math.floor(ballot / members) + 1, member, members)
}

/** The member that owns the ballot. */
export function memberOf(ballot: number, members: number): number {
  return ballot % members
}
