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
  const [chosenBy, committedBy] = [countOf(elect), countOf(commit)]
  if (chosenBy === null && presetOf(service) !== null) {
    // The voters have nodes of their own. The leader must fail after them, which is taken to be half of the cases.
    const { builder } = structure
    const stuck = builder.and([unelectable, builder.not(structure.ownDown(s))])
    const leaders = leadingNodes(service)
    const lost = leaders.reduce((sum, n) => sum + probability(builder.and([stuck, structure.nodeDown(n)])), 0)
    return { estimate: lost / leaders.length / 2, most: Math.min(most, lost) }
  }
  // Where both quorums have the same size, as with witnesses, `most` is only an error of rounding.
  if (chosenBy === null || committedBy === null || chosenBy <= committedBy) return { estimate: most, most }
  const down = service.members.reduce((sum, n) => sum + probability(structure.nodeDown(n)), 0) / service.members.length
  const patient = staysWithoutQuorum(service)
  const share = lostShare(service.members.length, chosenBy, committedBy, down / (1 - down), patient ? 1 : committedBy)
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
  let [time, alive, all, led] = [1, 1, 0, 0]
  for (let k = elect - 1; k >= commit; k--) {
    time *= ((k + 1) * ratio) / (members - k)
    alive *= kept[k]
    all += time
    led += alive
  }
  return 1 - led / all
}
