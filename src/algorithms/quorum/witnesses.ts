import { count, majority, moreThanHalf } from './constructors.js'
import type { Count, Majority } from './quorum.js'
import { QuorumError } from './quorum-error.js'

/**
 * Members of which some, the witnesses, vote but hold no data. Examples are an arbiter of MongoDB, and the third member
 * of Paxos and Raft groups with two data members. A witness never leads.
 *
 * An election needs a majority of all members. A write needs the same number of data members, because a witness cannot
 * return data. Two of these numbers are more than all members. So each election intersects each write, and has a data
 * member in common with it.
 */
export interface WithWitnesses {
  readonly data: readonly number[]
  readonly witnesses: readonly number[]
  readonly elections: Majority
  readonly writes: Count
}

/** @throws {QuorumError} if the data members are not a majority of all members, because no write could succeed */
export function withWitnesses(data: readonly number[], witnesses: readonly number[]): WithWitnesses {
  const elections = majority([...data, ...witnesses])
  const needed = moreThanHalf(elections.of.length)
  if (data.length < needed) {
    throw new QuorumError(`${data.length} of ${elections.of.length} members hold data; a write needs ${needed} of them`)
  }
  return { data, witnesses, elections, writes: count(data, needed) }
}
