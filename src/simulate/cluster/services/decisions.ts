import { failoverSteps, type Plain, traitsFor } from '../../../algorithms/protocols/index.js'
import type { ServiceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { enterStep } from './failover-steps.js'
import type { FailoverTally, ServiceWorld } from './service-world.js'

/**
 * Begins to measure a failover: the time from the loss of a leader to the next leader. It counts only when a quorum is
 * available throughout and no repair is needed. A planned handover is not a failover.
 */
export function beginFailover(world: ServiceWorld, state: FailoverTally): void {
  state.failoverSince = world.now
  state.step = { index: 0, since: world.now, spent: failoverSteps.map(() => 0) }
}

export function endFailover(world: ServiceWorld, state: FailoverTally): void {
  if (state.failoverSince < 0) return
  const since = state.failoverSince
  enterStep(world, state, 'detect')
  state.failoverSince = -1
  state.failedOverAt = world.now
  const kept = state.failovers.length
  keep(world, state.failovers, since)
  if (state.failovers.length > kept) state.failoverSteps.push(...state.step.spent)
}

/** The lost member has returned before another one took over. Nothing has failed over, but a failover would have taken longer. */
export function cutFailoverShort(world: ServiceWorld, state: FailoverTally): void {
  if (state.failoverSince < 0) return
  keep(world, (state.failoversCutShort ??= []), state.failoverSince)
  state.failoverSince = -1
}

/** Records when a leader hands over to another member. `what` is the name of any note of a process. */
export function noteHandOver(world: World, s: ServiceIndex, what: string): void {
  if (what === 'hand-over') world.state.services[s].handedOverAt = world.now
}

/**
 * Measures one decision of a lock or of single-decree Paxos: from the first proposal for its epoch to the first process
 * that knows the decision. A proposal may be abandoned because its proposer crashed or trusts the holder again. If no
 * other member proposes for a while, the next proposal starts a new measurement, because the time between was not spent
 * on deciding.
 */
export function noteDecision(world: World, s: ServiceIndex, what: string, value: Plain): void {
  const { redundancy } = world.plan.scenario.services[s]
  const decisions = traitsFor(redundancy)?.decisions
  if (decisions === undefined || (what !== decisions.begins && what !== decisions.ends)) return
  const epoch = decisions.many ? (value as number) : 1
  const state = world.state.services[s]
  if (epoch <= state.decidedEpoch) return
  const { proposals } = state
  if (what === decisions.begins) {
    const pause = decisions.longestPause('config' in redundancy ? redundancy.config : null)
    const known = proposals.epoch === epoch && world.now - proposals.last <= pause
    state.proposals = { epoch, first: known ? proposals.first : world.now, last: world.now }
  } else {
    state.decidedEpoch = epoch
    if (proposals.epoch === epoch) keep(world, state.decisions, proposals.first)
  }
}

/** Proposals go on during skipped time, so it must not count as a pause that ends their measurement. */
export function noteSkippedProposals(world: World, s: ServiceIndex, time: number): void {
  const state = world.state.services[s]
  if (state.proposals.epoch > state.decidedEpoch)
    state.proposals = { ...state.proposals, last: state.proposals.last + time }
}

/**
 * Keeps a limited number of the first measurements of a trial. Each is an unbiased draw, so leaving out later ones does
 * not bias a quantile.
 */
function keep(world: ServiceWorld, lengths: number[], since: number): void {
  if (world.state.stage !== 'measuring' || since < world.plan.from) return
  if (lengths.length < world.plan.scenario.limits.outagesKept) lengths.push(world.now - since)
}
