import { isQuorum, moreThanHalf, type Quorum } from '../../../algorithms/quorum/index.js'
import { firstQuorums, mayLead, type Service, shapeOf } from '../../../scenario/index.js'
import { awaitingOf, firstNeeded, keepsWriting } from '../replication/awaited.js'
import { IndependentMembers } from '../shards/independent-members.js'
import type { ShardMeasure } from '../shards/shard-gate.js'

/** The failures that a service tolerates: any number of its members up to a limit, or sets that leave a quorum. */
export type Tolerance =
  | { readonly kind: 'any'; readonly most: number; readonly isRough?: boolean }
  | { readonly kind: 'some'; readonly serves: (has: (member: number) => boolean) => boolean }
  | { readonly kind: 'shards'; readonly shards: IndependentMembers }

/** With more members, quorums of unequal members are not evaluated set by set. Every member then counts as the worst. */
const mostSetBySet = 12

export function toleranceOf(service: Service, measure: ShardMeasure): Tolerance {
  const shape = shapeOf(service)
  switch (shape.kind) {
    case 'shards':
      return { kind: 'shards', shards: new IndependentMembers(service, measure) }
    case 'no-nodes':
    case 'pool':
    case 'services':
    case 'standby-of-services':
      return { kind: 'any', most: service.members.length - shape.needs }
    case 'protocol':
      return withAwaitedReplicas(service)
  }
}

function withAwaitedReplicas(service: Service): Tolerance {
  const { members } = service
  const n = members.length
  const own = ofProtocol(service)
  const awaiting = awaitingOf(service)
  if (awaiting === null) return own
  const isPlain = own.kind === 'any' && awaiting.copies === n && firstNeeded(service) === 0
  if (isPlain || n > mostSetBySet) {
    const spare = firstNeeded(service) > 0 ? 0 : awaiting.copies - awaiting.minAcks
    return {
      kind: 'any',
      most: Math.min(own.kind === 'any' ? own.most : n, spare),
      isRough: !isPlain || own.isRough === true,
    }
  }
  const leads = (has: (member: number) => boolean): boolean =>
    own.kind === 'some' ? own.serves(has) : members.filter((_, m) => !has(m)).length <= own.most
  return { kind: 'some', serves: has => leads(has) && keepsWriting(service, m => !has(m)) }
}

function ofProtocol(service: Service): Exclude<Tolerance, { readonly kind: 'shards' }> {
  const { members } = service
  const n = members.length
  const quorums = firstQuorums(service)
  if (quorums === null) return { kind: 'any', most: n - 1 }
  const { elect, commit } = quorums
  const everyone = members.every((_, m) => mayLead(service, m))

  // If only numbers matter, it tolerates the members beyond the larger quorum.
  const electors = countOf(elect, n)
  const committers = countOf(commit, n)
  if (everyone && electors !== null && committers !== null)
    return { kind: 'any', most: n - Math.max(electors, committers) }

  // Otherwise each set is tried, unless there are too many. Then the least number of spares is a lower bound.
  if (n > mostSetBySet) {
    const leaders = members.filter((_, m) => mayLead(service, m)).length
    return { kind: 'any', most: Math.min(leaders - 1, sparesOf(elect), sparesOf(commit)), isRough: true }
  }
  return {
    kind: 'some',
    serves: has =>
      members.some((_, m) => has(m) && mayLead(service, m)) && isQuorum(elect, has) && isQuorum(commit, has),
  }
}

/** A number of failures that a quorum survives, whichever members they strike. */
function sparesOf(quorum: Quorum): number {
  if (quorum.kind === 'majority') return quorum.of.length - moreThanHalf(quorum.of.length)
  return quorum.kind === 'count' ? quorum.of.length - quorum.needed : 0
}

/** The number of members in a quorum; null if it depends on which members they are. */
function countOf(quorum: Quorum, members: number): number | null {
  if (quorum.kind !== 'majority' && quorum.kind !== 'count') return null
  if (quorum.of.length !== members) return null
  return quorum.kind === 'count' ? quorum.needed : moreThanHalf(members)
}
