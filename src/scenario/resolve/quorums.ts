import {
  apart,
  count,
  grid,
  majority,
  moreThanHalf,
  type Quorum,
  weighted,
  withWitnesses,
} from '../../algorithms/quorum/index.js'
import { listing, say, words } from '../../base/diagnostics/index.js'
import type { QuorumBody } from '../language/quorums.js'
import type { Named } from '../shape/collection.js'
import { report } from '../shape/reading.js'
import type { Located } from '../shape/shape.js'
import { type GroupContext, isWhole, placesOf } from './members.js'

/** The quorums for electing a leader and for commits. */
export interface Quorums {
  readonly elect: Quorum
  readonly commit: Quorum
  /** Members that vote and hold no data, ascending; absent if there are none. */
  readonly witnesses?: readonly number[]
}

/** Null for majorities, and for quorums that are not possible, which are reported. */
export function quorumsOf(
  written: Located<QuorumBody> | null,
  voters: readonly number[],
  group: GroupContext,
): Quorums | null {
  if (written === null || voters.length === 0 || !isWhole(group)) return null
  const { elect, commit, grid: size, witnesses, weights } = written.value
  const { reading, name } = group
  const wrong = (message: ReturnType<typeof say>): null => {
    report(reading, 'S218', written.place, message)
    return null
  }
  if (elect !== null && commit !== null) {
    const most = Math.max(elect, commit)
    if (most > voters.length)
      return wrong(say`a quorum of ${most} is impossible: ${name} has ${voters.length} voting members`)
    return requireIntersection({ elect: count(voters, elect), commit: count(voters, commit) }, written, group)
  }
  if (size !== null) {
    const [rows, columns] = size
    if (rows * columns !== voters.length) {
      return wrong(
        say`a grid of ${`${rows}x${columns}`} has ${rows * columns} members, but ${name} has ${voters.length} voting ones`,
      )
    }
    const lines = Array.from({ length: rows }, (_, row) => voters.slice(row * columns, (row + 1) * columns))
    return { elect: grid(lines, 'row'), commit: grid(lines, 'column') }
  }
  if (witnesses !== null) return witnessed(placesOf(witnesses, group), voters, written, group)
  if (weights === null) return null
  const quorum = weightedBy(weights, voters, group)
  return quorum === null ? wrong(say`no member of ${name} has a vote`) : { elect: quorum, commit: quorum }
}

/** The members with data must be enough for a write, which needs as many as an election needs of all members. */
function witnessed(
  witnesses: readonly number[],
  voters: readonly number[],
  { place }: Located<QuorumBody>,
  { reading, name }: GroupContext,
): Quorums | null {
  if (witnesses.length === 0) return null
  if (witnesses.some(witness => !voters.includes(witness))) {
    report(reading, 'S220', place, say`witnesses must be voting members of ${name}`)
    return null
  }
  const data = voters.filter(member => !witnesses.includes(member))
  const needed = moreThanHalf(voters.length)
  if (data.length < needed) {
    const message = say`${data.length} of ${voters.length} members of ${name} hold data, but a write needs ${needed} of them`
    report(reading, 'S220', place, message, {
      help: [words('use fewer witnesses, because a witness cannot return data')],
    })
    return null
  }
  const { elections, writes } = withWitnesses(data, witnesses)
  return { elect: elections, commit: writes, witnesses }
}

/** More than half of all votes; null if there are none. */
export function weightedBy(
  entries: readonly Named<number>[],
  voters: readonly number[],
  group: GroupContext,
): Quorum | null {
  const votes = voters.map(() => 1)
  for (const { name, namePlace, value } of entries) {
    for (const member of placesOf([{ value: name, place: namePlace }], group)) {
      const place = voters.indexOf(member)
      if (place >= 0) votes[place] = value
      else report(group.reading, 'S216', namePlace, say`${name} has no vote, so it cannot have a weight`)
    }
  }
  const all = votes.reduce((sum, vote) => sum + vote, 0)
  if (all === 0) return null
  return votes.every(vote => vote === 1) ? majority(voters) : weighted(voters, votes, Math.floor(all / 2) + 1)
}

/** Every quorum that elects a leader must intersect every one that commits (Howard, Malkhi & Spiegelman 2016). */
function requireIntersection(
  quorums: Quorums,
  written: Located<QuorumBody>,
  { reading, members, nodeIds }: GroupContext,
): Quorums | null {
  const missed = apart(quorums.elect, quorums.commit)
  if (missed === null) return quorums
  const [first, second] = missed.map(set =>
    listing(
      set.map(member => nodeIds[members[member]]),
      'and',
    ),
  )
  const message = say`${first} may elect a leader that lacks entries that ${second} committed`
  report(reading, 'S218', written.place, message, {
    help: [words('the sum of `elect` and `commit` must be above the number of members')],
  })
  return null
}
