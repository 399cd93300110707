import { type FailoverStep, failoverSteps, type Plain } from '../../../algorithms/protocols/index.js'
import type { ServiceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import type { Statuses } from './service-quorum.js'
import type { FailoverTally, ServiceWorld } from './service-world.js'
import { hasBit } from './views.js'

/** Counts the time of the current failover for `step` from now on. A failover may return to an earlier step. */
export function enterStep(
  world: ServiceWorld,
  { failoverSince, step: current }: FailoverTally,
  step: FailoverStep,
): void {
  if (failoverSince < 0) return
  current.spent[current.index] += world.now - current.since
  current.index = failoverSteps.indexOf(step)
  current.since = world.now
}

/** Returns the furthest step that a member in `mask` reports, or null if the protocol reports none. */
export function reportedStep(statuses: Statuses, mask: number): FailoverStep | null {
  let furthest = -1
  for (let m = 0; m < statuses.length; m++) {
    const status = statuses[m]
    if (status?.step !== undefined && hasBit(mask, m)) furthest = Math.max(furthest, failoverSteps.indexOf(status.step))
  }
  return furthest < 0 ? null : failoverSteps[furthest]
}

/**
 * Counts what a failover does to data. `what` is the name of any note of a process. The value of `data-age` is the
 * minimum age of the newest write that a promoted replica has.
 */
export function noteData(world: World, s: ServiceIndex, what: string, value: Plain): void {
  if (world.state.stage !== 'measuring') return
  const service = world.state.services[s]
  const tally = () => (service.data ??= { staleWrites: 0, fencedWrites: 0, stalePromotions: 0, lost: 0 })
  if (what === 'stale-write') {
    tally().staleWrites++
  } else if (what === 'fenced-write') {
    tally().fencedWrites++
  } else if (what === 'data-age' && typeof value === 'number') {
    const lost = Math.round(value - (service.ownUp ? 0 : world.now - service.lostAt))
    if (lost <= 0) return
    tally().stalePromotions++
    tally().lost += lost
  }
}
