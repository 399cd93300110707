import { type RetryBudget, waitBefore } from '../../../scenario/index.js'
import { RETRY } from '../world/events.js'
import type { RequestIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { counts } from './finishing.js'
import type { RequestState, WorkloadState } from './state.js'

/** The back-off and the retry budget of clients and callers. */

/** The budget counts in whole parts of a token, so that ten requests at 10% pay for exactly one retry. */
const TOKEN = 1_000_000_000

/** Adds the tokens of a new request to the budget. */
export function earnTokens(clients: WorkloadState, { share }: RetryBudget): void {
  clients.spent = Math.max(0, (clients.spent ?? 0) - Math.round(share * TOKEN))
}

/**
 * Returns the wait before the next attempt of a request, and takes its token. Returns -1 if there is no next attempt:
 * no retry is left, the wait would reach the deadline, or the budget is spent.
 */
export function claimRetry(world: World, request: RequestState): number {
  if (request.retries === 0) return -1
  const { retries, backOff, retryBudget } = world.plan.scenario.workloads[request.workload]
  let wait = 0
  if (backOff !== undefined) {
    const cut = backOff.jitter > 0 ? backOff.jitter * world.tools.draws.jitter(request.workload).unit() : 0
    wait = Math.round(waitBefore(backOff, retries - request.retries) * (1 - cut))
  }
  if (request.deadline >= 0 && world.now + wait >= request.deadline) return -1
  if (retryBudget !== undefined) {
    const clients = world.state.workloads[request.workload]
    const spent = (clients.spent ?? 0) + TOKEN
    if (spent > retryBudget.burst * TOKEN) {
      if (counts(world, request)) world.state.workloads[request.workload].tally.retrying!.denied++
      return -1
    }
    clients.spent = spent
  }
  request.retries--
  return wait
}

/** Records the open requests when measuring begins or ends. Those in a long back-off have no outcome yet. */
export function noteOpenRequests({ state }: World, when: 'openBefore' | 'openAfter'): void {
  for (const { tally, open } of state.workloads) if (tally.retrying !== undefined) tally.retrying[when] = open
}

/** Lets a request wait for its next attempt. It takes a new number, so that late answers to the last one are dropped. */
export function backOff(world: World, r: RequestIndex, request: RequestState, wait: number, error: string): void {
  request.serial = ++world.state.attempts
  request.member = -1
  request.ask = 0
  request.why = error
  if (wait <= world.plan.to - world.now) world.sim.schedule(world.now + wait, RETRY, r, 1, request.serial)
}
