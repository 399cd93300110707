/** What a world with requests still remembers of them. */
import { sum } from '../../../base/numerics/index.js'
import { keysHeld } from '../traffic/cache-keys.js'
import type { World } from '../world/world.js'
import { planOf } from './state.js'

/** Each of them rises with trouble, and falls as the system recovers. */
export interface Gauges {
  /** The requests that wait at members and balancers. */
  readonly backlog: number
  /** The age of the oldest open request. */
  readonly oldest: number
  /** Members that serve and that their balancer avoids, circuit breakers that remember a failure, and outages. */
  readonly avoided: number
  readonly wary: number
  readonly outages: number
}

export function readGauges(world: World): Gauges {
  const { state, plan, now } = world
  const gauges = { backlog: 0, oldest: 0, avoided: 0, wary: 0, outages: 0 }
  for (const s of planOf(world).services) {
    const { members, balancing } = state.pools[s]
    gauges.backlog += Object.keys(balancing.waiting).length
    if (!state.services[s].up) gauges.outages++
    for (const [m, { waiting, eligible }] of members.entries()) {
      gauges.backlog += waiting.length
      if (!eligible && state.nodes[plan.scenario.services[s].members[m]].serving) gauges.avoided++
    }
  }
  for (const { serial, started } of state.requests)
    if (serial !== 0) gauges.oldest = Math.max(gauges.oldest, now - started)
  for (const { breakers = {} } of state.workloads)
    gauges.wary += Object.values(breakers).filter(({ openUntil, failed }) => openUntil !== null || failed > 0).length
  return gauges
}

export const keysHeldByAll = (world: World): number =>
  sum(planOf(world).services.map(s => keysHeld(world.state.pools[s])))

/** For each service and member, the mean number of slots that requests have occupied since `since`, when they began. */
export function busySlots({ state, plan, now }: World, since: number): number[][] {
  const from = Math.max(since, plan.from)
  return state.pools.map(({ members }) =>
    members.map(({ meter, working }) => {
      const open = sum(working.map(({ began }) => now - Math.max(began, from)))
      return (meter.busy + open) / Math.max(1, now - from)
    }),
  )
}

/** Follows for how long queues stay occupied. A queue that empties has forgotten how it began. */
export class QueueWatch {
  /** Whether any request has waited, and the longest time for which a queue has not been empty. */
  hasWaited = false
  longest = 0
  /** The same time for the queues that are occupied at the last look. */
  current = 0
  /** Balancers do not keep this time, so it is that of the first look which found their queue occupied. */
  readonly #atBalancerSince = new Map<number, number>()

  look(world: World): void {
    const { state, now } = world
    let since = now
    for (const s of planOf(world).services) {
      const { members, balancing, overflows } = state.pools[s]
      for (const { waiting, backlogSince } of members) {
        if (backlogSince !== undefined) this.hasWaited = true
        if (waiting.length > 0) since = Math.min(since, backlogSince!)
      }
      if (Object.keys(balancing.waiting).length === 0) this.#atBalancerSince.delete(s)
      else if (!this.#atBalancerSince.has(s)) this.#atBalancerSince.set(s, now)
      since = Math.min(since, this.#atBalancerSince.get(s) ?? now)
      if (overflows !== undefined || this.#atBalancerSince.has(s)) this.hasWaited = true
    }
    this.current = now - since
    this.longest = Math.max(this.longest, this.current)
  }
}
