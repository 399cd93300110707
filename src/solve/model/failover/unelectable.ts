import { protocolFor } from '../../../algorithms/protocols/index.js'
import { moreThanHalf, type Quorum } from '../../../algorithms/quorum/index.js'
import { firstQuorums, isProtocol, presetOf, type Scenario, type Service } from '../../../scenario/index.js'
import type { Structure } from '../structure/structure.js'
import type { CompiledTopEvent } from '../structure/top-event.js'
import { leadingNodes } from './failover.js'

/** Shares of time without a leader, while enough members are up to commit and too few to elect one. */
export interface UnelectableTime {
  readonly estimate: number
  readonly most: number
}

interface Solvable {
  readonly scenario: Scenario
  readonly structure: Structure
  readonly probabilities: Float64Array
  ask(top: number): CompiledTopEvent
}

/**
 * The time without a leader if an election needs more members than a commit (Flexible Paxos). Such a group continues to
 * serve while its leader is alive, and the structure function requires only the quorum for commits. The missing time is
 * at most the time in which no leader can be elected. Its real length depends on whether the leader was lost. Null if
 * both need the same quorum.
 *
 * For example, five members are each down for 1% of the time. Four elect a leader and two commit. No leader can be
 * elected for 0.098% of the time, and nothing can be committed for 0.000005%, so at most 0.098% is missing.
 */
export function unelectableTimeOf(model: Solvable, s: number): UnelectableTime | null {
  const { structure, scenario } = model
  const unelectable = structure.unelectable(s)
  if (unelectable === null) return null
  const { probabilities } = model
  const probability = (top: number): number => model.ask(top).probability(probabilities)
  const most = probability(unelectable) - probability(structure.ownDown(s))
  if (most <= 0) return null
  const service = scenario.services[s]
  const { elect, commit } = firstQuorums(service)!
  const electionSize = countOf(elect)
  const commitSize = countOf(commit)
  if (electionSize === null && presetOf(service) !== null) {
    // The voters have nodes of their own. The leader must fail after them, which is taken to be half of the cases.
    const { builder } = structure
    const stuck = builder.and([unelectable, builder.not(structure.ownDown(s))])
    const leaders = leadingNodes(service)
    const lostLeaderTime = leaders.reduce((sum, n) => sum + probability(builder.and([stuck, structure.nodeDown(n)])), 0)
    return { estimate: lostLeaderTime / leaders.length / 2, most: Math.min(most, lostLeaderTime) }
  }
  // Where both quorums have the same size, as with witnesses, `most` is only an error of rounding.
  if (electionSize === null || commitSize === null || electionSize <= commitSize) return { estimate: most, most }
  const downShare =
    service.members.reduce((sum, n) => sum + probability(structure.nodeDown(n)), 0) / service.members.length
  const keepsLeadAlone = staysWithoutQuorum(service)
  const share = lostShare(
    service.members.length,
    electionSize,
    commitSize,
    downShare / (1 - downShare),
    keepsLeadAlone ? 1 : commitSize,
  )
  return { estimate: most * share, most }
}

/** Whether a leader that hears from no quorum goes on to lead. */
function staysWithoutQuorum({ redundancy }: Service): boolean {
  const listening = isProtocol(redundancy) ? protocolFor(redundancy)?.listening?.(redundancy.config) : null
  return listening?.leaderPatience === 0
}

function countOf(quorum: Quorum): number | null {
  if (quorum.kind === 'count') return quorum.needed
  return quorum.kind === 'majority' ? moreThanHalf(quorum.of.length) : null
}

/**
 * Of the time in which `commit` to `elect - 1` of `members` are up, the share in which the leader is not among them.
 * Members fail `ratio` times as fast as they are repaired, independently and with exponential times. A leader that
 * reaches fewer than `least` members steps down. With k members up, `alive[k]` is the share of time in which the leader
 * is one of them. Each of these states is left as often as it is entered: from below by a repair, and from above by a
 * failure of another member than the leader.
 */
export function lostShare(members: number, elect: number, commit: number, ratio: number, least: number): number {
  // Relative to the time with `elect` up: the time with k up, and the part of it with the leader.
  const kept: number[] = []
  for (let k = least; k < elect; k++) {
    const before = kept[k - 1] ?? 0
    kept[k] = (k * ratio) / (k * ratio + members - k - (members - k + 1) * before)
  }
  let time = 1
  let alive = 1
  let totalTime = 0
  let timeWithLeader = 0
  for (let k = elect - 1; k >= commit; k--) {
    time *= ((k + 1) * ratio) / (members - k)
    alive *= kept[k]
    totalTime += time
    timeWithLeader += alive
  }
  return 1 - timeWithLeader / totalTime
}
