/** Each calling member has a circuit breaker for each call that asks for one. It sees the attempts of its caller, and not those that a balancer repeats. */
import type { NodeIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { admit, closedBreaker, recordAttempt } from './breaker.js'
import { explainFailure } from './charging.js'
import { isOfFault } from './request-causes.js'
import type { CallBreaker, RequestState } from './state.js'

function breakerOf({ state }: World, { workload, call }: RequestState): CallBreaker {
  return (state.workloads[workload].breakers![call!.node] ??= { ...closedBreaker(), causes: [] })
}

export const isBreakerClosed = (world: World, request: RequestState): boolean =>
  breakerOf(world, request).openUntil === null

/** Returns whether the breaker lets an attempt pass. A rejection gets the causes of the last failure that it saw. */
export function askBreaker(world: World, request: RequestState): boolean {
  const { workload } = request
  const breaker = breakerOf(world, request)
  if (admit(breaker, world.plan.scenario.workloads[workload].breaker!, world.now)) {
    request.admittedIn = breaker.period
    return true
  }
  request.failure = { kind: 'failed-call', workload, late: false, sets: breaker.causes }
  if (world.now >= world.plan.from) world.state.workloads[request.workload].tally.breaker!.rejected++
  return false
}

/** Returns the breaker that awaits the outcome of this attempt, or null. It does so once for each attempt. */
function takeAdmission(world: World, request: RequestState): CallBreaker | null {
  const { admittedIn = -1 } = request
  if (admittedIn < 0) return null
  request.admittedIn = -1
  const breaker = breakerOf(world, request)
  return breaker.period === admittedIn ? breaker : null
}

/** Reports the outcome of an attempt, if it has passed a breaker. */
export function tellBreaker(world: World, request: RequestState, error: string): void {
  const breaker = takeAdmission(world, request)
  if (breaker === null) return
  const { plan, now } = world
  const hasFailed = error !== ''
  if (hasFailed) breaker.causes = explainFailure(world, request, error)
  const opens = recordAttempt(breaker, plan.scenario.workloads[request.workload].breaker!, now, hasFailed)
  if (now < plan.from) return
  const tally = world.state.workloads[request.workload].tally.breaker!
  if (opens) tally.opened++
  if ((hasFailed || opens) && isOfFault(plan, breaker.causes)) return
  tally.withoutFault.attempts++
  if (hasFailed) tally.withoutFault.failed++
  if (opens) tally.withoutFault.opened++
}

/** A probe that is cancelled has no outcome, so another one takes its place. */
export function withdrawFromBreaker(world: World, request: RequestState): void {
  const breaker = takeAdmission(world, request)
  if (breaker !== null && breaker.openUntil !== null) breaker.probes--
}

export function resetBreakers({ state }: World, node: NodeIndex): void {
  for (const { breakers } of state.workloads) if (breakers !== undefined) delete breakers[node]
}
