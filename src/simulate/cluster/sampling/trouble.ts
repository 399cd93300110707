/**
 * The full lead-in allows for every timeout and a full queue, which is seconds where a request takes milliseconds. Without
 * a queue, each request is served as it comes, so the system forgets its start once its first requests have ended. A
 * stratum therefore gets brief times until it shows trouble: a request that waits, is late, or fails by a fault, or a
 * circuit breaker that remembers a failure.
 *
 * Trouble marks the whole stratum for the rest of the trial. Otherwise a simulated change would last longer than one
 * without requests, and the failures in the difference would count twice.
 */
import type { RequestState } from '../traffic/state.js'
import type { World } from '../world/world.js'
import { sureAt } from './changes.js'
import { planOf, stateOf } from './state.js'

export function noteFailure(world: World, { started }: RequestState): void {
  const state = stateOf(world)
  state.failedFrom = Math.max(state.failedFrom, started)
}

/**
 * Marks the stratum of the span that ends now if it shows trouble, and returns whether that is new. After a change, only
 * the time counts in which the balancers know of it, because the span lasts until then in any case.
 */
export function noteTrouble(world: World): boolean {
  const { mode, phase, spans, strata, afterChange } = stateOf(world)
  const { brief, full } = planOf(world)
  const span = spans.at(-1)
  if (brief === full || mode === 'off' || phase === 'before' || span === undefined) return false
  const stratum = strata[phase === 'after' ? afterChange : span.stratum]
  const since = phase === 'after' ? sureAt(world) : stateOf(world).spanFrom
  if (stratum.isTroubled || world.now <= since || !hasTroubleSince(world, since)) return false
  stratum.isTroubled = true
  return true
}

function hasTroubleSince(world: World, since: number): boolean {
  const { waitedAt, failedFrom } = stateOf(world)
  const lateBefore = world.now - planOf(world).brief.longestOpen
  const isLate = ({ serial, started }: RequestState): boolean =>
    serial !== 0 && started >= since && started < lateBefore
  const breakers = world.state.workloads.flatMap(workload => Object.values(workload.breakers ?? {}))
  return (
    Math.max(waitedAt, failedFrom) >= since ||
    world.state.requests.some(isLate) ||
    breakers.some(({ openUntil, failed }) => openUntil !== null || failed > 0)
  )
}
